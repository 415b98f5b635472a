----------------------------- MODULE Bystander ------------------------------
(***************************************************************************)
(* A bystander is a rank that holds a replica of a subtree that migrates   *)
(* between two other ranks.                                                *)
(***************************************************************************)
EXTENDS Freezing, Network
LOCAL Msg == INSTANCE MdsMessages

(***************************************************************************)
(* HandleExportNotify(r, p)      WHO: bystander                            *)
(* CEPH: handle_export_notify                                              *)
(* The bystander sets the authority of the subtree to the new pair in the  *)
(* message, provided that it has the old pair in the message. If the       *)
(* sender wants an ack, it sends one in either case.                       *)
(***************************************************************************)
LOCAL Believe(t, message) ==
    LET m == t.mds
        d == message.dir
    IN IF d \notin Held(m) THEN t
       ELSE IF AuthorityOf(m, d) # message.oldAuth THEN t
       ELSE AcceptHearsay(t, d, message.bounds, message.newAuth)

LOCAL HandleNotify(t, from, message) ==
    LET ack == Msg!MExportDirNotifyAck(message.dir, message.tid, message.newAuth)
        believed == Believe(t, message)
    IN IF State(t.mds) \notin {"active", "stopping"} THEN t
       ELSE IF message.wantsAck THEN Send(believed, from, ack) ELSE believed

HandleExportNotify(r, p) == /\ Receive(r, p, "MExportDirNotify", HandleNotify)
=============================================================================
