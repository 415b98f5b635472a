------------------------------ MODULE Mailbox ------------------------------
(* A mailbox that hands out its letters in any order.                      *)
EXTENDS Integers, FiniteSets
CONSTANT Room
VARIABLES letters, taken

Letters == {[kind |-> "ping"]} \cup [kind : {"text"}, lines : {<<1>>, <<1, 2>>}]
size == Cardinality(letters)

Init == letters = {} /\ taken \in {0, 1}

Post(letter, result) ==
  /\ result = IF size < Room THEN "ok" ELSE "IllegalStateException"
  /\ letters' = IF size < Room THEN letters \cup {letter} ELSE letters
  /\ UNCHANGED taken
Take(letter) == letters' = letters \ {letter} /\ taken' = taken + 1
Burn == size > Room /\ letters' = {} /\ UNCHANGED taken

Next == \/ \E letter \in Letters, result \in {"ok", "IllegalStateException"} : Post(letter, result)
        \/ \E letter \in letters : Take(letter)
        \/ Burn

FewTaken == taken <= 3
=============================================================================
