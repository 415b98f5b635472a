package tern.kernel;

/// A small named change to the protocol, off unless it is in force. With none the protocol is the
/// seed's.
///
/// TLA+: `Repairs`, `AllRepairs`.
public enum Repair {
  IgnoreUnknownCancel(
      "A cancel for an import that is not there is ignored.", "handle_export_cancel"),
  MatchCancel(
      "A cancel applies only to the attempt that it names, of the rank that sent it.",
      "handle_export_cancel"),
  DeclineSecondDiscover(
      "A discover for a dirfrag that already has an import entry is declined.",
      "handle_export_discover"),
  EraseDeclinedImport(
      "A rank that declines a discover also removes the import entry that it had made for it.",
      "handle_export_discover"),
  FinishImportOfStopped(
      "An import that waits for the finish of a stopped exporter ends as a success: a rank does not stop before its export is durable.",
      "handle_mds_failure_or_stop"),
  SkipDownBystander(
      "A bystander that is down or still starting is not warned: it would never answer.",
      "handle_export_prep_ack"),
  AwaitMigrations(
      "A stopping rank waits for its migrations to end before it asks to be marked stopped.",
      "MDCache::shutdown_pass"),
  IgnoreAckForMissingDir(
      "An answer about a dirfrag that has left the cache belongs to an attempt that is over, and is ignored.",
      "handle_export_discover_ack, handle_export_prep_ack"),
  DeclineWhileDegraded(
      "A rank whose map is degraded declines discovers: recovering ranks wait for its migrations to end.",
      "handle_export_discover"),
  SendPendingResolves(
      "Pending resolves are also sent when an import ends in DISCOVERING or DISCOVERED.",
      "import_reverse_discovering, import_reverse_discovered"),
  IgnoreResumedDiscover(
      "A look-up that finds its import past DISCOVERING belongs to an earlier attempt, and is ignored: a restarted exporter numbers its attempts anew.",
      "handle_export_discover"),
  MatchImportStart(
      "A durable EImportStart applies only to the import that submitted it, not to a later one of the same directory.",
      "import_logged_start"),
  ForgetStopped(
      "A recovery does not wait for stopped ranks: they will neither resolve nor rejoin, unless they start again and fail.",
      "MDSRankDispatcher::handle_mds_map"),
  MatchResumedPrep(
      "A look-up of bounds applies only to the exporter instance whose prep started it: a restarted exporter numbers its attempts anew.",
      "handle_export_prep"),
  IgnoreExpireOfReplica(
      "An expire for a tree that this rank neither owns nor imports is ignored: the owner gets one, too.",
      "MDCache::handle_cache_expire"),
  AcceptStopping(
      "A restarted rank may be stopped again before the other ranks have seen it active.",
      "MDSRankDispatcher::handle_mds_map"),
  ReleaseSessions(
      "An acknowledged import that is reversed unmarks its sessions: it becomes ABORTING only afterwards.",
      "import_reverse"),
  SettleAlone(
      "A rank that is alone after its replay keeps its ambiguous imports: no other rank could own them.",
      "MDSRank::replay_done"),
  IgnoreExpireOfStranger(
      "An expire from a rank that is not in the replica map is ignored: the previous owner has handled it.",
      "MDCache::handle_cache_expire"),
  ResumeAfterCancel(
      "The export queue is also checked when the last bystander acknowledges a cancelled export.",
      "export_cancel_finish"),
  ResumeAfterResize(
      "The export queue is also checked when the size limit of exports changes.",
      "handle_conf_change"),
  LimitFreezeTimeout(
      "A freeze that makes no progress while a request waits for it becomes stale eventually, whatever the timeout.",
      "find_stale_export_freeze"),
  ResendFlush(
      "When a client reconnects after a broken connection, a pending flush is requested again.",
      "ms_handle_accept"),
  AwaitImportedSessions(
      "A stopping rank closes no session while it has an import, or while one still marks a session.",
      "Server::terminate_sessions"),
  SpareForcedSessions(
      "A client is not evicted for a session that only an import has opened: it may never have learned of it.",
      "Server::reconnect_tick"),
  MatchCapExport(
      "A client does not accept a cap of a rank instance that is gone: the message is late.",
      "Migrator::finish_export_inode_caps"),
  MatchCapImport(
      "A client drops a migrated cap only if the rank instance matches, too: caps of two instances may have the same number. A cap that it has only reconnected is still the old one.",
      "Migrator::finish_import_inode_caps"),
  IgnoreLateCapsAck(
      "A rank that has become the authority ignores a late acknowledgement of the caps that it sent as a replica.",
      "handle_export_caps_ack"),
  OpenRejoinSessions(
      "An active rank, too, opens the sessions of clients whose caps arrive with a rejoin, and answers when they are durable.",
      "MDCache::handle_cache_rejoin_weak"),
  AwaitInstance(
      "A client that learns of a cap at an instance that it has not reconnected to waits until it has.",
      "Migrator::finish_export_inode_caps"),
  OpenSessionsAgain(
      "A rank that answers rejoins a second time also opens the sessions of caps that have arrived since the first time.",
      "MDCache::process_imported_caps"),
  ForgetRejoinedCaps(
      "The caps that arrived with the rejoin of a rank are dropped when it fails: its next rejoin lists them again.",
      "MDCache::handle_mds_failure"),
  HoldRejoins(
      "A delayed rejoin is sent only when all recovering ranks are in rejoin again.",
      "MDCache::maybe_send_pending_rejoins"),
  EndRequestsOfStopped(
      "When an exporter stops, the requests of its exports end at other ranks: the message that ends them may be lost.",
      "handle_mds_failure_or_stop"),
  HoldStarting(
      "A starting rank becomes active only when no rank has failed or recovers.",
      "MDSMonitor::prepare_beacon"),
  CountSentRejoins(
      "A rank that sends rejoins after another failure allows for trees that are still ambiguous and whose exporter got its rejoin before.",
      "MDCache::rejoin_send_rejoins"),
  IgnoreExpireOfDown(
      "An expire of a rank that is down is dropped, like any other message.",
      "MDSRank::is_stale_message"),
  OpenWhenUp(
      "A client that learns of a cap at a rank that is down opens its session when the rank is up again.",
      "Client::handle_cap_export"),
  CloseForcedSessions(
      "An import that is reversed closes the sessions that it has opened: their clients never learn of them.",
      "Server::find_idle_sessions"),
  AwaitCancel(
      "An importer that cannot find the directory to import waits for the cancel: its path was locked until the exporter gave up.",
      "handle_export_discover"),
  EvictUnresponsive(
      "A client that does not answer the revocation of a cap is evicted in time: mds_cap_revoke_eviction_timeout is set.",
      "Server::evict_cap_revoke_non_responders"),
  PassThroughActive(
      "A rank that finds itself stopping, and has skipped the map in which it was active, becomes active first.",
      "MDSRankDispatcher::handle_mds_map"),
  ReplaceStaleCap(
      "A client whose auth cap moves to a rank from which it has a cap makes that its auth cap, and replaces it if its number differs.",
      "Client::handle_cap_export"),
  AnswerWhenActive(
      "A rank that becomes active answers the rejoins that it has put off.",
      "MDSRank::active_start"),
  FlushUnconnected(
      "The flush before an export also waits for a client that has yet to connect and learn of an import.",
      "Server::flush_client_sessions"),
  DeferClose(
      "A request to close a session that an import marks is kept until the last mark is removed.",
      "Server::handle_client_session"),
  KillBlacklisted(
      "The session of a blacklisted client that an import marks is killed when the last mark is removed.",
      "Server::apply_blacklist"),
  IgnoreLateSnapUpdate(
      "The news of a snapshot leaves an inode with the auth bit alone: the snapshot has come with the tree, or the import will be cancelled.",
      "MDCache::handle_snap_update"),
  MatchDecline(
      "A resumed discover is not declined to a later instance of the exporter than the one that sent it.",
      "handle_export_discover");

  private final String sentence;
  private final String ceph;

  Repair(String sentence, String ceph) {
    this.sentence = sentence;
    this.ceph = ceph;
  }

  /// What it changes, as a sentence.
  public String sentence() {
    return sentence;
  }

  /// The function of the seed that it changes.
  public String ceph() {
    return ceph;
  }
}
