package tern.kernel;

import tern.kernel.session.Client;

/// An action of the protocol with its parameters. There is one record for each disjunct of the
/// spec's `Next`, in the same order. In the records, `r` is the rank that the event concerns, `p`
/// its peer, `c` a client, and `d` and `x` are dirfrags.
///
/// TLA+: the action of the same name. Ceph: the function that each record names.
public sealed interface Event {
  /// An event that happens at one rank.
  sealed interface AtRank extends Event {
    /// Returns the rank at which the event happens.
    Rank r();
  }

  /// An event that consumes the first message in the channel from one rank to another.
  sealed interface Delivery extends AtRank {
    /// Returns the rank that sent the message.
    Rank p();
  }

  /// An event that runs the first continuation ([Context]) in a rank's queue.
  sealed interface RunsContext extends AtRank {}

  /// An event in which a rank's oldest pending journal entry becomes durable, or its oldest sync of
  /// the journal ends.
  sealed interface Completes extends AtRank {}

  /// An event in which a rank consumes the first message from a client.
  sealed interface Hearing extends AtRank {
    /// Returns the client that sent the message.
    Client c();
  }

  /// An event that happens at one client.
  sealed interface AtClient extends Event {
    /// Returns the client at which the event happens.
    Client c();
  }

  /// An event in which a client consumes the first message from a rank.
  sealed interface Listening extends AtClient {
    /// Returns the rank that sent the message.
    Rank r();
  }

  /// An event in which a rank receives an MDS map from the monitor.
  sealed interface Seeing extends AtRank {
    /// Returns which of its pending MDS maps the rank receives, counted from 1. The rank skips the
    /// earlier ones.
    int k();
  }

  /// An event that happens at the monitor.
  sealed interface AtMonitor extends Event {}

  /// An event that is part of the failure of a rank. A failure consists of two events, in either
  /// order: the daemon halts, and the monitor marks the rank as failed. A failure need never begin,
  /// but once one of the two has happened, the other must follow eventually. TLA+: `Failing`.
  sealed interface Failing extends Event {
    /// Returns the rank that fails.
    Rank r();
  }

  /// An optional event caused by the environment, such as a client request or a decision of the
  /// balancer. No fairness applies to it, so it may never happen. TLA+: `Environment`.
  sealed interface Environment extends Event {}

  /// An export tries again to acquire its locks, after a wait. Ceph:
  /// `Migrator::dispatch_export_dir`.
  record DispatchExportDir(Rank r) implements RunsContext {}

  /// A rank receives an exporter's request for auth pins. Ceph: `Server::handle_slave_auth_pin`.
  record HandleExportAuthPin(Rank r, Rank p) implements Delivery {}

  /// An exporter receives the reply to its request for auth pins at another rank. Ceph:
  /// `Server::handle_slave_auth_pin_ack`.
  record HandleExportAuthPinAck(Rank r, Rank p) implements Delivery {}

  /// A rank learns that an exporter no longer needs the auth pins that this rank granted it, and
  /// drops them. Ceph: `Server::handle_slave_request`.
  record HandleExportRequestFinish(Rank r, Rank p) implements Delivery {}

  /// The importer receives the first message of a migration, and looks up the subtree's inode.
  /// Ceph: `Migrator::handle_export_discover`.
  record HandleExportDiscover(Rank r, Rank p) implements Delivery {}

  /// The importer continues its look-up of the subtree's inode. Ceph:
  /// `Migrator::handle_export_discover`.
  record ResumeExportDiscover(Rank r) implements RunsContext {}

  /// The exporter receives the importer's first reply: the importer has either cached the subtree's
  /// inode or declined the import. Ceph: `Migrator::handle_export_discover_ack`.
  record HandleExportDiscoverAck(Rank r, Rank p) implements Delivery {}

  /// The exporter continues once the last auth pin is gone and the subtree is frozen. Ceph:
  /// `Migrator::export_frozen`.
  record ExportFrozen(Rank r) implements RunsContext {}

