------------------------------- MODULE Updates ------------------------------
(***************************************************************************)
(* The promise of module Durability, for the full protocol. Its dirfrags   *)
(* have no contents, so a history variable records which copies of each    *)
(* are current. The variable restricts no step of Migration.               *)
(*                                                                         *)
(* Clients are as busy as they can be: in every state, each rank that      *)
(* holds or could take a pin on a dirfrag commits and acknowledges an      *)
(* update of it. All other copies are stale from then on. Fewer updates    *)
(* leave fewer copies stale.                                               *)
(***************************************************************************)
EXTENDS Liveness

(* current.cache[r]    the dirfrags that are current in the cache of r     *)
(* current.durable[r]  those that are in its durable journal               *)
(* current.logged[r]   those in each EImportStart that is not durable yet  *)
(* current.sent        <<attempt, dirfrag>>: those in an MExportDir        *)
VARIABLE current

MayUpdate(m, d) ==
    /\ ~m.halted /\ State(m) \in Serving /\ d \in Held(m)
    /\ CanAuthPin(m, d) \/ d \in m.clientPins \cup DOMAIN m.requests

LOCAL Starts(m) == SelectSeq(m.journal, LAMBDA entry : entry.kind = "EImportStart")
LOCAL Contents(entry) == {d \in {entry.dir} \cup Below[entry.dir] : entry.bounds \cap Path[d] = {}}

(* What the exporter p has in flight. An attempt is its rank, its instance *)
(* and a number.                                                           *)
LOCAL InFlight(n, p) ==
    LET all == UNION {{n[p][q][i] : i \in DOMAIN n[p][q]} : q \in Ranks}
    IN UNION {{<<p, x.sender, x.tid>>} \X DOMAIN x.replicas : x \in {x \in all : x.type = "MExportDir"}}

(* A step copies data in one of four ways: from the cache into a message,  *)
(* from a message into the cache and an entry, from an entry into the      *)
(* durable journal, or from there into the cache of a new instance.        *)
LOCAL Sent ==
    UNION {{x \in InFlight(net', p) \ InFlight(net, p) : x[2] \in current.cache[p]} : p \in Ranks}

LOCAL Arrive(c, r) ==
    LET m == mds'[r]
        entry == Starts(m)[Len(Starts(m))]
        attempt == <<entry.from, m.map.incarnation[entry.from], m.imports[entry.dir].tid>>
        data == {d \in Contents(entry) : <<attempt, d>> \in c.sent}
    IN [c EXCEPT !.cache[r] = (@ \ Contents(entry)) \cup data, !.logged[r] = Append(@, data)]

LOCAL Commit(c, r) ==
    [c EXCEPT !.durable[r] = (@ \ Contents(Head(Starts(mds[r])))) \cup Head(c.logged[r]),
              !.logged[r] = Tail(@)]

LOCAL Reload(c, r) ==
    [c EXCEPT !.cache[r] = c.durable[r] \cap DOMAIN mds'[r].durable, !.logged[r] = <<>>]

LOCAL Copy(c, r) ==
    IF mds'[r].incarnation # mds[r].incarnation THEN Reload(c, r)
    ELSE IF Len(Starts(mds'[r])) > Len(Starts(mds[r])) THEN Arrive(c, r)
    ELSE IF Len(Starts(mds'[r])) < Len(Starts(mds[r])) THEN Commit(c, r)
    ELSE c

(* The ranks update what they may.                                         *)
LOCAL Update(c, ranks) ==
    LET by(S) == {d \in Dirs : \E r \in S : MayUpdate(ranks[r], d)}
    IN [cache |-> [r \in Ranks |-> c.cache[r] \ by(Ranks \ {r})],
        durable |-> [r \in Ranks |-> c.durable[r] \ by(Ranks \ {r})],
        logged |-> [r \in Ranks |-> [i \in DOMAIN c.logged[r] |-> c.logged[r][i] \ by(Ranks)]],
        sent |-> {x \in c.sent : x[2] \notin by(Ranks)}]

UpdatesInit ==
    LET owned == [r \in Ranks |-> DOMAIN mds[r].durable]
    IN Init /\ current = [cache |-> owned, durable |-> owned, logged |-> [r \in Ranks |-> <<>>], sent |-> {}]

Record == current' = Update(FoldRanks(Copy, [current EXCEPT !.sent = @ \cup Sent], Ranks), mds')

UpdatesSpec == UpdatesInit /\ [][Next /\ Record]_<<vars, current>>

---------------------------------------------------------------------------
(* Every acknowledged update is in the durable journal of the rank that    *)
(* would own the dirfrag if all ranks crashed now, and in the cache of a   *)
(* rank that may update it.                                                *)
(* Without it: a file is gone after its fsync has returned.                *)
AcknowledgedInv ==
    \A d \in Dirs :
        /\ \E r \in Ranks : r = OwnerByJournal[d] /\ d \in current.durable[r]
        /\ \A r \in Ranks : MayUpdate(mds[r], d) => d \in current.cache[r]

(* Negative control, to be substituted for MayUpdate: an exporter updates  *)
(* a tree that it has sent, until the importer answers.                    *)
DespiteFreeze(m, d) == d \in DOMAIN m.exports /\ m.exports[d].state = "EXPORTING"
=============================================================================
