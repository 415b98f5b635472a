----------------------------- MODULE Splitting ------------------------------
(***************************************************************************)
(* Splitting an export. An export takes the whole subtree, or only some of *)
(* its nested dirfrags if the subtree is too large or a part of it is      *)
(* already being exported.                                                 *)
(***************************************************************************)
EXTENDS Authority

(* The size of d without its nested dirfrags. *)
LOCAL Size(d) == Tree.sizing.size[d]

(* The cached dirfrags directly below d that are not subtree roots         *)
(* (CInode::get_nested_dirfrags, for each directory in d).                 *)
Nested(m, d) == {x \in Held(m) : Parent[x] = d /\ ~IsSubtreeRoot(m, x)}

LOCAL Busy(m, d) == "EXPORTING" \in m.cache[d].state

(* The nested dirfrags that the search visits. With the repair             *)
(* SkipEmptyParts, it visits an empty one only if that is being exported.  *)
LOCAL Searched(m, d) == {x \in Nested(m, d) : "SkipEmptyParts" \in Repairs /\ IsEmpty(m, x) => Busy(m, x)}

(***************************************************************************)
(* Searches d and its nested dirfrags, depth first. A dirfrag is busy if   *)
(* it is being exported, and complete if nothing in it is busy. The search *)
(* state s has these fields:                                               *)
(*   found     the total size of the complete dirfrags searched so far     *)
(*   skipped   the total size of the other dirfrags searched so far        *)
(*   results   the complete subtrees below the skipped dirfrags, each to   *)
(*             be exported separately                                      *)
(*   stopped   whether the search has found enough                         *)
(*   complete  whether d is complete                                       *)
(*   parts     the largest complete subtrees in d; once stopped, also      *)
(*             those between d and the end of the search                   *)
(*   size      the size of d with its parts                                *)
(***************************************************************************)
RECURSIVE Look(_, _, _)
Look(m, d, s) ==
    LET max == m.exportQueue.maxSize
        enter == [s EXCEPT !.complete = TRUE, !.parts = <<>>, !.size = Size(d)]
        leave(x, c, y) ==
            [y EXCEPT
                !.stopped = @ \/ y.found >= max,
                !.complete = @ /\ x.complete,
                !.parts = IF y.stopped THEN x.parts \o @
                          ELSE IF y.complete THEN Append(x.parts, c) ELSE x.parts,
                !.size = IF y.complete THEN x.size + @ ELSE x.size]
        take(x, c) ==
            IF x.stopped THEN x
            ELSE IF Busy(m, c) THEN [x EXCEPT !.complete = FALSE]
            ELSE leave(x, c, Look(m, c, x))
        all == FoldDown(take, enter, Searched(m, d))
    IN IF all.stopped THEN all
       ELSE IF ~all.complete
       THEN [all EXCEPT !.skipped = @ + Size(d), !.results = @ \o all.parts]
       ELSE IF all.size >= max /\ 2 * all.found > max    \* d is too large, and enough has been found
       THEN [all EXCEPT !.stopped = TRUE]
       ELSE [all EXCEPT !.found = @ + Size(d)]

(* The parts to export and their total size (maybe_split_export). The      *)
(* parts are <<d>> for the whole subtree. They may be empty only if d is   *)
(* itself a part of a split export (nullOkay).                             *)
MaybeSplitExport(m, d, nullOkay) ==
    LET nothing == [found |-> 0, skipped |-> 0, results |-> <<>>, stopped |-> FALSE,
                    complete |-> TRUE, parts |-> <<>>, size |-> 0]
        end == Look(m, d, nothing)
        parts == IF end.stopped THEN end.results \o end.parts ELSE end.results
        whole == parts = <<>> /\ (end.skipped = 0 \/ ~nullOkay)
    IN [parts |-> IF whole THEN <<d>> ELSE parts, size |-> end.found + end.skipped]
=============================================================================
