---------------------------- MODULE Blacklisting ----------------------------
(***************************************************************************)
(* Blacklisting bars a client from the cluster. The administrator does it, *)
(* or a rank to which the client has not reconnected in time. The          *)
(* blacklist is part of the object stores' map, so each rank learns of an  *)
(* entry at a different time. The client itself need not notice, and keeps *)
(* renewing its remaining sessions.                                        *)
(***************************************************************************)
EXTENDS Clients, Reconnecting

(***************************************************************************)
(* BlacklistClient(c)      WHO: a client      CEPH: MDSRank::evict_client  *)
(* The client is added to the blacklist in the object stores' map.         *)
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
(* The rank learns that c is blacklisted and kills its session, unless an  *)
(* import has marked the session. A rank that waits for c to reconnect     *)
(* stops waiting. Any other recovering rank learns of the entry when it is *)
(* active again. Reef checks the sessions of all blacklisted clients.      *)
(***************************************************************************)
MayApplyBlacklist(m, c) == c \notin Blacklist(m) /\ (State(m) \in Serving \/ MayTick(m, c))

(* The blacklisted clients whose sessions can be killed.                   *)
LOCAL Spared(m) == {c \in Blacklist(m) : IsKillable(m, c)}

LOCAL KillAll(t, S) == LET kill(x, c) == LogEnd(x, c, "killing") IN FoldClients(kill, t, S)

LOCAL Bar(t, c) ==
    LET listed == [t EXCEPT !.mds.sessionMap = Put(@, "blacklist", Blacklist(t.mds) \cup {c})]
        killed == IF Reef THEN KillAll(listed, Spared(listed.mds))
                  ELSE IF IsKillable(t.mds, c) THEN LogEnd(listed, c, "killing") ELSE listed
    IN IF MayTick(t.mds, c) THEN ReconnectGathered(killed, c) ELSE killed

ApplyBlacklist(r, c) ==
    /\ IsBlacklisted(clients[c])
    /\ When(MayApplyBlacklist(mds[r], c))
    /\ Act(r, Bar(Begin(mds[r]), c))
    /\ UNCHANGED budget

(***************************************************************************)
(* HandleOsdMap(r)      WHO: any rank      CEPH: MDSRank::handle_osd_map   *)
(* With every map of the object stores, Reef kills the sessions of         *)
(* blacklisted clients that an import had marked before. Such a map may    *)
(* never come.                                                             *)
(***************************************************************************)
HandleOsdMap(r) ==
    /\ Reef
    /\ Spared(mds[r]) # {}
    /\ ServesClients(r)
    /\ Act(r, KillAll(Begin(mds[r]), Spared(mds[r])))
    /\ UNCHANGED budget
=============================================================================
