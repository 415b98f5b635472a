------------------------------ MODULE Booting -------------------------------
(***************************************************************************)
(* A new incarnation of a rank boots. After a failure it replays the       *)
(* journal of its predecessor; after a clean stop it starts empty.         *)
(***************************************************************************)
EXTENDS Failure, Resolving, Reconnecting

(* The dirfrags of the import of d that the journal leaves ambiguous.      *)
(* BoundsInDoubt gives the bounds of that import.                          *)
LOCAL InDoubt(m, d) ==
    LET unsure(x) == x \in DOMAIN m.durable /\ m.durable[x] = "ambiguous"
        inner(x) == unsure(x) /\ x \notin m.durableImports
    IN {d} \cup {x \in Below[d] : \A y \in Path[x] \cap Below[d] : inner(y)}

LOCAL BoundsInDoubt(m, d) ==
    LET region == InDoubt(m, d) IN {b \in Below[d] \ region : Parent[b] \in region}

(* The authority pair of d after replay (MDCache). Other ranks own the     *)
(* ancestors of this rank's subtrees and the subtrees nested in them, but  *)
(* this rank does not know which ranks.                                    *)
LOCAL DirAuthAfterReplay(m, d) ==
    LET own(x) == x \in DOMAIN m.durable
        inner == d # Root /\ own(Parent[d])
    IN CASE own(d) /\ d \in m.durableImports -> <<m.rank, m.rank>>
         [] own(d) -> IF inner /\ m.durable[d] = m.durable[Parent[d]] THEN Inherit ELSE Sole(m.rank)
         [] OTHER -> IF d = Root \/ inner THEN Undef ELSE Inherit

LOCAL CacheAfterReplay(m) ==
    LET own == DOMAIN m.durable
        inside == {d \in Dirs \ {Root} : Parent[d] \in own}
        held == inside \cup UNION {Path[d] : d \in own}
        dirfrag(d) ==
            LET dirAuth == DirAuthAfterReplay(m, d)
            IN IF d \in own THEN AuthDirfrag(dirAuth, Empty) ELSE ReplicaDirfrag(dirAuth, 0)
    IN TLCEval([d \in held |-> dirfrag(d)])

---------------------------------------------------------------------------
(***************************************************************************)
(* BootStart(r, k)      WHO: a new incarnation                             *)
(* CEPH: MDSRank::boot_start, replay_start, replay_done                    *)
(* A daemon takes over the rank, with the k-th of its queued maps. If its  *)
(* predecessor failed, it replays the durable journal and requests the     *)
(* state resolve. If it is the only rank, it skips resolve, and ambiguous  *)
(* imports stay ambiguous. In Nautilus a starting rank counts as another   *)
(* rank here, although there is nothing to resolve with it. If its         *)
(* predecessor stopped, the daemon starts empty and requests the state     *)
(* active.                                                                 *)
(***************************************************************************)
LOCAL AfterReplay(m, map) ==
    LET cache == CacheAfterReplay(m)
    IN [Halted(m) EXCEPT
            !.halted = FALSE,
            !.map = map,
            !.incarnation = map.incarnation[m.rank],
            !.journal = <<>>,
            !.cache = cache,
            !.inodes = TLCEval([d \in DOMAIN cache \cup {Root} |-> {}]),
            !.ambiguousImports = TLCEval([d \in m.durableImports |-> BoundsInDoubt(m, d)]),
            !.recovery.recoverySet = Others(map, m.rank),
            !.sessionMap = ReplayedSessions(m.sessionMap.durable)]

LOCAL Replaying(m, map) ==
    LET booted == AfterReplay(m, map)
        sound == Check(Begin(booted), m.durableError = "", m.durableError)
        settled == IF SettleAlone THEN DisambiguateMyImports(sound) ELSE sound
        alone == booted.recovery.recoverySet = {} /\ ~SomeIn(map, {"starting"})
    IN IF alone THEN AfterResolve(settled) ELSE AskFor(sound, "resolve")

LOCAL Starting(m, map) ==
    LET begun == Begin([Blank(m.rank) EXCEPT
                           !.map = map, !.incarnation = map.incarnation[m.rank],
                           !.inodes = TLCEval([d \in {Root} |-> {}]),
                           !.exportQueue.maxSize = m.exportQueue.maxSize])
    IN AskFor(IF AwaitInstance THEN ReconnectClients(begun) ELSE begun, "active")

BootStart(r, k) ==
    LET m == mds[r]
        map == maps[r][k]
    IN /\ k <= Len(maps[r])
       /\ Alive
       /\ When(m.halted \/ State(m) = "stopped")
       /\ map.incarnation[r] > m.incarnation
       /\ Apply(r, IF map.state[r] = "replay" THEN Replaying(m, map) ELSE Starting(m, map), net,
                [maps EXCEPT ![r] = SubSeq(@, k + 1, Len(@))])
       /\ UNCHANGED budget
=============================================================================
