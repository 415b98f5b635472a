---------------------------- MODULE Reconnecting ----------------------------
(***************************************************************************)
(* Reconnect: after a failure the new instance waits for every client      *)
(* whose session is in its journal. A client lists the caps that the old   *)
(* instance issued. The new one issues those on dirfrags that it owns      *)
(* again, and passes the others with its rejoin to their owners. An owner  *)
(* that is in rejoin, too, records them, and opens sessions for their      *)
(* clients before it answers.                                              *)
(***************************************************************************)
EXTENDS Sessions

(* The sessions in the journal, whether or not the client knows of them. *)
ReplayedSessions(durable) ==
    LET session == [NewSession EXCEPT !.state = "open", !.stateSeq = 1]
    IN [NoSessions EXCEPT !.durable = durable, !.sessions = [c \in DOMAIN durable |-> session]]

(* A rank without sessions has no clients to wait for after its resolve.   *)
(* It skips reconnect, in which it would only ask all clients to           *)
(* reconnect.                                                              *)
AfterResolve(m) == IF Sessions(m) = Empty THEN "rejoin" ELSE "reconnect"

(* Server::reconnect_clients: the map asks all clients to reconnect. *)
ReconnectClients(t) ==
    LET call(x, c) == Announce(x, c, [type |-> "Reconnect", instance |-> t.mds.incarnation])
    IN FoldClients(call, [t EXCEPT !.mds.sessionMap.reconnectGather = DOMAIN Sessions(t.mds)], Clients)

(* The rank waits no longer for this client. *)
ReconnectGathered(t, c) ==
    LET waited == t.mds.sessionMap.reconnectGather
        heard == [t EXCEPT !.mds.sessionMap.reconnectGather = @ \ {c}]
    IN IF waited = {c} THEN AskFor(heard, "rejoin") ELSE heard

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleClientReconnect(r, c)      WHO: a rank that recovers              *)
(* CEPH: Server::handle_client_reconnect                                   *)
(* The client is back. Its session goes on if it is in the journal and the *)
(* rank still waits for it. Otherwise the rank denies it: it tells the     *)
(* client that the session is closed, and kills a session that it has      *)
(* opened since, unless that is still opening or marked as importing.      *)
(***************************************************************************)
LOCAL Back(t, c, message) ==
    LET ids == {message.caps[d] : d \in DOMAIN message.caps} \cup {t.mds.sessionMap.lastCapId}
        note(x, d) == [x EXCEPT !.mds.sessionMap.reconnected =
                           Put(@, d, Put(IF d \in DOMAIN @ THEN @[d] ELSE Empty, c, message.caps[d]))]
        noted == FoldDown(note, t, DOMAIN message.caps)
        raised == [noted EXCEPT !.mds.sessionMap.lastCapId = CHOOSE x \in ids : \A y \in ids : y <= x,
                                !.mds.sessionMap.rejoin.clients = @ \cup {c}]
    IN ReconnectGathered(Announce(raised, c, [type |-> "SessionOpen"]), c)

LOCAL Deny(t, c) ==
    LET closed == Announce(t, c, [type |-> "SessionClose"])
    IN Then(closed, LAMBDA x : IF MayFindIdle(x.mds, c) /\ Sessions(x.mds)[c].importing = 0
                               THEN LogEnd(x, c, "killing") ELSE x)

LOCAL HandleReconnect(t, c, message) ==
    LET accepted == Accept(t, c)
    IN IF c \in t.mds.sessionMap.reconnectGather THEN Back(accepted, c, message) ELSE Deny(accepted, c)

HandleClientReconnect(r, c) ==
    /\ ReceiveCall(r, c, {"ClientReconnect"}, AtLeastReconnect, HandleReconnect)

