---- MODULE Paired ----
\* The invariant of docs/verify.md, on which tern bench measures the cost of a user's invariant.
EXTENDS Liveness
PairedInv == \A r \in Ranks : \A d \in DOMAIN mds[r].imports :
    LET p == mds[r].imports[d].peer
    IN d \in DOMAIN mds[p].exports \/ net[p][r] # <<>>
====
