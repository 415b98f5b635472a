------------------------------ MODULE TwoPhase ------------------------------
(***************************************************************************)
(* Two-phase commit between a coordinator and resource managers. Messages  *)
(* stay in the set `sent`, so each can arrive late, repeatedly or never.   *)
(***************************************************************************)
EXTENDS FiniteSets, Naturals, Sequences, TLC

CONSTANTS
    managers,          \* the number of resource managers
    crashes,           \* 1 if the coordinator may crash, or else 0
    commitsOnMajority  \* the mistake of committing once a majority has prepared

VARIABLES
    decision,  \* the coordinator's phase
    heard,     \* the managers that the coordinator knows to be prepared
    up,        \* whether the coordinator is running
    phase,     \* each manager's phase
    sent

vars == <<decision, heard, up, phase, sent>>

Managers == {"manager" \o ToString(i) : i \in 1..managers}

Needed == IF commitsOnMajority THEN managers \div 2 + 1 ELSE managers

Prepared(m) == [from |-> m, to |-> "coordinator", message |-> "Prepared"]

Order(m, order) == [from |-> "coordinator", to |-> m, message |-> order]

Init ==
    /\ decision = "WORKING" /\ heard = {} /\ up = TRUE
    /\ phase = [m \in Managers |-> "WORKING"]
    /\ sent = {}

(* A manager promises that it can commit. *)
Prepare(m) ==
    /\ phase[m] = "WORKING"
    /\ phase' = [phase EXCEPT ![m] = "PREPARED"]
    /\ sent' = sent \cup {Prepared(m)}
    /\ UNCHANGED <<decision, heard, up>>

(* A manager that has not prepared may abort by itself. *)
Refuse(m) ==
    /\ phase[m] = "WORKING"
    /\ phase' = [phase EXCEPT ![m] = "ABORTED"]
    /\ UNCHANGED <<decision, heard, up, sent>>

Hear(m) ==
    /\ up /\ decision = "WORKING" /\ Prepared(m) \in sent /\ m \notin heard
    /\ heard' = heard \cup {m}
    /\ UNCHANGED <<decision, up, phase, sent>>

Decide(outcome, order) ==
    /\ up /\ decision = "WORKING"
    /\ decision' = outcome
    /\ sent' = sent \cup {Order(m, order) : m \in Managers}
    /\ UNCHANGED <<heard, up, phase>>

Commit == Cardinality(heard) >= Needed /\ Decide("COMMITTED", "Commit")

Abort == Decide("ABORTED", "Abort")

(* A manager that has not finished follows the coordinator's decision. *)
Obey(m) ==
    /\ phase[m] \in {"WORKING", "PREPARED"}
    /\ \/ Order(m, "Commit") \in sent /\ phase' = [phase EXCEPT ![m] = "COMMITTED"]
       \/ Order(m, "Abort") \in sent /\ phase' = [phase EXCEPT ![m] = "ABORTED"]
    /\ UNCHANGED <<decision, heard, up, sent>>

Crash == crashes > 0 /\ up /\ up' = FALSE /\ UNCHANGED <<decision, heard, phase, sent>>

Next ==
    \/ Commit \/ Abort \/ Crash
    \/ \E m \in Managers : Prepare(m) \/ Refuse(m) \/ Hear(m) \/ Obey(m)

(* Neither a refusal nor a crash has to happen. *)
Fairness ==
    /\ WF_vars(Commit) /\ WF_vars(Abort)
    /\ \A m \in Managers : WF_vars(Prepare(m)) /\ WF_vars(Hear(m)) /\ WF_vars(Obey(m))

Spec == Init /\ [][Next]_vars /\ Fairness

(* No manager commits while another aborts. *)
Consistent == \A a, b \in Managers : ~(phase[a] = "COMMITTED" /\ phase[b] = "ABORTED")

(* Must be reachable, so that Consistent does not hold vacuously. *)
AllCommitted == \A m \in Managers : phase[m] = "COMMITTED"

(* Must not stay false forever. It can if the coordinator crashes. *)
NobodyWaits == \A m \in Managers : phase[m] # "PREPARED"
=============================================================================
