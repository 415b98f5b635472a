--------------------------- MODULE EarlyTrimming ----------------------------
(***************************************************************************)
(* import_reverse and export_finish trim the cache before their step ends. *)
(* An expire can therefore precede the notify of an abort, or a queued     *)
(* context.                                                                *)
(*                                                                         *)
(* Whether a replica is dropped depends on the cached files, which the     *)
(* model omits. So each action that can reach these functions has two      *)
(* forms. In the plain form, files keep every replica. In the form of this *)
(* module, they keep none, and the step counts as one trim.                *)
(***************************************************************************)
EXTENDS MdsMap

LOCAL Trims(t) == [t EXCEPT !.trims = TRUE]

LOCAL Migrates(m) == State(m) \in Serving /\ (m.imports # Empty \/ m.exports # Empty)

(* Whether the trim in step t precedes an abort, a message or a context.   *)
(* Otherwise the plain step and later trims have the same result.          *)
LOCAL IsEarly(t, plain) ==
    IF t.died # "" \/ plain.died # "" THEN t.died # plain.died
    ELSE \/ t.out # plain.out /\ t.out # <<>> /\ t.out[Len(t.out)].message.type # "MCacheExpire"
         \/ ~t.killed /\ t.mds.draining /\ t.mds # plain.mds

LOCAL ReceiveAndTrim(r, p, type, Handle(_, _, _)) ==
    /\ Spend("trims")
    /\ Offered(r, p, type)
    /\ When(Migrates(mds[r]))
    /\ LET plain == ThenDrain(Handle(Begin(mds[r]), p, Head(net[p][r])))
           t == ThenDrain(Handle(Trims(Begin(mds[r])), p, Head(net[p][r])))
       IN When(IsEarly(t, plain)) /\ Apply(r, t, [net EXCEPT ![p][r] = Tail(@)], maps)

(***************************************************************************)
(* HandleExportNotifyAckAndTrim(r, p)      WHO: exporter                   *)
(* CEPH: export_finish, MDCache::trim                                      *)
(* The last ack ends the export, and the exporter trims its cache before   *)
(* it starts a queued export or runs a context.                            *)
(***************************************************************************)
HandleExportNotifyAckAndTrim(r, p) == /\ ReceiveAndTrim(r, p, "MExportDirNotifyAck", HandleNotifyAck)

(***************************************************************************)
(* HandleResolveAndTrim(r, p)      WHO: importer                           *)
(* CEPH: import_reverse, MDCache::trim                                     *)
(* The recovering exporter claims the subtree. The importer reverses the   *)
(* import, and trims its cache before it notifies the bystanders.          *)
(***************************************************************************)
HandleResolveAndTrim(r, p) == /\ ReceiveAndTrim(r, p, "MMDSResolve", HandleResolveMessage)

(***************************************************************************)
(* HandleMdsMapAndTrim(r, k)      WHO: importer or exporter                *)
(* CEPH: import_reverse, export_finish, MDCache::trim                      *)
(* The map has the exporter or the last bystander down. The rank reverses  *)
(* its import or ends its export, and trims its cache before the rest of   *)
(* the step.                                                               *)
(***************************************************************************)
HandleMdsMapAndTrim(r, k) ==
    /\ Spend("trims")
    /\ k <= Len(maps[r])
    /\ Idle(r)
    /\ When(Migrates(mds[r]))
    /\ LET plain == SeeMap(Begin(mds[r]), maps[r][k])
           t == SeeMap(Trims(Begin(mds[r])), maps[r][k])
       IN When(IsEarly(t, plain)) /\ Apply(r, t, net, [maps EXCEPT ![r] = SubSeq(@, k + 1, Len(@))])
=============================================================================
