------------------------------ MODULE Trimming ------------------------------
(***************************************************************************)
(* A rank drops a replica and sends the authority an expire, MCacheExpire  *)
(* (MDCache::trim). The authority removes the rank from the replica map,   *)
(* or defers that while the subtree is migrating.                          *)
(***************************************************************************)
EXTENDS Freezing, Network, Journal, Repairing
LOCAL Msg == INSTANCE MdsMessages

(* Whether a pending callback of the migrator keeps d in the cache: a      *)
(* flush, a journal sync, or an import that is being journaled             *)
(* (CDir::PIN_PTRWAITER). A freeze would also keep it, but a replica is    *)
(* never freezing.                                                         *)
LOCAL IsAwaited(m, d) ==
    LET owed == m.flushes \cup UNION {m.sessionMap.sessions[c].flushes : c \in DOMAIN m.sessionMap.sessions}
        names(entry) == entry.kind \in {"ExportGo", "EImportStart"} /\ entry.dir = d
    IN (\E f \in owed : f.dir = d) \/ (\E i \in DOMAIN m.journal : names(m.journal[i]))

(* Whether a migration, a lock or a pending discover pins the inode of d.  *)
(* That keeps the dirfrag d in the cache too.                              *)
LOCAL IsInodePinned(m, d) == m.inodes[d] # {} \/ d \in DOMAIN m.locked \/ d \in DiscoverBases(m)

LOCAL Unused(m, d) ==
    /\ m.cache[d].state \cap {"EXPORTBOUND", "IMPORTING", "IMPORTBOUND"} = {}
    /\ m.cache[d].freeze # d
    /\ d \notin DOMAIN m.sessionMap.caps /\ d \notin DOMAIN m.sessionMap.importingCaps
    /\ ~KeepsDirfrag(m, d) /\ ~IsAwaited(m, d)
    /\ \A x \in DOMAIN m.inodes : x = Root \/ Parent[x] # d
    /\ ~\E x \in Dirs : x # Root /\ Parent[x] = d /\ Waits(m, "Dentry", x)
    /\ ~Waits(m, "SingleAuth", d) /\ ~Waits(m, "Unfreeze", d)

