----------------------------- MODULE KillPoints -----------------------------
(***************************************************************************)
(* Kill points: the places in the migrator at which a test option kills    *)
(* the daemon. They lie inside a step, after some of its messages and      *)
(* journal entries. Ceph numbers them in the order below.                  *)
(* CEPH: mds_kill_export_at, mds_kill_import_at.                           *)
(***************************************************************************)
EXTENDS Step

ExportKillPoints ==
    << "ExportLocked",             \* the exporter has all locks and has sent nothing
       "ExportDiscoverSent",
       "ExportFreezing",           \* the importer has answered, and the locks are released
       "ExportPrepSent",           \* no client has been asked to flush yet
       "ExportPrepAcked",          \* the importer is prepared, and no bystander is warned
       "ExportWarned",             \* the warnings are sent
       "ExportExporting",          \* the warnings are acknowledged, and the subtree is not sent
       "ExportDirSent",
       "ExportAcked",              \* the importer has the subtree, and EExport is not logged
       "ExportLogged",             \* EExport is submitted, so it may or may not be durable
       "ExportNotified",           \* EExport is durable, and the bystanders are told
       "ExportNotifyAcked",        \* all bystanders have acknowledged, and the last finish is not sent
       "ExportFinishSent" >>       \* the last finish is sent, and the exporter still has the auth bit

ImportKillPoints ==
    << "ImportDiscovering",        \* before each look-up of the inode
       "ImportDiscoverAckSent",
       "ImportPrepping",           \* before the replicas in the message are added
       "ImportPrepAckSent",        \* after the importer accepts or declines
       "ImportDirReceived",        \* before the subtree is decoded
       "ImportLoggingStart",       \* the subtree is decoded, and EImportStart is not submitted
       "ImportAcking",             \* EImportStart is durable, and the exporter is not told
       "ImportAckSent",
       "ImportFinishing",          \* the importer owns the subtree, and EImportFinish is not logged
       "ImportAborting" >>         \* the bystanders are told of the abort

LOCAL Armed ==
    {ExportKillPoints[n] : n \in {KillExportAt} \ {0}} \cup {ImportKillPoints[n] : n \in {KillImportAt} \ {0}}

(* The greatest number of ranks that kill points can kill. *)
MaxKills == IF Armed = {} THEN 0 ELSE Tree.ranks

(* Kills the rank if `point` is the configured kill point. Later           *)
(* incarnations of the rank ignore the kill point.                         *)
KillAt(t, point) ==
    IF t.died = "" /\ point \in Armed /\ t.mds.incarnation = 1 THEN [t EXCEPT !.killed = TRUE] ELSE t
=============================================================================
