----------------------------- MODULE SnapTable ------------------------------
(***************************************************************************)
(* Recovery waits twice for the snapshot table, which rank 0 serves: a     *)
(* survivor before it sends its resolves, and a recovering rank before it  *)
(* leaves reconnect. The query and its reply follow all earlier messages   *)
(* on their channels, and so rule out some orders. The model keeps no      *)
(* content for the table, and rank 0 answers itself at once.               *)
(***************************************************************************)
EXTENDS Resolves, Network
LOCAL Msg == INSTANCE MdsMessages

(***************************************************************************)
(* A rank's wait for the table (SnapClient).                               *)
(*   awaited   whether the rank waits for the table                        *)
(*   queries   its unanswered queries to the current incarnation of rank 0 *)
(*   resolves  whether its resolves wait for the table                     *)
(***************************************************************************)
Synced == [awaited |-> FALSE, queries |-> 0, resolves |-> FALSE]
SnapTableOf(m) == OptionalField(m.recovery, "snapTable", Synced)

LOCAL WithSnapTable(t, table) == [t EXCEPT !.mds.recovery = WithOptionalField(@, "snapTable", table, Synced)]

(* Sends a query if rank 0 has reached resolve, from which on it serves    *)
(* the table (SnapClient::refresh). In Ceph rank 0 says so in a message;   *)
(* in the model the rank reads it in its map.                              *)
LOCAL QueryTable(t) ==
    IF t.mds.map.state[RootRank] \notin AtLeastResolve THEN t
    ELSE Send(WithSnapTable(t, [SnapTableOf(t.mds) EXCEPT !.queries = @ + 1]), RootRank, Msg!MMDSTableQuery)

(* Begins to wait for the table (SnapClient::sync).                        *)
LOCAL SyncTable(t) ==
    IF t.mds.rank = RootRank THEN t
    ELSE QueryTable(WithSnapTable(t, [SnapTableOf(t.mds) EXCEPT !.awaited = TRUE]))

(* Gives up the queries to rank 0 if that is the failed rank `who`         *)
(* (MDSTableClient::handle_mds_failure).                                   *)
LoseTableQueries(t, who) ==
    IF who = RootRank THEN WithSnapTable(t, [SnapTableOf(t.mds) EXCEPT !.queries = 0]) ELSE t

(* Sends the query that was lost or held back while rank 0 was down or     *)
(* replaying (SnapClient::resend_queries).                                 *)
ResendTableQuery(t) ==
    IF SnapTableOf(t.mds).awaited /\ SnapTableOf(t.mds).queries = 0 THEN QueryTable(t) ELSE t

---------------------------------------------------------------------------
LOCAL ResolveDone(m) == OptionalField(m.recovery, "resolveDone", FALSE)

(* Sends the resolves (MDCache::send_resolves). A survivor first waits for *)
(* the table. Any rank that has finished its own resolve counts as a       *)
(* survivor.                                                               *)
SendResolves(t) ==
    LET m == t.mds
    IN IF m.rank = RootRank \/ (State(m) = "resolve" /\ ~ResolveDone(m)) THEN SendSubtreeResolves(t)
       ELSE SyncTable(WithSnapTable(t, [SnapTableOf(m) EXCEPT !.resolves = TRUE]))

(* Requests the state reconnect and the table, once                        *)
(* (MDSRank::resolve_done).                                                *)
AfterResolve(t) ==
    IF ResolveDone(t.mds) THEN t
    ELSE SyncTable(AskFor([t EXCEPT !.mds.recovery = Put(@, "resolveDone", TRUE)], "reconnect"))

(* Requests the state rejoin if a rank in reconnect waits neither for a    *)
(* client nor for the table (Server::reconnect_gather_finish).             *)
MaybeReconnectDone(t) ==
    LET m == t.mds
    IN IF State(m) = "reconnect" /\ m.sessionMap.reconnectGather = {} /\ ~SnapTableOf(m).awaited
       THEN AskFor(t, "rejoin") ELSE t

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleTableQuery(r, p)      WHO: rank 0                                 *)
(* CEPH: SnapServer::handle_query                                          *)
(* Rank 0 sends the table.                                                 *)
(***************************************************************************)
LOCAL AnswerQuery(t, from, message) ==
    Reply(t, from, message.sender, Msg!MMDSTableQueryReply)

HandleTableQuery(r, p) == /\ Receive(r, p, "MMDSTableQuery", AnswerQuery)

(***************************************************************************)
(* HandleTableQueryReply(r, p)      WHO: any rank but rank 0               *)
(* CEPH: SnapClient::handle_query_result                                   *)
(* The reply to the last query ends the wait. The rank sends the resolves  *)
(* that it has held back, and may leave reconnect.                         *)
(***************************************************************************)
LOCAL TakeTable(t, from, message) ==
    LET table == SnapTableOf(t.mds)
        synced == WithSnapTable(t, Synced)
    IN IF table.queries > 1 THEN WithSnapTable(t, [table EXCEPT !.queries = @ - 1])
       ELSE MaybeReconnectDone(IF table.resolves THEN SendSubtreeResolves(synced) ELSE synced)

HandleTableQueryReply(r, p) == /\ Receive(r, p, "MMDSTableQueryReply", TakeTable)
=============================================================================