  /// The exporter continues after a flush of client sessions: every client with caps in the subtree
  /// has confirmed that it has received the exporter's earlier messages. Ceph:
  /// `Migrator::export_sessions_flushed`.
  record ExportSessionsFlushed(Rank r, Dir d) implements AtRank {}

  /// The importer receives replicas of the dirfrags between the subtree's root and its bounds
  /// (nested subtree roots). Ceph: `Migrator::handle_export_prep`.
  record HandleExportPrep(Rank r, Rank p) implements Delivery {}

  /// The importer resumes preparing for an import, now that it has cached the subtree's bounds
  /// (nested subtree roots). Ceph: `Migrator::handle_export_prep`.
  record ResumeExportPrep(Rank r) implements RunsContext {}

  /// The exporter learns that the importer is ready, or has given up. Ceph:
  /// `Migrator::handle_export_prep_ack`.
  record HandleExportPrepAck(Rank r, Rank p) implements Delivery {}

  /// A bystander learns that the authority of a subtree changes. Ceph:
  /// `Migrator::handle_export_notify`.
  record HandleExportNotify(Rank r, Rank p) implements Delivery {}

  /// A rank receives a bystander's acknowledgement of a notification. Ceph:
  /// `Migrator::handle_export_notify_ack`.
  record HandleExportNotifyAck(Rank r, Rank p) implements Delivery {}

  /// The exporter sends the subtree, once its journal is flushed and it has warned all bystanders
  /// (the other ranks that hold a replica). Ceph: `Migrator::export_go_synced`.
  record ExportGoSynced(Rank r) implements Completes {}

  /// The importer receives the subtree's data. Ceph: `Migrator::handle_export_dir`.
  record HandleExportDir(Rank r, Rank p) implements Delivery {}

  /// The importer processes subtree data that it had put off until a client connected. Ceph:
  /// `C_MDS_RetryMessage`.
  record RetryExportDir(Rank r) implements RunsContext {}

  /// The importer's journal entry for the start of an import becomes durable. Ceph:
  /// `Migrator::import_logged_start`.
  record ImportLoggedStart(Rank r) implements Completes {}

  /// The exporter learns that the importer has journalled the subtree. Ceph:
  /// `Migrator::handle_export_ack`.
  record HandleExportAck(Rank r, Rank p) implements Delivery {}

  /// The exporter's journal entry for the export becomes durable, which commits the migration.
  /// Ceph: `Migrator::export_logged_finish`.
  record ExportLoggedFinish(Rank r) implements Completes {}

  /// The importer learns that the exporter has committed the migration. Ceph:
  /// `Migrator::handle_export_finish`.
  record HandleExportFinish(Rank r, Rank p) implements Delivery {}

  /// A journal entry without a callback becomes durable. The entry records either the end of an
  /// import or the rank's subtree map. Ceph: `MDLog::submit_entry`.
  record JournalSafe(Rank r) implements Completes {}

  /// The exporter cancels an export whose freeze makes no progress and blocks other work. Ceph:
  /// `Migrator::find_stale_export_freeze`.
  record FindStaleExportFreeze(Rank r, Dir d) implements AtRank {}

  /// The importer learns that the exporter has cancelled the export. Ceph:
  /// `Migrator::handle_export_cancel`.
  record HandleExportCancel(Rank r, Rank p) implements Delivery {}

  /// A rank receives a request for replicas. Ceph: `MDCache::handle_discover`.
  record HandleDiscover(Rank r, Rank p) implements Delivery {}

  /// A rank tries again to answer another rank's request for replicas, which had to wait. Ceph:
  /// `C_MDS_RetryMessage`.
  record RetryDiscover(Rank r) implements RunsContext {}

  /// A rank receives the replicas that it requested, or a hint at which rank to ask. Ceph:
  /// `MDCache::handle_discover_reply`.
  record HandleDiscoverReply(Rank r, Rank p) implements Delivery {}

  /// A rank sends a request for replicas that it had put off while a dirfrag's authority was
  /// ambiguous. Ceph: `C_MDC_RetryDiscoverPath2`.
  record RetryDiscoverPath(Rank r) implements RunsContext {}