(***************************************************************************)
(* ReconnectTick(r, c)      WHO: a rank that recovers                      *)
(* CEPH: Server::reconnect_tick                                            *)
(* The timeout has passed without the client, which is gone or knows of no *)
(* session with this rank. The rank kills its session and evicts it, which *)
(* bars it from the whole cluster.                                         *)
(***************************************************************************)
LOCAL Evict(t, c, lives) ==
    LET forced == t.mds.sessionMap.durable[c]
        spared == ~lives \/ (SpareForcedSessions /\ forced)
        evicted == IF spared THEN t ELSE [t EXCEPT !.mds.sessionMap.evicted = @ \cup {c}]
    IN IF c \in t.mds.sessionMap.reconnectGather THEN ReconnectGathered(LogEnd(evicted, c, "killing"), c) ELSE t

LOCAL HandleSilence(t, c, message) == Evict(t, c, TRUE)

MayTick(m, c) == State(m) = "reconnect" /\ c \in m.sessionMap.reconnectGather

ReconnectTick(r, c) ==
    \/ ReceiveCall(r, c, {"Silence"}, AtLeastReconnect, HandleSilence)
    \/ /\ Idle(r)
       /\ clients[c].gone
       /\ MayTick(mds[r], c)
       /\ Act(r, Evict(Begin(mds[r]), c, FALSE))
       /\ UNCHANGED budget

---------------------------------------------------------------------------
(* CInode::reconnect_cap: issues the cap again under its number, or keeps  *)
(* the one that the client has here.                                       *)
LOCAL Reclaim(t, d, c, capId) ==
    LET caps == CapsOn(t.mds, d)
        fresh == [capId |-> capId, seq |-> 0, mseq |-> 0, importing |-> FALSE]
    IN IF c \in DOMAIN caps THEN t
       ELSE [WithCaps(t, d, Put(caps, c, fresh)) EXCEPT !.mds.sessionMap.lastCapId = @ + 1]

LOCAL TellImport(t, d, c, cap, peer) ==
    TellCounted(WithCaps(t, d, Put(CapsOn(t.mds, d), c, cap)), c,
                [type |-> "CapImport", dir |-> d, capId |-> cap.capId, seq |-> cap.seq, mseq |-> cap.mseq,
                 peer |-> peer, release |-> FALSE])

(* Server::handle_client_reconnect: issues the caps on dirfrags that this  *)
(* rank owns again.                                                        *)
ReconnectCaps(t, own) ==
    LET reconnected == t.mds.sessionMap.reconnected
        one(x, d) == LET next(y, c) == Reclaim(y, d, c, reconnected[d][c])
                     IN FoldClients(next, x, DOMAIN reconnected[d])
    IN FoldDown(one, t, DOMAIN reconnected \cap own)

(* The peer in a message about a cap that has not moved. *)
LOCAL Nowhere == [capId |-> 0, seq |-> 0, mseq |-> 0, rank |-> NoRank, instance |-> 0]

LOCAL Forget(t, d) == [t EXCEPT !.mds.sessionMap.reconnected = Drop(@, {d})]

(* MDCache::reissue_all_caps: tells the clients of these caps again. *)
ReissueCaps(t, own) ==
    LET reconnected == t.mds.sessionMap.reconnected
        tell(x, d, c) == TellImport(x, d, c, [CapsOn(x.mds, d)[c] EXCEPT !.seq = @ + 1], Nowhere)
        one(x, d) == LET next(y, c) == tell(y, d, c)
                     IN Forget(FoldClients(next, x, DOMAIN reconnected[d]), d)
    IN FoldDown(one, t, DOMAIN reconnected \cap own)

(* The caps on dirfrags of another rank, which go with the rejoin to it. *)
CapExports(m, theirs) ==
    [d \in DOMAIN m.sessionMap.reconnected \cap theirs |-> m.sessionMap.reconnected[d]]

---------------------------------------------------------------------------
(* At the owner: adds the caps from one more rank to the map dirfrag ->    *)
(* client -> rank -> number that the cap had there.                        *)
NoteCapImports(imports, from, caps) ==
    LET at(f, k) == IF k \in DOMAIN f THEN f[k] ELSE Empty
        noted(d, c) == IF c \in DOMAIN at(caps, d) THEN Put(at(at(imports, d), c), from, caps[d][c])
                       ELSE imports[d][c]
    IN [d \in DOMAIN imports \cup DOMAIN caps |->
           [c \in DOMAIN at(imports, d) \cup DOMAIN at(caps, d) |-> noted(d, c)]]

