package tern.kernel;

/// The assertions of Ceph that a rank or a client can fail in the model. The names are the same as
/// in the spec.
///
/// TLA+: the names in `Check`. Ceph: `ceph_assert` and `ceph_abort` in the function that each
/// constant names.
public enum Assertion {
  AcquireLocksRemotePin(
      "A request holds an auth pin at a rank that is no longer the authority.",
      "Locker::acquire_locks"),
  AcquireLocksWaiting(
      "A request for auth pins is repeated to a rank that has not answered the first.",
      "Locker::acquire_locks"),
  AdjustBoundedSubtreeAuthExtra(
      "A subtree root between a subtree's root and its bounds cannot be merged.",
      "MDCache::verify_subtree_bounds"),
  Audit("The phase of an export or import contradicts the subtree map.", "Migrator::audit"),
  AuthUnpinUnpinned("An auth pin is dropped from a dirfrag that has none.", "CDir::auth_unpin"),
  DisambiguateMyImports(
      "A surviving rank still has an ambiguous import after all resolve messages.",
      "MDCache::disambiguate_my_imports"),
  DisambiguateMyImportsAmbiguous(
      "A subtree still has two authorities after all resolve messages.",
      "MDCache::disambiguate_my_imports"),
  DisambiguateMyImportsDir(
      "The root of an ambiguous import is not in the cache.", "MDCache::disambiguate_my_imports"),
  DisambiguateMyImportsOwner(
      "An import that another rank claims still has this rank as its authority.",
      "MDCache::disambiguate_my_imports"),
  /// An obsolete assertion, which has been replaced by [#RejoinSendRejoinsFirst] and
  /// [#RejoinSendRejoinsSecond].
  ///
  /// @deprecated no rank fails it.
  @Deprecated
  DisambiguateOtherImportsAmbiguous(
      "Not checked: see RejoinSendRejoinsFirst and RejoinSendRejoinsSecond.",
      "MDCache::rejoin_send_rejoins"),
  DispatchExportDirFrozen(
      "The subtree to export did not start to freeze.", "Migrator::dispatch_export_dir"),
  DispatchExportDirSelf(
      "A subtree is split into parts, and one part is the subtree itself.",
      "Migrator::dispatch_export_dir"),
  DispatchExportDirState(
      "An export tries to acquire its locks after the phase LOCKING.",
      "Migrator::dispatch_export_dir"),
  DispatchExportDirTwice(
      "A part of a split subtree is already being exported.", "Migrator::dispatch_export_dir"),
  EImportFinishReplay(
      "The journal has the end of an import without its start.", "EImportFinish::replay"),
  EImportStartReplay(
      "The journal starts an import of a subtree whose previous import has not ended.",
      "EImportStart::replay"),
  ESubtreeMapReplay(
      "A subtree map in the journal differs from the result of replay up to it.",
      "ESubtreeMap::replay"),
  ExportCancelFinishExporting(
      "The root of a cancelled export is not marked as exporting.",
      "Migrator::export_cancel_finish"),
  ExportCapsAmbiguous(
      "A rank tries to hand caps over to an ambiguous authority.", "Migrator::export_caps"),
  ExportCapsAuth(
      "A rank tries to hand over caps on a file of which it is the authority.",
      "Migrator::export_caps"),
  ExportCapsNone(
      "A rank tries to hand over the caps on a file, but has issued none.",
      "Migrator::export_caps"),
  ExportDirSelf("A rank tries to export a subtree to itself.", "Migrator::export_dir"),
  ExportDirTwice(
      "A rank starts to export a dirfrag that it is already exporting.", "Migrator::export_dir"),
  ExportEmptyImportRoot(
      "An empty dirfrag that is to be exported is not a subtree root.",
      "Migrator::export_empty_import"),
  ExportEmptyImportSelf(
      "A rank tries to export an empty subtree to itself.", "Migrator::export_empty_import"),
  ExportFreezeIncNumWaiters(
      "A request waits for a freezing subtree that is not being exported.",
      "Migrator::export_freeze_inc_num_waiters"),
  ExportFrozenAuth(
      "The authority pair of a newly frozen subtree does not name the exporter twice.",
      "Migrator::export_frozen"),
  ExportFrozenRoot(
      "An export continues after its freeze, but the subtree is not frozen.",
      "Migrator::export_frozen"),
  ExportFrozenState(
      "A subtree has frozen, but its export is not in the phase FREEZING.",
      "Migrator::export_frozen"),
  ExportGoSyncedRoot("The subtree to send is not frozen.", "Migrator::export_go_synced"),
  ExportGoSyncedState(
      "The journal is flushed for an export that is not in the phase WARNING.",
      "Migrator::export_go_synced"),
  ExportSessionsFlushedNone(
      "A flush of client sessions ends, but the export is not waiting for one.",
      "Migrator::export_sessions_flushed"),
  ExportSessionsFlushedState(
      "A flush of client sessions ends while the export is in the wrong phase.",
      "Migrator::export_sessions_flushed"),
  FindStaleExportFreezeTree(
      "An export is waiting for its subtree to freeze, but no freeze has started.",
      "Migrator::find_stale_export_freeze"),
  FinishExportDirAuth(
      "The exporter does not have the auth bit of a dirfrag that it has exported.",
      "Migrator::finish_export_dir"),
  FinishExportInodeCapsPeer(
      "A client has a cap at the exporter that the importer has not acknowledged.",
      "Migrator::finish_export_inode_caps"),
  FinishForceOpenSessionsState(
      "A session that was open or opening when an import began is not open once the import is durable.",
      "Server::finish_force_open_sessions"),
  FreezeReplicaTreeBusy(
      "The importer freezes a subtree that is already part of another freeze.",
      "CDir::_freeze_tree"),
  FreezeTreeAmbiguous(
      "A subtree becomes frozen while it has two authorities.", "CDir::_freeze_tree"),
  FreezeTreeTwice(
      "A rank starts to freeze a subtree that is already freezing or frozen.", "CDir::freeze_tree"),
  HandleCacheExpireContainer(
      "The subtree root in a cache expire message is not in the cache.",
      "MDCache::handle_cache_expire"),
  HandleCacheExpireDirAuth(
      "A cache expire message names a dirfrag of which this rank is not the authority.",
      "MDCache::handle_cache_expire"),
  HandleCacheExpireFrozen(
      "A cache expire message must be put off, but its subtree is not frozen.",
      "MDCache::handle_cache_expire"),
  HandleCacheExpireNotified(
      "A rank that knows the new authority sends a cache expire message to the old one.",
      "MDCache::handle_cache_expire"),
  HandleCacheExpireReplica(
      "The sender of a cache expire message is not in the dirfrag's replica map.",
      "MDSCacheObject::get_replica_nonce"),
  HandleCacheRejoinAckCaps(
      "A rejoin acknowledgement lists other caps than the rejoin message did.",
      "MDCache::handle_cache_rejoin_ack"),
  HandleCacheRejoinCaps(
      "A rejoin message carries a cap on a file of which this rank is not the authority.",
      "MDCache::handle_cache_rejoin_weak"),
  HandleCacheRejoinGather(
      "A rejoin message arrives from a rank from which none is expected.",
      "MDCache::handle_cache_rejoin_weak"),
  HandleCacheRejoinState(
      "A rejoin message arrives at a rank that has not reached rejoin.",
      "MDCache::handle_cache_rejoin_weak"),
  HandleDiscoverAmbiguous(
      "A dirfrag to replicate has two authorities.", "MDCache::handle_discover"),
  HandleDiscoverReplyDir(
      "A discover reply arrives, but its base dirfrag is no longer in the cache.",
      "MDCache::handle_discover_reply"),
  HandleDiscoverReplyInode(
      "A discover reply arrives, but its base inode is no longer in the cache.",
      "MDCache::handle_discover_reply"),
  HandleExportAckDir(
      "The importer acknowledges a subtree that is not in the exporter's cache.",
      "Migrator::handle_export_ack"),
  HandleExportAckEntry(
      "The importer acknowledges a subtree that is not being exported.",
      "Migrator::handle_export_ack"),
  HandleExportAckFrozen(
      "The importer acknowledges a subtree that is not frozen at the exporter.",
      "Migrator::handle_export_ack"),
  HandleExportAckState(
      "The importer acknowledges a subtree whose export is not in the phase EXPORTING.",
      "Migrator::handle_export_ack"),
  HandleExportAckTid(
      "The importer's acknowledgement belongs to another export attempt.",
      "Migrator::handle_export_ack"),
  HandleExportCancelDir(
      "The root of a cancelled import is not in the cache.", "Migrator::handle_export_cancel"),
  HandleExportCancelInode(
      "The inode of a cancelled import is not in the cache.", "Migrator::handle_export_cancel"),
  HandleExportCancelState(
      "A cancel arrives for an import that is past the phase PREPPED.",
      "Migrator::handle_export_cancel"),
  HandleExportCancelUnknown(
      "A cancel arrives for a subtree that is not being imported.",
      "Migrator::handle_export_cancel"),
  HandleExportCapsAckAuth(
      "A rank has become the authority of a file whose caps it handed over.",
      "Migrator::handle_export_caps_ack"),
  HandleExportCapsAuth(
      "Caps arrive for a file of which this rank is not the authority.",
      "Migrator::handle_export_caps"),
  HandleExportCapsInode(
      "Caps arrive for a file that is not in the cache.", "Migrator::handle_export_caps"),
  HandleExportCapsNone(
      "A message that hands over caps contains none.", "Migrator::handle_export_caps"),
  HandleExportDirAuth(
      "A subtree's data arrives at a rank that is already its authority.",
      "Migrator::handle_export_dir"),
  HandleExportDirBound(
      "A subtree's data arrives, but one of its bounds is not in the cache.",
      "Migrator::handle_export_dir"),
  HandleExportDirDir(
      "A subtree's data arrives, but its root is not in the cache.", "Migrator::handle_export_dir"),
  HandleExportDirEntry(
      "A subtree's data arrives, but the subtree is not being imported.",
      "Migrator::handle_export_dir"),
  HandleExportDirFreeze(
      "A subtree's data arrives, but the importer has not frozen the subtree.",
      "Migrator::handle_export_dir"),
  HandleExportDirPeer(
      "A subtree's data arrives from a rank other than the import's exporter.",
      "Migrator::handle_export_dir"),
  HandleExportDirState(
      "A subtree's data arrives, but the import is not in the phase PREPPED.",
      "Migrator::handle_export_dir"),
  HandleExportDirTid(
      "A subtree's data belongs to another export attempt than the import.",
      "Migrator::handle_export_dir"),
  HandleExportDiscoverAckDir(
      "A discover acknowledgement names a dirfrag that is not in the cache.",
      "Migrator::handle_export_discover_ack"),
  HandleExportDiscoverAckState(
      "A discover acknowledgement arrives, but the export is not in the phase DISCOVERING.",
      "Migrator::handle_export_discover_ack"),
  HandleExportDiscoverEntry(
      "A discover message arrives for a dirfrag that is already being imported.",
      "Migrator::handle_export_discover"),
  HandleExportDiscoverPath(
      "The path of the directory to import no longer leads to that directory.",
      "Migrator::handle_export_discover"),
  HandleExportFinishDir(
      "A finish message names a dirfrag that is not in the cache.",
      "Migrator::handle_export_finish"),
  HandleExportFinishEntry(
      "A finish message arrives for a subtree that is not being imported.",
      "Migrator::handle_export_finish"),
  HandleExportFinishTid(
      "A finish message belongs to another export attempt than the import.",
      "Migrator::handle_export_finish"),
  HandleExportNotifyAckBystander(
      "An aborting import gets an acknowledgement from a rank that it did not notify.",
      "Migrator::handle_export_notify_ack"),
  HandleExportNotifyAckDir(
      "A bystander's acknowledgement names a dirfrag that is not in the cache.",
      "Migrator::handle_export_notify_ack"),
  HandleExportPrepAckDir(
      "A prep acknowledgement names a dirfrag that is not in the cache.",
      "Migrator::handle_export_prep_ack"),
  HandleExportPrepAckState(
      "A prep acknowledgement arrives, but the export is not in the phase PREPPING.",
      "Migrator::handle_export_prep_ack"),
  HandleExportPrepAckWaiting(
      "An export is waiting for bystanders before it has warned any.",
      "Migrator::handle_export_prep_ack"),
  HandleExportPrepAuth(
      "A prep message names a dirfrag of which the importer is already the authority.",
      "Migrator::handle_export_prep"),
  HandleExportPrepEntry(
      "A prep message arrives for a subtree that is not being imported.",
      "Migrator::handle_export_prep"),
  HandleExportPrepInode(
      "A prep message names an inode that is not in the cache.", "Migrator::handle_export_prep"),
  HandleExportPrepPeer(
      "A prep message arrives from a rank other than the import's exporter.",
      "Migrator::handle_export_prep"),
  HandleExportPrepState(
      "A prep message arrives, but the import is not in the phase DISCOVERED.",
      "Migrator::handle_export_prep"),
  HandleMdsFailureOrStopDir(
      "An import loses its exporter or a bystander, and its root is not in the cache.",
      "Migrator::handle_mds_failure_or_stop"),
  HandleMdsFailureOrStopInode(
      "An import loses its exporter, and its inode is not in the cache.",
      "Migrator::handle_mds_failure_or_stop"),
  HandleMdsMapIncarnation(
      "An MDS map shows a new incarnation of a rank in a later state than recovery allows.",
      "MDSRankDispatcher::handle_mds_map"),
  HandleMdsMapJoined(
      "An MDS map shows a rank that was down in a later state than recovery allows.",
      "MDSRankDispatcher::handle_mds_map"),
  HandleResolveDir(
      "A resolve message arrives, but the root of an ambiguous import is not in the cache.",
      "MDCache::handle_resolve"),
  HandleResolveState(
      "A resolve message arrives, but an ambiguous import is not in the phase ACKING.",
      "MDCache::handle_resolve"),
  HandleSlaveAuthPinAckWaiting(
      "A reply about auth pins arrives from a rank that the request is not waiting for.",
      "Server::handle_slave_auth_pin_ack"),
  ImportFinishAuth(
      "An import finishes, but the importer does not have the auth bit of its root.",
      "Migrator::import_finish"),
  ImportFinishCap(
      "An import finishes, but a cap that it brought no longer exists.", "Migrator::import_finish"),
  ImportFinishEarly(
      "The first of an import's two finish messages arrives twice.", "Migrator::import_finish"),
  ImportFinishState(
      "An import finishes, but is not in the phase ACKING or FINISHING.",
      "Migrator::import_finish"),
  ImportRemovePinsBound(
      "A bound of an import does not have the flag IMPORTBOUND.", "Migrator::import_remove_pins"),
  ImportRemovePinsInode(
      "The inode of a bound of an import is not in the cache.", "Migrator::import_remove_pins"),
  ImportReverseRoot(
      "The root of a reversed import is not a subtree root.", "Migrator::import_reverse"),
  ImportReverseUnfreezeAuth(
      "The importer still has the auth bit of a reversed import's root.",
      "Migrator::import_reverse_unfreeze"),
  IsStaleMessageAddress(
      "A rank that was laggy looks up the address of a rank that is down.",
      "MDSRank::is_stale_message"),
  LoggedImportCapsAuth(
      "Caps have arrived for a file, but its authority changed before they were journalled.",
      "Migrator::logged_import_caps"),
  OpenRemoteDirfragInodeAuth(
      "A rank asks another rank for a dirfrag whose inode it owns itself.",
      "MDCache::open_remote_dirfrag"),
  OpenMdsSessionAddress(
      "A client that opens a session looks up the address of a rank that is down.",
      "Client::_open_mds_session"),
  OutOfScopeExport(
      "The journal entry of an export becomes durable, but the export no longer exists.",
      "Migrator::export_logged_finish"),
  PathTraverseNoEntry(
      "A path look-up finds no inode in a dirfrag of which this rank is the authority.",
      "MDCache::path_traverse"),
  RejoinGatherFinishAnswered(
      "A rank is about to acknowledge rejoin messages that it has already acknowledged.",
      "MDCache::rejoin_gather_finish"),
  RejoinGatherFinishState(
      "A rank finishes gathering rejoin messages when it is already active.",
      "MDCache::rejoin_gather_finish"),
  RejoinSendRejoinsExporting(
      "A rank sends its rejoin messages while it has an export in progress.",
      "MDCache::rejoin_send_rejoins"),
  RejoinSendRejoinsFirst(
      "A rank sends its rejoin messages, but none to the exporter of a subtree with two authorities.",
      "MDCache::rejoin_send_rejoins"),
  RejoinSendRejoinsImporting(
      "A rank sends its rejoin messages while it has an import in progress.",
      "MDCache::rejoin_send_rejoins"),
  RejoinSendRejoinsSecond(
      "A rank sends a rejoin message to the importer of a subtree with two authorities.",
      "MDCache::rejoin_send_rejoins"),
  RequestGet(
      "A reply about auth pins arrives for a request that does not exist.", "MDCache::request_get"),
  ResumeExportDiscoverState(
      "An import resumes the look-up of its inode after the phase DISCOVERING.",
      "Migrator::handle_export_discover"),
  ResumeExportPrepDir(
      "An import has fetched its bounds, but its root is no longer in the cache.",
      "Migrator::handle_export_prep"),
  ResumeExportPrepState(
      "An import has fetched its bounds, but is not in the phase PREPPING.",
      "Migrator::handle_export_prep"),
  SetDirAuthFreeze(
      "A dirfrag becomes a subtree root inside another subtree's freeze.", "CDir::set_dir_auth"),
  SetDirAuthFrozen(
      "A frozen dirfrag starts or ceases to be a subtree root, which would unbalance its inode's auth pins.",
      "CDir::set_dir_auth"),
  ShutdownPassMigration(
      "A stopping rank with an empty cache still has an export or import in progress.",
      "MDCache::shutdown_pass"),
  SubmitEntryCapped(
      "A stopping rank writes to its journal after closing it.", "MDLog::_submit_entry"),
  TrySubtreeMergeRoot(
      "A rank tries to merge a dirfrag that is not a subtree root.", "MDCache::try_subtree_merge"),
  UnfreezeTreeAuth(
      "The owner unfreezes a subtree whose authority pair does not name one rank twice.",
      "CDir::unfreeze_tree"),
  UnfreezeTreeRoot(
      "A rank unfreezes a dirfrag that is not the root of a freeze.", "CDir::unfreeze_tree"),
  VerifySubtreeBounds(
      "A subtree's bounds in the cache differ from those in the message.",
      "MDCache::verify_subtree_bounds"),
  RejoinSendRejoinsOwner(
      "A rank sends its rejoin messages without knowing the authority of every subtree.",
      "MDCache::rejoin_send_rejoins"),
  HandleCacheRejoinAckGather(
      "A rejoin acknowledgement arrives from a rank from which none is expected.",
      "MDCache::handle_cache_rejoin_ack"),
  HandleMdsMapStopping(
      "An MDS map marks a rank as stopping, but the rank was not active in its previous map.",
      "MDSRankDispatcher::handle_mds_map"),
  AddUpdateCapId(
      "A late import message names a different cap from the one that the client holds from that rank.",
      "Client::add_update_cap"),
  HandleSnapUpdateAuth(
      "A snapshot announcement arrives at a rank that has the auth bit of the inode.",
      "MDCache::handle_snap_update"),
  OpenSnaprealmsRejoinDone(
      "A recovering rank ends its rejoin a second time, after another rank's recovery.",
      "MDCache::open_snaprealms"),
  HandleCacheRejoinAckIsolated(
      "A rejoin acknowledgement names a trimmed replica, but not its trimmed parent.",
      "MDCache::handle_cache_rejoin_ack"),
  HandleDiscoverSelf("A rank receives a discover from itself.", "MDCache::handle_discover"),
  HandleCacheRejoinAckAuth(
      "A rejoin acknowledgement names a dirfrag for which the receiver has the auth bit.",
      "SimpleLock::set_state_rejoin"),
  /// An assertion of the repair [Repair#KeepOwnSubtrees], which Ceph does not have.
  HandleResolvePartialClaim(
      "A resolve message claims only a part of an ambiguous import.", "MDCache::handle_resolve"),
  FlushClientSessionsSession(
      "A client with a cap in the subtree to export has no session.",
      "Server::flush_client_sessions"),
  ReconnectTickSession(
      "A client whose reconnect times out has no session.", "Server::reconnect_tick");

  private final String sentence;
  private final String ceph;

  Assertion(String sentence, String ceph) {
    this.sentence = sentence;
    this.ceph = ceph;
  }

  /// Returns a sentence that describes the failure.
  public String sentence() {
    return sentence;
  }

  /// Returns the function of Ceph Nautilus that contains the assertion.
  public String ceph() {
    return ceph;
  }

  /// Whether Ceph has no assertion here, but dies of an uncaught exception from a look-up in a map.
  public boolean isException() {
    return this == IsStaleMessageAddress || this == OpenMdsSessionAddress;
  }
}