  /// The wait of a look-up that belongs to no migration is over. Ceph: `C_MDS_RetryRequest`.
  record EndLookUp(Rank r) implements RunsContext {}

  /// A rank receives a replica of a new directory's inode. Ceph: `MDCache::handle_dentry_link`.
  record HandleDentryLink(Rank r, Rank p) implements Delivery {}

  /// A rank learns that another rank has dropped a replica. Ceph: `MDCache::handle_cache_expire`.
  record HandleCacheExpire(Rank r, Rank p) implements Delivery {}

  /// A rank learns that another rank has made a snapshot. Ceph: `MDCache::handle_snap_update`.
  record HandleSnapUpdate(Rank r, Rank p) implements Delivery {}

  /// A rank receives a request for an auth pin, on behalf of a client request at another rank.
  /// Ceph: `Server::handle_slave_auth_pin`.
  record HandleSlaveAuthPin(Rank r, Rank p) implements Delivery {}

  /// A rank retries another rank's request for an auth pin, after the subtree has unfrozen. Ceph:
  /// `C_MDS_RetryRequest`.
  record RetrySlaveAuthPin(Rank r) implements RunsContext {}

  /// A client request that kept its auth pin continues, after the subtree that blocked it has
  /// unfrozen. Ceph: `C_MDS_RetryRequest`.
  record RetryRequest(Rank r) implements RunsContext {}

  /// A client request receives the reply to its request for an auth pin at another rank. Ceph:
  /// `Server::handle_slave_auth_pin_ack`.
  record HandleSlaveAuthPinAck(Rank r, Rank p) implements Delivery {}

  /// A rank receives a resolve message, which lists the sender's subtrees and ambiguous imports.
  /// Ceph: `MDCache::handle_resolve`.
  record HandleResolve(Rank r, Rank p) implements Delivery {}

  /// Rank 0 receives a request for the snapshot table. Ceph: `SnapServer::handle_query`.
  record HandleTableQuery(Rank r, Rank p) implements Delivery {}

  /// A rank receives the snapshot table from rank 0. Ceph: `SnapClient::handle_query_result`.
  record HandleTableQueryReply(Rank r, Rank p) implements Delivery {}

  /// A rank receives a recovering rank's question about the authority of a file. Ceph:
  /// `MDCache::handle_open_ino`.
  record HandleOpenIno(Rank r, Rank p) implements Delivery {}

  /// A recovering rank learns whether the sender is the authority of a file. Ceph:
  /// `MDCache::handle_open_ino_reply`.
  record HandleOpenInoReply(Rank r, Rank p) implements Delivery {}

  /// A rank receives a rejoin message, which lists the replicas that the sender holds. Ceph:
  /// `MDCache::handle_cache_rejoin`.
  record HandleCacheRejoin(Rank r, Rank p) implements Delivery {}

  /// A rank receives an authority's acknowledgement of its rejoin message. Ceph:
  /// `MDCache::handle_cache_rejoin_ack`.
  record HandleCacheRejoinAck(Rank r, Rank p) implements Delivery {}

  /// A rank drops a stale message: the sender is down, the receiver has stopped, or one of them has
  /// a new incarnation. Ceph: `MDSRank::is_stale_message`.
  record DropStale(Rank r, Rank p) implements Delivery {}

  /// A rank receives the `k`-th of its pending MDS maps, and skips the earlier ones. Ceph:
  /// `MDSRank::handle_mds_map`.
  record HandleMdsMap(Rank r, int k) implements Seeing {}

  /// A new incarnation of a rank starts with the `k`-th of its pending MDS maps. Ceph:
  /// `MDSRank::boot_start`.
  record BootStart(Rank r, int k) implements Seeing {}

  /// A stopping rank queues exports of all its subtrees. Ceph: `MDCache::shutdown_pass`.
  record ShutdownExport(Rank r) implements AtRank {}

  /// A stopping rank drops an unused replica of a subtree root. Ceph: `MDCache::shutdown_pass`.
  record ShutdownTrimDirfrag(Rank r, Dir d) implements AtRank {}

