----------------------------- MODULE Guarantees -----------------------------
(***************************************************************************)
(* The four promises of the protocol to the users of a file system. Each   *)
(* is a conjunction of properties; every other property checks             *)
(* bookkeeping. A model that extends this module can name them under       *)
(* PROPERTIES. A test compares them with the kernel's class Guarantee.     *)
(*                                                                         *)
(* The comments below list every exemption of these properties. A property *)
(* of quiescent states says nothing while a rank is failed or recovering,  *)
(* so it is never checked behind a failure for which the model has no      *)
(* standby.                                                                *)
(***************************************************************************)
EXTENDS Properties

(* Every directory has exactly one owner, also after any crash.            *)
(*                                                                         *)
(* SingleOwnerInv and SingleWriterInv exempt a rank that does not serve,   *)
(* since it answers no request. AuthBitInv exempts an export that is       *)
(* finishing, whose subtree is still frozen.                               *)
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
(* JournalAuthInv exempts a rank that does not serve. FrozenUntouchedInv   *)
(* exempts an importer that finishes before a failed exporter does, since  *)
(* the export is durable by then. FencingInv exempts a session whose end   *)
(* the rank announces: the client drops its caps. With the repair          *)
(* SpareForcedSessions, the end of a session that the client denies having *)
(* counts as fencing, and not as an eviction. In both cases, KnownCapInv   *)
(* checks that the client loses no auth cap.                               *)
(*                                                                         *)
(* KnownCapInv exempts a file that its client has released, and a client   *)
(* that is unmounting or blacklisted. A blacklisted client does lose its   *)
(* cached updates. So does a live client that EvictUnresponsive evicts, by *)
(* design; that client is not among the model's clients. EvictionInv       *)
(* assumes that a live client reconnects in time, and that no session      *)
(* times out during an import, during a recovery, or while a cap waits in  *)
(* it for the client to connect. With the repair InviteClient, it assumes  *)
(* that an invited client connects before its session times out.           *)
(*                                                                         *)
(* KnownCapInv assumes that a live client's session does not time out      *)
(* during a rejoin. The wait of the repair FlushCapNotices would then end  *)
(* before the client has heard the notice, and without fencing it.         *)
NoLostUpdate ==
    /\ OneOwner
    /\ []JournalAuthInv
    /\ []FrozenUntouchedInv
    /\ []CommittedExportInv
    /\ []FencingInv
    /\ []EvictionInv
    /\ []KnownCapInv

(* No rank and no client fails an assertion, or lacks an object that it    *)
(* will look up.                                                           *)
NoAbort ==
    /\ []NoAssertionInv
    /\ []AuditInv
    /\ []CapSessionInv
    /\ []LookupsInv

(* No request, migration, recovery, stop or unmount waits forever.         *)
(*                                                                         *)
(* These properties find a state in which work is left and no fair action  *)
(* is enabled. They do not find steps that go on forever, such as those of *)
(* a split export without the repair SkipEmptyParts; random walks look for *)
(* these. Nor do they check that a starting rank becomes active, or that a *)
(* request's demand for a pin at another rank is answered if that rank has *)
(* no waiter for it.                                                       *)
(*                                                                         *)
(* With the repair InviteClient, RestInv assumes that an invited client    *)
(* connects before its session times out.                                  *)
(*                                                                         *)
(* RestInv exempts a failed rank without a standby, and an import that a   *)
(* test option delays: Ceph continues when a daemon or client arrives.     *)
(* Another hang in such a state shows only after that arrival. StopEndsInv *)
(* exempts a rank whose next pass can queue an export, and StopCanEndInv   *)
(* checks that the importer does not refuse it forever.                    *)
(*                                                                         *)
(* StopEndsInv and QueueMovesInv exempt a queue whose size limit admits no *)
(* export. Its exports, and so a stop, wait until an operator raises the   *)
(* limit. QueueMovesInv also exempts a queue that the end of a recovery    *)
(* resumes.                                                                *)
(*                                                                         *)
(* SessionOpensInv and UnmountInv exempt a rank with pending journal       *)
(* entries, and a stopping rank: the client gives up that session when the *)
(* stop ends. Both exempt a blacklisted client. Its request to open a      *)
(* session and its unmount may never end in the model, whereas Ceph's      *)
(* client gives up all sessions when it learns of the blacklisting.        *)
(* BlacklistInv exempts a session that an import marks, which lasts while  *)
(* a failed exporter has no standby.                                       *)
(*                                                                         *)
(* QuietRecoveryInv exempts a discover that is repeated when a starting    *)
(* rank is active, and a rank's own rejoin ack, which a serving rank never *)
(* needs.                                                                  *)
(*                                                                         *)
(* ExportMovesInv and ExportSucceedsProp concern only an export with which *)
(* nothing interferes, not even a second export. The balancer repeats any  *)
(* other, but no property requires that a repeated export succeeds. The    *)
(* state does not record a lock or a request that has ended, so            *)
(* ExportMovesInv applies only to models that have none.                   *)
NoHang ==
    /\ []RestInv
    /\ []StopEndsInv
    /\ []StopCanEndInv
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
