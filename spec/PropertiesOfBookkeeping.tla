---------------------- MODULE PropertiesOfBookkeeping -----------------------
(***************************************************************************)
(* The bookkeeping of a single rank: its cache is a tree, and every pin,   *)
(* flag, counter and reference belongs to an operation in progress.        *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* A rank that owns a directory's inode also caches the directory's        *)
(* dirfrag. The parent of every cached inode or dirfrag is cached.         *)
(* Without it: a rank cannot direct others to a directory's owner, and     *)
(* bystanders are not notified.                                            *)
CacheTreeInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
        IN /\ \A d \in Held(m) : d \in DOMAIN m.inodes
           /\ \A d \in DOMAIN m.inodes : d = Root \/ Parent[d] \in Held(m)
           /\ \A d \in Dirs \ {Root} : IsInodeAuth(m, d) => d \in Held(m)

(* The number of pending journal entries that import caps on the file in d *)
(* from a replica holder.                                                  *)
LOCAL CapEntries(m, d) ==
    Cardinality({i \in DOMAIN m.journal : m.journal[i].kind = "ESessions" /\ m.journal[i].dir = d})

(* Every auth pin on a dirfrag is held by a local or remote request, a     *)
(* lock, a migration, the dirfrag's own freeze, or an import of caps from  *)
(* a replica holder.                                                       *)
(* Without it: a leaked auth pin keeps a subtree from ever freezing.       *)
PinsAccountedInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            one(condition) == IF condition THEN 1 ELSE 0
            locks(d) == Cardinality({x \in DOMAIN m.locked : m.locked[x] /\ Parent[x] = d})
            pinned(d) == Cardinality({e \in DOMAIN m.exports : d \in m.exports[e].pins})
            aborted == m.remoteRequests.aborted
            afar(d) == Cardinality({tid \in DOMAIN aborted : d \in aborted[tid].pins})
                       + Cardinality({g \in m.remoteRequests.granted : Parent[g.dir] = d})
        IN \A d \in Held(m) :
            m.cache[d].authPins =
                CapEntries(m, d) + afar(d) + one(d \in m.clientPins) + one(d \in DOMAIN m.requests)
                + locks(d) + pinned(d) + one(d \in ExportsOf(m, {"LOCKING", "DISCOVERING", "CANCELLING"}))
                + one(m.cache[d].freeze = d /\ ~m.cache[d].frozen)

(* Every migration flag of a dirfrag and every pin on an inode belongs to  *)
(* a migration in progress, or to an import of caps from a replica holder. *)
(* Only the owner of a dirfrag flags it as empty.                          *)
(* Without it: a cache can never be trimmed, or a server cannot stop.      *)
FlagsAccountedInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            prepared == DOMAIN m.imports \ ImportsOf(m, Bare \cup {"ABORTING"})
            flagged(flag) == {d \in Held(m) : flag \in m.cache[d].state}
            pinned(pin) == {d \in DOMAIN m.inodes : pin \in m.inodes[d]}
            outer == UNION {Bounds(m, d) : d \in ExportsOf(m, Late)}
            inner == UNION {m.imports[d].bounds : d \in prepared}
            taken(d) == {x \in ImportsOf(m, Journaled) : d \in DOMAIN m.imports[x].peerExports}
            files == m.sessionMap.importingCaps
        IN /\ flagged("EXPORTING") = DOMAIN m.exports
           /\ flagged("EXPORTBOUND") = outer
           /\ flagged("IMPORTING") = prepared
           /\ flagged("IMPORTBOUND") \subseteq inner
           /\ pinned("IMPORTING") = ImportsOf(m, {"DISCOVERED"})
           /\ pinned("STICKY") = inner
           /\ \A d \in flagged("EMPTY") : m.cache[d].auth
           /\ \A d \in Dirs :
                  (IF d \in DOMAIN files THEN files[d] ELSE 0) = Cardinality(taken(d)) + CapEntries(m, d)

(* No request holds a lock on the path of a subtree while its export holds *)
(* its locks, or on the root of a subtree that an importer has frozen. The *)
(* subtree's bounds are exempt, because some arise after the export has    *)
(* taken its locks.                                                        *)
(* Without it: a directory is renamed or changed while it migrates.        *)
LocksExclusiveInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            leaving == DOMAIN m.exports \ ExportsOf(m, {"LOCKING", "FREEZING", "CANCELLING"})
            coming == DOMAIN m.imports \ ImportsOf(m, Bare \cup {"PREPPING"})
        IN DOMAIN m.locked \cap (coming \cup UNION {Path[d] : d \in leaving}) = {}

(* The exports of a rank have distinct attempt numbers, none greater than  *)
(* the rank's counter. A rank never migrates a subtree to or from itself,  *)
(* and neither the exporter nor the importer is a bystander of an import.  *)
(* Without it: a message is applied to the wrong attempt, or a rank waits  *)
(* for its own answer.                                                     *)
AttemptsInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            tids == {m.exports[d].tid : d \in DOMAIN m.exports}
        IN /\ tids \subseteq 1..m.lastTid /\ Cardinality(tids) = Cardinality(DOMAIN m.exports)
           /\ \A d \in DOMAIN m.exports : m.exports[d].peer # r
           /\ \A d \in DOMAIN m.imports : m.imports[d].peer # r
           /\ \A d \in DOMAIN m.imports \ ImportsOf(m, Bare) :
                  m.imports[d].bystanders \cap {r, m.imports[d].peer} = {}

(* Every object that an export's request refers to is cached, even after   *)
(* the export has ended. So is the inode at which a pending discover       *)
(* starts. An export holds no auth pin inside the subtree that it has      *)
(* frozen. The parts of a split export lie inside its subtree.             *)
(* Without it: a request uses a trimmed object, or the wrong subtree is    *)
(* queued again.                                                           *)
ReferencesInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            q == m.exportQueue
        IN /\ \A d \in Dirs : (KeepsDirfrag(m, d) => d \in Held(m)) /\ (KeepsInode(m, d) => d \in DOMAIN m.inodes)
           /\ DiscoverBases(m) \subseteq DOMAIN m.inodes
           /\ \A d \in ExportsOf(m, {"LOCKING", "DISCOVERING"}) :
                  m.exports[d].remote.asked \subseteq DOMAIN m.inodes
           /\ \A d \in ExportsOf(m, Late \cup {"FREEZING", "CANCELLING"}) :
                  \A x \in m.exports[d].pins : d \notin Path[x]
           /\ \A d \in DOMAIN q.parents :
                  q.parents[d] \in DOMAIN q.splits => q.splits[q.parents[d]].dir \in Path[d]

(* Each table has the entries that handlers assume. A running rank caches  *)
(* the root's inode. A recovering rank caches the parent of each of its    *)
(* dirfrags, and the root of each ambiguous import. A client whose         *)
(* reconnect is awaited has a durable session. A pending journal entry     *)
(* that opens sessions still has them, and its dirfrag is cached. A        *)
(* client's auth cap is one of its caps.                                   *)
(* Without it: a server or a client crashes, because it uses an object     *)
(* that it has freed.                                                      *)
LookupsInv ==
    /\ \A r \in {r \in Ranks : ~mds[r].halted /\ State(mds[r]) # "stopped"} :
           LET m == mds[r]
               has(entry) == /\ "sessions" \in DOMAIN entry => DOMAIN entry.sessions \subseteq DOMAIN Sessions(m)
                             /\ entry.kind = "ESessions" => entry.dir \in Held(m)
           IN /\ Root \in DOMAIN m.inodes
              /\ State(m) \in Recovering =>
                     {Parent[d] : d \in Held(m) \ {Root}} \cup DOMAIN m.ambiguousImports \subseteq Held(m)
              /\ m.sessionMap.reconnectGather \subseteq DOMAIN Sessions(m) \cap DOMAIN m.sessionMap.durable
              /\ \A i \in DOMAIN m.journal : has(m.journal[i])
    /\ \A c \in Clients : \A d \in DOMAIN clients[c].authCap : HasCap(clients[c], d, clients[c].authCap[d])

(* Every deferred cache expire belongs to a migration in progress. Every   *)
(* session that is neither open nor stale waits for a pending journal      *)
(* entry. The dirfrag of every pending EImportStart is cached.             *)
(* Without it: deferred work is never done, or uses a trimmed object.      *)
DeferredInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            opens(entry, c) ==
                IF entry.kind = "ESession" THEN entry.open /\ entry.client = c
                ELSE "sessions" \in DOMAIN entry /\ c \in DOMAIN entry.sessions
            ends(entry, c) == entry.kind = "ESession" /\ ~entry.open /\ entry.client = c
        IN /\ DOMAIN m.delayedExpires \subseteq DOMAIN m.exports \cup DOMAIN m.imports
           /\ \A c \in DOMAIN Sessions(m) :
                  CASE Sessions(m)[c].state = "opening" -> \E i \in DOMAIN m.journal : opens(m.journal[i], c)
                    [] Sessions(m)[c].state \in {"closing", "killing"} -> \E i \in DOMAIN m.journal : ends(m.journal[i], c)
                    [] OTHER -> Sessions(m)[c].state # "closed"
           /\ \A i \in DOMAIN m.journal : m.journal[i].kind = "EImportStart" => m.journal[i].dir \in Held(m)

(* A session has one importing mark for each import in ACKING that brought *)
(* caps of its client, and one for each pending journal entry that opens   *)
(* the session for imported caps.                                          *)
(* Without it: a session can never be closed, and its client never         *)
(* evicted.                                                                *)
SessionsAccountedInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            logging == {i \in DOMAIN m.journal : m.journal[i].kind = "EImportStart"}
            opening == {i \in DOMAIN m.journal : m.journal[i].kind \in {"ESessions", "ERejoinSessions"}}
            acking == ImportsOf(m, {"ACKING"})
            marked(c) ==
                Cardinality({i \in logging \cup opening : c \in DOMAIN m.journal[i].sessions})
                + Cardinality({d \in acking : c \in DOMAIN m.imports[d].sessions})
        IN /\ m.importing = Cardinality(logging) + Cardinality(acking)
           /\ \A c \in DOMAIN Sessions(m) : Sessions(m)[c].importing = marked(c)

(* The exporter's counters are exact: the number of exports in LOCKING,    *)
(* the total size of the other exports, and the unfinished parts of each   *)
(* split export. An export past LOCKING counts at least the size of its    *)
(* root dirfrag.                                                           *)
(* Without it: too many exports run at the same time, or no export starts  *)
(* again.                                                                  *)
QueueAccountedInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            q == m.exportQueue
            locking == ExportsOf(m, {"LOCKING"})
            add(n, d) == n + q.sizes[d]
            parts(tid) == Cardinality({d \in DOMAIN q.parents : q.parents[d] = tid})
        IN /\ q.locking = Cardinality(locking)
           /\ DOMAIN q.sizes \subseteq DOMAIN m.exports \ locking
           /\ q.exporting = FoldSet(add, 0, DOMAIN q.sizes)
           /\ \A d \in DOMAIN m.exports \ locking :
                  (IF d \in DOMAIN q.sizes THEN q.sizes[d] ELSE 0) >= Tree.sizing.size[d]
           /\ DOMAIN q.parents \subseteq DOMAIN m.exports
           /\ {q.parents[d] : d \in DOMAIN q.parents} = DOMAIN q.splits
           /\ \A tid \in DOMAIN q.splits : q.splits[tid].pending = parts(tid)

(* If a rank has no export in progress, its queue holds no export that     *)
(* could begin. With the repair ResumeAfterCancel, the queue may wait for  *)
(* the end of a recovery, since no export can begin before that.           *)
(* Without it: a queued export waits until an unrelated event processes    *)
(* the queue.                                                              *)
QueueMovesInv ==
    \A r \in Servers(mds) :
        mds[r].exports = Empty /\ ~(ResumeAfterCancel /\ Degraded(mds[r])) =>
            mds[r].exportQueue.entries = <<>> \/ ~Admits(mds[r].exportQueue)

(* At every serving rank, the export and import entries agree with the     *)
(* subtree map, as the migrator's audit requires.                          *)
(* Without it: the audit that Ceph Nautilus runs at the end of an export   *)
(* crashes the server.                                                     *)
AuditInv == \A r \in Servers(mds) : Audit(mds[r])
=============================================================================