  /// A stopping rank drops an unused replica of an inode. Ceph: `MDCache::shutdown_pass`.
  record ShutdownTrimInode(Rank r, Dir d) implements AtRank {}

  /// A stopping rank exports an empty subtree to the rank that owns the subtree's parent dirfrag.
  /// Ceph: `MDCache::shutdown_pass`.
  record ShutdownTrimEmptyImport(Rank r, Dir d) implements AtRank {}

  /// A stopping rank that has no subtree left closes all client sessions. Ceph:
  /// `MDCache::shutdown_pass`.
  record ShutdownSessions(Rank r) implements AtRank {}

  /// A stopping rank whose cache is empty asks the monitor to mark it as stopped. Ceph:
  /// `MDCache::shutdown_pass`.
  record ShutdownPass(Rank r) implements AtRank {}

  /// The monitor marks a rank as stopped. Ceph: `MDSMonitor`.
  record PublishStopped(Rank r) implements AtMonitor {}

  /// The monitor assigns a failed rank to a standby daemon. Ceph: `MDSMonitor`.
  record PublishReplay(Rank r) implements AtMonitor {}

  /// The monitor moves a recovering or starting rank to the state that the rank asked for. Ceph:
  /// `MDSMonitor`.
  record PublishWanted(Rank r) implements AtMonitor {}

  /// The monitor allows rank `r` to export to rank `p`. Ceph: `MDSMonitor`.
  record PublishTarget(Rank r, Rank p) implements AtMonitor {}

  /// A client request ends and drops its auth pin. Ceph: `CDir::auth_unpin`.
  record AuthUnpin(Rank r, Dir d) implements AtRank {}

  /// A client request ends and drops its lock. Ceph: `Locker::drop_locks`.
  record ReleaseLock(Rank r, Dir d) implements AtRank {}

  /// The dentry of a new directory is committed, so that the directory can be exported. Ceph:
  /// `CDir::WAIT_CREATED`.
  record DirCommitted(Rank r, Dir d) implements AtRank {}

  /// A rank receives the answer of rank `p` that a scatter lock of the inode of `d` needs. Ceph:
  /// `Locker::handle_file_lock`.
  record ScatterAcked(Rank r, Dir d, Rank p) implements AtRank {}

  /// A rank receives a client's request to open or close its session, or its acknowledgement of a
  /// flush. Ceph: `Server::handle_client_session`.
  record HandleClientSession(Rank r, Client c) implements Hearing {}

  /// A rank that has become active retries a client's request to open or close its session. Ceph:
  /// `C_MDS_RetryMessage`.
  record RetryClientSession(Rank r) implements RunsContext {}

  /// A rank accepts a new connection from a client. Ceph: `MDSDaemon::ms_handle_accept`.
  record HandleAccept(Rank r, Client c) implements Hearing {}

  /// A rank marks a session as stale because the client's lease has expired. Ceph:
  /// `Server::find_idle_sessions`.
  record FindIdleSessions(Rank r, Client c) implements AtRank {}

  /// A rank ends a stale session, and evicts its client. Ceph: `Server::kill_session`.
  record KillSession(Rank r, Client c) implements AtRank {}

  /// A rank learns that a client is blacklisted. Ceph: `Server::apply_blacklist`.
  record ApplyBlacklist(Rank r, Client c) implements AtRank {}

  /// The journal entry that opens or ends a session becomes durable. Ceph:
  /// `Server::_session_logged`.
  record SessionLogged(Rank r) implements Completes {}

  /// A rank has issued caps to clients on its replica of a file. It receives a request to hand
  /// these caps over to the file's authority. Ceph: `Migrator::handle_gather_caps`.
  record HandleGatherCaps(Rank r, Rank p) implements Delivery {}

  /// The authority receives the caps that another rank had issued on a replica. Ceph:
  /// `Migrator::handle_export_caps`.
  record HandleExportCaps(Rank r, Rank p) implements Delivery {}

