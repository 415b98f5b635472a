------------------------------ MODULE Resolves ------------------------------
(***************************************************************************)
(* Sending resolves (MDCache). When a rank recovers, each rank declares    *)
(* its subtrees in an MMDSResolve. It first waits for its migrations to    *)
(* end, since their outcome is still open. Module Resolving handles the    *)
(* message.                                                                *)
(***************************************************************************)
EXTENDS Authority
LOCAL Msg == INSTANCE MdsMessages

LOCAL Owns(m, d) == d \in Held(m) /\ AuthorityOf(m, d) = Sole(m.rank)

(* The roots of the subtrees that this rank owns unambiguously, with       *)
(* adjacent subtrees merged.                                               *)
LOCAL ClaimRoots(m) == {d \in Held(m) : Owns(m, d) /\ (d = Root \/ ~Owns(m, Parent[d]))}

LOCAL ClaimBounds(m, d) ==
    {b \in Below[d] \cap Held(m) :
        ~Owns(m, b) /\ \A y \in (Path[b] \cap Below[d]) \ {b} : Owns(m, y)}

LOCAL Resolve(m) ==
    Msg!MMDSResolve(TLCEval([d \in ClaimRoots(m) |-> ClaimBounds(m, d)]), m.ambiguousImports)

(* The clients that have yet to confirm a notice that a cap has moved      *)
(* (repair FlushCapNotices). The flush of a notice belongs to no export.   *)
UnconfirmedClients(m) ==
    LET sessions == m.sessionMap.sessions
    IN {c \in DOMAIN sessions : \E f \in sessions[c].flushes : f.dir = NoDir}

(***************************************************************************)
(* Sends the resolves, or delays them during a migration                   *)
(* (MDCache::send_subtree_resolves). A rank in resolve sends to all other  *)
(* ranks. Any other rank sends only to the ranks in resolve, because       *)
(* survivors learn of a migration from MExportDirNotify. A successor asks  *)
(* its clients to reconnect only when it has all resolves, so with the     *)
(* repair FlushCapNotices they know by then which caps have moved to it.   *)
(***************************************************************************)
SendSubtreeResolves(t) ==
    LET m == t.mds
        set == m.recovery.recoverySet
        to == IF State(m) = "resolve" THEN set ELSE {q \in set : m.map.state[q] = "resolve"}
    IN IF m.exports # Empty \/ m.imports # Empty \/ UnconfirmedClients(m) # {}
       THEN [t EXCEPT !.mds.recovery.resolvesPending = TRUE]
       ELSE SendAll([t EXCEPT !.mds.recovery.resolvesPending = FALSE], to, Resolve(m))

(* Sends the delayed resolves at the end of a migration                    *)
(* (MDCache::maybe_send_pending_resolves).                                 *)
MaybeSendPendingResolves(t) ==
    Then(t, LAMBDA x : IF x.mds.recovery.resolvesPending THEN SendSubtreeResolves(x) ELSE x)
=============================================================================
