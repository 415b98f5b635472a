---------------------------- MODULE Reconnecting ----------------------------
(***************************************************************************)
(* The recovery state reconnect. After a failure the new incarnation waits *)
(* for every client whose session is in its journal. Each client lists the *)
(* caps that the old incarnation issued. The new incarnation recreates the *)
(* caps on its own dirfrags, and sends the others to their owners with its *)
(* rejoin. An owner that is also in rejoin records them, and opens         *)
(* sessions for their clients before it answers.                           *)
(***************************************************************************)
EXTENDS Freezing, Sessions, SnapTable
LOCAL Msg == INSTANCE MdsMessages

(* The session map after replay: every session in the journal is open,     *)
(* whether or not its client knows of it.                                  *)
ReplayedSessions(durable) ==
    LET session == [NewSession EXCEPT !.state = "open", !.stateSeq = 1]
    IN [NoSessions EXCEPT !.durable = durable, !.sessions = TLCEval([c \in DOMAIN durable |-> session])]

(* Asks all clients to reconnect (Server::reconnect_clients). In Ceph the  *)
(* clients learn this from the map.                                        *)
ReconnectClients(t) ==
    LET call(x, c) == Announce(x, c, Msg!Reconnect(t.mds.incarnation))
    IN FoldClients(call, [t EXCEPT !.mds.sessionMap.reconnectGather = DOMAIN Sessions(t.mds)], Clients)

(* Stops waiting for client c.                                             *)
ReconnectGathered(t, c) == MaybeReconnectDone([t EXCEPT !.mds.sessionMap.reconnectGather = @ \ {c}])

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleClientReconnect(r, c)      WHO: a recovering rank                 *)
(* CEPH: Server::handle_client_reconnect                                   *)
(* The client reconnects. Its session continues if it is in the journal    *)
(* and the rank still waits for it. Otherwise the rank denies the          *)
(* reconnect: it tells the client that the session is closed. Nautilus     *)
(* also kills any session that it has opened for the client since, unless  *)
(* that session is still opening or is marked as importing. With the       *)
(* repair ReadmitClient, the client gets a session instead of the denial.  *)
(***************************************************************************)
LOCAL Back(t, c, message) ==
    LET ids == {message.caps[d] : d \in DOMAIN message.caps} \cup {t.mds.sessionMap.lastCapId}
        note(x, d) == [x EXCEPT !.mds.sessionMap.reconnected =
                           Put(@, d, Put(IF d \in DOMAIN @ THEN @[d] ELSE Empty, c, message.caps[d]))]
        noted == FoldDown(note, t, DOMAIN message.caps)
        raised == [noted EXCEPT !.mds.sessionMap.lastCapId = CHOOSE x \in ids : \A y \in ids : y <= x,
                                !.mds.sessionMap.rejoin.clients = @ \cup {c}]
    IN ReconnectGathered(Announce(raised, c, Msg!SessionOpen), c)

LOCAL Deny(t, c) ==
    LET closed == Announce(t, c, Msg!SessionClose)
    IN Then(closed, LAMBDA x : IF ~Reef /\ MayFindIdle(x.mds, c) /\ Sessions(x.mds)[c].importing = 0
                               THEN LogEnd(x, c, "killing") ELSE x)

(* Whether the repair ReadmitClient replaces the denial. A client that is  *)
(* being evicted is still denied, and so is any client of a rank that has  *)
(* finished stopping.                                                      *)
LOCAL Readmits(m, c) ==
    /\ "ReadmitClient" \in Repairs /\ ~m.askedToStop /\ c \notin Blacklist(m)
    /\ HasSession(m, c) => Sessions(m)[c].state # "killing"

LOCAL Reopen(t, c) ==
    LET known == IF HasSession(t.mds, c) THEN Sessions(t.mds)[c] ELSE NewSession
        enter(state) == [t EXCEPT !.mds.sessionMap.sessions =
                            Put(@, c, [known EXCEPT !.state = state, !.stateSeq = @ + 1, !.connected = TRUE])]
        entry == [kind |-> "ESession", client |-> c, open |-> TRUE, stateSeq |-> known.stateSeq + 1]
    IN CASE known.state \in {"opening", "open"} -> t
         [] known.state = "stale" -> enter("open")
         [] OTHER -> Submit(enter("opening"), entry)

(* Opens a session, and tells the client that its caps have ended with the *)
(* previous incarnation. A cap that this incarnation has issued on the     *)
(* same file replaces the old one instead.                                 *)
LOCAL Readmit(t, c, caps) ==
    LET issued(d) == c \in DOMAIN CapsOn(t.mds, d) /\ ~CapsOn(t.mds, d)[c].importing
        previous == [capId |-> 0, seq |-> 0, mseq |-> 0, rank |-> t.mds.rank, instance |-> t.mds.incarnation - 1]
        revoke(x, d) == TellCounted(x, c, Msg!CapExport(d, caps[d], 0, previous))
    IN FoldDown(revoke, Reopen(t, c), {d \in DOMAIN caps : ~issued(d)})

