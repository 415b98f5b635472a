---------------------------- MODULE Blacklisting ----------------------------
(***************************************************************************)
(* A client is barred from the cluster: by the administrator, or by a rank *)
(* for which it has not reconnected in time. The entry reaches each rank   *)
(* with a map of the object stores, so at its own time. The client itself  *)
(* need not notice, and goes on renewing the sessions that are left.       *)
(***************************************************************************)
EXTENDS Clients, Reconnecting

(***************************************************************************)
(* BlacklistClient(c)      WHO: a client      CEPH: MDSRank::evict_client  *)
(* The map of the object stores lists the client from now on.              *)
(***************************************************************************)
BlacklistClient(c) ==
    /\ SpendOptional("blacklists")
    /\ Alive
    /\ ~clients[c].gone
    /\ ~IsBlacklisted(clients[c])
    /\ clients' = [clients EXCEPT ![c] = Put(@, "blacklisted", TRUE)]
    /\ UNCHANGED <<mds, net, maps, monitor, calls>>

(***************************************************************************)
(* ApplyBlacklist(r, c)      WHO: any rank                                 *)
(* CEPH: Server::apply_blacklist                                           *)
(* The rank learns of the entry and kills the client's session, unless an  *)
(* import marks it. A rank that waits for the client's reconnect waits no  *)
(* longer. Any other recovering rank learns of it when it serves again.    *)
(***************************************************************************)
MayApplyBlacklist(m, c) == c \notin Blacklist(m) /\ (State(m) \in Serving \/ MayTick(m, c))

LOCAL Bar(t, c) ==
    LET listed == [t EXCEPT !.mds.sessionMap = Put(@, "blacklist", Blacklist(t.mds) \cup {c})]
        killed == IF IsKillable(t.mds, c) THEN LogEnd(listed, c, "killing") ELSE listed
    IN IF MayTick(t.mds, c) THEN ReconnectGathered(killed, c) ELSE killed

ApplyBlacklist(r, c) ==
    /\ IsBlacklisted(clients[c])
    /\ When(MayApplyBlacklist(mds[r], c))
    /\ Act(r, Bar(Begin(mds[r]), c))
    /\ UNCHANGED budget
=============================================================================