  /// A file's authority finishes journalling the sessions that it opens for some clients. It needs
  /// these sessions because a rank with a replica of the file has handed over the clients' caps.
  /// Ceph: `Migrator::logged_import_caps`.
  record LoggedImportCaps(Rank r) implements Completes {}

  /// A journal entry becomes durable during a recovery. The entry opens sessions for clients whose
  /// caps arrived in other ranks' rejoin messages. Ceph: `MDCache::rejoin_open_sessions_finish`.
  record RejoinOpenSessionsFinish(Rank r) implements Completes {}

  /// A rank that has handed caps over to a file's authority receives the reply. The reply lists the
  /// clients that the authority could not notify. Ceph: `Migrator::handle_export_caps_ack`.
  record HandleExportCapsAck(Rank r, Rank p) implements Delivery {}

  /// A rank receives a client's release of a cap. Ceph: `Locker::_do_cap_release`.
  record HandleCapRelease(Rank r, Client c) implements Hearing {}

  /// A rank retries a client's release of a cap, after the subtree has unfrozen or the rank has
  /// become active. Ceph: `C_Locker_RetryCapRelease`.
  record RetryCapRelease(Rank r) implements RunsContext {}

  /// A rank that has restarted receives a client's reconnect message. Ceph:
  /// `Server::handle_client_reconnect`.
  record HandleClientReconnect(Rank r, Client c) implements Hearing {}

  /// A recovering rank stops waiting for a client to reconnect. Ceph: `Server::reconnect_tick`.
  record ReconnectTick(Rank r, Client c) implements Hearing {}

  /// A client receives a message about its session. Ceph: `Client::handle_client_session`.
  record ClientHandleSession(Client c, Rank r) implements Listening {}

  /// A client receives a message about a cap. Ceph: `Client::handle_caps`.
  record ClientHandleCaps(Client c, Rank r) implements Listening {}

  /// A client learns that a rank has a new incarnation, and reconnects. Ceph:
  /// `Client::send_reconnect`.
  record ClientReconnect(Client c, Rank r) implements Listening {}

  /// A message to a client that has disappeared is lost. Ceph: `Messenger`.
  record DropCall(Client c, Rank r) implements Listening {}

  /// A client learns that a rank has stopped, and closes its session with that rank. Ceph:
  /// `Client::handle_mds_map`.
  record ClientHandleMdsMap(Client c, Rank r) implements AtClient {}

  /// The balancer asks rank `r` to export subtree `d` to rank `p`. Ceph: `Migrator::export_dir`.
  record ExportDir(Rank r, Dir d, Rank p) implements AtRank, Environment {}

  /// The balancer adds an export to a rank's export queue. Ceph: `Migrator::export_dir_nicely`.
  record ExportDirNicely(Rank r, Dir d, Rank p) implements AtRank, Environment {}

  /// A rank discards its queued exports. Ceph: `Migrator::clear_export_queue`.
  record ClearExportQueue(Rank r) implements AtRank, Environment {}

  /// The administrator sets the size limit of an export to `n`. Ceph:
  /// `Migrator::handle_conf_change`.
  record HandleConfChange(Rank r, int n) implements AtRank, Environment {}

  /// A client request takes an auth pin in a dirfrag. Ceph: `CDir::auth_pin`.
  record AuthPin(Rank r, Dir d) implements AtRank, Environment {}

  /// A client request starts and needs two auth pins. It takes one on dirfrag `d`, and asks another
  /// rank for one on dirfrag `x`. Ceph: `Locker::acquire_locks`.
  record BeginRequest(Rank r, Dir d, Dir x) implements AtRank, Environment {}

  /// A client request starts to wait for the frozen dirfrag `x`. While it waits, it keeps its auth
  /// pin on dirfrag `d`. Ceph: `Server::validate_dentry_dir`.
  record WaitWithPin(Rank r, Dir d, Dir x) implements AtRank, Environment {}

  /// A dirfrag becomes empty, because clients delete all its entries. Ceph: `CDir::unlink_inode`.
  record EmptyDir(Rank r, Dir d) implements AtRank, Environment {}