LOCAL HandleReconnect(t, c, message) ==
    LET accepted == Accept(t, c)
    IN IF c \in t.mds.sessionMap.reconnectGather THEN Back(accepted, c, message)
       ELSE IF Readmits(t.mds, c) THEN Readmit(accepted, c, message.caps)
       ELSE Deny(accepted, c)

HandleClientReconnect(r, c) ==
    /\ ReceiveCall(r, c, {"ClientReconnect"}, AtLeastReconnect, HandleReconnect)

(***************************************************************************)
(* ReconnectTick(r, c)      WHO: a recovering rank                         *)
(* CEPH: Server::reconnect_tick                                            *)
(* The reconnect timeout expires for a client that is gone or knows of no  *)
(* session with this rank. The rank kills the session and evicts the       *)
(* client, which bars it from the whole cluster.                           *)
(*                                                                         *)
(* The journal does not say whether a client has connected to a session    *)
(* that an import opened. If the rank owns a subtree, the client may be    *)
(* cut off with a cap in it, and must be fenced. With the repair           *)
(* SpareForcedSessions, Silence is a live client's answer that it has no   *)
(* session, so the rank kills that session without an eviction.            *)
(***************************************************************************)
LOCAL Evict(t, c, lives) ==
    LET forced == t.mds.sessionMap.durable[c]
        owns == \E d \in Held(t.mds) : t.mds.cache[d].auth
        recorded == IF lives THEN [t EXCEPT !.mds.sessionMap.evicted = @ \cup {c}] ELSE t
        ended == IF SpareForcedSessions /\ forced THEN LogEnd(t, c, IF owns THEN "killing" ELSE "closing")
                 ELSE LogEnd(recorded, c, "killing")
    IN IF c \notin t.mds.sessionMap.reconnectGather THEN t
       ELSE IF ~HasSession(t.mds, c) THEN Check(t, FALSE, "ReconnectTickSession")
       ELSE ReconnectGathered(ended, c)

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
(* Recreates a cap under its old id (CInode::reconnect_cap). If the client *)
(* already has a cap here, the two merge, which raises its seq.            *)
LOCAL Reclaim(t, d, c, capId) ==
    LET caps == CapsOn(t.mds, d)
        fresh == [capId |-> capId, seq |-> 0, mseq |-> 0, importing |-> FALSE]
    IN IF c \in DOMAIN caps THEN WithCaps(t, d, [caps EXCEPT ![c].seq = @ + 1])
       ELSE [WithCaps(t, d, Put(caps, c, fresh)) EXCEPT !.mds.sessionMap.lastCapId = @ + 1]

LOCAL ForgetReconnected(t, d) == [t EXCEPT !.mds.sessionMap.reconnected = Drop(@, {d})]

(* Recreates the reconnected caps on the dirfrags `own`, which this rank   *)
(* owns (Server::handle_client_reconnect). The clients get no message.     *)
ReconnectCaps(t, own) ==
    LET reconnected == t.mds.sessionMap.reconnected
        one(x, d) == LET next(y, c) == Reclaim(y, d, c, reconnected[d][c])
                     IN ForgetReconnected(FoldClients(next, x, DOMAIN reconnected[d]), d)
    IN FoldDown(one, t, DOMAIN reconnected \cap own)

(***************************************************************************)
(* ReissueCaps(r)      WHO: a recovered rank                               *)
(* CEPH: MDCache::reissue_all_caps, Locker::issue_caps                     *)
(* The rank serves again, and grants or revokes permissions of the caps    *)
(* that clients have reconnected. Ceph does so only if the permissions     *)
(* change, which is not modelled, so this step may never happen. It skips  *)
(* subtrees that are freezing or frozen.                                   *)
(***************************************************************************)
LOCAL Unissued(m, d) ==
    LET caps == CapsOn(m, d)
    IN {c \in DOMAIN caps : caps[c].seq = 0 /\ ~caps[c].importing /\ MayFindIdle(m, c)}

ReissueCaps(r) ==
    LET m == mds[r]
        dirs == {d \in DOMAIN m.sessionMap.caps \cap Held(m) : CanAuthPin(m, d) /\ Unissued(m, d) # {}}
        grant(x, d, c) == TellCounted([x EXCEPT !.mds.sessionMap.caps[d][c].seq = 1], c, Msg!CapGrant(d, 1))
        in(x, d) == LET next(y, c) == grant(y, d, c) IN FoldClients(next, x, Unissued(m, d))
    IN /\ dirs # {}
       /\ ServesClients(r)
       /\ Act(r, FoldDown(in, Begin(m), dirs))
       /\ UNCHANGED budget

(* The reconnected caps on the dirfrags `theirs` of another rank, which    *)
(* the rejoin to that rank carries.                                        *)
CapExports(m, theirs) ==
    TLCEval([d \in DOMAIN m.sessionMap.reconnected \cap theirs |-> m.sessionMap.reconnected[d]])

---------------------------------------------------------------------------
(* Adds the caps in the rejoin of rank `from` to `imports`, which maps     *)
(* dirfrag -> client -> rank -> the cap's id at that rank.                 *)
NoteCapImports(imports, from, caps) ==
    LET at(f, k) == IF k \in DOMAIN f THEN f[k] ELSE Empty
        noted(d, c) == IF c \in DOMAIN at(caps, d) THEN Put(at(at(imports, d), c), from, caps[d][c])
                       ELSE imports[d][c]
    IN TLCEval([d \in DOMAIN imports \cup DOMAIN caps |->
           TLCEval([c \in DOMAIN at(imports, d) \cup DOMAIN at(caps, d) |-> noted(d, c)])])

(* Removes the caps that came from a failed rank. *)
ForgetCapImports(imports, who) ==
    LET others(d, c) == DOMAIN imports[d][c] \ {who}
        left(d) == {c \in DOMAIN imports[d] : others(d, c) # {}}
    IN TLCEval([d \in {d \in DOMAIN imports : left(d) # {}} |->
           TLCEval([c \in left(d) |-> Drop(imports[d][c], {who})])])

(* Imports a cap that arrived with a rejoin                                *)
(* (MDCache::process_imported_caps, rejoin_import_cap). The client is sent *)
(* its new cap, which counts as migrated, or the cap that it already had   *)
(* here. Clients without a session get no cap.                             *)
LOCAL ImportCap(t, d, c, from, capId) ==
    LET made == Reclaim(t, d, c, IF "IssueOwnCapId" \in Repairs THEN t.mds.sessionMap.lastCapId + 1 ELSE capId)
        cap == CapsOn(made.mds, d)[c]
        sent == IF cap.seq = 0 THEN [cap EXCEPT !.seq = 1, !.mseq = @ + 1] ELSE cap
        peer == [capId |-> capId, seq |-> 0, mseq |-> 0, rank |-> from,
                 instance |-> t.mds.map.incarnation[from]]
    IN TellCounted(WithCaps(made, d, Put(CapsOn(made.mds, d), c, sent)), c,
                   Msg!CapImport(d, sent.capId, sent.seq, sent.mseq, peer, FALSE))

ImportRejoinedCaps(t, imports, met) ==
    LET one(x, d, c) == LET next(y, q) == ImportCap(y, d, c, q, imports[d][c][q])
                        IN FoldRanks(next, x, DOMAIN imports[d][c])
        in(x, d) == LET next(y, c) == one(y, d, c) IN FoldClients(next, x, DOMAIN imports[d] \cap met)
    IN FoldDown(in, t, DOMAIN imports)

(* The imported caps, as the rejoin ack reports them to rank `from`. *)
RejoinedCaps(m, imports, from, met) ==
    LET clients_(d) == {c \in DOMAIN imports[d] : from \in DOMAIN imports[d][c]}
        imported(d, c) ==
            IF c \in met
            THEN [capId |-> CapsOn(m, d)[c].capId, issueSeq |-> CapsOn(m, d)[c].seq,
                  mseq |-> CapsOn(m, d)[c].mseq, instance |-> m.incarnation]
            ELSE NoImportedCap(m)
    IN TLCEval([d \in {d \in DOMAIN imports : clients_(d) # {}} |->
           TLCEval([c \in clients_(d) |-> imported(d, c)])])

(* Journals that sessions open for the clients whose caps have arrived. *)
OpenRejoinedSessions(t) ==
    LET S == t.mds.sessionMap.rejoin.clients
        prepared == PrepareForceOpenSessions([t EXCEPT !.mds.sessionMap.rejoin.clients = {}], S)
    IN Submit(prepared, [kind |-> "ERejoinSessions", sessions |-> Expected(t.mds, S)])

OpensRejoined(m) == \E i \in DOMAIN m.journal : m.journal[i].kind = "ERejoinSessions"

(* Tells the clients which rank has imported their caps                    *)
(* (MDCache::handle_cache_rejoin_ack). The ack must list exactly the caps  *)
(* that the rejoin carried.                                                *)
ExportRejoinedCaps(t, to, imported) ==
    LET reconnected == t.mds.sessionMap.reconnected
        peer(i) == [capId |-> i.capId, seq |-> i.issueSeq, mseq |-> i.mseq,
                    rank |-> IF i.capId = 0 THEN NoRank ELSE to, instance |-> i.instance]
        tell(x, d, c) == TellCapMoved(x, c, Msg!CapExport(d, reconnected[d][c], 0, peer(imported[d][c])))
        one(x, d) == LET next(y, c) == tell(y, d, c)
                     IN ForgetReconnected(FoldClients(next, x, DOMAIN imported[d]), d)
        sent(d) == d \in DOMAIN reconnected /\ DOMAIN imported[d] = DOMAIN reconnected[d]
        expected == Check(t, \A d \in DOMAIN imported : sent(d), "HandleCacheRejoinAckCaps")
    IN FoldDown(one, expected, DOMAIN imported)
=============================================================================
