------------------------------ MODULE Opening -------------------------------
(***************************************************************************)
(* Look-ups by inode number (MDCache::open_ino). A reconnecting client may *)
(* report a cap on a file that the recovering rank has not cached. The     *)
(* rank knows only the inode number, and asks the other ranks, one at a    *)
(* time, whether they own it. It delays its rejoins until then, since the  *)
(* rejoin to the owner must carry the cap.                                 *)
(***************************************************************************)
EXTENDS Authority, Reconnecting
LOCAL Msg == INSTANCE MdsMessages

(***************************************************************************)
(* The look-ups in progress, as dirfrag -> the look-up of its file:        *)
(*   checking  the rank whose answer is missing, or NoRank                 *)
(*   checked   the ranks that have answered                                *)
(*   hint      the rank to ask next, or NoRank                             *)
(*   owner     the result, or NoRank; kept until that rank has the cap     *)
(* `recovery` has the field openInos only while there is a look-up.        *)
(***************************************************************************)
OpenInos(m) == OptionalField(m.recovery, "openInos", Empty)

LOCAL WithOpenInos(t, all) ==
    [t EXCEPT !.mds.recovery = WithOptionalField(@, "openInos", all, Empty)]

LOCAL Note(t, d, info) == WithOpenInos(t, Put(OpenInos(t.mds), d, info))
ForgetOpenInos(t, S) == WithOpenInos(t, Drop(OpenInos(t.mds), S))

FoundAt(m, q) == {d \in DOMAIN OpenInos(m) : OpenInos(m)[d].owner = q}
Unopened(m) == FoundAt(m, NoRank)

(* Asks the rank in the hint, or else the lowest rank that has not         *)
(* answered (MDCache::do_open_ino_peer). Only ranks that have reached      *)
(* rejoin are asked. If all ranks deny owning the file, the next round     *)
(* begins.                                                                 *)
LOCAL DoOpenInoPeer(t, d, info) ==
    LET m == t.mds
        all == {q \in Ranks \ {m.rank} : m.map.state[q] # "stopped"}
        hint == IF ForgetStopped /\ info.hint \notin all THEN NoRank ELSE info.hint
        denied == IF ForgetStopped THEN all \subseteq info.checked ELSE all = info.checked
        checked == IF denied THEN {} ELSE info.checked
        ready == {q \in IF hint = NoRank THEN all \ checked ELSE {hint} : m.map.state[q] \in AtLeastRejoin}
        peer == CHOOSE q \in ready : \A p \in ready : q <= p
        waits == [checking |-> NoRank, checked |-> checked, hint |-> hint, owner |-> NoRank]
    IN IF ready = {} THEN Note(t, d, waits)
       ELSE Send(Note(t, d, [waits EXCEPT !.checking = peer, !.hint = NoRank]), peer, Msg!MMDSOpenIno(d))

LOCAL Unasked == [checking |-> NoRank, checked |-> {}, hint |-> NoRank, owner |-> NoRank]

(* Starts a look-up for each reconnected cap whose file is not cached      *)
(* (MDCache::rejoin_start, process_imported_caps). Until it has found all  *)
(* files, the rank counts its own rejoin as missing.                       *)
OpenMissingInos(t) ==
    LET open(x, d) == DoOpenInoPeer([x EXCEPT !.mds.recovery.rejoinGather = @ \cup {t.mds.rank}], d, Unasked)
    IN FoldDown(open, t, DOMAIN t.mds.sessionMap.reconnected \ Held(t.mds))

(* Continues the look-ups after rank `who` has failed or has become able   *)
(* to answer (MDCache::kick_open_ino_peers).                               *)
KickOpenInoPeers(t, who) ==
    LET kick(x, d) == DoOpenInoPeer(x, d, OpenInos(x.mds)[d])
    IN FoldDown(kick, t, {d \in Unopened(t.mds) : OpenInos(t.mds)[d].checking \in {who, NoRank}})

IsChecking(m, d, q) == d \in Unopened(m) /\ OpenInos(m)[d].checking = q

(* Records the reply of the rank that was asked, which ends or continues   *)
(* the look-up.                                                            *)
NoteOpenInoReply(t, from, message) ==
    LET d == message.dir
        hint == IF message.hint \in Ranks \ {t.mds.rank} THEN message.hint ELSE NoRank
        checked == (OpenInos(t.mds)[d].checked \cup {from}) \ {hint}
    IN IF message.found THEN Note(t, d, [Unasked EXCEPT !.owner = from])
       ELSE DoOpenInoPeer(t, d, [Unasked EXCEPT !.checked = checked, !.hint = hint])

(***************************************************************************)
(* HandleOpenIno(r, p)      WHO: any rank                                  *)
(* CEPH: MDCache::handle_open_ino                                          *)
(* A rank with the auth bit replies that it owns the file; a replica       *)
(* holder names the authority. The requester's map arrives before the      *)
(* request, so this rank has reached rejoin.                               *)
(***************************************************************************)
LOCAL AnswerOpenIno(t, from, message) ==
    LET m == t.mds
        d == message.dir
        found == d \in Held(m) /\ m.cache[d].auth
    IN Send(t, from, Msg!MMDSOpenInoReply(d, found,
                                          IF d \in Held(m) /\ ~found THEN AuthorityOf(m, d)[1] ELSE NoRank))

HandleOpenIno(r, p) == /\ Receive(r, p, "MMDSOpenIno", AnswerOpenIno)
=============================================================================
