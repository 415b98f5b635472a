------------------------------ MODULE Journal -------------------------------
(***************************************************************************)
(* The journal of a rank. The state does not keep durable entries, only    *)
(* the result of replaying them:                                           *)
(*   durable         dirfrag -> "owned" or "ambiguous"; a dirfrag that     *)
(*                   this rank does not own is absent                      *)
(*   durableImports  the roots of the imports that the journal leaves      *)
(*                   ambiguous                                             *)
(*   durableError    the assertion that the replay fails, or ""            *)
(* A real replay may start at a later segment, from the subtree map logged *)
(* there. That map must equal the result of the replay up to that point,   *)
(* or else the replay fails.                                               *)
(***************************************************************************)
EXTENDS Step

LOCAL Covered(dir, bounds) ==
    LET subtree == {dir} \cup Below[dir] IN {x \in subtree : bounds \cap subtree \cap Path[x] = {}}

LOCAL Set(durable, S, what) ==
    TLCEval([x \in DOMAIN durable \cup S |-> IF x \in S THEN what ELSE durable[x]])

LOCAL ReplayStart(m, entry) ==
    IF entry.dir \in m.durableImports THEN [m EXCEPT !.durableError = "EImportStartReplay"]
    ELSE [m EXCEPT !.durable = Set(@, Covered(entry.dir, entry.bounds), "ambiguous"),
                   !.durableImports = @ \cup {entry.dir}]

LOCAL ReplayFinish(m, entry) ==
    LET S == Covered(entry.dir, entry.bounds)
    IN IF entry.dir \notin m.durableImports THEN [m EXCEPT !.durableError = "EImportFinishReplay"]
       ELSE [m EXCEPT !.durable = IF entry.success THEN Set(@, S, "owned") ELSE Drop(@, S),
                      !.durableImports = @ \ {entry.dir}]

LOCAL ReplaySubtreeMap(m, entry) ==
    IF entry.dirs = m.durable /\ entry.imports = m.durableImports THEN m
    ELSE [m EXCEPT !.durableError = "ESubtreeMapReplay"]

LOCAL ReplayEntry(m, entry) ==
    CASE entry.kind = "EImportStart" -> ReplayStart(m, entry)
      [] entry.kind = "EImportFinish" -> ReplayFinish(m, entry)
      [] entry.kind = "EExport" -> [m EXCEPT !.durable = Drop(@, Covered(entry.dir, entry.bounds))]
      [] entry.kind = "ESubtreeMap" -> ReplaySubtreeMap(m, entry)
      [] entry.kind \in {"ESession", "ESessions", "ERejoinSessions"} -> m

(* Applies the sessions that a journal entry opens or closes. *)
LOCAL ReplaySessions(m, entry) ==
    LET durable == m.sessionMap.durable
        known(c) == IF c \in DOMAIN durable THEN durable[c] ELSE entry.sessions[c] > 0
        opened == TLCEval([c \in DOMAIN durable \cup DOMAIN entry.sessions |->
                      IF c \in DOMAIN entry.sessions THEN known(c) ELSE durable[c]])
        changed == IF entry.open THEN Put(durable, entry.client, FALSE) ELSE Drop(durable, {entry.client})
    IN CASE entry.kind \in {"EImportStart", "ESessions", "ERejoinSessions"} -> [m EXCEPT !.sessionMap.durable = opened]
         [] entry.kind = "ESession" -> [m EXCEPT !.sessionMap.durable = changed]
         [] OTHER -> m

Replay(m, entry) ==
    LET replayed == ReplayEntry(m, entry)
    IN IF m.durableError # "" THEN m
       ELSE IF replayed.durableError # "" THEN replayed ELSE ReplaySessions(replayed, entry)

(* Records that a journal entry has become durable. *)
Write(t, entry) == Then(t, LAMBDA x : [x EXCEPT !.mds = Replay(@, entry)])

(* The state of m after all its submitted entries have become durable. *)
Replayed(m) ==
    LET next(n, entry) == IF entry.kind = "ExportGo" THEN n ELSE Replay(n, entry)
    IN FoldSeq(next, m, m.journal)
=============================================================================