(* Whether an expire may be sent to rank q. A recovering rank learns of    *)
(* replicas from rejoins, so it gets no expire before this rank's rejoin.  *)
LOCAL TakesExpires(m, q) ==
    CASE m.map.state[q] \in {"replay", "resolve", "reconnect"} -> FALSE
      [] m.map.state[q] = "rejoin" -> q \in m.recovery.rejoinSent
      [] OTHER -> TRUE

LOCAL SendExpire(t, con, d) ==
    LET m == t.mds
        auth == AuthorityOf(m, con)
        silent == /\ auth[2] = m.rank /\ "IMPORTING" \in m.cache[con].state
                  /\ "ExpireWhileImporting" \notin Repairs
        to == IF silent THEN {} ELSE {auth[1], auth[2]} \ {m.rank, Unknown}
    IN SendAll(t, {q \in to : TakesExpires(m, q)}, Msg!MCacheExpire(con, d, m.cache[d].nonce))

LOCAL Remove(t, d) == [t EXCEPT !.mds.cache = Drop(@, {d})]

(* Whether the replica of the subtree root d may be trimmed, without its   *)
(* inode. Its authority must have answered any rejoin first.               *)
MayTrimDirfrag(m, d) ==
    /\ d \in Held(m)
    /\ IsSubtreeRoot(m, d)
    /\ ~m.cache[d].auth
    /\ ~IsInodeAuth(m, d)
    /\ m.cache[d].dirAuth[1] \notin m.recovery.rejoinAckGather
    /\ ~IsInodePinned(m, d)
    /\ Unused(m, d)

TrimDirfragNow(t, d) == Remove(SendExpire(t, d, d), d)

(* Whether the replica of d's inode may be trimmed. Its dirfrag is trimmed *)
(* with it, and must not be a subtree root.                                *)
MayTrimInode(m, d) ==
    /\ d # Root
    /\ d \in DOMAIN m.inodes
    /\ ~IsInodeAuth(m, d)
    /\ ~IsInodePinned(m, d)
    /\ ~Waits(m, "Dir", d) /\ ~KeepsInode(m, d)
    /\ d \in Held(m) => ~IsSubtreeRoot(m, d) /\ ~m.cache[d].auth /\ Unused(m, d)
    /\ AwaitRejoinAck /\ d \in Held(m) => AuthorityOf(m, d)[1] \notin m.recovery.rejoinAckGather

TrimInodeNow(t, d) ==
    LET forgotten(x) == [x EXCEPT !.mds.inodes = Drop(@, {d})]
    IN IF d \in Held(t.mds)
       THEN forgotten(Remove(SendExpire(t, SubtreeRoot(t.mds, d), d), d))
       ELSE forgotten(t)

---------------------------------------------------------------------------
(* Whether an expire for the subtree `con` must be deferred: this rank     *)
(* lacks the auth bit, or exports the subtree and the sender already sees  *)
(* an ambiguous authority.                                                 *)
LOCAL DefersExpire(m, con, from) ==
    LET e == m.exports[con]
    IN IF ~m.cache[con].auth THEN TRUE
       ELSE IF con \notin DOMAIN m.exports THEN FALSE
       ELSE CASE e.state = "WARNING" -> from \notin e.warningAckWaiting
              [] e.state \in {"EXPORTING", "LOGGINGFINISH"} -> TRUE
              [] e.state = "NOTIFYING" -> from \in e.notifyAckWaiting
              [] OTHER -> FALSE

LOCAL Unlist(t, from, message) ==
    LET d == message.dir
        replicas == t.mds.cache[d].replicas
        mine == d \in Held(t.mds) /\ t.mds.cache[d].auth
    IN IF ~mine THEN Check(t, FALSE, "HandleCacheExpireDirAuth")
       ELSE IF from \notin DOMAIN replicas
       THEN Check(t, IgnoreExpireOfStranger, "HandleCacheExpireReplica")
       ELSE IF replicas[from] = message.nonce
       THEN [t EXCEPT !.mds.cache[d].replicas = Drop(@, {from})] ELSE t

LOCAL HandleExpire(t, from, message) ==
    LET m == t.mds
        con == message.container
        late == [from |-> from, message |-> message]
        already == IF con \in DOMAIN m.delayedExpires THEN m.delayedExpires[con] ELSE <<>>
    IN IF State(m) \notin AtLeastRejoin THEN t
       ELSE IF con \notin Held(m) THEN Check(t, IgnoreExpireOfReplica, "HandleCacheExpireContainer")
       ELSE IF IgnoreExpireOfReplica /\ ~m.cache[con].auth /\ ~IsFrozenRoot(m, con) THEN t
       ELSE IF DefersExpire(m, con, from)
       THEN Then(Check(t, IsFrozenRoot(m, con), "HandleCacheExpireFrozen"), LAMBDA x :
                [x EXCEPT !.mds.delayedExpires = Put(@, con, Append(already, late))])
       ELSE IF con \in DOMAIN m.exports /\ m.exports[con].state = "NOTIFYING"
       THEN Check(t, FALSE, "HandleCacheExpireNotified")
       ELSE Unlist(t, from, message)

(***************************************************************************)
(* HandleCacheExpire(r, p)      WHO: authority                             *)
(* CEPH: MDCache::handle_cache_expire                                      *)
(* The sender has dropped a replica. The authority removes the sender from *)
(* the replica map, unless it has sent it a newer replica since. A rank    *)
(* ignores expires before rejoin, when it has no replica maps yet.         *)
(***************************************************************************)
HandleCacheExpire(r, p) == /\ Receive(r, p, "MCacheExpire", HandleExpire)

ProcessDelayedExpire(t, d) ==
    LET again(x, late) == HandleExpire(x, late.from, late.message)
        late == t.mds.delayedExpires[d]
    IN IF d \notin DOMAIN t.mds.delayedExpires THEN t
       ELSE FoldSeq(again, [t EXCEPT !.mds.delayedExpires = Drop(@, {d})], late)

DiscardDelayedExpire(t, d) == [t EXCEPT !.mds.delayedExpires = Drop(@, {d})]

(***************************************************************************)
(* AdvanceQueues(r, p)      WHO: any rank                                  *)
(* CEPH: MDSRank::_advance_queues                                          *)
(* A rank that was laggy handles a deferred message, with a newer map. To  *)
(* check whether an MCacheExpire comes from the current incarnation, it    *)
(* looks up the sender's address, and a rank that is down has no address.  *)
(* For other messages it skips the look-up if the sender is down: see      *)
(* DropStale.                                                              *)
(***************************************************************************)
AdvanceQueues(r, p) ==
    /\ Tree.settings.laggy
    /\ net[p][r] # <<>>
    /\ Head(net[p][r]).type = "MCacheExpire"
    /\ Idle(r)
    /\ ~IsUp(mds[r], p)
    /\ Head(net[p][r]).sender = mds[r].map.incarnation[p]
    /\ Head(net[p][r]).receiver = mds[r].incarnation
    /\ Apply(r, Check(Begin(mds[r]), IgnoreExpireOfDown, "IsStaleMessageAddress"), [net EXCEPT ![p][r] = Tail(@)], maps)
    /\ UNCHANGED budget
=============================================================================
