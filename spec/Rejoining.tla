----------------------------- MODULE Rejoining ------------------------------
(***************************************************************************)
(* The recovery state rejoin, which rebuilds the replica maps (MDCache). A *)
(* recovering rank declares the replicas that it holds, and each owner     *)
(* removes it from all other replica maps. A surviving rank sends each     *)
(* recovering rank the list of its replicas of that rank's dirfrags, with  *)
(* their nonces.                                                           *)
(***************************************************************************)
EXTENDS Discovery, Opening
LOCAL Msg == INSTANCE MdsMessages

LOCAL Own(m) == {d \in Held(m) : m.cache[d].auth}

LOCAL ReplicatedAt(m, q) == {d \in Own(m) : q \in DOMAIN m.cache[d].replicas}

LOCAL Replicate(t, S, from) ==
    LET add(x, d) == ReplicateDir(x, d, from) IN FoldDown(add, t, S)

(* The ranks whose rejoin has arrived and has not been answered. *)
LOCAL Owed(m) == m.recovery.recoverySet \ (m.recovery.rejoinAckSent \cup m.recovery.rejoinGather)

(* The ranks whose rejoins have brought caps that are not yet imported. *)
LOCAL Noted(m) ==
    LET imports == m.sessionMap.rejoin.capImports
        ranks(d) == UNION {DOMAIN imports[d][c] : c \in DOMAIN imports[d]}
    IN UNION {ranks(d) : d \in DOMAIN imports}

(* Whether this rank has sent its rejoins, and has not answered the other  *)
(* ranks since. Ceph records this as a missing ack from the rank itself.   *)
(* Reef continues a rejoin only in that case.                              *)
LOCAL MayAnswer(m) ==
    LET r == m.recovery
    IN ~Reef \/ m.rank \in r.rejoinAckGather \/ (r.rejoinSent \cap r.recoverySet) \ r.rejoinAckSent # {}

(* Whether the repair AwaitReversal delays the rejoins that this rank      *)
(* receives. Only a failure reverses a journaled import, and no export     *)
(* begins until the failed rank has rejoined every other rank.             *)
AwaitsReversal(m) ==
    AwaitReversal /\ \E i \in DOMAIN m.journal : m.journal[i].kind = "EImportFinish" /\ ~m.journal[i].success

(* Records that the import of d by rank w has succeeded, if the authority  *)
(* of d is still ambiguous or unknown here.                                *)
LOCAL Concede(t, w, d, bounds) ==
    LET auth == AuthorityOf(t.mds, d)
        confirms == "ConfirmImport" \in Repairs /\ auth = Sole(w)
    IN IF d \notin Held(t.mds) THEN t
       ELSE IF IsAmbiguous(auth) \/ auth = Undef \/ confirms
       THEN AcceptHearsay(t, d, bounds, Sole(w)) ELSE t

(* Treats the ambiguous imports that other ranks have reported as          *)
(* successful (MDCache::disambiguate_other_imports).                       *)
DisambiguateOtherImports(t) ==
    LET others == t.mds.recovery.otherAmbiguousImports
        one(x, w) ==
            LET concede(y, d) == Concede(y, w, d, others[w][d])
            IN FoldDown(concede, x, DOMAIN others[w])
    IN [FoldRanks(one, t, DOMAIN others) EXCEPT !.mds.recovery.otherAmbiguousImports = Empty]

---------------------------------------------------------------------------
(* Ends the rejoin once no rejoin and no ack is missing, and requests the  *)
(* state active (MDCache::open_snaprealms, MDSRank::rejoin_done). A rank   *)
(* that had finished stopping when it failed has no subtree left, and      *)
(* requests the state stopped instead. If another rank fails and rejoins   *)
(* before the request is granted, the rejoin ends a second time, and       *)
(* Nautilus fails an assertion.                                            *)
LOCAL RejoinMaybeDone(t) ==
    LET m == t.mds
        missing == m.recovery.rejoinGather \cup m.recovery.rejoinAckGather
        ended == [t EXCEPT !.mds.recovery = Put(@, "rejoinEnded", TRUE)]
    IN IF missing # {} THEN t
       ELSE IF OptionalField(m.recovery, "rejoinEnded", FALSE)
       THEN Check(t, EndRejoinOnce, "OpenSnaprealmsRejoinDone")
       ELSE AskFor(ended, IF m.askedToStop /\ m.rank # RootRank THEN "stopped" ELSE "active")

(* Sends each rank in `to` the nonces of its replicas, and the result of   *)
(* importing its caps, which are in `imports`. Only the clients in `met`   *)
(* get a cap.                                                              *)
LOCAL SendAcks(t, to, imports, met) ==
    LET imported == ImportRejoinedCaps(t, imports, met)
        ack(q) == Msg!MMDSCacheRejoinAck(TLCEval([d \in ReplicatedAt(t.mds, q) |-> t.mds.cache[d].replicas[q]]),
                                         RejoinedCaps(imported.mds, imports, q, met))
        send(x, q) == Send(x, q, ack(q))
    IN FoldRanks(send, imported, to)

(* Raises the nonce of every replica that a rank in `to` holds. An expire  *)
(* that such a rank has sent since its rejoin is then obsolete.            *)
LOCAL RaiseNonces(t, to) ==
    LET raise(x, q) == Replicate(x, ReplicatedAt(x.mds, q), q) IN FoldRanks(raise, t, to)

(* Answers the rejoins that a recovering rank has gathered, with new       *)
(* nonces (MDCache::rejoin_send_acks).                                     *)
LOCAL AnswerRejoins(t) ==
    LET r == t.mds.recovery
        rejoin == t.mds.sessionMap.rejoin
        to == r.recoverySet \ r.rejoinAckSent
        settled == [t EXCEPT !.mds.recovery.rejoinAckGather = @ \ {t.mds.rank},
                             !.mds.recovery.rejoinAckSent = @ \cup to,
                             !.mds.sessionMap.rejoin.capImports = Empty]
        answered == SendAcks(RaiseNonces(ReconnectCaps(settled, Own(t.mds)), to), to,
                             rejoin.capImports, rejoin.sessions)
    IN RejoinMaybeDone(answered)

(* Continues after all ranks have declared their replicas                  *)
(* (MDCache::rejoin_gather_finish). Before it answers them, this rank      *)
(* opens sessions for the clients that have reconnected or whose caps have *)
(* arrived, and counts that journal write as one more missing ack.         *)
(* Nautilus opens no sessions when it gets here a second time, after       *)
(* another failure.                                                        *)
RejoinGatherFinish(t) ==
    LET rejoin == t.mds.sessionMap.rejoin
        opens == rejoin.clients # {} /\ (OpenSessionsAgain \/ rejoin.sessions = {})
        waits == [t EXCEPT !.mds.recovery.rejoinAckGather = @ \cup {t.mds.rank}]
    IN IF opens THEN OpenRejoinedSessions(waits)
       ELSE IF OpenSessionsAgain /\ OpensRejoined(t.mds) THEN t ELSE AnswerRejoins(t)

(***************************************************************************)
(* RejoinSendRejoins sends the rejoins once every recovering rank is in    *)
(* rejoin (MDCache::rejoin_send_rejoins). After another failure it delays  *)
(* them. It asserts that no migration is in progress, and that every       *)
(* subtree has a known owner. It also asserts, for each ambiguous subtree, *)
(* that the exporter gets a rejoin in this step and the importer does not. *)
(* In Nautilus that assertion fails if the exporter got its rejoin before  *)
(* another failure, or if this is the only rank.                           *)
(***************************************************************************)
LOCAL Unsent(m) ==
    {q \in m.recovery.recoverySet \ m.recovery.rejoinSent :
        State(m) = "rejoin" \/ m.map.state[q] = "rejoin"}

LOCAL CheckSubtrees(t) ==
    LET m == t.mds
        to == Unsent(m)
        rejoining == IF CountSentRejoins THEN to \cup m.recovery.rejoinSent ELSE to
        pairs == {pair \in {m.cache[d].dirAuth : d \in Held(m)} : IsAmbiguous(pair)}
        first == Check(t, \A pair \in pairs : pair[1] \in rejoining, "RejoinSendRejoinsFirst")
        second == Check(first, \A pair \in pairs : pair[2] \notin to, "RejoinSendRejoinsSecond")
    IN Check(second, \A d \in Held(m) : m.cache[d].dirAuth # Undef, "RejoinSendRejoinsOwner")

LOCAL Rejoin(m, q, strong) ==
    LET theirs == {d \in Held(m) : AuthorityOf(m, d) = Sole(q)}
    IN Msg!MMDSCacheRejoin(strong, TLCEval([d \in theirs |-> IF strong THEN m.cache[d].nonce ELSE 0]),
                           IF strong THEN Empty ELSE CapExports(m, theirs \cup FoundAt(m, q)))

LOCAL SendRejoin(t, q) ==
    LET sent == [t EXCEPT !.mds.recovery.rejoinSent = @ \cup {q},
                          !.mds.recovery.rejoinAckGather = @ \cup {q}]
    IN Send(sent, q, Rejoin(t.mds, q, State(t.mds) # "rejoin"))

RejoinSendRejoins(t) ==
    LET begun == [t EXCEPT !.mds.recovery.rejoinsPending = FALSE]
        idle == Check(Check(begun, t.mds.imports = Empty, "RejoinSendRejoinsImporting"),
                      t.mds.exports = Empty, "RejoinSendRejoinsExporting")
        known == IF State(t.mds) = "rejoin" THEN idle ELSE DisambiguateOtherImports(idle)
        all(x) == FoldRanks(SendRejoin, CheckSubtrees(x), Unsent(x.mds))
        finish(x) == IF State(x.mds) = "rejoin" /\ x.mds.recovery.rejoinGather = {}
                     THEN RejoinGatherFinish(x) ELSE x
    IN IF t.mds.recovery.resolveGather # {} \/ Unopened(t.mds) # {}
       THEN [t EXCEPT !.mds.recovery.rejoinsPending = TRUE]
       ELSE Then(all(known), finish)

(* Sends the rejoins if they were delayed                                  *)
(* (MDCache::maybe_send_pending_rejoins).                                  *)
MaybeSendPendingRejoins(t) ==
    IF t.mds.recovery.rejoinsPending /\ (HoldRejoins => IsRejoining(t.mds.map))
    THEN RejoinSendRejoins(t) ELSE t

(***************************************************************************)
(* HandleOpenInoReply(r, p)      WHO: a recovering rank                    *)
(* CEPH: MDCache::handle_open_ino_reply, rejoin_open_ino_finish            *)
(* The rank has found the owner of the file, or asks the next rank. After  *)
(* the last file it sends the delayed rejoins.                             *)
(***************************************************************************)
LOCAL RejoinOpenInoFinish(t) ==
    IF Unopened(t.mds) # {} THEN t
    ELSE MaybeSendPendingRejoins([t EXCEPT !.mds.recovery.rejoinGather = @ \ {t.mds.rank}])

LOCAL TakeOpenInoReply(t, from, message) ==
    IF IsChecking(t.mds, message.dir, from) THEN RejoinOpenInoFinish(NoteOpenInoReply(t, from, message)) ELSE t

HandleOpenInoReply(r, p) == /\ Receive(r, p, "MMDSOpenInoReply", TakeOpenInoReply)

---------------------------------------------------------------------------
(***************************************************************************)
(* HandleCacheRejoin(r, p)      WHO: authority                             *)
(* CEPH: MDCache::handle_cache_rejoin                                      *)
(* A surviving rank learns which replicas a recovering rank still holds,   *)
(* and removes that rank from its other replica maps. A rank in rejoin     *)
(* learns from all other ranks which replicas they hold.                   *)
(***************************************************************************)
LOCAL UnlistAll(t, S, from) ==
    LET strike(x, d) == [x EXCEPT !.mds.cache[d].replicas = Drop(@, {from})] IN FoldDown(strike, t, S)

LOCAL ClientsOf(caps) == UNION {DOMAIN caps[d] : d \in DOMAIN caps}

LOCAL NoteCaps(t, from, caps) ==
    [t EXCEPT !.mds.sessionMap.rejoin.clients = @ \cup ClientsOf(caps),
              !.mds.sessionMap.rejoin.capImports = NoteCapImports(@, from, caps)]

LOCAL Met(m) == {c \in Clients : HasSession(m, c)}

(* The clients whose session is durable. *)
LOCAL Opened(m) == {c \in Met(m) : Sessions(m)[c].state \in {"open", "stale"}}

(* Records the rejoin of rank `from`, and asserts that it was expected:    *)
(* this rank must have seen `from` fail. A rank that was starting at that  *)
(* time has not seen it.                                                   *)
LOCAL NoteRejoin(t, from) ==
    Then(Check(t, from \in t.mds.recovery.rejoinGather, "HandleCacheRejoinGather"),
         LAMBDA x : [x EXCEPT !.mds.recovery.rejoinGather = @ \ {from}])

(* Records the ack to rank `to`, so that it is not repeated with the acks  *)
(* that are still pending from this rank's own recovery.                   *)
LOCAL NoteAnswer(t, to) ==
    IF OpenRejoinSessions /\ t.mds.rank \in t.mds.recovery.rejoinAckGather
    THEN [t EXCEPT !.mds.recovery.rejoinAckSent = @ \cup {to}] ELSE t

LOCAL SurviveRejoin(t, from, message) ==
    LET declared == Own(t.mds) \cap DOMAIN message.dirs
        struck == UnlistAll(Replicate(t, declared, from), Own(t.mds) \ declared, from)
        caps == message.caps
        gathered == NoteRejoin(struck, from)
    IN IF OpenRejoinSessions /\ ~(ClientsOf(caps) \subseteq Opened(t.mds))
       THEN Then(gathered, LAMBDA x : OpenRejoinedSessions(NoteCaps(x, from, caps)))
       ELSE SendAcks(NoteAnswer(gathered, from), {from}, NoteCapImports(Empty, from, caps), Met(t.mds))

(* Handles a rejoin while this rank is itself in rejoin. A recovering      *)
(* sender may already have declared replicas as a survivor, before it      *)
(* failed.                                                                 *)
LOCAL GatherRejoin(t, from, message) ==
    LET declared == Own(t.mds) \cap DOMAIN message.dirs
        note(x, d) == [x EXCEPT !.mds.cache[d].replicas = Put(@, from, message.dirs[d])]
        told == IF message.strong THEN FoldDown(note, t, declared)
                ELSE Replicate(UnlistAll(t, Own(t.mds), from), declared, from)
    IN Then(NoteRejoin(NoteCaps(told, from, message.caps), from), LAMBDA x :
            IF x.mds.recovery.rejoinGather = {} /\ MayAnswer(x.mds) THEN RejoinGatherFinish(x) ELSE x)

LOCAL HandleRejoin(t, from, message) ==
    LET mine == Check(t, DOMAIN message.caps \subseteq Own(t.mds), "HandleCacheRejoinCaps")
    IN CASE State(t.mds) \in Serving -> SurviveRejoin(mine, from, message)
         [] State(t.mds) = "rejoin" -> GatherRejoin(mine, from, message)
         [] OTHER -> Check(t, FALSE, "HandleCacheRejoinState")

HandleCacheRejoin(r, p) ==
    /\ ~AwaitsReversal(mds[r])
    /\ Receive(r, p, "MMDSCacheRejoin", HandleRejoin)

(***************************************************************************)
(* HandleCacheRejoinAck(r, p)      WHO: any rank                           *)
(* CEPH: MDCache::handle_cache_rejoin_ack                                  *)
(* The authority has recorded this rank's replicas, and sends their        *)
(* nonces. A replica that this rank has trimmed since its rejoin is        *)
(* created again, since the authority ignores its expire. The rank asserts *)
(* that it has none of these dirfrags with the auth bit.                   *)
(***************************************************************************)
LOCAL Renew(t, d, nonce, from) ==
    LET m == t.mds
        inherits == d # Root /\ InodeAuthority(m, d)[1] = from
        restored == [t EXCEPT !.mds.inodes = IF d \in DOMAIN @ THEN @ ELSE Put(@, d, {}),
                              !.mds.cache = Put(@, d, ReplicaDirfrag(IF inherits THEN Inherit ELSE Sole(from), nonce))]
    IN IF d \in Held(m) THEN Check([t EXCEPT !.mds.cache[d].nonce = nonce], ~m.cache[d].auth, "HandleCacheRejoinAckAuth")
       ELSE IF d # Root /\ Parent[d] \notin Held(m) THEN Check(t, FALSE, "HandleCacheRejoinAckIsolated")
       ELSE restored

LOCAL HandleRejoinAck(t, from, message) ==
    LET take(x, d) == Renew(x, d, message.dirs[d], from)
        renewed == ForgetOpenInos(FoldDown(take, t, DOMAIN message.dirs), DOMAIN message.imported)
        exported == ExportRejoinedCaps(renewed, from, message.imported)
        awaited == Check(exported, from \in t.mds.recovery.rejoinAckGather, "HandleCacheRejoinAckGather")
        taken == Then(awaited, LAMBDA x : [x EXCEPT !.mds.recovery.rejoinAckGather = @ \ {from}])
    IN Then(taken, LAMBDA x : IF State(x.mds) = "rejoin" THEN RejoinMaybeDone(x) ELSE x)

HandleCacheRejoinAck(r, p) == /\ Receive(r, p, "MMDSCacheRejoinAck", HandleRejoinAck)

(***************************************************************************)
(* RejoinOpenSessionsFinish(r)      WHO: authority                         *)
(* CEPH: MDCache::rejoin_open_sessions_finish                              *)
(* The sessions of the clients whose caps came with rejoins are durable.   *)
(* If no rejoin is missing, the authority answers all of them. It fails an *)
(* assertion if it is already serving. Nautilus also fails one if it has   *)
(* answered in the meantime, because another rank failed and rejoined      *)
(* again; Reef then does nothing.                                          *)
(***************************************************************************)
LOCAL AnswerNoted(t) ==
    LET r == t.mds.recovery
        imports == t.mds.sessionMap.rejoin.capImports
        owed == IF t.mds.rank \in r.rejoinAckGather THEN Owed(t.mds) ELSE {}
        settled == [t EXCEPT !.mds.recovery.rejoinAckGather = @ \ {t.mds.rank},
                             !.mds.sessionMap.rejoin.capImports = Empty]
    IN IF OpensRejoined(t.mds) THEN t
       ELSE SendAcks(settled, owed \cup Noted(t.mds), imports, Met(t.mds))

LOCAL SessionsOpened(t, entry) ==
    LET opened == OpenedByForce(Write(t, entry), entry.sessions)
        all(m) == m.recovery.rejoinGather = {} /\ MayAnswer(m)
        keep(x) == [x EXCEPT !.mds.sessionMap.rejoin.sessions =
                        DOMAIN entry.sessions \cup (IF OpenSessionsAgain THEN @ ELSE {})]
        owing(x) == Check(x, Reef \/ x.mds.rank \in x.mds.recovery.rejoinAckGather, "RejoinGatherFinishAnswered")
        gathered(x) == IF all(x.mds) THEN RejoinGatherFinish(owing(x)) ELSE x
    IN Then(opened, LAMBDA x :
           IF State(x.mds) \notin Serving THEN gathered(keep(x))
           ELSE IF OpenRejoinSessions THEN AnswerNoted(x)
           ELSE Check(x, ~all(x.mds), "RejoinGatherFinishState"))

RejoinOpenSessionsFinish(r) == /\ Complete(r, {"ERejoinSessions"}, SessionsOpened)

(* Answers the owed rejoins that bring no caps, and stops counting this    *)
(* rank's own ack as missing (repair AnswerAtOnce). The other rejoins stay *)
(* noted with their caps, so AnswerNoted no longer reads sets that the     *)
(* next recovery replaces.                                                 *)
LOCAL AnswerWithoutCaps(t) ==
    LET settled == [t EXCEPT !.mds.recovery.rejoinAckGather = @ \ {t.mds.rank}]
    IN SendAcks(settled, Owed(t.mds) \ Noted(t.mds), Empty, {})

(* Sends the rejoin acks that a rank has delayed until it became active,   *)
(* because another rejoin was missing (repair AnswerWhenActive). Nautilus  *)
(* never sends them.                                                       *)
AnswerOwed(t) ==
    LET atOnce == "AnswerAtOnce" \in Repairs
        owing == IF atOnce THEN AnswerWithoutCaps(t)
                 ELSE [t EXCEPT !.mds.recovery.rejoinAckGather = @ \cup {t.mds.rank}]
        opens == OpenRejoinSessions /\ t.mds.sessionMap.rejoin.clients # {}
    IN IF ~AnswerWhenActive THEN t
       ELSE IF Owed(t.mds) = {} THEN IF atOnce THEN owing ELSE t
       ELSE IF opens THEN OpenRejoinedSessions(owing) ELSE AnswerNoted(owing)

(* Discovers the root dirfrag if this rank has just left rejoin without    *)
(* it, because it owns no subtree (MDCache::open_root). `old` is its       *)
(* previous map.                                                           *)
OpenRoot(t, old) ==
    LET recovered == old.state[t.mds.rank] = "rejoin" /\ State(t.mds) \in Serving
    IN IF recovered /\ Root \notin Held(t.mds) THEN DiscoverDirFrag(t, RootRank, Root) ELSE t
=============================================================================
