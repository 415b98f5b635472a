---------------------------- MODULE ExportQueue -----------------------------
(***************************************************************************)
(* The counters by which an exporter limits the total size of its exports  *)
(* in progress.                                                            *)
(***************************************************************************)
EXTENDS Splitting

(* Whether another export may begin (maybe_do_queued_export). An export in *)
(* LOCKING has no size yet, so it counts as maxSize.                       *)
Admits(q) ==
    LET room == 2 * q.maxSize - q.exporting
    IN room > 0 /\ room >= q.maxSize * (q.locking + 1)

(* Counts an export that enters LOCKING. `split` is the tid of the split   *)
(* export of which it is a part, or 0.                                     *)
CountLocking(t, d, split) ==
    [t EXCEPT !.mds.exportQueue.locking = @ + 1,
              !.mds.exportQueue.parents = IF split = 0 THEN @ ELSE Put(@, d, split)]

(* Counts an export that leaves LOCKING. *)
CountLocked(t) == [t EXCEPT !.mds.exportQueue.locking = @ - 1]

(* Adds the size of an export that enters DISCOVERING. *)
CountSize(t, d, size) ==
    IF size = 0 THEN t
    ELSE [t EXCEPT !.mds.exportQueue.exporting = @ + size,
                   !.mds.exportQueue.sizes = Put(@, d, size)]

(* Removes an export that has ended from the counters. *)
LOCAL Uncount(t, d) ==
    LET q == t.mds.exportQueue
        size == IF d \in DOMAIN q.sizes THEN q.sizes[d] ELSE 0
    IN [t EXCEPT !.mds.exportQueue.exporting = @ - size,
                 !.mds.exportQueue.sizes = Drop(@, {d}),
                 !.mds.exportQueue.parents = Drop(@, {d})]

IsPart(m, d) == d \in DOMAIN m.exportQueue.parents

(* Records that the export of d is split into n parts. A part that is      *)
(* split again adds its own parts to the same split. If n is 0, because    *)
(* everything left in the subtree is being exported already, the subtree   *)
(* is queued again when the split ends.                                    *)
CountParts(t, d, dest, split, n) ==
    LET q == t.mds.exportQueue
        first == [dir |-> d, dest |-> dest, pending |-> n, gen |-> q.gen, restart |-> FALSE]
        more(s) == [s EXCEPT !.pending = @ + n, !.restart = @ \/ n = 0]
    IN [t EXCEPT !.mds.exportQueue.splits =
           Put(@, split, IF IsPart(t.mds, d) THEN more(@[split]) ELSE first)]

(***************************************************************************)
(* Records that one part of a split export has ended                       *)
(* (child_export_finish). After the last part, the rest of the subtree     *)
(* goes to the front of the queue, if any part succeeded and the queue has *)
(* not been emptied since. The caller decides whether a queued export may  *)
(* begin.                                                                  *)
(***************************************************************************)
LOCAL ChildExportFinish(t, tid, success) ==
    LET q == t.mds.exportQueue
        s == q.splits[tid]
        restart == s.restart \/ success
        here == s.dir \in Held(t.mds) /\ t.mds.cache[s.dir].auth
        again == restart /\ s.gen = q.gen /\ here
    IN IF s.pending > 1
       THEN [t EXCEPT !.mds.exportQueue.splits[tid] = [@ EXCEPT !.pending = @ - 1, !.restart = restart]]
       ELSE [t EXCEPT
                !.mds.exportQueue.splits = Drop(@, {tid}),
                !.mds.exportQueue.entries =
                    IF again THEN <<[dir |-> s.dir, dest |-> s.dest]>> \o @ ELSE @]

(* Updates all counters at the end of an export. *)
CountEnd(t, d, success) ==
    LET q == t.mds.exportQueue
        ended == Uncount(t, d)
    IN Then(ended, LAMBDA x :
            IF IsPart(t.mds, d) THEN ChildExportFinish(x, q.parents[d], success) ELSE x)
=============================================================================
