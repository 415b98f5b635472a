----------------------------- MODULE Discovery ------------------------------
(***************************************************************************)
(* Discovery (MDCache): a rank obtains replicas of inodes and dirfrags     *)
(* that other ranks own. It asks the authority, which adds the requester   *)
(* to its replica map and replies.                                         *)
(***************************************************************************)
EXTENDS Freezing, Network, Repairing
LOCAL Msg == INSTANCE MdsMessages

LOCAL SendDiscover(t, to, request) ==
    Send(t, to, Msg!MDiscover(request.base, request.wantsBaseDir, request.want))

LOCAL AskedOf(m, q) == OptionalField(Discovers(m), q, <<>>)

LOCAL WithAskedOf(t, q, requests) ==
    LET all == WithOptionalField(Discovers(t.mds), q, requests, <<>>)
    IN Then(t, LAMBDA x : [x EXCEPT !.mds = WithOptionalField(@, "discovers", all, Empty)])

(* Sends a discover, and records it until its reply arrives                *)
(* (MDCache::_create_discover). It is recorded even if `to` is down.       *)
LOCAL Ask(t, to, base, wantsBaseDir, want) ==
    LET request == [base |-> base, wantsBaseDir |-> wantsBaseDir, want |-> want]
    IN SendDiscover(WithAskedOf(t, to, Append(AskedOf(t.mds, to), request)), to, request)

(* Removes the oldest pending discover that the reply answers. There may   *)
(* be none, since a repeated discover can be answered twice.               *)
LOCAL Answered(t, from, reply) ==
    LET asked == AskedOf(t.mds, from)
        request == [base |-> reply.base, wantsBaseDir |-> reply.wantsBaseDir, want |-> reply.want]
        same == {i \in DOMAIN asked : asked[i] = request}
        i == CHOOSE i \in same : \A j \in same : i <= j
    IN WithAskedOf(t, from, IF same = {} THEN asked ELSE SubSeq(asked, 1, i - 1) \o SubSeq(asked, i + 1, Len(asked)))

(* Asks rank `to` for a replica of d (MDCache::discover_dir_frag). *)
DiscoverDirFrag(t, to, d) == Ask(t, to, d, TRUE, NoDir)

(* Whether m waits for the root dirfrag, which it has requested after its  *)
(* recovery (the opposite of MDCache::is_open).                            *)
OpensRoot(m) ==
    LET asked == AskedOf(m, RootRank)
    IN Root \notin Held(m) /\ \E i \in DOMAIN asked : asked[i] = [base |-> Root, wantsBaseDir |-> TRUE, want |-> NoDir]

(* Records that rank `to` gets a replica of d, with a fresh nonce          *)
(* (MDCache::replicate_dir).                                               *)
ReplicateDir(t, d, to) ==
    LET have == t.mds.cache[d].replicas
    IN [t EXCEPT !.mds.cache[d].replicas = Put(have, to, IF to \in DOMAIN have THEN have[to] + 1 ELSE 1)]

(* Adds a replica of d to the cache (MDCache::add_replica_dir). If its     *)
(* owner differs from the owner of its inode, d immediately becomes a      *)
(* subtree root.                                                           *)
AddReplicaDir(t, d, nonce, from) ==
    LET m == t.mds
        inode == InodeAuthority(m, d)
        added == [t EXCEPT !.mds.cache = Put(@, d, ReplicaDirfrag(Inherit, nonce))]
        rooted == from # inode[1] \/ IsAmbiguous(inode) \/ d = Root
        renewed == IF m.cache[d].auth THEN t ELSE [t EXCEPT !.mds.cache[d].nonce = nonce]
    IN IF d \in Held(m)
       THEN IF "WakeOnRenewal" \in Repairs THEN Wake(renewed, "Dir", d) ELSE renewed
       ELSE Wake(IF rooted THEN [added EXCEPT !.mds.cache[d].dirAuth = Sole(from)] ELSE added, "Dir", d)

AddReplicaInode(t, d) ==
    Wake(IF d \in DOMAIN t.mds.inodes THEN t ELSE [t EXCEPT !.mds.inodes = Put(@, d, {})], "Dentry", d)

