----------------------------- MODULE Guarantees -----------------------------
(***************************************************************************)
(* The four promises of the protocol to the users of a file system. Each   *)
(* is a conjunction of properties; every other property checks             *)
(* bookkeeping. A model that extends this module can name them under       *)
(* PROPERTIES. A test compares them with the kernel's class Guarantee.     *)
(*                                                                         *)
(* A property exempts a case only if Ceph recovers from it by itself. The  *)
(* comments below list these exemptions.                                   *)
(***************************************************************************)
EXTENDS Properties

(* Every directory has exactly one owner, also after any crash. *)
OneOwner ==
    /\ []SingleOwnerInv
    /\ []SingleWriterInv
    /\ []DurableOwnerInv
    /\ []SingleDurableOwnerInv
    /\ []SingleCandidateInv
    /\ []AuthBitInv
    /\ []QuietOwnerInv
    /\ OwnershipProp
    /\ HandoverProp

(* No acknowledged update is lost, and neither are the updates that a live *)
(* client has cached. The model has no data, so these properties check the *)
(* conditions for that; module Updates checks it on a counter. The first   *)
(* condition is one owner: a directory's updates are lost with its owner,  *)
(* and a second owner overwrites them.                                     *)
(*                                                                         *)
(* FrozenUntouchedInv exempts an importer that finishes before a failed    *)
(* exporter does, since the export is durable by then. FencingInv exempts  *)
(* a session whose end the rank announces: the client drops its caps.      *)
NoLostUpdate ==
    /\ OneOwner
    /\ []JournalAuthInv
    /\ []FrozenUntouchedInv
    /\ []CommittedExportInv
    /\ []FencingInv
    /\ []EvictionInv

(* No rank and no client fails an assertion. *)
NoAbort ==
    /\ []NoAssertionInv
    /\ []AuditInv

(* No request, migration, recovery, stop or unmount waits forever.         *)
(*                                                                         *)
(* RestInv exempts a failed rank without a standby, and an import that a   *)
(* test option delays: Ceph continues when a daemon or client arrives.     *)
(* StopEndsInv exempts a rank whose next pass exports a subtree.           *)
(* SessionOpensInv and UnmountInv exempt a rank that is not active: a Ceph *)
(* client gives up that session when the rank stops. UnmountInv exempts a  *)
(* blacklisted client, which gives up all sessions when it learns of that. *)
(* QueueMovesInv exempts a queue that the end of a recovery resumes, and   *)
(* QuietRecoveryInv a discover that is repeated when a starting rank is    *)
(* active, and a rank's own rejoin ack, which a serving rank never needs.  *)
(*                                                                         *)
(* ExportMovesInv and ExportSucceedsProp concern only an export with which *)
(* nothing interferes; the balancer repeats any other. The state does not  *)
(* record a lock or a request that has ended, so ExportMovesInv applies    *)
(* only to models that have none.                                          *)
NoHang ==
    /\ []RestInv
    /\ []StopEndsInv
    /\ []WaitersInv
    /\ []StoppedReplicasInv
    /\ []SessionOpensInv
    /\ []UnmountInv
    /\ []QueueMovesInv
    /\ []ExportMovesInv
    /\ ExportSucceedsProp
    /\ []QuietViewInv
    /\ []QuietRecoveryInv
    /\ []ReplicaMapInv
    /\ []NoncesInv
    /\ []BlacklistInv
    /\ []PinsAccountedInv
    /\ []FlagsAccountedInv
    /\ []SessionsAccountedInv
    /\ []QueueAccountedInv
    /\ []AttemptsInv
    /\ []DeferredInv
=============================================================================
