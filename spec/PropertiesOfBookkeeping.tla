---------------------- MODULE PropertiesOfBookkeeping -----------------------
(***************************************************************************)
(* The bookkeeping of a single rank: its cache is a tree, and every pin,   *)
(* flag, counter and reference belongs to an operation in progress.        *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* The ranks that serve. A recovering rank does not know its subtrees yet. *)
LOCAL Up_ == {r \in Ranks : ~mds[r].halted /\ State(mds[r]) \in Serving}

(* A rank that owns an inode has the inode's dirfrag in its cache, and the *)
(* parent of everything in the cache is in it, too.                        *)
(* Without it: a hint leads nowhere, and bystanders are not told.          *)
CacheTreeInv ==
    \A r \in Up_ :
        LET m == mds[r]
        IN /\ \A d \in Held(m) : d \in DOMAIN m.inodes
           /\ \A d \in DOMAIN m.inodes : d = Root \/ Parent[d] \in Held(m)
           /\ \A d \in Dirs \ {Root} : IsInodeAuth(m, d) => d \in Held(m)

(* How often caps on the file in d come from a replica.                    *)
LOCAL Gathered(m, d) ==
    Cardinality({i \in DOMAIN m.journal : m.journal[i].kind = "ESessions" /\ m.journal[i].dir = d})

(* Every pin on a dirfrag is held by a request of this or another rank, a  *)
(* lock, a migration, the freeze of the dirfrag itself, or caps that come  *)
(* from a replica.                                                         *)
(* Without it: a tree can never be frozen again.                           *)
PinsAccountedInv ==
    \A r \in Up_ :
        LET m == mds[r]
            one(condition) == IF condition THEN 1 ELSE 0
            locks(d) == Cardinality({x \in DOMAIN m.locked : m.locked[x] /\ Parent[x] = d})
            pinned(d) == Cardinality({e \in DOMAIN m.exports : d \in m.exports[e].pins})
            aborted == m.remoteRequests.aborted
            afar(d) == Cardinality({tid \in DOMAIN aborted : d \in aborted[tid].pins})
                       + Cardinality({g \in m.remoteRequests.granted : Parent[g.dir] = d})
        IN \A d \in Held(m) :
            m.cache[d].authPins =
                Gathered(m, d) + afar(d) + one(d \in m.clientPins) + one(d \in DOMAIN m.requests) + locks(d) + pinned(d)
                + one(d \in ExportsOf(m, {"LOCKING", "DISCOVERING", "CANCELLING"}))
                + one(m.cache[d].freeze = d /\ ~m.cache[d].frozen)

(* Every flag of a dirfrag and every pin on an inode belongs to a          *)
(* migration in progress or to caps that come from a replica, except the   *)
(* flag of an empty dirfrag, which only its owner has.                     *)
(* Without it: a cache can never be trimmed, or a server cannot stop.      *)
FlagsAccountedInv ==
    \A r \in Up_ :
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
                  (IF d \in DOMAIN files THEN files[d] ELSE 0) = Cardinality(taken(d)) + Gathered(m, d)

(* No request has a lock on the path of a tree whose export holds its      *)
(* locks, nor on the root of a tree that an importer has frozen. Bounds    *)
(* are left out: some arise later, and the migration has no lock on them.  *)
(* Without it: a directory is renamed or changed while it migrates.        *)
LocksExclusiveInv ==
    \A r \in Up_ :
        LET m == mds[r]
            leaving == DOMAIN m.exports \ ExportsOf(m, {"LOCKING", "FREEZING", "CANCELLING"})
            coming == DOMAIN m.imports \ ImportsOf(m, Bare \cup {"PREPPING"})
        IN DOMAIN m.locked \cap (coming \cup UNION {Path[d] : d \in leaving}) = {}

(* The exports of a rank have distinct numbers, none above its counter.    *)
(* The peer of a migration is another rank, and the bystanders of an       *)
(* import are neither of the two.                                          *)
(* Without it: a message counts for the wrong attempt, or a rank waits for *)
(* its own answer.                                                         *)
AttemptsInv ==
    \A r \in Up_ :
        LET m == mds[r]
            tids == {m.exports[d].tid : d \in DOMAIN m.exports}
        IN /\ tids \subseteq 1..m.lastTid /\ Cardinality(tids) = Cardinality(DOMAIN m.exports)
           /\ \A d \in DOMAIN m.exports : m.exports[d].peer # r
           /\ \A d \in DOMAIN m.imports : m.imports[d].peer # r
           /\ \A d \in DOMAIN m.imports \ ImportsOf(m, Bare) :
                  m.imports[d].bystanders \cap {r, m.imports[d].peer} = {}

(* What the request of an export refers to is in the cache, also after the *)
(* export has ended; an export pins nothing in the tree that it has        *)
(* frozen; and the parts of a split tree lie in that tree.                 *)
(* Without it: a request uses a trimmed object, or the wrong tree is       *)
(* queued again.                                                           *)
ReferencesInv ==
    \A r \in Up_ :
        LET m == mds[r]
            q == m.exportQueue
        IN /\ \A d \in Dirs : (KeepsDirfrag(m, d) => d \in Held(m)) /\ (KeepsInode(m, d) => d \in DOMAIN m.inodes)
           /\ \A d \in ExportsOf(m, {"LOCKING", "DISCOVERING"}) :
                  m.exports[d].remote.asked \subseteq DOMAIN m.inodes
           /\ \A d \in ExportsOf(m, Late) : \A x \in m.exports[d].pins : d \notin Path[x]
           /\ \A d \in DOMAIN q.parents :
                  q.parents[d] \in DOMAIN q.splits => q.splits[q.parents[d]].dir \in Path[d]

(* A deferred expire belongs to a migration in progress, a session that is *)
(* neither open nor stale to a journal entry that is not durable yet, and  *)
(* the dirfrag of such an EImportStart is in the cache.                    *)
(* Without it: deferred work is never done, or uses a trimmed object.      *)
DeferredInv ==
    \A r \in Up_ :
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
(* caps of its client, and one for each journal entry that opens it for    *)
(* such caps and is not durable yet.                                       *)
(* Without it: a session can never be closed, nor its client evicted.      *)
SessionsAccountedInv ==
    \A r \in Up_ :
        LET m == mds[r]
            logging == {i \in DOMAIN m.journal : m.journal[i].kind = "EImportStart"}
            opening == {i \in DOMAIN m.journal : m.journal[i].kind \in {"ESessions", "ERejoinSessions"}}
            acking == ImportsOf(m, {"ACKING"})
            marked(c) ==
                Cardinality({i \in logging \cup opening : c \in DOMAIN m.journal[i].sessions})
                + Cardinality({d \in acking : c \in DOMAIN m.imports[d].sessions})
        IN /\ m.importing = Cardinality(logging) + Cardinality(acking)
           /\ \A c \in DOMAIN Sessions(m) : Sessions(m)[c].importing = marked(c)

(* The counters of the exporter are exact: the exports in LOCKING, the     *)
(* total size of the others, and the parts of each split that have not     *)
(* ended. No export past LOCKING counts as smaller than its root.          *)
(* Without it: too many exports begin at once, or none any more.           *)
QueueAccountedInv ==
    \A r \in Up_ :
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

(* A rank without an export in progress has none in its queue that could   *)
(* begin.                                                                  *)
(* Without it: a queued export waits until something else happens.         *)
QueueMovesInv ==
    \A r \in Up_ :
        mds[r].exports = Empty =>
            mds[r].exportQueue.entries = <<>> \/ ~Admits(mds[r].exportQueue)

(* The migrator's audit of its own entries holds at every rank.            *)
(* Without it: the check of Nautilus at the end of an export stops the     *)
(* server.                                                                 *)
AuditInv == \A r \in Up_ : Audit(mds[r])
=============================================================================
