------------------------------- MODULE Updates ------------------------------
(***************************************************************************)
(* The property of module Durability, checked on the full protocol: no     *)
(* acknowledged update is lost. The dirfrags of Migration have no          *)
(* contents, so a history variable records which copies of each dirfrag    *)
(* are current. The variable restricts no step of Migration.               *)
(*                                                                         *)
(* The module assumes the busiest possible clients: in every state, each   *)
(* rank that holds or could take an auth pin on a dirfrag commits and      *)
(* acknowledges an update of it. All other copies are then stale. With     *)
(* fewer updates, fewer copies would be stale.                             *)
(***************************************************************************)
EXTENDS Liveness

(* The dirfrags of which each place has a current copy:                    *)
(* current.cache[r]    the cache of r                                      *)
(* current.durable[r]  the durable journal of r                            *)
(* current.logged[r]   each EImportStart of r that is not durable yet      *)
(* current.sent        each MExportDir, as pairs <<attempt, dirfrag>>      *)
VARIABLE current

MayUpdate(m, d) ==
    /\ ~m.halted /\ State(m) \in Serving /\ d \in Held(m)
    /\ CanAuthPin(m, d) \/ d \in m.clientPins \cup DOMAIN m.requests

LOCAL Starts(m) == SelectSeq(m.journal, LAMBDA entry : entry.kind = "EImportStart")
LOCAL Contents(entry) == {d \in {entry.dir} \cup Below[entry.dir] : entry.bounds \cap Path[d] = {}}

(* The pairs <<attempt, dirfrag>> in the MExportDir messages that p has in *)
(* flight. An attempt is <<rank, incarnation, tid>>.                       *)
LOCAL InFlight(n, p) ==
    LET all == UNION {{n[p][q][i] : i \in DOMAIN n[p][q]} : q \in Ranks}
    IN UNION {{<<p, x.sender, x.tid>>} \X DOMAIN x.replicas : x \in {x \in all : x.type = "MExportDir"}}

(* A step copies data in one of four ways: from the cache into a message   *)
(* (Sent), from a message into the cache and a journal entry (Arrive),     *)
(* from an entry into the durable journal (Commit), or from there into the *)
(* cache of a new incarnation (Reload).                                    *)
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

(* Each rank updates every dirfrag that it may update, which makes all     *)
(* other copies stale.                                                     *)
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

(* Negative control, to be substituted for MayUpdate: an exporter keeps    *)
(* updating a subtree that it has sent, until the importer answers.        *)
DespiteFreeze(m, d) == d \in DOMAIN m.exports /\ m.exports[d].state = "EXPORTING"
=============================================================================
