--------------------------- MODULE RemotePinning ----------------------------
(***************************************************************************)
(* The auth pins that an export's request takes at other ranks. The        *)
(* request needs an auth pin for each lock; it needs one at another rank   *)
(* only if this rank cannot grant the lock itself. The owner never waits:  *)
(* it grants all the pins together, or drops all the pins that the request *)
(* has there. The request keeps its pins until it ends, and then notifies  *)
(* every rank that has answered.                                           *)
(*                                                                         *)
(* If the request is aborted while an answer is missing, it outlives its   *)
(* export and keeps its pins until the answer arrives.                     *)
(***************************************************************************)
EXTENDS Freezing, Network, Repairing
LOCAL Msg == INSTANCE MdsMessages

LOCAL OwnerOf(m, x) == InodeAuthority(m, x)[1]

(* The inodes that a request has pinned at other ranks. *)
PinnedAfar(remote) == UNION {remote.pinned[q] : q \in DOMAIN remote.pinned}

(* Requests auth pins on the inodes `wanted` (Locker::acquire_locks). Each *)
(* owner gets one message, which also repeats the pins that the request    *)
(* already has there.                                                      *)
AskOwners(t, d, wanted) ==
    LET m == t.mds
        e == m.exports[d]
        pinned == e.remote.pinned
        theirs == \A q \in DOMAIN pinned : \A x \in pinned[q] : OwnerOf(m, x) = q
        has(q) == IF q \in DOMAIN pinned THEN pinned[q] ELSE {}
        wants(q) == {x \in wanted : OwnerOf(m, x) = q} \cup has(q)
        noted(x, q) == [x EXCEPT !.mds.exports[d].remote.asked = @ \cup wants(q),
                                 !.mds.exports[d].remote.waitingOnSlave = @ \cup {q}]
        ask(x, q) ==
            LET once == Check(x, q \notin e.remote.waitingOnSlave, "AcquireLocksWaiting")
            IN Send(noted(once, q), q, Msg!MMDSExportAuthPin(d, e.tid, wants(q)))
    IN FoldRanks(ask, Check(t, theirs, "AcquireLocksRemotePin"), {OwnerOf(m, x) : x \in wanted})

---------------------------------------------------------------------------
(* The message that tells an owner that the request has ended. *)

(* Releases the request's auth pins, locally and at every rank that has    *)
(* answered (MDCache::request_cleanup).                                    *)
RequestCleanup(t, d, tid, pins, remote) ==
    AuthUnpinAll(SendAll(t, DOMAIN remote.pinned, Msg!MMDSExportRequestFinish(d, tid)), pins)

(* Ends an export's request, or marks it as aborted if an answer is        *)
(* missing (MDCache::request_kill).                                        *)
RequestKill(t, d, tid, pins, remote) ==
    LET request == [dir |-> d, pins |-> pins, remote |-> [remote EXCEPT !.aborted = TRUE],
                    awaited |-> NoRank]
    IN IF remote.waitingOnSlave = {} THEN RequestCleanup(t, d, tid, pins, remote)
       ELSE Then(t, LAMBDA x : [x EXCEPT !.mds.remoteRequests.aborted = Put(@, tid, request)])

(* Ends a request that has outlived its export, once no answer is missing. *)
KillAborted(t, tid) ==
    LET r == t.mds.remoteRequests.aborted[tid]
        gone == [t EXCEPT !.mds.remoteRequests.aborted = Drop(@, {tid})]
    IN IF tid \notin DOMAIN t.mds.remoteRequests.aborted THEN t
       ELSE IF r.remote.waitingOnSlave # {} THEN t
       ELSE RequestCleanup(gone, r.dir, tid, r.pins, r.remote)

---------------------------------------------------------------------------
(* An auth pin on inode x that this rank has granted to a request of rank  *)
(* `from`.                                                                 *)

LOCAL Grant(from, tid, x) == [rank |-> from, tid |-> tid, dir |-> x]

LOCAL Granted(m, from, tid) ==
    {g.dir : g \in {g \in m.remoteRequests.granted : g.rank = from /\ g.tid = tid}}

LOCAL GrantAll(t, from, tid, S) ==
    LET pin(x, y) ==
            AuthPinOn([x EXCEPT !.mds.remoteRequests.granted = @ \cup {Grant(from, tid, y)}], Parent[y])
    IN FoldDown(pin, t, S)

LOCAL EndSlaveRequest(t, from, tid) ==
    LET gone(x, y) == [x EXCEPT !.mds.remoteRequests.granted = @ \ {Grant(from, tid, y)}]
        unpin(x, y) == AuthUnpinOn(gone(x, y), Parent[y])
    IN FoldDown(unpin, t, Granted(t.mds, from, tid))

(* Ends the requests of a rank that has failed or stopped. *)
EndSlaveRequestsOf(t, who) ==
    LET end(x, tid) == EndSlaveRequest(x, who, tid)
    IN FoldRanks(end, t, {g.tid : g \in {g \in t.mds.remoteRequests.granted : g.rank = who}})

(***************************************************************************)
(* HandleExportAuthPin(r, p)      WHO: authority                           *)
(* CEPH: Server::handle_slave_auth_pin                                     *)
(* An export's request needs auth pins here. The authority grants all of   *)
(* them, or takes back all that the request has. The request never waits   *)
(* for a subtree to unfreeze, so no freeze counts it as a waiter. If       *)
(* several pins are refused, the first by name decides the reason; in      *)
(* Ceph, the first by address does.                                        *)
(***************************************************************************)
LOCAL HandleExportPin(t, from, message) ==
    LET m == t.mds
        has == Granted(m, from, message.tid)
        isHere == message.wants \subseteq DOMAIN m.inodes
        isFree(x) == x \in has \/ CanAuthPin(m, Parent[x])
        refused == {x \in message.wants : ~IsInodeAuth(m, x) \/ ~isFree(x)}
        fails == m.readonly \/ ~isHere \/ refused # {}
        blocks == ~m.readonly /\ isHere /\ refused # {} /\ IsInodeAuth(m, First(refused))
        decided == IF fails THEN EndSlaveRequest(t, from, message.tid)
                   ELSE GrantAll(t, from, message.tid, message.wants \ has)
        answer ==
            Msg!MMDSExportAuthPinAck(message.dir, message.tid, Granted(decided.mds, from, message.tid),
                                     blocks, m.readonly)
    IN Send(decided, from, answer)

HandleExportAuthPin(r, p) == /\ Receive(r, p, "MMDSExportAuthPin", HandleExportPin)

(***************************************************************************)
(* HandleExportRequestFinish(r, p)      WHO: authority                     *)
(* CEPH: Server::handle_slave_request, MDCache::request_finish             *)
(* The request of an export has ended, and the authority drops its pins.   *)
(***************************************************************************)
LOCAL HandleRequestFinish(t, from, message) == EndSlaveRequest(t, from, message.tid)

HandleExportRequestFinish(r, p) == /\ Receive(r, p, "MMDSExportRequestFinish", HandleRequestFinish)

---------------------------------------------------------------------------
(* Stops waiting for the answer of the failed rank `who`                   *)
(* (MDCache::handle_mds_failure). If a request waits for no other rank,    *)
(* its export is already cancelled, and the request ends when the failed   *)
(* rank is active again.                                                   *)
ForgetSlave(t, who) ==
    LET without(r) == [r EXCEPT !.remote.waitingOnSlave = @ \ {who},
                                !.awaited = IF r.remote.waitingOnSlave = {who} THEN who ELSE @]
        forget(r) == IF who \in r.remote.waitingOnSlave THEN without(r) ELSE r
    IN [t EXCEPT !.mds.remoteRequests.aborted = TLCEval([tid \in DOMAIN @ |-> forget(@[tid])])]

(* Retries the aborted requests that waited for `ranks`, which are active  *)
(* again (MDSRank::handle_mds_recovery).                                   *)
RetryAborted(t, ranks) ==
    LET aborted == t.mds.remoteRequests.aborted
        again(tid) == [kind |-> "DispatchExportDir", dir |-> aborted[tid].dir, tid |-> tid, count |-> 0]
        retry(x, tid) == Queue([x EXCEPT !.mds.remoteRequests.aborted[tid].awaited = NoRank], <<again(tid)>>)
    IN FoldRanks(retry, t, {tid \in DOMAIN aborted : aborted[tid].awaited \in ranks})
=============================================================================