  /// A client request takes a lock that a migration would need. Ceph: `Locker::acquire_locks`.
  record TakeLock(Rank r, Dir d) implements AtRank, Environment {}

  /// A rank becomes read-only because the object store refused a write. Ceph:
  /// `MDCache::force_readonly`.
  record ForceReadonly(Rank r) implements AtRank, Environment {}

  /// A request from another rank starts to wait for a subtree that is freezing. Ceph:
  /// `Migrator::export_freeze_inc_num_waiters`.
  record RemoteWaiter(Rank r, Dir d) implements AtRank, Environment {}

  /// A rank drops an unused replica of a subtree root. Ceph: `MDCache::trim`.
  record TrimDirfrag(Rank r, Dir d) implements AtRank, Environment {}

  /// A rank drops an unused replica of an inode. Ceph: `MDCache::trim`.
  record TrimInode(Rank r, Dir d) implements AtRank, Environment {}

  /// A rank exports an empty subtree to the rank that owns the subtree's parent dirfrag. Ceph:
  /// `MDCache::trim`, `Migrator::export_empty_import`.
  record TrimEmptyImport(Rank r, Dir d) implements AtRank, Environment {}

  /// The last bystander's acknowledgement ends an export, and the exporter drops its unused
  /// replicas before it does anything else. Ceph: `Migrator::export_finish`, `MDCache::trim`.
  record HandleExportNotifyAckAndTrim(Rank r, Rank p) implements Delivery, Environment {}

  /// A recovering exporter's resolve reverses an import, and the importer drops its unused replicas
  /// before it notifies the bystanders. Ceph: `Migrator::import_reverse`, `MDCache::trim`.
  record HandleResolveAndTrim(Rank r, Rank p) implements Delivery, Environment {}

  /// The `k`-th pending MDS map reverses an import or ends an export, and the rank drops its unused
  /// replicas before the rest of the step. Ceph: `Migrator::import_reverse`,
  /// `Migrator::export_finish`, `MDCache::trim`.
  record HandleMdsMapAndTrim(Rank r, int k) implements Seeing, Environment {}

  /// A rank starts a journal segment by writing its subtree map. Ceph: `MDLog::start_segment`.
  record StartSegment(Rank r) implements AtRank, Environment {}

  /// The monitor tells a rank to stop. Ceph: `MDSMonitor`.
  record PublishStopping(Rank r) implements AtMonitor, Environment {}

  /// The monitor starts a rank that had stopped. Ceph: `MDSMonitor`.
  record PublishStarting(Rank r) implements AtMonitor, Environment {}

  /// The monitor publishes an MDS map in which only the epoch changes. Ceph: `MDSMonitor`.
  record PublishEpoch() implements AtMonitor, Environment {}

  /// Rank `p` ceases to be an export target of rank `r`. Ceph: `MDSRank::update_targets`.
  record DropTarget(Rank r, Rank p) implements AtMonitor, Environment {}

  /// A client opens a session on its own initiative. Ceph: `Client::_open_mds_session`.
  record ClientConnect(Client c, Rank r) implements AtClient, Environment {}

  /// A client drops the file in `d` from its cache, and releases its caps on it unasked. Ceph:
  /// `Client::remove_all_caps`.
  record ClientReleaseCap(Client c, Dir d) implements AtClient, Environment {}

  /// A client's release of a cap waits in its queue, so its later messages to the rank overtake the
  /// release. Ceph: `__ceph_queue_cap_release`, in Linux's client.
  record DelayCapRelease(Rank r, Client c) implements Hearing, Environment {}

  /// A client disappears without closing its sessions.
  record ClientGone(Client c) implements AtClient, Environment {}

  /// A client asks to close all its sessions. Ceph: `Client::_close_sessions`.
  record ClientUnmount(Client c) implements AtClient, Environment {}

  /// A client is blacklisted, which bars it from the cluster. Ceph: `MDSRank::evict_client`.
  record BlacklistClient(Client c) implements AtClient, Environment {}

