----------------------------- MODULE Requesting -----------------------------
(***************************************************************************)
(* Client requests that need a second auth pin, usually at another rank.   *)
(* Such a request holds one pin here and asks for the second, which it     *)
(* gets immediately or when the subtree unfreezes. The request ends when   *)
(* it gets the pin, or when it finds that the subtree has moved. The       *)
(* authority does not keep the granted pin; AuthPin models requests that   *)
(* last longer. A request of that kind may meet a frozen subtree when it   *)
(* is dispatched again, and keeps its pin while it waits.                  *)
(***************************************************************************)
EXTENDS Freezing, Network, Repairing
LOCAL Msg == INSTANCE MdsMessages

(* Whether the topology allows a request at r that works in d and needs an *)
(* auth pin in x.                                                          *)
LOCAL MayWant(r, d, x) ==
    /\ ServesClients(r)
    /\ <<r, d, x>> \in Tree.requests
    /\ d \notin DOMAIN mds[r].requests

LOCAL EndRequest(t, d) == AuthUnpinOn([t EXCEPT !.mds.requests = Drop(@, {d})], d)

(***************************************************************************)
(* BeginRequest(r, d, x)      WHO: a client's request                      *)
(* CEPH: Locker::acquire_locks                                             *)
(* A request works in d and asks for an auth pin in x, which another rank  *)
(* owns.                                                                   *)
(***************************************************************************)
BeginRequest(r, d, x) ==
    LET m == mds[r]
        owner == AuthorityOf(m, x)
        pinned == AuthPinOn(Begin([m EXCEPT !.requests = Put(@, d, owner[1])]), d)
    IN /\ Spend("requests")
       /\ MayWant(r, d, x)
       /\ d \in Held(m) /\ CanAuthPin(m, d)
       /\ x \in Held(m) /\ ~IsAmbiguous(owner) /\ owner[1] \in Ranks \ {r}
       /\ Act(r, Send(pinned, owner[1], Msg!MMDSSlaveAuthPin(d, x)))

(***************************************************************************)
(* HandleSlaveAuthPin(r, p)      WHO: authority                            *)
(* CEPH: Server::handle_slave_auth_pin, export_freeze_inc_num_waiters      *)
(* The authority grants the auth pin, or makes the request wait until the  *)
(* subtree unfreezes. A freeze in progress records that it has a waiter,   *)
(* since that waiter may hold the pin that the freeze needs.               *)
(***************************************************************************)
LOCAL HandlePin(t, from, message) ==
    LET m == t.mds
        x == message.want
        root == FreezeRoot(m, x)
        mine == x \in Held(m) /\ m.cache[x].auth
        answer == Msg!MMDSSlaveAuthPinAck(message.dir, x)
        counted(y) == [y EXCEPT !.mds.exports[root].remoteWaiters = TRUE]
        known == Check(t, IsFreezing(m, x) => root \in DOMAIN m.exports, "ExportFreezeIncNumWaiters")
        noted == Then(known, LAMBDA y : IF IsFreezing(m, x) THEN counted(y) ELSE y)
        again == [kind |-> "RetrySlaveAuthPin", from |-> from, message |-> message]
    IN IF ~mine THEN Send(t, from, answer)
       ELSE IF m.cache[x].freeze = NoDir THEN Send(t, from, answer)
       ELSE WaitFor(noted, "Unfreeze", {root}, again)

HandleSlaveAuthPin(r, p) == /\ Receive(r, p, "MMDSSlaveAuthPin", HandlePin)

(***************************************************************************)
(* RetrySlaveAuthPin(r)      WHO: authority      CEPH: C_MDS_RetryRequest  *)
(* The subtree has unfrozen. The authority handles the request again if    *)
(* the requesting incarnation is still up.                                 *)
(***************************************************************************)
LOCAL RetryPin(t, c) ==
    IF IsUp(t.mds, c.from) /\ t.mds.map.incarnation[c.from] = c.message.sender
    THEN HandlePin(t, c.from, c.message) ELSE t

RetrySlaveAuthPin(r) == /\ RunContext(r, "RetrySlaveAuthPin", RetryPin)

(***************************************************************************)
(* HandleSlaveAuthPinAck(r, p)      WHO: requester                         *)
(* CEPH: Server::handle_slave_auth_pin_ack                                 *)
(* The request has its auth pin and ends, or restarts at another rank.     *)
(***************************************************************************)
LOCAL HandlePinAck(t, from, message) ==
    LET d == message.dir
    IN IF d \notin DOMAIN t.mds.requests THEN t
       ELSE IF t.mds.requests[d] # from THEN t ELSE EndRequest(t, d)

HandleSlaveAuthPinAck(r, p) == /\ Receive(r, p, "MMDSSlaveAuthPinAck", HandlePinAck)

---------------------------------------------------------------------------
(***************************************************************************)
(* WaitWithPin(r, d, x)      WHO: a client's request                       *)
(* CEPH: Server::validate_dentry_dir, Server::try_open_auth_dirfrag        *)
(* A request with an auth pin in d is dispatched again and meets x, which  *)
(* this rank also owns and has frozen. The request waits for x to          *)
(* unfreeze, and keeps its pin. Every other request drops its pins before  *)
(* such a wait (Server::rdlock_path_pin_ref, Locker::acquire_locks), which *)
(* AuthUnpin covers.                                                       *)
(***************************************************************************)
LOCAL AwaitThaw(t, d, x) ==
    WaitFor(t, "Unfreeze", {FreezeRoot(t.mds, x)}, [kind |-> "RetryRequest", dir |-> d, want |-> x])

LOCAL IsKeptFrom(m, x) == x \in Held(m) /\ m.cache[x].auth /\ IsFrozen(m, x)

WaitWithPin(r, d, x) ==
    LET m == mds[r]
        waiting == [m EXCEPT !.clientPins = @ \ {d}, !.requests = Put(@, d, r)]
    IN /\ Spend("requests")
       /\ MayWant(r, d, x)
       /\ d \in m.clientPins
       /\ IsKeptFrom(m, x)
       /\ Act(r, AwaitThaw(Begin(waiting), d, x))

(***************************************************************************)
(* RetryRequest(r)      WHO: a client's request                            *)
(* CEPH: C_MDS_RetryRequest                                                *)
(* The subtree has unfrozen. If it is already frozen again, the request    *)
(* keeps waiting. Otherwise it drops its pin: it ends here or at another   *)
(* rank, or meets a new freeze in progress.                                *)
(***************************************************************************)
LOCAL RetryWaiting(t, c) ==
    IF IsKeptFrom(t.mds, c.want) THEN AwaitThaw(t, c.dir, c.want) ELSE EndRequest(t, c.dir)

RetryRequest(r) == /\ RunContext(r, "RetryRequest", RetryWaiting)

(* Ends the requests that wait for the failed or stopped rank `who`. In    *)
(* Ceph they restart.                                                      *)
EndRequestsTo(t, who) ==
    FoldDown(EndRequest, t, {d \in DOMAIN t.mds.requests : t.mds.requests[d] = who})
=============================================================================
