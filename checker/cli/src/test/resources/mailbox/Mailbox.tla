---- MODULE Mailbox ----
VARIABLE letters
Read(i) == letters' = <<>>
Next == \/ letters = <<>> /\ letters' = <<7>>
        \/ \E i \in DOMAIN letters : Read(i)
Spec == letters = <<>> /\ [][Next]_letters
====