  /// A client's connection is reset, and the rank's request to flush the session is lost. Ceph:
  /// `ms_handle_reset`.
  record ResetSession(Client c, Rank r) implements Listening, Environment {}

  /// The authority of a directory with a quota asks each rank with a replica to hand over its caps
  /// on that directory. This happens when the quota is set, and at every change below the
  /// directory. Ceph: `MDCache::broadcast_quota_to_client`.
  record GatherCaps(Rank r, Dir d) implements AtRank, Environment {}

  /// A recovered rank grants or revokes permissions of the caps that clients have reconnected.
  /// Ceph: `MDCache::reissue_all_caps`.
  record ReissueCaps(Rank r) implements AtRank, Environment {}

  /// A rank announces a new, durable snapshot of a directory to all other ranks. Ceph:
  /// `MDCache::send_snap_update`.
  record SendSnapUpdate(Rank r, Dir d) implements AtRank, Environment {}

  /// A scatter lock of the inode of `d` needs an answer from rank `p` before an export can take it.
  /// If `p` is `r`, the lock waits for the rank's own clients or journal. Ceph:
  /// `Locker::scatter_mix`.
  record ScatterLock(Rank r, Dir d, Rank p) implements AtRank, Environment {}

  /// A client request needs an inode that the rank has not cached. Ceph: `MDCache::path_traverse`.
  record LookUpInode(Rank r, Dir d) implements AtRank, Environment {}

  /// A client request, or a rank that has just started, needs a dirfrag that the rank has not
  /// cached. Ceph: `MDCache::open_remote_dirfrag`.
  record LookUpDirfrag(Rank r, Dir d) implements AtRank, Environment {}

  /// A rank sends the inode of the new directory `d` to rank `p`. Ceph:
  /// `MDCache::send_dentry_link`.
  record SendDentryLink(Rank r, Dir d, Rank p) implements AtRank, Environment {}

  /// An export pin to the owner of `d` makes it a subtree of its own. Ceph:
  /// `MDBalancer::handle_export_pins`.
  record PinSubtree(Rank r, Dir d) implements AtRank, Environment {}

  /// The subtree `d` may merge again, because its export pin has been removed. Ceph:
  /// `MDBalancer::handle_export_pins`.
  record UnpinSubtree(Rank r, Dir d) implements AtRank, Environment {}

  /// A rank of Reef gets a later OSD map, and kills the sessions of blacklisted clients. Ceph:
  /// `MDSRank::handle_osd_map`.
  record HandleOsdMap(Rank r) implements AtRank, Environment {}

  /// A client of Reef stops waiting for its sessions to close. Ceph: `Client::_close_sessions`.
  record UnmountTimeout(Client c) implements AtClient, Environment {}

  /// A rank's daemon crashes and loses everything that is not in its journal. Ceph:
  /// `MDSDaemon::respawn`.
  record Halt(Rank r) implements AtRank, Failing {}

  /// The monitor marks a rank as failed. Ceph: `MDSMonitor`.
  record PublishFailed(Rank r) implements AtMonitor, Failing {}

  /// The oldest pending journal entry of a crashed rank turns out to be durable. Ceph: `MDLog`.
  record SurviveJournal(Rank r) implements AtRank, Failing {}

  /// A rank processes a message that it had put off while it was laggy (out of touch with the
  /// monitor). Ceph: `MDSRank::_advance_queues`.
  record AdvanceQueues(Rank r, Rank p) implements Delivery {}

  /// The importer cannot find the directory that it is asked to import, because the directory has
  /// been renamed. The exporter cancelled the export before the rename, but its cancel message is
  /// still in flight. Ceph: `Migrator::handle_export_discover`.
  record FailExportDiscover(Rank r, Rank p) implements Delivery {}

  /// The exporter receives the importer's late acknowledgement for an export that has been
  /// cancelled. The subtree's root dirfrag has been split in the meantime, and so no longer exists.
  /// Ceph: `MDCache::dispatch_fragment_dir`.
  record HandleAckAfterSplit(Rank r, Rank p) implements Delivery {}
}
