----------------------------- MODULE Properties -----------------------------
(***************************************************************************)
(* The invariants, and the refinement of Ownership. Each says what it      *)
(* means and what goes wrong without it. They stand in three groups:       *)
(* promises to whoever uses the file system, the mechanism that keeps      *)
(* them, and the bookkeeping of a single rank.                             *)
(*                                                                         *)
(* The kernel's Invariants have the same names and sentences.              *)
(***************************************************************************)
EXTENDS Owing

(* The ranks that serve. An instance in recovery does not know its         *)
(* subtrees yet.                                                           *)
LOCAL Up_ == {r \in Ranks : ~mds[r].halted /\ State(mds[r]) \in Serving}
LOCAL Late == {"PREPPING", "WARNING", "EXPORTING", "LOGGINGFINISH", "NOTIFYING"}
LOCAL Bare == {"DISCOVERING", "DISCOVERED"}
LOCAL Journaled == {"LOGGINGSTART", "ACKING", "FINISHING"}
LOCAL ExportsOf(m, states) == {d \in DOMAIN m.exports : m.exports[d].state \in states}
LOCAL ImportsOf(m, states) == {d \in DOMAIN m.imports : m.imports[d].state \in states}

(* The ranks that issued caps in d in the initial state as holders of a    *)
(* replica.                                                                *)
LOCAL OnReplica(d) == {r \in Ranks : \E c \in Clients : d \in Elsewhere(c, r)}

LOCAL LogsImportFor(m, c) ==
    \E i \in DOMAIN m.journal : m.journal[i].kind = "EImportStart" /\ c \in DOMAIN m.journal[i].sessions

(* A later instance that has not sent a rejoin to every other rank: it, or *)
(* that rank, was started after a stop.                                    *)
LOCAL Undeclared(m) ==
    m.incarnation > 1 /\ \E q \in Ranks \ {m.rank} : IsUp(m, q) /\ q \notin m.recovery.rejoinSent

(* No rank is missing, starting or recovering. *)
LOCAL Whole ==
    \A r \in Ranks :
        ~mds[r].halted /\ ~Unbooted(r) /\ monitor.map.state[r] \notin {"failed"} \cup Recovering

(* A quiescent state: no rank is missing, and nothing is in progress or in *)
(* flight. Only messages of clients to a stopped rank may be left, as no   *)
(* rank will handle them.                                                  *)
Quiet ==
    /\ \A p \in Ranks, q \in Ranks : net[p][q] = <<>>
    /\ \A r \in Ranks : maps[r] = <<>>
    /\ Whole
    /\ \A r \in Ranks \ Up_ : mds[r].assertion = ""
    /\ \A r \in Up_ : mds[r].exports = Empty /\ mds[r].imports = Empty /\ mds[r].contexts = <<>>
    /\ \A r \in Up_ : mds[r].remoteRequests = NoRequests
    /\ \A c \in Clients, r \in Ranks :
           calls[c][r].down = <<>> /\ (calls[c][r].up = <<>> \/ State(mds[r]) = "stopped")

---------------------------------------------------------------------------
(* Promises: what users of the file system rely on. *)

(* No rank and no client fails an assertion.                               *)
(* Without it: a metadata server goes down in the middle of a migration,   *)
(* or a client with all its mounts.                                        *)
NoAssertionInv == Alive

(* At most one rank considers itself the sole authority of a dirfrag.      *)
(* Without it: two servers answer for one directory.                       *)
SingleOwnerInv ==
    \A d \in Dirs : Cardinality({r \in Up_ : d \in Held(mds[r]) /\ AuthorityOf(mds[r], d) = Sole(r)}) <= 1

(* At most one rank has the auth bit of a dirfrag that it has not frozen.  *)
(* Without it: two servers change one directory.                           *)
SingleWriterInv ==
    \A d \in Dirs :
        Cardinality({r \in Up_ : d \in Held(mds[r]) /\ mds[r].cache[d].auth /\ ~IsFrozen(mds[r], d)}) <= 1

(* Every dirfrag is in the durable journal of some rank.                   *)
(* Without it: after a crash of all ranks nobody owns the directory.       *)
DurableOwnerInv == \A d \in Dirs : \E r \in Ranks : d \in DOMAIN mds[r].durable

(* The durable journal of at most one rank says that it owns a dirfrag     *)
(* unambiguously.                                                          *)
(* Without it: after a crash of all ranks two servers claim the directory. *)
SingleDurableOwnerInv ==
    \A d \in Dirs :
        Cardinality({r \in Ranks : d \in DOMAIN mds[r].durable /\ mds[r].durable[d] = "owned"}) <= 1

(* In a quiescent state every dirfrag has an owner, and none is frozen.    *)
(* Without it: nobody serves a directory.                                  *)
QuietOwnerInv ==
    Quiet =>
        /\ \A d \in Dirs : \E r \in Up_ : d \in Held(mds[r]) /\ AuthorityOf(mds[r], d) = Sole(r)
        /\ \A r \in Up_ : \A d \in Held(mds[r]) : mds[r].cache[d].freeze = NoDir

(* In a quiescent state a mounted client and the owner of a directory      *)
(* agree on the client's cap: the same number, the same count of           *)
(* migrations, and no other issuer. This excludes clients whose session is *)
(* closing or has queued messages, and caps issued by holders of a replica *)
(* from the start. A client may have no cap if it learned of one too late, *)
(* when the rank was another instance already, or if a holder of a replica *)
(* stops.                                                                  *)
(* Without it: a client writes with a cap that no rank knows, or cannot    *)
(* write.                                                                  *)
CapsInv ==
    Quiet =>
        \A c \in Clients : \A d \in {d \in Dirs : FirstIssuers(c, d) # {}} :
            IsMounted(clients[c]) /\ (\A r \in Up_ : ~IsToldLater(mds[r], c)) =>
            LET known == IF d \in DOMAIN clients[c].caps THEN clients[c].caps[d] ELSE Empty
                issuers == {r \in Up_ : c \in DOMAIN CapsOn(mds[r], d)}
                agrees(r) ==
                    LET cap == CapsOn(mds[r], d)[c]
                    IN /\ d \in Held(mds[r]) /\ ~cap.importing
                       /\ mds[r].cache[d].auth \/ r \in OnReplica(d)
                       /\ cap.capId = known[r].capId /\ cap.mseq = known[r].mseq
            IN /\ Cardinality(issuers \ OnReplica(d)) <= 1
               /\ issuers = {} => \/ d \in clients[c].unheard
                                 \/ \E r \in OnReplica(d) : mds[r].halted \/ State(mds[r]) # "active"
               /\ DOMAIN known = issuers
               /\ \A r \in issuers : agrees(r)

(* In a quiescent state a session that is open at a rank is open at its    *)
(* mounted client, too, and no message waits for the client to connect.    *)
(* This excludes a session for which an import is still being logged: it   *)
(* cannot be evicted until then.                                           *)
(* Without it: the client does not renew the session, and is evicted after *)
(* minutes.                                                                *)
SessionsAgreeInv ==
    Quiet =>
        \A c \in {c \in Clients : IsMounted(clients[c])} : \A r \in Up_ :
            HasSession(mds[r], c) /\ Sessions(mds[r])[c].state = "open" /\ ~LogsImportFor(mds[r], c) =>
                /\ Sessions(mds[r])[c].outbox = <<>>
                /\ r \in DOMAIN clients[c].sessions /\ clients[c].sessions[r] = "open"

(* No live client is evicted.                                              *)
(* Without it: a client loses what it has not written back, and its mount. *)
EvictionInv == \A r \in Ranks : mds[r].sessionMap.evicted = {}

(* In a quiescent state a client that unmounts has no session left with an *)
(* active rank, unless that rank's journal is behind or the client is      *)
(* blacklisted.                                                            *)
(* Without it: an unmount never returns.                                   *)
UnmountInv ==
    \A c \in Clients :
        (IsUnmounting(clients[c]) /\ ~IsBlacklisted(clients[c]) /\ Quiet) =>
            \A r \in DOMAIN clients[c].sessions : State(mds[r]) = "active" => mds[r].journal # <<>>

(* A rank keeps the session of a client that it knows to be blacklisted    *)
(* only while an import marks it.                                          *)
(* Without it: an evicted client keeps its caps, and others wait for them. *)
BlacklistInv == \A r \in Up_ : \A c \in Blacklist(mds[r]) : ~IsKillable(mds[r], c)

(* A rank has failed or halted for good, and the others wait for nothing   *)
(* else.                                                                   *)
LOCAL Stranded ==
    /\ \E r \in Ranks : mds[r].halted \/ monitor.map.state[r] = "failed"
    /\ SomeIn(monitor.map, Recovering) => SomeIn(monitor.map, {"failed"})
    /\ \A r \in Up_ : mds[r].exports = Empty /\ DOMAIN mds[r].imports \subseteq DOMAIN mds[r].ambiguousImports

(* mds_inject_migrator_session_race makes an import wait for a client. *)
LOCAL Injected ==
    \E r \in Up_ : \E d \in DOMAIN mds[r].imports :
        mds[r].imports[d].state = "PREPPED" /\ Waits(mds[r], "Connection", d)

(* When no fair action is enabled, the system is quiescent: no migration,  *)
(* no recovery and no request of an export is in progress. If a rank has   *)
(* failed for good, or has halted when it was done with stopping, there is *)
(* no export, but an import may wait for that rank's resolve, and a        *)
(* recovery for a failed rank. Data that mds_inject_migrator_session_race  *)
(* holds back may wait for ever.                                           *)
(* Without it: a tree stays frozen for ever, or can never freeze.          *)
RestInv == (Alive /\ ~Owes) => (Quiet \/ Stranded \/ Injected)

(* When no fair action is enabled and no rank is missing, a rank that is   *)
(* still stopping has a subtree that it can export: only the bounds of the *)
(* model keep it from that.                                                *)
(* Without it: a rank never stops.                                         *)
StopEndsInv ==
    \A r \in Up_ :
        (State(mds[r]) = "stopping" /\ Quiet /\ Alive /\ ~Owes) =>
            \E d \in Held(mds[r]) : MayDrain(mds[r], d) \/ MayTrimEmptyImport(mds[r], d)

(* The owner of each dirfrag by the durable journals alone. "owned" takes  *)
(* precedence over "ambiguous", and the lower rank over the higher;        *)
(* SingleDurableOwnerInv excludes two that own it.                         *)
LOCAL Claims(d, what) ==
    {r \in Ranks : d \in DOMAIN mds[r].durable /\ mds[r].durable[d] = what}

OwnerByJournal ==
    [d \in Dirs |->
        LET sure == Claims(d, "owned")
            unsure == Claims(d, "ambiguous")
        IN IF sure # {} THEN CHOOSE r \in sure : \A q \in sure : r <= q
           ELSE IF unsure # {} THEN CHOOSE r \in unsure : \A q \in unsure : r <= q
           ELSE NoRank]

LOCAL O == INSTANCE Ownership WITH owner <- OwnerByJournal

(* Migration refines Ownership: at any time the durable journals name an   *)
(* owner of every dirfrag, and a tree changes hands in one step. That they *)
(* name only one is SingleDurableOwnerInv.                                 *)
(* Without it: there is a moment at which a crash loses a directory.       *)
OwnershipProp == O!Spec

---------------------------------------------------------------------------
(* Mechanism: how the protocol keeps the promises. *)

(* The pair of a dirfrag names a rank first exactly if that rank's         *)
(* journal, with all submitted entries, says that it owns the dirfrag; and *)
(* the journal calls the dirfrag ambiguous exactly while an import of it   *)
(* is in progress.                                                         *)
(* Without it: a rank recovers with other subtrees than it had.            *)
JournalAuthInv ==
    \A r \in Up_ :
        LET m == mds[r]
            replayed == Replayed(m).durable
            mine == {d \in Held(m) : AuthorityOf(m, d)[1] = r}
            doubtful == {d \in mine : SubtreeRoot(m, d) \in ImportsOf(m, Journaled) \cup DOMAIN m.ambiguousImports}
        IN /\ DOMAIN replayed = mine
           /\ \A d \in mine : replayed[d] = (IF d \in doubtful THEN "ambiguous" ELSE "owned")

(* A rank has the auth bit of exactly those dirfrags whose pair names it   *)
(* first, and of a tree that it exports until the export ends.             *)
(* Without it: a rank changes what it has handed over.                     *)
AuthBitInv ==
    \A r \in Up_ :
        LET m == mds[r]
            leaving == ExportsOf(m, {"LOGGINGFINISH", "NOTIFYING"})
        IN \A d \in Held(m) :
            m.cache[d].auth = (AuthorityOf(m, d)[1] = r \/ SubtreeRoot(m, d) \in leaving)

(* The pair of a migrating tree is the one that belongs to the state of    *)
(* the migration.                                                          *)
(* Without it: requests are sent to the wrong server.                      *)
DirAuthByPhaseInv ==
    \A r \in Up_ :
        LET m == mds[r]
            is(d, a, b) == d \in Held(m) /\ m.cache[d].dirAuth = <<a, b>>
            of(d, a) == d \in Held(m) /\ AuthorityOf(m, d) = Sole(a)
        IN /\ \A d \in ExportsOf(m, {"PREPPING", "WARNING"}) : is(d, r, r)
           /\ \A d \in ExportsOf(m, {"EXPORTING"}) : is(d, r, m.exports[d].peer)
           /\ \A d \in ExportsOf(m, {"LOGGINGFINISH", "NOTIFYING"}) : is(d, m.exports[d].peer, r)
           /\ \A d \in ExportsOf(m, {"CANCELLING"}) : of(d, r)
           /\ \A d \in ImportsOf(m, {"PREPPED"}) : is(d, m.imports[d].peer, r)
           /\ \A d \in ImportsOf(m, {"LOGGINGSTART", "ACKING"}) : is(d, r, m.imports[d].peer)
           /\ \A d \in ImportsOf(m, {"FINISHING"}) : is(d, r, r)
           /\ \A d \in ImportsOf(m, {"ABORTING"}) : of(d, m.imports[d].peer)

(* A tree that an exporter has frozen is a subtree of its own, and no      *)
(* request works in it at any rank. But an importer that sees the exporter *)
(* fail after the export is durable does not wait for its last message.    *)
(* Without it: a change is made to data that have been sent already.       *)
FrozenUntouchedInv ==
    \A r \in Up_ : \A d \in ExportsOf(mds[r], Late) :
        /\ IsFrozenRoot(mds[r], d)
        /\ \A q \in Up_ :
            \/ mds[q].clientPins \cap Region(mds[r], d) = {}
            \/ mds[r].exports[d].state = "NOTIFYING" /\ mds[q].map.state[r] = "failed"

(* A rank that owns an inode has the inode's dirfrag in its cache, and the *)
(* parent of everything in the cache is in it, too.                        *)
(* Without it: a hint leads nowhere, and bystanders are not told.          *)
CacheTreeInv ==
    \A r \in Up_ :
        LET m == mds[r]
        IN /\ \A d \in Held(m) : d \in DOMAIN m.inodes
           /\ \A d \in DOMAIN m.inodes : d = Root \/ Parent[d] \in Held(m)
           /\ \A d \in Dirs \ {Root} : IsInodeAuth(m, d) => d \in Held(m)

(* In a quiescent state the replica map of every rank with the auth bit    *)
(* lists all holders of a replica. It lists no others but ranks that were  *)
(* stopped and started again, which need not declare what they had held.   *)
(* Without it: a holder is not told when the tree moves.                   *)
ReplicaMapInv ==
    LET listed(r, d) == DOMAIN mds[r].cache[d].replicas \cap Up_
        holders(r, d) == {q \in Up_ \ {r} : d \in Held(mds[q])}
    IN Quiet =>
        \A d \in Dirs : \A r \in Up_ : d \in Held(mds[r]) /\ mds[r].cache[d].auth =>
            /\ holders(r, d) \subseteq listed(r, d)
            /\ \A q \in listed(r, d) \ holders(r, d) : Undeclared(mds[q])

(* In a quiescent state a replica has the nonce that its owner has         *)
(* recorded for it.                                                        *)
(* Without it: the owner ignores the replica's expire, and can never trim  *)
(* the dirfrag.                                                            *)
NoncesInv ==
    Quiet =>
        \A r \in Up_, q \in Up_ : \A d \in Held(mds[r]) \cap Held(mds[q]) :
            LET replicas == mds[r].cache[d].replicas
            IN q \in DOMAIN replicas => replicas[q] = mds[q].cache[d].nonce

(* In a quiescent state no subtree root has the authority of its parent,   *)
(* but for the auxiliary ones of mds_thrash_exports.                       *)
(* Without it: the subtree map grows with every migration.                 *)
QuietSubtreesInv ==
    Quiet =>
        \A r \in Up_ : \A d \in Held(mds[r]) \ {Root} :
            mds[r].cache[d].dirAuth = InodeAuthority(mds[r], d) =>
                Tree.settings.thrashExports /\ "AUXSUBTREE" \in mds[r].cache[d].state

(* In a quiescent state every holder of a dirfrag knows its owner.         *)
(* Without it: requests are sent to the wrong server for good.             *)
QuietViewInv ==
    Quiet =>
        \A d \in Dirs : \A q \in Up_ : d \in Held(mds[q]) =>
            LET auth == AuthorityOf(mds[q], d)
            IN /\ ~IsAmbiguous(auth)
               /\ auth[1] \in Up_
               /\ d \in Held(mds[auth[1]]) /\ mds[auth[1]].cache[d].auth

(* In a quiescent state no rank waits for a resolve, a rejoin or a client  *)
(* to reconnect, and none has kept caps that it has heard of in a          *)
(* recovery. Whose answer to a rejoin is missing matters to a rank in      *)
(* rejoin only.                                                            *)
(* Without it: the next recovery waits for what never comes.               *)
QuietRecoveryInv ==
    Quiet =>
        \A r \in Up_ :
            LET recovery == mds[r].recovery
                sessions == mds[r].sessionMap
            IN /\ recovery.resolveGather = {} /\ recovery.rejoinGather = {}
               /\ ~recovery.resolvesPending /\ ~recovery.rejoinsPending /\ OpenInos(mds[r]) = Empty
               /\ sessions.reconnectGather = {} /\ sessions.reconnected = Empty
               /\ sessions.rejoin = NoRejoin

(* Of two caps that a mounted client has for one file, one has migrated    *)
(* more often, and it has the one that it takes for the auth cap. Caps     *)
(* issued by holders of a replica do not count.                            *)
(* Without it: a client cannot tell which of the two counts.               *)
ClientCapsInv ==
    \A c \in {c \in Clients : IsMounted(clients[c])} :
        LET k == clients[c]
            owned(d) == DOMAIN k.caps[d] \ OnReplica(d)
        IN /\ \A d \in DOMAIN k.authCap : HasCap(k, d, k.authCap[d])
           /\ \A d \in DOMAIN k.caps :
                  /\ \A r \in owned(d), p \in owned(d) : r # p => k.caps[d][r].mseq # k.caps[d][p].mseq
                  /\ owned(d) # {} /\ (\E q \in Clients : d \in Tree.clients[q].caps) => d \in DOMAIN k.authCap

---------------------------------------------------------------------------
(* Bookkeeping: what one rank counts and marks belongs to something in     *)
(* progress.                                                               *)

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
