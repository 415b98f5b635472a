--------------------------- MODULE TwoPhaseCommit ---------------------------
(***************************************************************************)
(* Two-phase commit. A transaction manager (TM) asks resource managers     *)
(* (RM) whether all can commit, then orders them to commit or to abort.    *)
(* Messages are never lost and may be received more than once.             *)
(***************************************************************************)
EXTENDS Naturals

CONSTANT managers  \* the number of resource managers

VARIABLES rmState, tmState, tmPrepared, msgs

vars == <<rmState, tmState, tmPrepared, msgs>>

RM == 1..managers

Init ==
    /\ rmState = [rm \in RM |-> "WORKING"]
    /\ tmState = "WORKING"
    /\ tmPrepared = {}
    /\ msgs = {}

TMCommit ==
    /\ tmState = "WORKING"
    /\ tmPrepared = RM
    /\ tmState' = "COMMITTED"
    /\ msgs' = msgs \cup {[type |-> "Commit"]}
    /\ UNCHANGED <<rmState, tmPrepared>>

TMAbort ==
    /\ tmState = "WORKING"
    /\ tmState' = "ABORTED"
    /\ msgs' = msgs \cup {[type |-> "Abort"]}
    /\ UNCHANGED <<rmState, tmPrepared>>

TMRcvPrepared(rm) ==
    /\ tmState = "WORKING"
    /\ [type |-> "Prepared", rm |-> rm] \in msgs
    /\ tmPrepared' = tmPrepared \cup {rm}
    /\ UNCHANGED <<rmState, tmState, msgs>>

RMPrepare(rm) ==
    /\ rmState[rm] = "WORKING"
    /\ rmState' = [rmState EXCEPT ![rm] = "PREPARED"]
    /\ msgs' = msgs \cup {[type |-> "Prepared", rm |-> rm]}
    /\ UNCHANGED <<tmState, tmPrepared>>

RMChooseToAbort(rm) ==
    /\ rmState[rm] = "WORKING"
    /\ rmState' = [rmState EXCEPT ![rm] = "ABORTED"]
    /\ UNCHANGED <<tmState, tmPrepared, msgs>>

RMRcvCommitMsg(rm) ==
    /\ [type |-> "Commit"] \in msgs
    /\ rmState' = [rmState EXCEPT ![rm] = "COMMITTED"]
    /\ UNCHANGED <<tmState, tmPrepared, msgs>>

RMRcvAbortMsg(rm) ==
    /\ [type |-> "Abort"] \in msgs
    /\ rmState' = [rmState EXCEPT ![rm] = "ABORTED"]
    /\ UNCHANGED <<tmState, tmPrepared, msgs>>

Next ==
    \/ TMCommit
    \/ TMAbort
    \/ \E rm \in RM : TMRcvPrepared(rm)
    \/ \E rm \in RM : RMPrepare(rm)
    \/ \E rm \in RM : RMChooseToAbort(rm)
    \/ \E rm \in RM : RMRcvCommitMsg(rm)
    \/ \E rm \in RM : RMRcvAbortMsg(rm)

Spec == Init /\ [][Next]_vars

(* No resource manager commits while another aborts. *)
Consistent == \A a, b \in RM : ~(rmState[a] = "COMMITTED" /\ rmState[b] = "ABORTED")

(* Must be reachable, so that Consistent does not hold vacuously. *)
AllCommitted == \A rm \in RM : rmState[rm] = "COMMITTED"
=============================================================================