---------------------------------------------------------------------------
(* Whether a look-up sends a discover although another already waits at d. *)
(* Reef's importer does so for the last name of its path, which it knows   *)
(* to be locked (MDS_TRAVERSE_PATH_LOCKED).                                *)
LOCAL AsksAnyway(d, want, context) == Reef /\ context.kind = "ResumeExportDiscover" /\ Parent[want] = d

(* Discovers the path to `want`, starting at the cached dirfrag d          *)
(* (MDCache::discover_path).                                               *)
DiscoverPathFromDir(t, d, want, context) ==
    LET m == t.mds
        auth == AuthorityOf(m, d)
        next == Toward(d, want)
        asked == IF Waits(m, "Dentry", next) /\ ~AsksAnyway(d, want, context) THEN t
                 ELSE Ask(t, auth[1], d, FALSE, want)
    IN IF IsAmbiguous(auth)
       THEN WaitFor(t, "SingleAuth", {SubtreeRoot(m, d)}, context)
       ELSE WaitFor(asked, "Dentry", {next}, context)

(* Discovers the path to `want`, starting at the inode of d, whose dirfrag *)
(* is not cached (MDCache::discover_path).                                 *)
LOCAL DiscoverPathFromInode(t, d, want, context) ==
    LET m == t.mds
        auth == InodeAuthority(m, d)
        asked == IF Waits(m, "Dir", d) /\ ~AsksAnyway(d, want, context) THEN t
                 ELSE Ask(t, auth[1], d, TRUE, want)
    IN IF IsAmbiguous(auth)
       THEN WaitFor(t, "SingleAuth", {SubtreeRoot(m, Parent[d])}, context)
       ELSE WaitFor(asked, "Dir", {d}, context)

(* The parent of the first inode on the path to d that is not cached.      *)
(* GapAuthority gives the authority to ask for that inode.                 *)
LOCAL Gap(m, d) == Parent[First({x \in Path[d] : x \notin DOMAIN m.inodes})]
GapAuthority(m, d) ==
    LET gap == Gap(m, d) IN IF gap \in Held(m) THEN AuthorityOf(m, gap) ELSE InodeAuthority(m, gap)

(* Discovers the first missing part of the path to the inode of d, and     *)
(* makes the context wait for it (MDCache::path_traverse).                 *)
PathTraverse(t, d, context) ==
    LET m == t.mds
        gap == Gap(m, d)
    IN IF gap \in Held(m)
       THEN DiscoverPathFromDir(Check(t, ~m.cache[gap].auth, "PathTraverseNoEntry"), gap, d, context)
       ELSE DiscoverPathFromInode(t, gap, d, context)

(* Discovers each of `dirs` (MDCache::open_remote_dirfrag). The context    *)
(* runs when all of them are cached.                                       *)
OpenRemoteDirfrags(t, dirs, context) ==
    LET m == t.mds
        ask(x, d) ==
            LET checked == Check(x, ~IsInodeAuth(m, d), "OpenRemoteDirfragInodeAuth")
            IN IF Waits(m, "Dir", d) THEN checked
               ELSE DiscoverDirFrag(checked, InodeAuthority(m, d)[1], d)
    IN WaitFor(FoldDown(ask, t, dirs), "Dir", dirs, context)

---------------------------------------------------------------------------
(***************************************************************************)
(* The dirfrags and inodes on the path from d to `want` that the authority *)
(* can replicate: it must own them, and they must not be frozen. If there  *)
(* are none, `end` gives the reason: "hint" or "wait".                     *)
(***************************************************************************)
RECURSIVE Answer(_, _, _, _, _, _)
LOCAL Answer(m, d, want, addDir, dirs, inodes) ==
    LET none == dirs = {} /\ inodes = {}
        ended(why) == [dirs |-> dirs, inodes |-> inodes, end |-> IF none THEN why ELSE "done", at |-> d]
        more == IF addDir THEN dirs \cup {d} ELSE dirs
        next == Toward(d, want)
    IN IF d \notin Held(m) \/ ~m.cache[d].auth THEN ended("hint")
       ELSE IF IsFrozen(m, d) THEN ended("wait")
       ELSE IF want = NoDir THEN [dirs |-> more, inodes |-> inodes, end |-> "done", at |-> d]
       ELSE IF next = want
       THEN [dirs |-> more, inodes |-> inodes \cup {next}, end |-> "done", at |-> d]
       ELSE Answer(m, next, want, TRUE, more, inodes \cup {next})

LOCAL DiscoverReply(message, nonces, inodes, hint, error) ==
    Msg!MDiscoverReply(message.base, message.wantsBaseDir, message.want, nonces, inodes, hint, error)

LOCAL HandleDiscoverMessage(t, from, message) ==
    LET m == t.mds
        base == message.base
        answer == Answer(m, base, message.want, message.wantsBaseDir, {}, {})
        hint == IF base \in Held(m) THEN AuthorityOf(m, base)[1] ELSE InodeAuthority(m, base)[1]
        add(x, d) ==
            ReplicateDir(Check(x, ~IsAmbiguous(AuthorityOf(m, d)), "HandleDiscoverAmbiguous"), d, from)
        replicated == FoldDown(add, t, answer.dirs)
        nonces == TLCEval([d \in answer.dirs |-> replicated.mds.cache[d].replicas[from]])
        again == [kind |-> "RetryDiscover", from |-> from, message |-> message]
    IN IF State(m) \in {"starting", "replay", "resolve", "reconnect"} THEN t
       ELSE IF State(m) = "rejoin" THEN WaitFor(t, "Active", {Root}, again)
       ELSE IF base \notin DOMAIN m.inodes
       THEN Reply(t, from, message.sender, DiscoverReply(message, Empty, {}, Unknown, TRUE))
       ELSE IF answer.end = "hint"
       THEN Reply(t, from, message.sender, DiscoverReply(message, Empty, {}, hint, FALSE))
       ELSE IF answer.end = "wait"
       THEN WaitFor(t, "Unfreeze", {FreezeRoot(m, base)}, again)
       ELSE Reply(replicated, from, message.sender,
                  DiscoverReply(message, nonces, answer.inodes, Unknown, FALSE))

(***************************************************************************)
(* HandleDiscover(r, p)      WHO: authority                                *)
(* CEPH: MDCache::handle_discover                                          *)
(* The authority sends replicas of the part of the path that it owns, up   *)
(* to the first frozen dirfrag. If the first dirfrag is frozen, the        *)
(* request waits until it unfreezes. If this rank does not own the first   *)
(* dirfrag, it replies with the owner in its subtree map. In rejoin the    *)
(* request waits until the rank is active. Before rejoin the rank drops    *)
(* the request, and the requester repeats it later.                        *)
(***************************************************************************)
HandleDiscover(r, p) == /\ Receive(r, p, "MDiscover", HandleDiscoverMessage)

(***************************************************************************)
(* RetryDiscover(r)      WHO: authority      CEPH: C_MDS_RetryMessage      *)
(* The subtree has unfrozen, or this rank is active again. It handles the  *)
(* waiting request if the requesting incarnation is still up.              *)
(***************************************************************************)
LOCAL DiscoverAgain(t, c) ==
    IF IsUp(t.mds, c.from) /\ t.mds.map.incarnation[c.from] = c.message.sender
    THEN HandleDiscoverMessage(t, c.from, c.message) ELSE t

RetryDiscover(r) == /\ RunContext(r, "RetryDiscover", DiscoverAgain)

---------------------------------------------------------------------------
(* Repeats the request for d after a reply that has only a hint, or an     *)
(* error (MDCache::discover_dir_frag).                                     *)
LOCAL AskForDirAgain(t, d, hint) ==
    LET m == t.mds
        helps == hint >= 0 /\ hint # m.rank /\ (RedirectDiscovers => m.map.state[hint] # "stopped")
        to == IF helps THEN hint ELSE InodeAuthority(m, d)[1]
    IN IF ~Waits(m, "Dir", d) THEN t
       ELSE IF IsInodeAuth(m, d) \/ d \in Held(m) THEN Wake(t, "Dir", d)
       ELSE DiscoverDirFrag(t, to, d)

LOCAL RetryPath(d, want) == [kind |-> "RetryDiscoverPath", dir |-> d, want |-> want]

(* Sends a discover without adding a waiter for the reply                  *)
(* (MDCache::discover_path). A rank that has imported d meanwhile sends    *)
(* none: the import has woken the waiters. Reef sends it to itself, and    *)
(* aborts when it arrives; the model aborts at once.                       *)
LOCAL AskForPath(t, d, want) ==
    LET auth == AuthorityOf(t.mds, d)
    IN IF IsAmbiguous(auth)
       THEN WaitFor(t, "SingleAuth", {SubtreeRoot(t.mds, d)}, RetryPath(d, want))
       ELSE IF auth[1] = t.mds.rank THEN Check(t, Reef => SkipOwnDiscover, "HandleDiscoverSelf")
       ELSE Ask(t, auth[1], d, FALSE, want)

LOCAL AskForDentryAgain(t, d, want) ==
    LET m == t.mds
        next == Toward(d, want)
    IN IF d \notin Held(m) \/ ~Waits(m, "Dentry", next) THEN t
       ELSE IF m.cache[d].auth \/ next \in DOMAIN m.inodes THEN Wake(t, "Dentry", next)
       ELSE AskForPath(t, d, next)

(* Gives up the replicas of dirfrags in a reply that this rank cannot use. *)
LOCAL ExpireReply(t, from, message) ==
    LET expire(x, d) == Send(x, from, Msg!MCacheExpire(d, d, message.dirs[d]))
    IN FoldDown(expire, t, DOMAIN message.dirs)

(***************************************************************************)
(* HandleDiscoverReply(r, p)      WHO: requester                           *)
(* CEPH: MDCache::handle_discover_reply                                    *)
(* The requester adds the replicas from the top down and wakes their       *)
(* waiters. If the reply has only a hint, it asks again: either the rank   *)
(* in the hint, or the authority in its subtree map.                       *)
(***************************************************************************)
LOCAL HandleDiscoverReplyMessage(t, from, message) ==
    LET base == message.base
        needsDir == message.inodes # {} /\ ~message.wantsBaseDir
        present == Check(Check(Answered(t, from, message), base \in DOMAIN t.mds.inodes, "HandleDiscoverReplyInode"),
                         needsDir => base \in Held(t.mds), "HandleDiscoverReplyDir")
        add(x, d) ==
            LET inode == IF d \in message.inodes THEN AddReplicaInode(x, d) ELSE x
            IN IF d \in DOMAIN message.dirs THEN AddReplicaDir(inode, d, message.dirs[d], from) ELSE inode
        added == Then(present, LAMBDA x : FoldDown(add, x, DOMAIN message.dirs \cup message.inodes))
        dir(x) == IF message.wantsBaseDir THEN AskForDirAgain(x, base, message.hint) ELSE x
        dentry(x) == IF message.want # NoDir /\ (message.hint # Unknown \/ ~message.wantsBaseDir) THEN AskForDentryAgain(x, base, message.want) ELSE x
        trimmed == base \notin DOMAIN t.mds.inodes \/ (needsDir /\ base \notin Held(t.mds))
    IN IF IgnoreRepeatedReply /\ trimmed THEN ExpireReply(t, from, message)
       ELSE IF message.hint # Unknown \/ message.error THEN Then(added, LAMBDA x : dentry(dir(x))) ELSE added

HandleDiscoverReply(r, p) == /\ Receive(r, p, "MDiscoverReply", HandleDiscoverReplyMessage)

(* Handles each pending discover to a stopped rank as if that rank had     *)
(* replied with an error (repair RedirectDiscovers). Nautilus keeps        *)
(* waiting.                                                                *)
FailDiscovers(t) ==
    LET stopped == {q \in DOMAIN Discovers(t.mds) : t.mds.map.state[q] = "stopped"}
        fail(x, q, request) == HandleDiscoverReplyMessage(x, q, DiscoverReply(request, Empty, {}, Unknown, TRUE))
        all(x, q) == FoldSeq(LAMBDA y, request : fail(y, q, request), x, AskedOf(t.mds, q))
    IN IF RedirectDiscovers THEN Then(t, LAMBDA x : FoldRanks(all, x, stopped)) ELSE t

(* Repeats the pending discovers that were sent to the ranks in `back`,    *)
(* which can answer again (MDCache::kick_discovers).                       *)
KickDiscovers(t, back) ==
    LET kick(x, q) == FoldSeq(LAMBDA y, request : SendDiscover(y, q, request), x, AskedOf(t.mds, q))
    IN FoldRanks(kick, t, back)

(***************************************************************************)
(* RetryDiscoverPath(r)      WHO: requester                                *)
(* CEPH: C_MDC_RetryDiscoverPath2                                          *)
(* The dirfrag has an unambiguous authority again, and the requester sends *)
(* its discover there.                                                     *)
(***************************************************************************)
LOCAL RetryPathNow(t, c) == IF c.dir \in Held(t.mds) THEN AskForPath(t, c.dir, c.want) ELSE t

RetryDiscoverPath(r) == /\ RunContext(r, "RetryDiscoverPath", RetryPathNow)
=============================================================================