(* Removes the caps that came from a failed rank. *)
ForgetCapImports(imports, who) ==
    LET others(d, c) == DOMAIN imports[d][c] \ {who}
        left(d) == {c \in DOMAIN imports[d] : others(d, c) # {}}
    IN [d \in {d \in DOMAIN imports : left(d) # {}} |->
           [c \in left(d) |-> Drop(imports[d][c], {who})]]

(* MDCache::process_imported_caps, rejoin_import_cap: clients without a    *)
(* session get no cap. The client learns of its new cap, which counts as   *)
(* migrated, or of the one that it had here already.                       *)
LOCAL ImportCap(t, d, c, from, capId) ==
    LET made == Reclaim(t, d, c, capId)
        cap == CapsOn(made.mds, d)[c]
        sent == IF cap.seq = 0 THEN [cap EXCEPT !.seq = 1, !.mseq = @ + 1] ELSE cap
    IN TellImport(made, d, c, sent,
                  [capId |-> capId, seq |-> 0, mseq |-> 0, rank |-> from,
                   instance |-> t.mds.map.incarnation[from]])

ImportRejoinedCaps(t, imports, met) ==
    LET one(x, d, c) == LET next(y, q) == ImportCap(y, d, c, q, imports[d][c][q])
                        IN FoldRanks(next, x, DOMAIN imports[d][c])
        in(x, d) == LET next(y, c) == one(y, d, c) IN FoldClients(next, x, DOMAIN imports[d] \cap met)
    IN FoldDown(in, t, DOMAIN imports)

(* What the sender of these caps is told of them. *)
RejoinedCaps(m, imports, from, met) ==
    LET clients_(d) == {c \in DOMAIN imports[d] : from \in DOMAIN imports[d][c]}
        imported(d, c) ==
            IF c \in met
            THEN [capId |-> CapsOn(m, d)[c].capId, issueSeq |-> CapsOn(m, d)[c].seq,
                  mseq |-> CapsOn(m, d)[c].mseq, instance |-> m.incarnation]
            ELSE NoImportedCap(m)
    IN [d \in {d \in DOMAIN imports : clients_(d) # {}} |-> [c \in clients_(d) |-> imported(d, c)]]

(* Logs that sessions open for the clients whose caps have arrived. *)
OpenRejoinedSessions(t) ==
    LET S == t.mds.sessionMap.rejoin.clients
        prepared == PrepareForceOpenSessions([t EXCEPT !.mds.sessionMap.rejoin.clients = {}], S)
    IN Submit(prepared, [kind |-> "ERejoinSessions", sessions |-> Expected(t.mds, S)])

OpensRejoined(m) == \E i \in DOMAIN m.journal : m.journal[i].kind = "ERejoinSessions"

(* MDCache::handle_cache_rejoin_ack: tells the clients which rank has      *)
(* their caps now. The answer must cover exactly the caps that were sent.  *)
ExportRejoinedCaps(t, to, imported) ==
    LET reconnected == t.mds.sessionMap.reconnected
        peer(i) == [capId |-> i.capId, seq |-> i.issueSeq, mseq |-> i.mseq,
                    rank |-> IF i.capId = 0 THEN NoRank ELSE to, instance |-> i.instance]
        tell(x, d, c) == TellCounted(x, c, [type |-> "CapExport", dir |-> d, capId |-> reconnected[d][c],
                                            mseq |-> 0, peer |-> peer(imported[d][c])])
        one(x, d) == LET next(y, c) == tell(y, d, c)
                     IN Forget(FoldClients(next, x, DOMAIN imported[d]), d)
        sent(d) == d \in DOMAIN reconnected /\ DOMAIN imported[d] = DOMAIN reconnected[d]
        expected == Check(t, \A d \in DOMAIN imported : sent(d), "HandleCacheRejoinAckCaps")
    IN FoldDown(one, expected, DOMAIN imported)
=============================================================================
