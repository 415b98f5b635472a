------------------------- MODULE PropertiesOfPhases -------------------------
(***************************************************************************)
(* The authority and the freeze of a migrating tree match the phase of its *)
(* migration.                                                              *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* The ranks that serve. A recovering rank does not know its subtrees yet. *)
LOCAL Up_ == {r \in Ranks : ~mds[r].halted /\ State(mds[r]) \in Serving}

(* A rank has the auth bit of a dirfrag exactly if the authority pair      *)
(* names the rank first, or the rank has yet to finish exporting the       *)
(* dirfrag.                                                                *)
(* Without it: a rank changes a directory that it has exported.            *)
AuthBitInv ==
    \A r \in Up_ :
        LET m == mds[r]
            leaving == ExportsOf(m, {"LOGGINGFINISH", "NOTIFYING"})
        IN \A d \in Held(m) :
            m.cache[d].auth = (AuthorityOf(m, d)[1] = r \/ SubtreeRoot(m, d) \in leaving)

(* The authority pair of a migrating subtree matches the phase of its      *)
(* migration.                                                              *)
(* Without it: requests are sent to the wrong server.                      *)
DirAuthByPhaseInv ==
    \A r \in Up_ :
        LET m == mds[r]
            is(d, a, b) == d \in Held(m) /\ m.cache[d].dirAuth = <<a, b>>
            of(d, a) == d \in Held(m) /\ AuthorityOf(m, d) = Sole(a)
        IN /\ \A d \in ExportsOf(m, {"PREPPING", "WARNING"}) : is(d, r, r)
           /\ \A d \in ExportsOf(m, {"EXPORTING"}) : is(d, r, m.exports[d].peer)
           /\ \A d \in ExportsOf(m, {"LOGGINGFINISH", "NOTIFYING"}) : is(d, m.exports[d].peer, r)
           /\ \A d \in ExportsOf(m, {"CANCELLING"}) : of(d, r)
           /\ \A d \in ImportsOf(m, {"PREPPED"}) : is(d, m.imports[d].peer, r)
           /\ \A d \in ImportsOf(m, {"LOGGINGSTART", "ACKING"}) : is(d, r, m.imports[d].peer)
           /\ \A d \in ImportsOf(m, {"FINISHING"}) : is(d, r, r)
           /\ \A d \in ImportsOf(m, {"ABORTING"}) : of(d, m.imports[d].peer)

(* A directory that an exporter has frozen is a subtree root, and no rank  *)
(* runs a request in that subtree. The exception is an importer that sees  *)
(* the exporter fail after the export is durable: it does not wait for the *)
(* exporter's last message.                                                *)
(* Without it: a request changes data that have already been sent.         *)
FrozenUntouchedInv ==
    \A r \in Up_ : \A d \in ExportsOf(mds[r], Late) :
        /\ IsFrozenRoot(mds[r], d)
        /\ \A q \in Up_ :
            \/ mds[q].clientPins \cap Region(mds[r], d) = {}
            \/ mds[r].exports[d].state = "NOTIFYING" /\ mds[q].map.state[r] = "failed"
=============================================================================
