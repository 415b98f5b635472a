------------------------------- MODULE State --------------------------------
(***************************************************************************)
(* The constants, budgets and variables of the spec, and the state of one  *)
(* rank.                                                                   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Shapes

CONSTANT Shape    \* the topology: the name of a field of Shapes, or a record of the same form

(***************************************************************************)
(* A model may override the following definitions as if they were          *)
(* constants, as in `MaxPins = 2`. Its .cfg file lists only the values     *)
(* that differ from these defaults. TLC silently ignores a misspelt name   *)
(* there.                                                                  *)
(***************************************************************************)

(* The budgets: how often each environment action may occur. *)
MaxExports == 0     \* exports that the balancer requests
MaxPins == 0        \* client requests that pin a dirfrag for a while
MaxLocks == 0       \* client requests that hold a lock which a migration needs
MaxWaiters == 0     \* auth-pin requests of other ranks that wait for a freeze
MaxTrims == 0       \* replicas that are trimmed, and releases of caps that are made or delayed
MaxStops == 0       \* ranks that the monitor stops
MaxDrains == 0      \* passes in which a stopping rank exports its subtrees
MaxEpochs == 0      \* maps that change nothing
MaxFailures == 0    \* ranks that fail
MaxStandbys == 0    \* standbys, each of which can replace a failed rank
MaxRestarts == 0    \* stopped ranks that are started again
MaxSegments == 0    \* journal segments that are started
MaxQueued == 0      \* exports that the balancer queues
MaxClears == 0      \* export queues that are emptied
MaxResizes == 0     \* changes of the size at which an export is split
MaxEmpties == 0     \* directories that clients empty
MaxErrors == 0      \* failed writes, each of which makes a rank read-only
MaxRequests == 0    \* requests that need a second pin, at another rank or in another freeze
MaxGone == 0        \* clients that disappear without notice
MaxGathers == 0     \* requests of an authority for the caps of replica holders
MaxResets == 0      \* client connections that break and lose a flush
MaxUnmounts == 0    \* clients that unmount
MaxBlacklists == 0  \* clients that are blacklisted
MaxSnapshots == 0   \* snapshots, each announced to all ranks
MaxScatters == 0    \* answers of a rank that the scatter lock of an export needs
MaxLookups == 0     \* look-ups that belong to no migration
MaxMkdirs == 0      \* new directories that are sent to a holder of their parent
MaxRepins == 0      \* export pins to a directory's owner that are set or removed
MaxLapses == 0      \* export targets that leave the map

KillExportAt == 0   \* the kill point at which an exporter dies: mds_kill_export_at; 0 for none
KillImportAt == 0   \* the kill point at which an importer dies: mds_kill_import_at; 0 for none

Reef == FALSE       \* whether ranks and clients behave as in Ceph Reef, where it differs from Nautilus
Repairs == {}       \* the enabled repairs; {} models Ceph as it was released

VARIABLES
    mds,       \* mds[r]: the state of rank r
    net,       \* net[p][q]: the messages in flight from p to q, in order
    maps,      \* maps[r]: the published maps that r has not handled, in order
    monitor,   \* the current map, and the state that each rank has requested
    clients,   \* clients[c]: the state of client c
    calls,     \* calls[c][r]: the messages in flight between client c and rank r, in order
    budget     \* how often each environment action may still occur

vars == <<mds, net, maps, monitor, clients, calls, budget>>

(* Functions used as maps, with a changing domain.                         *)
(*                                                                         *)
(* TLC may leave a function [x \in S |-> e] unevaluated, and can then fail *)
(* on a second EXCEPT (its issue 1302). So every operator that an action   *)
(* calls passes such a function to TLCEval, which is the identity. Never   *)
(* pass it a tuple: EXCEPT would then update the wrong element.            *)

Put(f, k, v) == (k :> v) @@ f
Drop(f, S) == TLCEval([x \in DOMAIN f \ S |-> f[x]])
Empty == <<>>

(* Reads an optional field. A record omits such a field while it has the   *)
(* value `none`, so a model that never sets the field has the same states  *)
(* as if the field did not exist.                                          *)
OptionalField(record, name, none) == IF name \in DOMAIN record THEN record[name] ELSE none
WithOptionalField(record, name, value, none) ==
    IF value # none THEN Put(record, name, value)
    ELSE IF name \in DOMAIN record THEN Drop(record, {name}) ELSE record

---------------------------------------------------------------------------
(* Names are ordered by their ASCII characters, so a directory precedes    *)
(* its subdirectories.                                                     *)

LOCAL Characters == "%+,-./0123456789:=@ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz~"

LOCAL Code(name) ==
    CHOOSE i \in 1..Len(Characters) : SubSeq(Characters, i, i) = SubSeq(name, 1, 1)

RECURSIVE Precedes(_, _)
Precedes(a, b) ==
    CASE b = "" -> FALSE
      [] a = "" /\ b # "" -> TRUE
      [] OTHER -> \/ Code(a) < Code(b)
                  \/ Code(a) = Code(b) /\ Precedes(Tail(a), Tail(b))

LOCAL Numbered(names) == TLCEval([x \in names |-> Cardinality({y \in names : Precedes(y, x)})])

---------------------------------------------------------------------------
(* The topology, which is constant in a model. Module Shapes describes its *)
(* fields.                                                                 *)

(* TLC cannot compare a string with a record, so isNamed compares their    *)
(* printed forms.                                                          *)
Tree ==
    LET isNamed == \E name \in DOMAIN Shapes : ToString(name) = ToString(Shape)
    IN [(IF isNamed THEN Shapes[Shape] ELSE Shape) EXCEPT !.settings = @ @@ NoSettings]
Ranks == 0..(Tree.ranks - 1)
Dirs == DOMAIN Tree.parent
Parent == Tree.parent
Root == "/"
RootRank == 0     \* the rank that owns the root inode
NoDir == ""

(* Whether d begins with a slash, and none of its names is empty, . or ..  *)
LOCAL IsPath(d) ==
    LET closed == d \o "/"
        has(part) == \E i \in 0..(Len(closed) - Len(part)) : SubSeq(closed, i + 1, i + Len(part)) = part
    IN d # "" /\ SubSeq(d, 1, 1) = "/" /\ ~has("//") /\ ~has("/./") /\ ~has("/../")

ASSUME \A d \in Dirs \ {Root} :
    Assert(IsPath(d), "'" \o d \o "' is not a valid path: write it like /home/ann, "
                          \o "without //, . or .., and without / at its end")

RECURSIVE Up(_)
Up(d) == IF d = NoDir THEN {} ELSE {d} \cup Up(Parent[d])

Path == [d \in Dirs |-> Up(d)]
Clients == DOMAIN Tree.clients

(* The dirfrags in which r, as a replica holder, has issued a cap to       *)
(* client c in the initial state.                                          *)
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

(* Evaluates a guard to a single value. Otherwise TLC takes one step for   *)
(* each true disjunct of an action.                                        *)
When(guard) == IF guard THEN TRUE ELSE FALSE

---------------------------------------------------------------------------
(* The authority pair of a dirfrag, <<first, second>> (dir_auth). It is    *)
(* ambiguous if it names two ranks, as it does during a migration.         *)

Unknown == -2                    \* no rank: CDIR_AUTH_UNKNOWN
Inherit == <<-1, Unknown>>       \* not a subtree root; the parent's pair applies (CDIR_AUTH_DEFAULT)
NoRank == -1                     \* MDS_RANK_NONE; in warningAckWaiting it stands for the client flush
Sole(r) == <<r, Unknown>>
Undef == <<Unknown, Unknown>>    \* unknown, but not ambiguous (CDIR_AUTH_UNDEF)
IsAmbiguous(auth) == auth[2] # Unknown

---------------------------------------------------------------------------
(* Folds Op over the set S, in an unspecified order. *)

RECURSIVE FoldSet(_, _, _)
FoldSet(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == CHOOSE x \in S : TRUE IN FoldSet(Op, Op(base, x), S \ {x})

(* Folds Op over the dirfrags in S by name, so from the root down. *)
RECURSIVE FoldDown(_, _, _)
FoldDown(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == First(S) IN FoldDown(Op, Op(base, x), S \ {x})

(* Folds Op over the ranks in S in ascending order. *)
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
(*   dirAuth   the authority pair, or Inherit                              *)
(*   auth      the auth bit: whether this rank owns the dirfrag            *)
(*   replicas  the replica map, rank -> nonce; empty without the auth bit  *)
(*   nonce     the version of this replica; 0 with the auth bit            *)
(*   authPins  the number of auth pins on the dirfrag and its inodes       *)
(*   freeze    the root of the freeze that covers the dirfrag, or NoDir    *)
(*   frozen    whether that freeze is complete                             *)
(*   state     flags: EXPORTING, EXPORTBOUND, IMPORTING, IMPORTBOUND;      *)
(*             AUXSUBTREE, which keeps the dirfrag from merging into its   *)
(*             parent's subtree; EMPTY, if this rank has the auth bit and  *)
(*             the dirfrag has no entries; EXPORTINGCAPS, if the authority *)
(*             may have taken the caps on this replica                     *)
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
(* FoldClients folds Op over the clients in S by name. *)
ClientIndex == Numbered(Clients)

RECURSIVE FoldClients(_, _, _)
FoldClients(Op(_, _), base, S) ==
    IF S = {} THEN base
    ELSE LET x == CHOOSE x \in S : \A y \in S : ClientIndex[x] <= ClientIndex[y]
         IN FoldClients(Op, Op(base, x), S \ {x})

---------------------------------------------------------------------------
(* The states of a rank in a map. A failed rank that a standby has         *)
(* replaced goes through replay, resolve, reconnect (if it had sessions)   *)
(* and rejoin to active. A stopped rank that is started again goes through *)
(* starting to active.                                                     *)
Recovering == {"replay", "resolve", "reconnect", "rejoin"}
Serving == {"active", "stopping"}
AtLeastRejoin == {"rejoin"} \cup Serving
AtLeastReconnect == {"reconnect"} \cup AtLeastRejoin
AtLeastResolve == {"resolve"} \cup AtLeastReconnect

UpIn(map, r) == map.state[r] \notin {"stopped", "failed"}
SomeIn(map, states) == \E r \in Ranks : map.state[r] \in states

(* The other ranks that take part in a recovery of r                       *)
(* (MDSMap::get_recovery_mds_set).                                         *)
Others(map, r) == {q \in Ranks \ {r} : map.state[q] \notin {"stopped", "starting"}}

(* Whether all recovering ranks have reached resolve (IsResolving), or     *)
(* rejoin (IsRejoining).                                                   *)
IsResolving(map) == SomeIn(map, {"resolve"}) /\ ~SomeIn(map, {"failed", "replay"})
IsRejoining(map) == SomeIn(map, {"rejoin"}) /\ ~SomeIn(map, {"failed", "replay", "resolve", "reconnect"})

(* Whether some rank is failed or recovering. *)
IsDegraded(map) == SomeIn(map, {"failed"} \cup Recovering)

(* According to m's own map: whether r is up, whether the cluster is       *)
(* degraded, and whether m may send r messages about a migration.          *)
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
(* A rank's record of a recovery, either its own or another rank's.        *)
(*   recoverySet      the other ranks in the map when the recovery began   *)
(*   resolveGather    the ranks whose resolve is missing                   *)
(*   otherAmbiguousImports                                                 *)
(*                    rank -> dirfrag -> bounds: the imports of other      *)
(*                    ranks whose outcome is unknown                       *)
(*   resolvesPending  whether this rank's resolves are delayed             *)
(*   rejoinsPending   whether this rank's rejoins are delayed              *)
(*   rejoinGather     the ranks whose rejoin is missing; includes this     *)
(*                    rank while it looks up files by inode number         *)
(*   rejoinAckGather  the ranks whose rejoin ack is missing; includes this *)
(*                    rank while it opens sessions                         *)
(*   rejoinSent       the ranks to which it has sent its rejoin            *)
(*   rejoinAckSent    the ranks to which it has sent a rejoin ack          *)
(*   openInos         optional: see module Opening                         *)
(*   snapTable        optional: see module SnapTable                       *)
(*   resolveDone      optional: whether this rank has requested the state  *)
(*                    reconnect, and has yet to enter it                   *)
(*   rejoinEnded      optional: whether this rank has ended its own rejoin *)
(*   deferred         optional: see Deferred in module Step                *)
(***************************************************************************)
NoRecovery ==
    [recoverySet |-> {}, resolveGather |-> {}, otherAmbiguousImports |-> Empty,
     resolvesPending |-> FALSE, rejoinsPending |-> FALSE,
     rejoinGather |-> {}, rejoinSent |-> {}, rejoinAckGather |-> {}, rejoinAckSent |-> {}]

(***************************************************************************)
(* The exporter's queue and counters, which decide when the next export    *)
(* begins.                                                                 *)
(*   entries    the queued exports: [dir, dest]                            *)
(*   gen        1 + the number of times that the queue has been emptied    *)
(*   locking    the number of exports in LOCKING                           *)
(*   exporting  the total size of the other exports                        *)
(*   maxSize    the size at which an export is split: mds_max_export_size  *)
(*   sizes      dirfrag -> the approximate size of its export, once known  *)
(*   parents    dirfrag -> the tid of the split export that it is part of  *)
(*   splits     tid -> a subtree that is exported in parts                 *)
(*              (export_base_t): [dir, dest, pending, gen, restart].       *)
(*              pending counts the parts in progress, and restart is       *)
(*              whether the subtree is queued again after them             *)
(***************************************************************************)
NoQueue ==
    [entries |-> <<>>, gen |-> 1, locking |-> 0, exporting |-> 0, maxSize |-> Tree.sizing.maxSize,
     sizes |-> Empty, parents |-> Empty, splits |-> Empty]

(***************************************************************************)
(* A rank's record of its clients.                                         *)
(*   sessions         client -> a record of:                               *)
(*     state, stateSeq  the session's state, and how often it has changed  *)
(*     importing        the number of imports that mark the session        *)
(*     connected        whether the client is connected                    *)
(*     outbox           the messages queued until the client connects      *)
(*     pushSeq          the number of cap messages sent                    *)
(*     flushes          the flushes in progress: [seq, dir, tid], with the *)
(*                      dir NoDir for the flush of a notice                *)
(*     closeDeferred    optional: see the repair DeferClose                *)
(*   caps             dirfrag -> client -> its cap on the dirfrag's file:  *)
(*                    [capId, seq, mseq, importing]                        *)
(*   lastCapId        the id of the last cap issued                        *)
(*   importingCaps    dirfrag -> the number of imports that pin its file   *)
(*   durable          for each session in the durable journal: client ->   *)
(*                    whether only an import has opened the session        *)
(*   reconnectGather  the clients that must reconnect after a failure      *)
(*   reconnected      dirfrag -> client -> the cap id that it has reported *)
(*   rejoin           a record of:                                         *)
(*     clients          the clients whose sessions are to be opened        *)
(*     sessions         the clients whose sessions have been opened        *)
(*     capImports       the caps that came with rejoins, as dirfrag ->     *)
(*                      client -> rank -> the cap id at that rank          *)
(*   evicted          the live clients that were evicted needlessly        *)
(*   blacklist        optional: the clients known to be blacklisted        *)
(***************************************************************************)
NoRejoin == [clients |-> {}, sessions |-> {}, capImports |-> Empty]

NoSessions ==
    [sessions |-> Empty, caps |-> Empty, lastCapId |-> 0, importingCaps |-> Empty, durable |-> Empty,
     reconnectGather |-> {}, reconnected |-> Empty, rejoin |-> NoRejoin, evicted |-> {}]

(***************************************************************************)
(* The auth pins that an export's request has at other ranks (NoRemote):   *)
(*   pinned          rank -> the inodes pinned there, for each rank that   *)
(*                   has answered                                          *)
(*   asked           the inodes for which it has requested pins            *)
(*   waitingOnSlave  the ranks that have yet to answer                     *)
(*   aborted         whether the request must end, because a pin was       *)
(*                   refused or its export has ended                       *)
(* A rank's record of such requests outside its exports (NoRequests):      *)
(*   aborted         tid -> a request of this rank that outlives its       *)
(*                   export: [dir, pins, remote, awaited]. awaited is a    *)
(*                   failed rank that must be active again before the      *)
(*                   request ends                                          *)
(*   granted         the pins that requests of other ranks have here:      *)
(*                   [rank, tid, dir]                                      *)
(*   scatters        optional: dirfrag -> the ranks whose answer a scatter *)
(*                   lock of its inode needs; see module Scattering        *)
(***************************************************************************)
NoRemote == [pinned |-> Empty, asked |-> {}, waitingOnSlave |-> {}, aborted |-> FALSE]
NoRequests == [aborted |-> Empty, granted |-> {}]

Scatters(m) == OptionalField(m.remoteRequests, "scatters", Empty)
Unanswered(m, d) == OptionalField(Scatters(m), d, {})

(* Whether a request that outlives its export keeps d in the cache: as the *)
(* root of its subtree, or as an inode that it has asked to pin.           *)
KeepsDirfrag(m, d) ==
    \E tid \in DOMAIN m.remoteRequests.aborted : m.remoteRequests.aborted[tid].dir = d
KeepsInode(m, d) ==
    \E tid \in DOMAIN m.remoteRequests.aborted : d \in m.remoteRequests.aborted[tid].remote.asked

(* The discovers that m has sent and that have no reply yet                *)
(* (MDCache::discovers): rank -> the requests to it, oldest first, each    *)
(* [base, wantsBaseDir, want]. A request pins the inode of its base.       *)
Discovers(m) == OptionalField(m, "discovers", Empty)
DiscoverBases(m) == UNION {{Discovers(m)[q][i].base : i \in DOMAIN Discovers(m)[q]} : q \in DOMAIN Discovers(m)}

(* The state of one rank, here with an empty cache and no sessions.        *)
(*   map               the last map that the rank has handled              *)
(*   cache             dirfrag -> its record; see AuthDirfrag              *)
(*   inodes            each cached inode -> its pins: IMPORTING, STICKY    *)
(*   exports, imports  subtree root -> the entry of its migration          *)
(*   ambiguousImports  root -> bounds, for imports that a resolve settles  *)
(*   contexts          the queue of contexts that are ready to run         *)
(*   draining          whether that queue must run before anything else    *)
(*   waiting           the contexts that wait for an event                 *)
(*   journal           the submitted entries that are not durable yet      *)
(*   durable...        the result of a replay; see module Journal          *)
(*   delayedExpires    subtree root -> the expires deferred by a migration *)
(*   flushes           the client flushes whose completion has yet to run  *)
(*   clientPins        the dirfrags that client requests have auth-pinned  *)
(*   locked            each inode that a client request has locked ->      *)
(*                     whether the request also holds an auth pin          *)
(*   uncommitted       the dirfrags whose dentry is not committed yet      *)
(*   lastTid           the number of the last export attempt               *)
(*   importing         the number of imports that mark sessions            *)
(*   askedToStop       whether the rank has requested the state stopped    *)
(*   readonly          whether a failed write has made the rank read-only  *)
(*   requests          dirfrag -> the rank at which a request that works   *)
(*                     in the dirfrag waits for a second auth pin          *)
(*   halted            whether this incarnation has died                   *)
(*   assertion         the name of the failed assertion, or ""             *)
(*   discovers         optional: see Discovers                             *)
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

(* The state of a rank after a halt. It keeps the journal, the             *)
(* configuration, and the facts that the monitor knows. Journal entries    *)
(* that are not durable yet may or may not survive; a sync is not an       *)
(* entry.                                                                  *)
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
