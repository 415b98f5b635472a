------------------------- MODULE PropertiesOfPhases -------------------------
(***************************************************************************)
(* The authority and the freeze of a migrating tree match the phase of its *)
(* migration, and an export advances through the phases unless something   *)
(* interferes.                                                             *)
(***************************************************************************)
EXTENDS Owing
LOCAL INSTANCE PropertyPhases

(* A rank has the auth bit of a dirfrag exactly if the authority pair      *)
(* names the rank first, or the rank has yet to finish exporting the       *)
(* dirfrag.                                                                *)
(* Without it: a rank changes a directory that it has exported.            *)
AuthBitInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            leaving == ExportsOf(m, {"LOGGINGFINISH", "NOTIFYING"})
        IN \A d \in Held(m) :
            m.cache[d].auth = (AuthorityOf(m, d)[1] = r \/ SubtreeRoot(m, d) \in leaving)

(* The authority pair of a migrating subtree matches the phase of its      *)
(* migration.                                                              *)
(* Without it: requests are sent to the wrong server.                      *)
DirAuthByPhaseInv ==
    \A r \in Servers(mds) :
        LET m == mds[r]
            is(d, a, b) == d \in Held(m) /\ m.cache[d].dirAuth = <<a, b>>
            of(d, a) == d \in Held(m) /\ AuthorityOf(m, d) = Sole(a)
        IN /\ \A d \in ExportsOf(m, {"PREPPING", "WARNING"}) : is(d, r, r)
           /\ \A d \in ExportsOf(m, {"EXPORTING"}) : is(d, r, m.exports[d].peer)
           /\ \A d \in ExportsOf(m, {"LOGGINGFINISH", "NOTIFYING"}) : is(d, m.exports[d].peer, r)
           /\ \A d \in ExportsOf(m, {"CANCELLING"}) : of(d, r)
           /\ \A d \in ImportsOf(m, {"PREPPED"}) : is(d, m.imports[d].peer, r)
           /\ \A d \in ImportsOf(m, {"LOGGINGSTART", "ACKING"}) : is(d, r, m.imports[d].peer)
           /\ \A d \in ImportsOf(m, {"FINISHING", "ANNOUNCING"}) : is(d, r, r)
           /\ \A d \in ImportsOf(m, {"ABORTING"}) : of(d, m.imports[d].peer)

(* A directory that an exporter has frozen is a subtree root, and no rank  *)
(* runs a request in that subtree. The exception is an importer that sees  *)
(* the exporter fail after the export is durable: it does not wait for the *)
(* exporter's last message.                                                *)
(* Without it: a request changes data that have already been sent.         *)
FrozenUntouchedInv ==
    \A r \in Servers(mds) : \A d \in ExportsOf(mds[r], Late) :
        /\ IsFrozenRoot(mds[r], d)
        /\ \A q \in Servers(mds) :
            \/ mds[q].clientPins \cap Region(mds[r], d) = {}
            \/ mds[r].exports[d].state = "NOTIFYING" /\ mds[q].map.state[r] = "failed"

(* A frozen dirfrag has no auth pin.                                       *)
(* Without it: an operation relies on a dirfrag that is migrating to       *)
(* another rank.                                                           *)
FrozenUnpinnedInv ==
    \A r \in Servers(mds) : \A d \in Held(mds[r]) : IsFrozen(mds[r], d) => mds[r].cache[d].authPins = 0

(* An export leaves LOCKING only after the dentry of its directory is      *)
(* committed.                                                              *)
(* Without it: the importer journals a directory whose creation the        *)
(* exporter loses in a crash.                                              *)
CommittedExportInv ==
    \A r \in Servers(mds) :
        mds[r].uncommitted \cap DOMAIN mds[r].exports \subseteq ExportsOf(mds[r], {"LOCKING"})

(* Whether exactly one export has begun, and nothing interferes with it.   *)
LOCAL Undisturbed ==
    /\ \E r \in Ranks : \A q \in Ranks : mds[q].lastTid = (IF q = r THEN 1 ELSE 0)
    /\ \A r \in Ranks :
           LET m == mds[r]
           IN /\ m.map.epoch = FirstMap.epoch /\ ~m.halted /\ ~m.readonly /\ m.locked = Empty
              /\ \A d \in ExportsOf(m, {"DISCOVERING", "FREEZING"}) : ~m.exports[d].remoteWaiters

LOCAL IsImported(ranks, d) == \E q \in Ranks : d \in DOMAIN ranks[q].imports

(* Whether a step refuses no export, and cancels none that was not         *)
(* refused.                                                                *)
LOCAL CancelsNothing ==
    \A r \in Ranks :
        LET accepted == {d \in ExportsOf(mds[r], {"PREPPING"}) : IsImported(mds, d)}
            required == ExportsOf(mds[r], {"LOCKING", "DISCOVERING", "FREEZING", "WARNING", "EXPORTING"})
                            \cup accepted
        IN /\ required \subseteq DOMAIN mds'[r].exports \ ExportsOf(mds'[r], {"CANCELLING"})
           /\ \A d \in accepted : IsImported(mds', d)

(* The first export in a cluster is neither cancelled nor refused unless   *)
(* something interferes: a second export, a new map, a halted or read-only *)
(* rank, a lock, or a request that waits for the freeze. The exporter may  *)
(* cancel after a refusal, even if its cause has passed.                   *)
(* Without it: exports fail without a cause, and no subtree migrates.      *)
ExportSucceedsProp == [][Undisturbed /\ ~CancelsNothing => ~Undisturbed']_mds
=============================================================================
