package tern.kernel;

/// The assertions of Ceph that a rank or a client can fail in the model. The names are the same as
/// in the spec.
///
/// TLA+: the names in `Check`. Ceph: `ceph_assert` and `ceph_abort` in the function that each
/// constant names.
public enum Assertion {
  AcquireLocksRemotePin(
      "A request has a remote pin at a rank that is no longer the owner.", "Locker::acquire_locks"),
  AcquireLocksWaiting(
      "A request is sent again to a rank that has not answered the first one.",
      "Locker::acquire_locks"),
  AdjustBoundedSubtreeAuthExtra(
      "A subtree root between a subtree and its bounds cannot be merged.",
      "MDCache::adjust_bounded_subtree_auth"),
  Audit("An entry of the migrator contradicts the subtree map.", "Migrator::audit"),
  AuthUnpinUnpinned("A pin is dropped that does not exist.", "CDir::auth_unpin"),
  DisambiguateMyImports(
      "The authority of a tree is unknown to a rank that does not resolve.",
      "MDCache::disambiguate_my_imports"),
  DisambiguateMyImportsAmbiguous(
      "A tree still has two authorities after all resolves.", "MDCache::disambiguate_my_imports"),
  DisambiguateMyImportsDir(
      "The root of an ambiguous import is gone.", "MDCache::disambiguate_my_imports"),
  DisambiguateMyImportsOwner(
      "An import that another rank claims still belongs to this rank.",
      "MDCache::disambiguate_my_imports"),
  /// An assertion that [#RejoinSendRejoinsFirst] and [#RejoinSendRejoinsSecond] replace.
  ///
  /// @deprecated no rank fails it.
  @Deprecated
  DisambiguateOtherImportsAmbiguous(
      "No longer checked: see RejoinSendRejoinsFirst and RejoinSendRejoinsSecond.",
      "MDCache::rejoin_send_rejoins"),
  DispatchExportDirFrozen(
      "The tree to export did not begin to freeze.", "Migrator::dispatch_export_dir"),
  DispatchExportDirSelf("A tree is a part of itself.", "Migrator::dispatch_export_dir"),
  DispatchExportDirState(
      "An export that takes its locks is past LOCKING.", "Migrator::dispatch_export_dir"),
  DispatchExportDirTwice(
      "There is an export of this part of a tree already.", "Migrator::dispatch_export_dir"),
  EImportFinishReplay(
      "The journal has the end of an import without its start.", "EImportFinish::replay"),
  EImportStartReplay(
      "The journal has the start of an import that has not ended.", "EImportStart::replay"),
  ESubtreeMapReplay(
      "The journal's subtree map differs from the result of its replay.", "ESubtreeMap::replay"),
  ExportCancelFinishExporting(
      "The root of a cancelled export is not marked as exporting.",
      "Migrator::export_cancel_finish"),
  ExportCapsAmbiguous("Caps would be exported to an ambiguous authority.", "Migrator::export_caps"),
  ExportCapsAuth("A rank would export caps on a file of its own.", "Migrator::export_caps"),
  ExportCapsNone("There are no caps to export.", "Migrator::export_caps"),
  ExportDirSelf("A rank would export a tree to itself.", "Migrator::export_dir"),
  ExportDirTwice("There is an export of this dirfrag already.", "Migrator::export_dir"),
  ExportEmptyImportRoot("An empty tree to return is no subtree.", "Migrator::export_empty_import"),
  ExportEmptyImportSelf(
      "An empty tree would be returned to the rank that owns it.", "Migrator::export_empty_import"),
  ExportFreezeIncNumWaiters(
      "A tree freezes, and there is no export of it.", "Migrator::export_freeze_inc_num_waiters"),
  ExportFrozenAuth("A frozen tree's pair is not twice this rank.", "Migrator::export_frozen"),
  ExportFrozenRoot("The tree is not frozen after all.", "Migrator::export_frozen"),
  ExportFrozenState("An export whose tree has frozen is not freezing.", "Migrator::export_frozen"),
  ExportGoSyncedRoot("The tree to send is not frozen.", "Migrator::export_go_synced"),
  ExportGoSyncedState(
      "An export whose journal is safe is not warning.", "Migrator::export_go_synced"),
  ExportSessionsFlushedNone(
      "No export waits for the flush that ends.", "Migrator::export_sessions_flushed"),
  ExportSessionsFlushedState(
      "An export whose clients have flushed is in no phase that waits for it.",
      "Migrator::export_sessions_flushed"),
  FindStaleExportFreezeTree(
      "An export that freezes has no freeze.", "Migrator::find_stale_export_freeze"),
  FinishExportDirAuth(
      "An exported dirfrag does not belong to this rank.", "Migrator::finish_export_dir"),
  FinishExportInodeCapsPeer(
      "A client has a cap that the importer does not know.", "Migrator::finish_export_inode_caps"),
  FinishForceOpenSessionsState(
      "A session that was open when its import was logged is not.",
      "Server::finish_force_open_sessions"),
  FreezeReplicaTreeBusy("A tree to freeze at once is in another freeze.", "CDir::_freeze_tree"),
  FreezeTreeAmbiguous("A tree to freeze has two authorities.", "CDir::_freeze_tree"),
  FreezeTreeTwice("A tree to freeze is in a freeze already.", "CDir::freeze_tree"),
  HandleCacheExpireContainer(
      "The container of an expire is not here.", "MDCache::handle_cache_expire"),
  HandleCacheExpireDirAuth(
      "The expired dirfrag is not this rank's.", "MDCache::handle_cache_expire"),
  HandleCacheExpireFrozen(
      "The container that defers an expire is not frozen.", "MDCache::handle_cache_expire"),
  HandleCacheExpireNotified(
      "A rank that knows the new owner expires at the old one.", "MDCache::handle_cache_expire"),
  HandleCacheExpireReplica(
      "The sender of an expire is in no replica map.", "MDCache::handle_cache_expire"),
  HandleCacheRejoinAckCaps(
      "An answer to a rejoin is not about the caps that were sent with it.",
      "MDCache::handle_cache_rejoin_ack"),
  HandleCacheRejoinCaps(
      "A cap comes with a rejoin on a file that is not this rank's.",
      "MDCache::handle_cache_rejoin_weak"),
  HandleCacheRejoinGather(
      "A rejoin arrives from a rank that is not waited for.", "MDCache::handle_cache_rejoin"),
  HandleCacheRejoinState(
      "A rejoin arrives at a rank that is not in rejoin yet.", "MDCache::handle_cache_rejoin_weak"),
  HandleDiscoverAmbiguous(
      "A dirfrag to replicate has two authorities.", "MDCache::handle_discover"),
  HandleDiscoverReplyDir(
      "The dirfrag that the answer hangs on is gone.", "MDCache::handle_discover_reply"),
  HandleDiscoverReplyInode(
      "The inode that the answer hangs on is gone.", "MDCache::handle_discover_reply"),
  HandleExportAckDir(
      "The dirfrag that the acknowledged tree names is not in the cache.",
      "Migrator::handle_export_ack"),
  HandleExportAckEntry(
      "There is no entry that the acknowledged tree belongs to.", "Migrator::handle_export_ack"),
  HandleExportAckFrozen(
      "The dirfrag that the acknowledged tree names is not frozen.", "Migrator::handle_export_ack"),
  HandleExportAckState(
      "The entry that the acknowledged tree belongs to is in another phase.",
      "Migrator::handle_export_ack"),
  HandleExportAckTid("The acknowledged tree is of another attempt.", "Migrator::handle_export_ack"),
  HandleExportCancelDir(
      "The dirfrag that the cancelled import names is not in the cache.",
      "Migrator::handle_export_cancel"),
  HandleExportCancelInode(
      "The inode that the cancelled import names is not in the cache.",
      "Migrator::handle_export_cancel"),
  HandleExportCancelState(
      "The entry that the cancelled import belongs to is in another phase.",
      "Migrator::handle_export_cancel"),
  HandleExportCancelUnknown("There is nothing to cancel.", "Migrator::handle_export_cancel"),
  HandleExportCapsAckAuth(
      "A file whose caps have been handed over is this rank's.",
      "Migrator::handle_export_caps_ack"),
  HandleExportCapsAuth(
      "Caps come on a file that is another rank's.", "Migrator::handle_export_caps"),
  HandleExportCapsInode(
      "Caps come on a file that is not in the cache.", "Migrator::handle_export_caps"),
  HandleExportCapsNone("A replica hands over no caps.", "Migrator::handle_export_caps"),
  HandleExportDirAuth(
      "The dirfrag that the tree that arrives names is this rank's.",
      "Migrator::handle_export_dir"),
  HandleExportDirBound(
      "A bound that the tree that arrives names is not in the cache.",
      "Migrator::handle_export_dir"),
  HandleExportDirDir(
      "The dirfrag that the tree that arrives names is not in the cache.",
      "Migrator::handle_export_dir"),
  HandleExportDirEntry(
      "There is no entry that the tree that arrives belongs to.", "Migrator::handle_export_dir"),
  HandleExportDirFreeze(
      "The dirfrag that the tree that arrives names is in no freeze.",
      "Migrator::handle_export_dir"),
  HandleExportDirPeer(
      "The tree that arrives is not from the entry's peer.", "Migrator::handle_export_dir"),
  HandleExportDirState(
      "The entry that the tree that arrives belongs to is in another phase.",
      "Migrator::handle_export_dir"),
  HandleExportDirTid("The tree that arrives is of another attempt.", "Migrator::handle_export_dir"),
  HandleExportDiscoverAckDir(
      "The dirfrag that the answer to a discover names is not in the cache.",
      "Migrator::handle_export_discover_ack"),
  HandleExportDiscoverAckState(
      "The entry that the answer to a discover belongs to is in another phase.",
      "Migrator::handle_export_discover_ack"),
  HandleExportDiscoverEntry(
      "There is an import of this dirfrag already.", "Migrator::handle_export_discover"),
  HandleExportDiscoverPath(
      "The path of the directory to import leads elsewhere.", "Migrator::handle_export_discover"),
  HandleExportFinishDir(
      "The dirfrag that the finish names is not in the cache.", "Migrator::handle_export_finish"),
  HandleExportFinishEntry(
      "There is no entry that the finish belongs to.", "Migrator::handle_export_finish"),
  HandleExportFinishTid("The finish is of another attempt.", "Migrator::handle_export_finish"),
  HandleExportNotifyAckBystander(
      "An acknowledgement arrives at an aborting import from a rank that was not notified.",
      "Migrator::handle_export_notify_ack"),
  HandleExportNotifyAckDir(
      "The dirfrag that the answer to a notification names is not in the cache.",
      "Migrator::handle_export_notify_ack"),
  HandleExportPrepAckDir(
      "The dirfrag that the answer to a prep names is not in the cache.",
      "Migrator::handle_export_prep_ack"),
  HandleExportPrepAckState(
      "The entry that the answer to a prep belongs to is in another phase.",
      "Migrator::handle_export_prep_ack"),
  HandleExportPrepAckWaiting(
      "An export waits for bystanders before any is warned.", "Migrator::handle_export_prep_ack"),
  HandleExportPrepAuth(
      "The dirfrag that the prep names is this rank's.", "Migrator::handle_export_prep"),
  HandleExportPrepEntry(
      "There is no entry that the prep belongs to.", "Migrator::handle_export_prep"),
  HandleExportPrepInode(
      "The inode that the prep names is not in the cache.", "Migrator::handle_export_prep"),
  HandleExportPrepPeer("The prep is not from the entry's peer.", "Migrator::handle_export_prep"),
  HandleExportPrepState(
      "The entry that the prep belongs to is in another phase.", "Migrator::handle_export_prep"),
  HandleMdsFailureOrStopDir(
      "The root of an import that loses a rank is gone.", "Migrator::handle_mds_failure_or_stop"),
  HandleMdsFailureOrStopInode(
      "The inode of an import that loses its exporter is gone.",
      "Migrator::handle_mds_failure_or_stop"),
  HandleMdsMapIncarnation(
      "A new instance of a rank appears in a later state than a recovery allows.",
      "MDSRankDispatcher::handle_mds_map"),
  HandleMdsMapJoined(
      "A rank that was not up appears in a later state than a recovery allows.",
      "MDSRankDispatcher::handle_mds_map"),
  HandleResolveDir(
      "The root of an ambiguous import is not in the cache.", "MDCache::handle_resolve"),
  HandleResolveState("An ambiguous import is in another phase.", "MDCache::handle_resolve"),
  HandleSlaveAuthPinAckWaiting(
      "A request does not wait for the answer that comes.", "Server::handle_slave_auth_pin_ack"),
  ImportFinishAuth(
      "The root of an import that ends is not this rank's.", "Migrator::import_finish"),
  ImportFinishCap("A cap that came with an import is gone at its end.", "Migrator::import_finish"),
  ImportFinishEarly("The first of two finishes arrives a second time.", "Migrator::import_finish"),
  ImportFinishState(
      "An import is finished that has not been acknowledged.", "Migrator::import_finish"),
  ImportRemovePinsBound(
      "A bound of an import is not marked as one.", "Migrator::import_remove_pins"),
  ImportRemovePinsInode(
      "The inode of a bound of an import is gone.", "Migrator::import_remove_pins"),
  ImportReverseRoot(
      "The root of a reversed import is no subtree root.", "Migrator::import_reverse"),
  ImportReverseUnfreezeAuth(
      "A reversed import already belongs to this rank.", "Migrator::import_reverse_unfreeze"),
  IsStaleMessageAddress(
      "A rank that was laggy asks for the address of a rank that is down.",
      "MDSRank::is_stale_message"),
  LoggedImportCapsAuth(
      "A file whose caps have arrived belongs to another rank by now.",
      "Migrator::logged_import_caps"),
  OpenRemoteDirfragInodeAuth(
      "A dirfrag to ask another rank for hangs on this rank's inode.",
      "MDCache::open_remote_dirfrag"),
  OpenMdsSessionAddress(
      "A client asks for the address of a rank that is down, to open a session.",
      "Client::_open_mds_session"),
  OutOfScopeExport(
      "There is no entry that the end of an export in the journal belongs to.",
      "Migrator::export_logged_finish"),
  PathTraverseNoEntry(
      "An inode does not exist where this rank should have it.", "MDCache::path_traverse"),
  RejoinGatherFinishAnswered(
      "A rank is to answer the rejoins that it has gathered, and has done so already.",
      "MDCache::rejoin_gather_finish"),
  RejoinGatherFinishState(
      "An active rank is to answer the rejoins that it has gathered.",
      "MDCache::rejoin_gather_finish"),
  RejoinSendRejoinsExporting(
      "A rank that sends its rejoins has an export in progress.", "MDCache::rejoin_send_rejoins"),
  RejoinSendRejoinsFirst(
      "A tree has two authorities when a rank sends its rejoins, and the first, its exporter, gets none.",
      "MDCache::rejoin_send_rejoins"),
  RejoinSendRejoinsImporting(
      "A rank that sends its rejoins has an import in progress.", "MDCache::rejoin_send_rejoins"),
  RejoinSendRejoinsSecond(
      "A tree has two authorities when a rank sends its rejoins, and the second, its importer, gets one.",
      "MDCache::rejoin_send_rejoins"),
  RequestGet("There is no request that an answer belongs to.", "MDCache::request_get"),
  ResumeExportDiscoverState(
      "An import that looks up its inode is past DISCOVERING.", "Migrator::handle_export_discover"),
  ResumeExportPrepDir(
      "The root of an import that opens its bounds is gone.", "Migrator::handle_export_prep"),
  ResumeExportPrepState(
      "An import that opens its bounds is past PREPPING.", "Migrator::handle_export_prep"),
  SetDirAuthFreeze(
      "A dirfrag becomes a subtree root within the freeze of another tree.", "CDir::set_dir_auth"),
  SetDirAuthFrozen(
      "A frozen root's inode would be pinned or unpinned by mistake.", "CDir::set_dir_auth"),
  ShutdownPassMigration(
      "A rank with nothing left still has a migration.", "MDCache::shutdown_pass"),
  SubmitEntryCapped(
      "A rank that has asked to be let go writes to its journal.", "MDLog::_submit_entry"),
  TrySubtreeMergeRoot("A dirfrag to merge is no subtree root.", "MDCache::try_subtree_merge"),
  UnfreezeTreeAuth(
      "A tree that thaws at its owner does not name one rank twice.", "CDir::unfreeze_tree"),
  UnfreezeTreeRoot("A tree that thaws was not frozen here.", "CDir::unfreeze_tree"),
  VerifySubtreeBounds(
      "The bounds are not those that were named.", "MDCache::verify_subtree_bounds"),
  RejoinSendRejoinsOwner(
      "A rank that sends its rejoins does not know the owner of a subtree.",
      "MDCache::rejoin_send_rejoins"),
  HandleCacheRejoinAckGather(
      "An answer to a rejoin arrives from a rank that is not waited for.",
      "MDCache::handle_cache_rejoin_ack"),
  HandleMdsMapStopping(
      "A rank finds itself stopping, and was not active in its last map.",
      "MDSRankDispatcher::handle_mds_map"),
  AddUpdateCapId(
      "A late import message is about another cap than the client has from that rank.",
      "Client::add_update_cap"),
  HandleSnapUpdateAuth(
      "The news of a snapshot arrives at a rank that has the auth bit of the inode.",
      "MDCache::handle_snap_update");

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
}
