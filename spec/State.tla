------------------------------- MODULE State --------------------------------
(***************************************************************************)
(* The constants, the bounds, the variables, and the state of one rank.    *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Shapes

CONSTANT Shape    \* the topology: the name of a field of Shapes, or a record like those

(***************************************************************************)
(* What else a model may set, as if these were constants: a .cfg file      *)
(* says `MaxPins = 2`, and nothing of what is to stay as it is here. TLC   *)
(* passes over a name that is misspelt there.                              *)
(***************************************************************************)

(* How often each environment action may occur. *)
MaxExports == 0     \* exports that the balancer requests
MaxPins == 0        \* client requests that pin a dirfrag for a while
MaxLocks == 0       \* client requests that hold a lock which a migration needs
MaxWaiters == 0     \* auth-pin requests of other ranks that wait for a freeze
MaxTrims == 0       \* replicas that are trimmed
MaxStops == 0       \* ranks that the monitor stops
MaxDrains == 0      \* passes in which a stopping rank exports its subtrees
MaxEpochs == 0      \* maps that change nothing
MaxFailures == 0    \* ranks that fail
MaxStandbys == 0    \* standbys, each of which can replace a failed rank
MaxRestarts == 0    \* new instances that take the number of a stopped rank
MaxSegments == 0    \* journal segments that are started
MaxQueued == 0      \* exports that the balancer queues
MaxClears == 0      \* export queues that are emptied
MaxResizes == 0     \* changes of the size from which a tree is split
MaxEmpties == 0     \* directories that clients empty
MaxErrors == 0      \* failed writes, each of which makes a rank read-only
MaxRequests == 0    \* requests that need a second pin, at another rank or in another freeze
MaxGone == 0        \* clients that disappear without notice
MaxGathers == 0     \* requests of an authority for the caps on replicas
MaxResets == 0      \* client connections that break and lose a flush
MaxUnmounts == 0    \* clients that unmount
MaxBlacklists == 0  \* clients that are blacklisted
MaxSnapshots == 0   \* snapshots, of which all ranks are told

KillExportAt == 0   \* the kill point at which an exporter dies: mds_kill_export_at; 0 for none
KillImportAt == 0   \* the kill point at which an importer dies: mds_kill_import_at; 0 for none

Repairs == {}       \* the named repairs in force; {} is Nautilus

VARIABLES
    mds,       \* mds[r]: the state of rank r
    net,       \* net[p][q]: the messages in flight from p to q, in order
    maps,      \* maps[r]: the published maps that r has not handled, in order
    monitor,   \* the current map, and the state that each rank has asked for
    clients,   \* clients[c]: the state of client c
    calls,     \* calls[c][r]: the messages in flight between client c and rank r, in order
    budget     \* how often each environment action may still occur

vars == <<mds, net, maps, monitor, clients, calls, budget>>

(* Functions whose domain changes. *)

Put(f, k, v) == [x \in DOMAIN f \cup {k} |-> IF x = k THEN v ELSE f[x]]
Drop(f, S) == [x \in DOMAIN f \ S |-> f[x]]
Empty == <<>>

(* A record lacks an optional field while that has the value `none`. So a  *)
(* model that never sets it has the same states as without it.             *)
OptionalField(record, name, none) == IF name \in DOMAIN record THEN record[name] ELSE none
WithOptionalField(record, name, value, none) ==
    IF value # none THEN Put(record, name, value)
    ELSE IF name \in DOMAIN record THEN Drop(record, {name}) ELSE record

---------------------------------------------------------------------------
(* The order of names is that of their characters in ASCII, so a directory *)
(* precedes those in it.                                                   *)

LOCAL Characters == "%+,-./0123456789:=@ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz~"

LOCAL Code(name) ==
    CHOOSE i \in 1..Len(Characters) : SubSeq(Characters, i, i) = SubSeq(name, 1, 1)

RECURSIVE Precedes(_, _)
Precedes(a, b) ==
    CASE b = "" -> FALSE
      [] a = "" /\ b # "" -> TRUE
      [] OTHER -> \/ Code(a) < Code(b)
                  \/ Code(a) = Code(b) /\ Precedes(Tail(a), Tail(b))

LOCAL Numbered(names) == [x \in names |-> Cardinality({y \in names : Precedes(y, x)})]

---------------------------------------------------------------------------
(* The topology: a constant of the model. *)

(* TLC can compare no name with a record, only what it prints of them. *)
Tree ==
    LET isNamed == \E name \in DOMAIN Shapes : ToString(name) = ToString(Shape)
    IN [(IF isNamed THEN Shapes[Shape] ELSE Shape) EXCEPT !.settings = @ @@ NoSettings]
Ranks == 0..(Tree.ranks - 1)
Dirs == DOMAIN Tree.parent
Parent == Tree.parent
Root == "/"
RootRank == 0     \* the rank that owns the root inode
NoDir == ""

RECURSIVE Up(_)
Up(d) == IF d = NoDir THEN {} ELSE {d} \cup Up(Parent[d])

Path == [d \in Dirs |-> Up(d)]
Clients == DOMAIN Tree.clients

(* The dirfrags in which r has issued a cap to client c in the initial     *)
(* state, though it holds only a replica.                                  *)
Elsewhere(c, r) ==
    IF r \in DOMAIN Tree.clients[c].elsewhere THEN Tree.clients[c].elsewhere[r] ELSE {}

Below == [d \in Dirs |-> {x \in Dirs \ {d} : d \in Path[x]}]
Index == Numbered(Dirs)
First(S) == CHOOSE x \in S : \A y \in S : Index[x] <= Index[y]
Toward(d, x) == First(Path[x] \cap Below[d])     \* the child of d on the path to x

(* mds_export_pin: the rank to which d is pinned, by its own export pin or *)
(* by that of its nearest ancestor with one; -1 for none.                  *)
ExportPin(d) ==
    LET pins == Tree.settings.exportPins
        pinned == Path[d] \cap DOMAIN pins
    IN IF pinned = {} THEN -1 ELSE pins[CHOOSE x \in pinned : \A y \in pinned : y \in Path[x]]

(* A guard as a single value. Without it TLC takes one step for each true  *)
(* disjunct of an action.                                                  *)
When(guard) == IF guard THEN TRUE ELSE FALSE

---------------------------------------------------------------------------
(* dir_auth: a pair <<first, second>>. *)

Unknown == -2                    \* no rank: CDIR_AUTH_UNKNOWN
Inherit == <<-1, Unknown>>       \* no subtree root; the parent's pair applies (CDIR_AUTH_DEFAULT)
NoRank == -1                     \* MDS_RANK_NONE: "the client sessions" in a warning set
Sole(r) == <<r, Unknown>>
Undef == <<Unknown, Unknown>>    \* unknown, but not ambiguous (CDIR_AUTH_UNDEF)
IsAmbiguous(auth) == auth[2] # Unknown

---------------------------------------------------------------------------
(* Folds: over a set in any order, over dirfrags by name, over ranks by    *)
(* number, over a sequence.                                                *)

RECURSIVE FoldSet(_, _, _)
FoldSet(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == CHOOSE x \in S : TRUE IN FoldSet(Op, Op(base, x), S \ {x})

(* The dirfrags in S by name, so from the root down. *)
RECURSIVE FoldDown(_, _, _)
FoldDown(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == First(S) IN FoldDown(Op, Op(base, x), S \ {x})

(* The ranks in S in ascending order. *)
RECURSIVE FoldRanks(_, _, _)
FoldRanks(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == CHOOSE x \in S : \A y \in S : x <= y
         IN FoldRanks(Op, Op(base, x), S \ {x})

RECURSIVE FoldSeq(_, _, _)
FoldSeq(Op(_, _), base, s) ==
    IF s = <<>> THEN base ELSE FoldSeq(Op, Op(base, Head(s)), Tail(s))

---------------------------------------------------------------------------
(***************************************************************************)
(* One dirfrag in one rank's cache (CDir).                                 *)
(*   dirAuth   the pair, or Inherit                                        *)
(*   auth      the auth bit                                                *)
(*   replicas  rank -> nonce; with the auth bit only                       *)
(*   nonce     the nonce of this replica; without the auth bit only        *)
(*   authPins  the number of pins on it and on its inodes                  *)
(*   freeze    the root of the freeze that it takes part in, or NoDir      *)
(*   frozen    whether that freeze is complete                             *)
(*   state     flags: EXPORTING, EXPORTBOUND, IMPORTING, IMPORTBOUND;      *)
(*             AUXSUBTREE, which keeps it from merging into its parent's   *)
(*             subtree; EMPTY, if this rank has the auth bit and the       *)
(*             dirfrag has no entries                                      *)
(***************************************************************************)
AuthDirfrag(dirAuth, replicas) ==
    [dirAuth |-> dirAuth, auth |-> TRUE, replicas |-> replicas, nonce |-> 0, authPins |-> 0,
     freeze |-> NoDir, frozen |-> FALSE, state |-> {}]

ReplicaDirfrag(dirAuth, nonce) ==
    [dirAuth |-> dirAuth, auth |-> FALSE, replicas |-> Empty, nonce |-> nonce, authPins |-> 0,
     freeze |-> NoDir, frozen |-> FALSE, state |-> {}]

Held(m) == DOMAIN m.cache
IsSubtreeRoot(m, d) == m.cache[d].dirAuth # Inherit
IsEmpty(m, d) == "EMPTY" \in m.cache[d].state

---------------------------------------------------------------------------
(* The clients in S by name. *)
ClientIndex == Numbered(Clients)

RECURSIVE FoldClients(_, _, _)
FoldClients(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == CHOOSE x \in S : \A y \in S : ClientIndex[x] <= ClientIndex[y]
         IN FoldClients(Op, Op(base, x), S \ {x})

---------------------------------------------------------------------------
(* The states in a map. A failed rank that a standby has replaced goes     *)
(* through replay, resolve, reconnect (if clients had sessions with it)    *)
(* and rejoin to active. A stopped rank whose number is used again goes    *)
(* through starting.                                                       *)
Recovering == {"replay", "resolve", "reconnect", "rejoin"}
Serving == {"active", "stopping"}
AtLeastRejoin == {"rejoin"} \cup Serving
AtLeastReconnect == {"reconnect"} \cup AtLeastRejoin
AtLeastResolve == {"resolve"} \cup AtLeastReconnect

UpIn(map, r) == map.state[r] \notin {"stopped", "failed"}
SomeIn(map, states) == \E r \in Ranks : map.state[r] \in states

(* MDSMap::get_recovery_mds_set: the other ranks that take part in a       *)
(* recovery of r.                                                          *)
Others(map, r) == {q \in Ranks \ {r} : map.state[q] \notin {"stopped", "starting"}}

(* All recovering ranks have reached resolve, or rejoin. *)
IsResolving(map) == SomeIn(map, {"resolve"}) /\ ~SomeIn(map, {"failed", "replay"})
IsRejoining(map) == SomeIn(map, {"rejoin"}) /\ ~SomeIn(map, {"failed", "replay", "resolve", "reconnect"})

(* A failed rank has yet to become active. *)
IsDegraded(map) == SomeIn(map, {"failed"} \cup Recovering)

(* By rank m's own map: which ranks are up, whether a failed rank has yet  *)
(* to become active, and so which ranks m may tell of a migration.         *)
IsUp(m, r) == UpIn(m.map, r)
Degraded(m) == IsDegraded(m.map)
Serves(m, r) == ~Degraded(m) \/ m.map.state[r] \in Serving

State(m) == m.map.state[m.rank]

FirstMap ==
    [epoch |-> 1,
     state |-> [r \in Ranks |-> "active"],
     incarnation |-> [r \in Ranks |-> 1],
     targets |-> [r \in Ranks |-> {p \in Ranks \ {r} : <<r, p>> \notin Tree.untargeted}]]

(***************************************************************************)
(* What a rank knows of a recovery, its own or another's.                  *)
(*   recoverySet     the other ranks in the map when the recovery began    *)
(*   resolveGather   the ranks whose resolve is missing                    *)
(*   otherAmbiguousImports  rank -> dirfrag -> bounds: imports of other    *)
(*                   ranks whose outcome is unknown                        *)
(*   resolvesPending, rejoinsPending  resolves or rejoins that wait for    *)
(*                   something else to end                                 *)
(*   rejoinGather    the ranks whose rejoin is missing; itself while it    *)
(*                   looks for files by their inode numbers                *)
(*   rejoinAckGather  the ranks whose answer to this one's rejoin is       *)
(*                   missing; itself while it opens sessions               *)
(*   rejoinSent      the ranks that have this one's rejoin                 *)
(*   rejoinAckSent   the ranks that have the answer to theirs              *)
(*   openInos        look-ups by inode number, if any: see module Opening  *)
(***************************************************************************)
NoRecovery ==
    [recoverySet |-> {}, resolveGather |-> {}, otherAmbiguousImports |-> Empty,
     resolvesPending |-> FALSE, rejoinsPending |-> FALSE,
     rejoinGather |-> {}, rejoinSent |-> {}, rejoinAckGather |-> {}, rejoinAckSent |-> {}]

(***************************************************************************)
(* The exporter's queue and counters, which decide what export begins      *)
(* next.                                                                   *)
(*   entries    the queued exports: [dir, dest]                            *)
(*   gen        how often the queue has been emptied, counted from 1       *)
(*   locking    the number of exports in LOCKING                           *)
(*   exporting  the total size of the other exports                        *)
(*   maxSize    the size from which a tree is split: mds_max_export_size   *)
(*   sizes      dirfrag -> the approximate size of its export, once known  *)
(*   parents    dirfrag -> the split that its export is a part of          *)
(*   splits     tid -> a tree that is exported in parts (export_base_t),   *)
(*              by the attempt that was split: [dir, dest, pending, gen,   *)
(*              restart], where pending counts the parts in progress, and  *)
(*              restart says whether the tree is exported anew after them  *)
(***************************************************************************)
NoQueue ==
    [entries |-> <<>>, gen |-> 1, locking |-> 0, exporting |-> 0, maxSize |-> Tree.sizing.maxSize,
     sizes |-> Empty, parents |-> Empty, splits |-> Empty]

(***************************************************************************)
(* What a rank knows of its clients.                                       *)
(*   sessions   client -> [state, stateSeq, importing, connected, outbox,  *)
(*              pushSeq, flushes]: the state and how often it has changed; *)
(*              how many imports mark the session; whether the client is   *)
(*              connected, and the messages queued until it is; the number *)
(*              of messages about caps; and the flushes in progress, with  *)
(*              the number of messages that each covers. Optional:         *)
(*              closeDeferred, see the repair DeferClose                   *)
(*   caps       dirfrag -> client -> its cap on the file in there: [capId, *)
(*              seq, mseq, importing]                                      *)
(*   lastCapId  the number of the last cap issued                          *)
(*   importingCaps  dirfrag -> the number of imports that pin the file in  *)
(*              there                                                      *)
(*   durable    client -> whether only an import has opened the session;   *)
(*              for the sessions in the durable journal                    *)
(*   reconnectGather  the clients that have yet to reconnect after a       *)
(*              failure                                                    *)
(*   reconnected  dirfrag -> client -> the number of the cap that the      *)
(*              client has reported                                        *)
(*   rejoin     clients: those whose sessions are to be opened; sessions:  *)
(*              those opened; capImports: the caps that came with rejoins, *)
(*              as dirfrag -> client -> rank -> the number there           *)
(*   evicted    clients that were evicted while alive                      *)
(*   blacklist  optional: the clients that it knows to be blacklisted      *)
(***************************************************************************)
NoRejoin == [clients |-> {}, sessions |-> {}, capImports |-> Empty]

NoSessions ==
    [sessions |-> Empty, caps |-> Empty, lastCapId |-> 0, importingCaps |-> Empty, durable |-> Empty,
     reconnectGather |-> {}, reconnected |-> Empty, rejoin |-> NoRejoin, evicted |-> {}]

(***************************************************************************)
(* The pins that an export's request has at other ranks.                   *)
(*   pinned          rank -> what the request has pinned there, for each   *)
(*                   rank that has answered                                *)
(*   asked           the inodes for which it has requested pins            *)
(*   waitingOnSlave  the ranks that have yet to answer                     *)
(*   aborted         whether the request is to end: a pin was refused, or  *)
(*                   its export is over                                    *)
(* What a rank knows of such requests apart from its exports:              *)
(*   aborted   tid -> a request of this rank that outlives its export:     *)
(*             [dir, pins, remote, awaited], where awaited is a failed     *)
(*             rank that must be active again before the request ends      *)
(*   granted   the pins that requests of other ranks have here: [rank,     *)
(*             tid, dir]                                                   *)
(***************************************************************************)
NoRemote == [pinned |-> Empty, asked |-> {}, waitingOnSlave |-> {}, aborted |-> FALSE]
NoRequests == [aborted |-> Empty, granted |-> {}]

(* What a request that outlives its export keeps in the cache: the tree's  *)
(* root, and the inodes it has asked for.                                  *)
KeepsDirfrag(m, d) ==
    \E tid \in DOMAIN m.remoteRequests.aborted : m.remoteRequests.aborted[tid].dir = d
KeepsInode(m, d) ==
    \E tid \in DOMAIN m.remoteRequests.aborted : d \in m.remoteRequests.aborted[tid].remote.asked

(* An instance with an empty cache and no sessions. *)
Blank(r) ==
    [ rank |-> r,
      incarnation |-> 1,
      map |-> FirstMap,
      cache |-> Empty,
      inodes |-> Empty,
      exports |-> Empty,
      exportQueue |-> NoQueue,
      imports |-> Empty,
      ambiguousImports |-> Empty,
      contexts |-> <<>>,
      draining |-> FALSE,
      waiting |-> <<>>,
      journal |-> <<>>,
      durable |-> Empty,
      durableImports |-> {},
      durableError |-> "",
      recovery |-> NoRecovery,
      delayedExpires |-> Empty,
      flushes |-> {},
      clientPins |-> {},
      locked |-> Empty,
      uncommitted |-> {},
      lastTid |-> 0,
      importing |-> 0,
      sessionMap |-> NoSessions,
      askedToStop |-> FALSE,
      readonly |-> FALSE,
      requests |-> Empty,
      remoteRequests |-> NoRequests,
      halted |-> FALSE,
      assertion |-> "" ]

(* What outlives an instance: the journal, what the monitor knows, and the *)
(* configuration. Journal entries that are not durable yet may or may not  *)
(* survive; a sync leaves no entry.                                        *)
Halted(m) ==
    [Blank(m.rank) EXCEPT
        !.incarnation = m.incarnation,
        !.exportQueue.maxSize = m.exportQueue.maxSize,
        !.askedToStop = m.askedToStop,
        !.durable = m.durable,
        !.durableImports = m.durableImports,
        !.durableError = m.durableError,
        !.journal = SelectSeq(m.journal, LAMBDA entry : entry.kind # "ExportGo"),
        !.sessionMap.durable = m.sessionMap.durable,
        !.halted = TRUE]
=============================================================================
