------------------------------- MODULE Paxos -------------------------------
(***************************************************************************)
(* Single-decree Paxos, in which proposer n tries once, with ballot n, to  *)
(* have the value n chosen. Messages stay in the set `network`, so each    *)
(* can arrive late, repeatedly or never.                                   *)
(***************************************************************************)
EXTENDS FiniteSets, Naturals, Sequences, TLC

CONSTANTS
    proposers, acceptors,  \* their numbers
    skipsFirstPhase        \* the mistake of asking for votes at once

VARIABLES
    proposer,  \* each proposer's phase and vote, and the acceptors that have replied
    acceptor,  \* each acceptor's promise and last vote
    network

vars == <<proposer, acceptor, network>>

Proposer(n) == "proposer" \o ToString(n)
Proposers == {Proposer(n) : n \in 1..proposers}
Acceptors == {"acceptor" \o ToString(n) : n \in 1..acceptors}
Ballot(p) == CHOOSE n \in 1..proposers : Proposer(n) = p

IsMajority(set) == Cardinality(set) = acceptors \div 2 + 1

(* Ballot 0 means that no vote was cast. *)
Vote(ballot, value) == [ballot |-> ballot, value |-> value]

Attempt(phase, vote, replied) == [phase |-> phase, vote |-> vote, replied |-> replied]

Broadcast(p, message) == {[from |-> p, to |-> a, message |-> message] : a \in Acceptors}

Reply(m, message) == network' = network \cup {[from |-> m.to, to |-> m.from, message |-> message]}

Init ==
    LET Own(p) == Vote(Ballot(p), Ballot(p))
        First(p) == IF skipsFirstPhase THEN [type |-> "Accept", vote |-> Own(p)]
                    ELSE [type |-> "Prepare", ballot |-> Ballot(p)]
    IN  /\ proposer = [p \in Proposers |->
                          IF skipsFirstPhase THEN Attempt("PROPOSING", Own(p), {})
                          ELSE Attempt("PREPARING", Vote(0, Ballot(p)), {})]
        /\ acceptor = [a \in Acceptors |-> [promised |-> 0, last |-> Vote(0, 0)]]
        /\ network = UNION {Broadcast(p, First(p)) : p \in Proposers}

(* An acceptor promises to refuse lower ballots, and reports its last vote. *)
ReceivePrepare(m) ==
    /\ m.message.type = "Prepare"
    /\ m.message.ballot > acceptor[m.to].promised
    /\ acceptor' = [acceptor EXCEPT ![m.to].promised = m.message.ballot]
    /\ Reply(m, [type |-> "Promise", last |-> acceptor[m.to].last])
    /\ UNCHANGED proposer

(* With promises from a majority, a proposer asks for votes for the value  *)
(* of the highest vote that they report.                                   *)
ReceivePromise(m) ==
    /\ m.message.type = "Promise"
    /\ proposer[m.to].phase = "PREPARING"
    /\ LET now == proposer[m.to]
           replied == now.replied \cup {m.from}
           highest == IF m.message.last.ballot > now.vote.ballot THEN m.message.last ELSE now.vote
           vote == Vote(Ballot(m.to), highest.value)
       IN  IF IsMajority(replied)
           THEN /\ proposer' = [proposer EXCEPT ![m.to] = Attempt("PROPOSING", vote, {})]
                /\ network' = network \cup Broadcast(m.to, [type |-> "Accept", vote |-> vote])
           ELSE /\ proposer' = [proposer EXCEPT ![m.to] = Attempt("PREPARING", highest, replied)]
                /\ UNCHANGED network
    /\ UNCHANGED acceptor

(* An acceptor votes, unless it has promised not to. *)
ReceiveAccept(m) ==
    /\ m.message.type = "Accept"
    /\ m.message.vote.ballot >= acceptor[m.to].promised
    /\ acceptor' = [acceptor EXCEPT ![m.to] =
                       [promised |-> m.message.vote.ballot, last |-> m.message.vote]]
    /\ Reply(m, [type |-> "Accepted"])
    /\ UNCHANGED proposer

(* With votes from a majority, a proposer knows that its value is chosen. *)
ReceiveAccepted(m) ==
    /\ m.message.type = "Accepted"
    /\ proposer[m.to].phase = "PROPOSING"
    /\ LET replied == proposer[m.to].replied \cup {m.from}
           phase == IF IsMajority(replied) THEN "DECIDED" ELSE "PROPOSING"
       IN  proposer' = [proposer EXCEPT ![m.to] = Attempt(phase, @.vote, replied)]
    /\ UNCHANGED <<acceptor, network>>

Next ==
    \E m \in network :
        ReceivePrepare(m) \/ ReceivePromise(m) \/ ReceiveAccept(m) \/ ReceiveAccepted(m)

Spec == Init /\ [][Next]_vars

Decided == {p \in Proposers : proposer[p].phase = "DECIDED"}

(* All proposers that have decided have the same value. *)
Agreement == \A p, q \in Decided : proposer[p].vote.value = proposer[q].vote.value

(* Must be reachable, so that Agreement does not hold vacuously. *)
AllDecided == Decided = Proposers
=============================================================================
