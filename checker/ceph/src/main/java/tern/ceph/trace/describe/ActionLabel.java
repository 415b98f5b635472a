package tern.ceph.trace.describe;

import java.util.Optional;
import tern.kernel.Event;

/// The texts that describe an action to a user. In a label or a plain sentence, a placeholder such
/// as `{r}` stands for the value of the action's parameter `r`. The parameters are `r`, the acting
/// rank; `p`, its peer; `d` and `x`, directories; `c`, a client; and `n`, a number.
///
/// Each case of [#of] gives the label, then the reason and, optionally, the plain sentence. The
/// plain sentences say *server* for a rank, *handover* for a migration and *copy* for a replica.
///
/// No switch here has a `default`, so a new action does not compile until it has a label.
///
/// @param label the action in a few everyday words
/// @param usual the explanation of a step that proceeds
/// @param refusal the explanation of a step that sends or receives a refusal or a cancellation
record ActionLabel(String label, Explanation usual, Explanation refusal) {
  /// The explanation of a step.
  ///
  /// @param reason a sentence that says what happens and why
  /// @param plain a simpler sentence without Ceph's terms, if there is one
  record Explanation(String reason, Optional<String> plain) {}

  Explanation explanation(Actions.Course course) {
    return course == Actions.Course.REFUSES ? refusal : usual;
  }

  /// Returns the texts for the action of an event. The event's parameters are ignored.
  static ActionLabel of(Event event) {
    return switch (event) {
      case Event.DispatchExportDir _ ->
          action(
                  "Continue the handover",
                  "The export resumes after a wait. Once it holds its locks, it asks the importer.")
              .whenRefused(
                  "The export resumes after a wait, finds that it cannot proceed, and is cancelled.");
      case Event.HandleExportAuthPin _ ->
          action(
                  "Answer a request for pins",
                  "Another rank's export needs auth pins here. The rank grants them if it can do so without waiting.")
              .whenRefused(
                  "Another rank's export needs auth pins here. The rank cannot grant them now, and refuses.");
      case Event.HandleExportAuthPinAck _ ->
          action(
                  "Read the answer about pins",
                  "A rank has answered the export's request for auth pins. The export continues after the last answer.")
              .whenRefused(
                  "A rank has refused the auth pins that the export needs. The export is cancelled after the last answer.");
      case Event.HandleExportRequestFinish _ ->
          action(
              "Drop the pins of {p}",
              "Another rank's export has released its locks, so this rank drops the auth pins that it had granted.");
      case Event.HandleExportDiscover _ ->
          action(
                  "Consider the offer",
                  "The importer is offered a subtree. It records the import and looks up the directory's inode.",
                  "{r} answers as soon as it knows where the directory is.")
              .whenRefused(
                  "The importer is offered a subtree, cannot take it now, and declines.",
                  "{r} cannot take anything now. It says no and keeps no note of it.");
      case Event.ResumeExportDiscover _ ->
          action(
                  "Answer the question",
                  "The importer continues to look up the directory's inode, and answers once it has found it.",
                  "{r} has looked up the path, and answers if it has found the directory.")
              .whenRefused(
                  "The importer continues to look up the inode, but no longer accepts imports, and declines.",
                  "{r} can no longer take the directory, and says no.");
      case Event.HandleExportDiscoverAck _ ->
          action(
                  "Read the answer",
                  "The importer has found the directory. The exporter releases its locks, so that the subtree can freeze.",
                  "If {r} is still waiting for this yes, it drops the pin that it kept for it, and the freeze can go on.")
              .whenRefused(
                  "The importer has declined. The exporter unfreezes the subtree and drops the export.",
                  "If {r} is still waiting for this answer, it gives up.");
      case Event.ExportFrozen _ ->
          action(
                  "Announce the freeze",
                  "The subtree is frozen. The exporter takes its locks and sends the importer the paths to the bounds.",
                  "No request is using the directory any more. {r} tells the other server to get ready.")
              .whenRefused(
                  "The subtree is frozen, but a lock that the export needs is held, so the export is cancelled.",
                  "A request holds a lock that {r} needs, so {r} gives up.");
      case Event.ExportSessionsFlushed _ ->
          action(
              "Clients confirm the flush of {d}",
              "The clients with caps in the subtree have acknowledged the session flush.",
              "The clients have confirmed that they have all messages from {r}.");
      case Event.HandleExportPrep _ ->
          action(
                  "Get ready",
                  "The exporter has frozen the subtree. The importer adds a replica of its root and opens its bounds.",
                  "{r} prepares a place for the directory.")
              .whenRefused(
                  "The exporter has frozen the subtree, but the importer cannot take it now, and declines.",
                  "{r} cannot take the directory now, and says no.");
      case Event.ResumeExportPrep _ ->
          action(
                  "Continue getting ready",
                  "Replicas of missing bounds have arrived. The importer checks again whether all bounds are open.")
              .whenRefused(
                  "Replicas of missing bounds have arrived, but the importer cannot take the subtree now, and declines.");
      case Event.HandleExportPrepAck _ ->
          action(
                  "Read whether {p} is ready",
                  "The importer is ready. The exporter warns the bystanders, the other ranks that hold a replica.",
                  "{r} warns any other server that has a copy, then saves its earlier changes.")
              .whenRefused(
                  "The importer has declined. The exporter unfreezes the subtree and drops the export.",
                  "{p} has said no, so {r} gives up.");
      case Event.HandleExportNotify _ ->
          action(
              "Note the owner",
              "A bystander records the directory's new or possible authority, and acknowledges if asked to.",
              "{r} notes whom to ask about the directory from now on.");
      case Event.HandleExportNotifyAck _ ->
          action(
              "Note the answer of {p}",
              "A bystander has acknowledged. The migration continues after the last acknowledgement.",
              "{r} goes on once every server with a copy has answered.");
      case Event.ExportGoSynced _ ->
          action(
              "Send the directory",
              "All bystanders are warned and the journal is flushed, so the exporter sends the subtree.",
              "{r} has saved its earlier changes to disk, so a crash cannot undo anything that it sends.");
      case Event.HandleExportDir _ ->
          action(
              "Take the directory",
              "The importer takes the subtree and journals the start of the import.",
              "{r} keeps it frozen, and starts writing “I am taking it” to its journal.");
      case Event.RetryExportDir _ ->
          action(
              "Take the directory now",
              "A client has connected, so the import that was waiting for it continues.");
      case Event.ImportLoggedStart _ ->
          action(
              "Finish writing “I am taking it”",
              "The start of the import is durable, so a crash cannot lose the subtree. The importer acknowledges.",
              "Once this is on disk, {r} remembers it even after a crash, and can say that the directory is safe.");
      case Event.HandleExportAck _ ->
          action(
              "Begin to let go",
              "The import is durable at the importer, so the exporter journals the end of the export.",
              "{r} starts writing “it is gone” to its journal.");
      case Event.ExportLoggedFinish _ ->
          action(
              "Finish writing “it is gone”",
              "The end of the export is durable. The exporter notifies the bystanders and lets the importer finish.",
              "Once this is on disk, the handover is final, and {r} says so.");
      case Event.HandleExportFinish _ ->
          action(
              "Take over",
              "The exporter has finished, so the importer takes over. The exporter's last message ends the import.",
              "{p} has let go. {r} lets clients in, unless other servers must first hear of the move.");
      case Event.JournalSafe _ ->
          action(
              "Finish writing to the journal",
              "A journal entry becomes durable. Nothing was waiting for it.",
              "One more line of the journal reaches the disk.");
      case Event.FindStaleExportFreeze _ ->
          action(
              "Give up handing over {d}",
              "The freeze makes no progress and blocks another rank. The exporter cancels, to avoid a deadlock.",
              "Another server is being held up, so {r} gives up and says “never mind”.");
      case Event.HandleExportCancel _ ->
          action(
              "Forget the handover",
              "The exporter has cancelled, so the importer drops the import.",
              "{r} looks for its note of this handover, to throw it away. It sends no more answers.");
      case Event.HandleDiscover _ ->
          action(
              "Show the path",
              "Another rank asks for a replica. This rank sends it, now or after a wait, or names the authority.",
              "{r} tells {p} how to find the directory.");
      case Event.RetryDiscover _ ->
          action(
              "Show the path now",
              "The subtree is no longer frozen, so the rank retries a request for a replica.");
      case Event.HandleDiscoverReply _ ->
          action(
              "Learn the path",
              "The rank adds the replicas that it asked for and wakes their waiters, or asks another rank.",
              "{r} keeps a copy of the directories along the path.");
      case Event.RetryDiscoverPath _ ->
          action(
              "Ask for the path again",
              "The directory has a single authority again, so the rank asks that authority for the path.");
      case Event.EndLookUp _ ->
          action("End the look-up", "The wait of a look-up that belongs to no migration is over.");
      case Event.HandleDentryLink _ ->
          action(
              "Note the new directory",
              "Another rank has created a directory. This rank adds a replica of its inode.");
      case Event.HandleCacheExpire _ ->
          action(
              "Note the dropped copy",
              "Another rank has dropped its replica. This rank updates its replica map, now or after the export.",
              "The owner keeps a list of who has a copy. {p} has asked to be removed from it.");
      case Event.HandleSnapUpdate _ ->
          action(
              "Note the snapshot",
              "Another rank has made a snapshot. This rank updates its replica of the inode, if it has one.");
      case Event.HandleSlaveAuthPin _ ->
          action(
              "Consider the request for a pin",
              "A request at another rank needs an auth pin here. It gets the pin, or waits for the subtree to unfreeze.",
              "{r} grants the pin, unless the directory is freezing or frozen: then the request waits.");
      case Event.RetrySlaveAuthPin _ ->
          action(
              "Reconsider the request for a pin",
              "The subtree is no longer frozen, so the rank retries another rank's request for an auth pin.",
              "The freeze is over, so the request that was waiting gets another try.");
      case Event.RetryRequest _ ->
          action(
              "Continue the waiting request",
              "The subtree is no longer frozen, so a request that was waiting with an auth pin continues.");
      case Event.HandleSlaveAuthPinAck _ ->
          action(
              "Finish the request",
              "Another rank has granted the auth pin that a request needed. The request ends and drops its own pin.",
              "The request has both its pins. It does its work and ends.");
      case Event.HandleResolve _ ->
          action(
              "Settle who owns what",
              "Another rank lists its subtrees and ambiguous imports. This rank uses the list to settle authority.",
              "{r} compares this with what it believes. If it was taking a directory that {p} still claims, it gives it back.");
      case Event.HandleTableQuery _ ->
          action(
              "Send {p} the snapshot table",
              "Another rank needs the snapshot table for a recovery. The reply follows all earlier messages to that rank.");
      case Event.HandleTableQueryReply _ ->
          action(
              "Take the snapshot table",
              "Rank 0 has sent the snapshot table. This rank may now send its resolves, or leave reconnect.",
              "{r} needed the list of snapshots before it could go on with the recovery.");
      case Event.HandleOpenIno _ ->
          action(
              "Tell {p} who owns the file",
              "A recovering rank looks for a file by inode number. This rank claims it, or names its authority if known.");
      case Event.HandleOpenInoReply _ ->
          action(
              "Read whether the file belongs to {p}",
              "The rank learns a file's authority, or asks the next rank. After the last file, it sends its rejoins.");
      case Event.HandleCacheRejoin _ ->
          action(
              "Note the copies of {p}",
              "Another rank lists the replicas that it holds. This rank adds it to its replica maps.",
              "{r} rebuilds its list of who has a copy.");
      case Event.HandleCacheRejoinAck _ ->
          action(
              "Note the answer of {p}",
              "An authority has recorded this rank's replicas. Recovery ends after the last acknowledgement.",
              "When all have answered, {r} can get back to work.");
      case Event.DropStale _ ->
          action(
              "Throw the message away",
              "The message is dropped: its sender is down, its receiver has stopped, or one of them has restarted.",
              "Its sender or its receiver has crashed or left since it was sent, so nobody reads it.");
      case Event.AdvanceQueues _ ->
          action(
              "Read a message that was put aside",
              "The rank hears from the monitor again, and handles a message that it had deferred while it was laggy.");
      case Event.FailExportDiscover _ ->
          action(
              "Look for a directory that has moved",
              "The exporter has cancelled and the directory's path has since changed, so the importer's look-up fails.");
      case Event.HandleAckAfterSplit _ ->
          action(
              "Look for a directory that was split",
              "An answer arrives for a cancelled export of a dirfrag that has since been split.");
      case Event.HandleMdsMap _ ->
          action(
                  "Read the monitor's news",
                  "The rank reads a new MDS map, handles any ranks that are down, and wakes the waiters for a map.",
                  "Only now does {r} know this. A server acts on the last update that it has read.")
              .whenRefused(
                  "The rank reads a new MDS map in which a rank is down, and cancels the migrations that it still can.",
                  "Only now does {r} know this. A server acts on the last update that it has read.");
      case Event.BootStart _ ->
          action(
              "Start up",
              "A new incarnation of the rank starts. If it replaces a failed one, it replays the journal.",
              "A fresh machine starts as {r}. It knows only what is in the journal.");
      case Event.ShutdownExport _ ->
          action(
              "Start handing everything over",
              "The rank is stopping, so it queues exports of all its subtrees.",
              "{r} has to leave, so it offers what it owns to another server.");
      case Event.ShutdownTrimDirfrag _ ->
          action(
              "Drop the copy of {d}",
              "The rank is stopping, so it drops an unused replica.",
              "{r} has to leave, so it clears its memory.");
      case Event.ShutdownTrimInode _ ->
          action(
              "Drop the copy of {d} and its name",
              "The rank is stopping, so it drops an unused inode.",
              "{r} has to leave, so it clears its memory.");
      case Event.ShutdownTrimEmptyImport _ ->
          action(
              "Return the empty {d}",
              "The rank is stopping, so it returns an empty directory to the authority of its inode.");
      case Event.ShutdownSessions _ ->
          action(
              "Close all sessions",
              "The rank is stopping and has no subtrees left, so it closes its clients' sessions.");
      case Event.ShutdownPass _ ->
          action(
              "Ask to leave",
              "The rank is stopping and holds nothing, so it asks the monitor to mark it stopped.",
              "{r} holds nothing any more, and asks the monitor to let it go.");
      case Event.PublishStopped _ ->
          action(
              "Let {r} go",
              "The monitor marks the rank as stopped, as the rank has asked.",
              "The monitor announces that {r} has left.");
      case Event.PublishReplay _ ->
          action(
              "Replace {r} with a spare machine",
              "The monitor assigns a standby to the failed rank, which enters replay.",
              "The spare gets the name {r} and its journal.");
      case Event.PublishWanted _ ->
          action(
              "Let {r} continue its restart",
              "The monitor moves the rank to the next state of its start-up or recovery, as the rank has asked.",
              "A restart has several stages, and the monitor announces each.");
      case Event.AuthUnpin _ ->
          action(
              "End the request in {d}",
              "A client's request in the directory ends, and drops its auth pin.",
              "The client's change is done, and its pin is gone.");
      case Event.ReleaseLock _ ->
          action(
              "Unlock {d}",
              "A client's request ends, and releases its lock.",
              "The request that held the lock ends.");
      case Event.DirCommitted _ ->
          action("Finish creating {d}", "The directory's entry in its parent reaches the disk.");
      case Event.ScatterAcked _ ->
          action(
              "{p} answers about the lock of {d}",
              "A scatter lock gets an answer that it needs. After the last one, a waiting export continues.");
      case Event.HandleClientSession _ ->
          action(
              "Handle the session message of {c}",
              "The client asks to open or close its session, or acknowledges a session flush.");
      case Event.RetryClientSession _ ->
          action(
              "Handle the session request now",
              "The rank is active again, and handles a client's request to open or close its session.");
      case Event.HandleAccept _ ->
          action(
              "Send {c} what was waiting",
              "The client has a new connection, so the rank sends the messages that it had queued for it.");
      case Event.FindIdleSessions _ ->
          action(
              "Stop waiting for {c}",
              "The client is gone or does not know of its session, so the session goes stale and flushes stop waiting for it.");
      case Event.KillSession _ ->
          action(
              "End the session of {c}",
              "The client has not renewed its stale session, so the rank journals the end of the session.");
      case Event.ApplyBlacklist _ ->
          action(
              "Learn that {c} is blacklisted",
              "The rank learns that the client is blacklisted, and kills its session unless an import has marked it.");
      case Event.SessionLogged _ ->
          action(
              "Finish saving the session",
              "The session's journal entry is durable. The session opens, or ends and loses its caps.");
      case Event.HandleGatherCaps _ ->
          action(
              "Send the caps",
              "The authority asks for the caps that this rank has issued on a replica. The rank sends them, if any.");
      case Event.HandleExportCaps _ ->
          action(
              "Take the caps",
              "Caps arrive from a replica. The authority journals their sessions, or loses the caps if it is freezing.");
      case Event.LoggedImportCaps _ ->
          action(
              "Finish saving the caps",
              "The sessions are durable. The authority tells the clients about their caps, or asks the replica to do so.");
      case Event.RejoinOpenSessionsFinish _ ->
          action(
              "Finish reopening sessions",
              "The sessions of clients with caps are durable, so the rank can acknowledge the rejoins.");
      case Event.HandleExportCapsAck _ ->
          action(
              "Let go of the caps",
              "The authority cannot reach the clients, so this rank tells them that their caps have moved, and drops them.");
      case Event.HandleCapRelease _ ->
          action(
              "Take the cap back",
              "The client releases a cap. The rank removes it, now or once the subtree is no longer frozen.");
      case Event.RetryCapRelease _ ->
          action(
              "Take the cap back now",
              "The freeze or the rejoin is over, so the rank removes a cap that a client had released.");
      case Event.HandleClientReconnect _ ->
          action(
              "Consider the reconnect of {c}",
              "The client reconnects with its caps. The rank accepts it only while it is in the reconnect state.");
      case Event.ReconnectTick _ ->
          action(
              "Give up on {c}",
              "The client has not reconnected in time, so the rank ends its session and evicts it.");
      case Event.ClientHandleSession _ ->
          action(
              "Handle the session message of {r}",
              "The client learns that its session has opened or closed, or is asked to acknowledge a flush.");
      case Event.ClientHandleCaps _ ->
          action(
              "Note where the cap is",
              "The client learns that one of its caps has moved or has other permissions, and records which rank issues it.");
      case Event.ClientReconnect _ ->
          action(
              "Reconnect to {r}",
              "The rank has restarted. If the client had a session with it, the client reconnects and lists its caps.");
      case Event.DropCall _ ->
          action("Lose the message", "The client is gone, so the message to it is lost.");
      case Event.ClientHandleMdsMap _ ->
          action(
              "Close the session with {r}",
              "The rank has stopped. The client closes the session that it still has with that rank.");
      case Event.ExportDir _ ->
          action(
              "Hand {d} over to {p}",
              "The balancer starts to export a subtree to another rank.",
              "{r} wants to share its load. It asks {p}, and lets no new request into {d}.");
      case Event.ExportDirNicely _ ->
          action(
              "Queue {d} for {p}",
              "The balancer queues an export, which starts when few enough other exports are in progress.");
      case Event.ClearExportQueue _ ->
          action("Clear the queue", "The balancer clears the export queue.");
      case Event.HandleConfChange _ ->
          action(
              "Set the size limit to {n}",
              "The administrator sets the size at which a subtree is too large to export in one piece.");
      case Event.AuthPin _ ->
          action(
              "A client starts a request in {d}",
              "A client's request takes an auth pin on the directory, which keeps it from becoming frozen.",
              "The request changes something in {d}, and holds a pin on it until it is done.");
      case Event.BeginRequest _ ->
          action(
              "A request in {d} needs {x}, too",
              "A client's request pins one directory, and also needs an auth pin on a directory of another rank.",
              "It holds a pin on {d} while it asks the owner of {x} for another.");
      case Event.WaitWithPin _ ->
          action(
              "A request in {d} waits for {x}",
              "A request that has pinned one directory needs another, which is frozen. It waits and keeps its pin.");
      case Event.EmptyDir _ ->
          action("Clients empty {d}", "Clients remove the last entry of the directory.");
      case Event.TakeLock _ ->
          action(
              "A request locks {d}",
              "A client's request takes a lock that a migration would need.",
              "The handover needs the same lock.");
      case Event.ForceReadonly _ ->
          action(
              "A disk write fails",
              "A write fails, so the rank becomes read-only and neither exports nor imports.");
      case Event.RemoteWaiter _ ->
          action(
              "Another server waits for {d}",
              "A request of another rank needs the subtree, and waits because it is freezing.",
              "It cannot get in while {d} is freezing. That gives {r} a reason to give up.");
      case Event.TrimDirfrag _ ->
          action(
              "Drop the copy of {d}",
              "The cache is full, so the rank drops an unused replica.",
              "{r} needs the memory, and tells whoever it takes for the owner.");
      case Event.TrimInode _ ->
          action(
              "Drop the copy of {d} and its name",
              "The cache is full, so the rank drops an unused inode.",
              "{r} needs the memory.");
      case Event.TrimEmptyImport _ ->
          action(
              "Return the empty {d}",
              "The directory is empty, so the rank returns it to the authority of its inode.");
      case Event.HandleExportNotifyAckAndTrim _ ->
          action(
              "Note the answer of {p}, and drop unused copies",
              "The last acknowledgement ends the export. The exporter drops its unused replicas before it does anything else.");
      case Event.HandleResolveAndTrim _ ->
          action(
              "Settle who owns what, and drop unused copies",
              "The importer reverses the import, and drops its unused replicas before it notifies the bystanders.");
      case Event.HandleMdsMapAndTrim _ ->
          action(
              "Read the monitor's news, and drop unused copies",
              "A new MDS map ends a migration. The rank drops its unused replicas before it notifies other ranks.");
      case Event.StartSegment _ ->
          action(
              "Start a new journal segment",
              "The rank starts a new journal segment with a list of its subtrees and ambiguous imports.");
      case Event.PublishStopping _ ->
          action(
              "Tell {r} to leave",
              "The cluster has too many ranks, so the monitor tells the highest rank to stop.",
              "Fewer servers are needed. Each server learns this only when it reads the news.");
      case Event.PublishStarting _ ->
          action(
              "Start {r} again",
              "The cluster has too few ranks, so the monitor restarts a stopped rank with an empty cache.");
      case Event.PublishTarget _ ->
          action(
              "Announce that {r} exports to {p}",
              "The monitor adds a rank to another rank's export targets.");
      case Event.DropTarget _ ->
          action(
              "{p} ceases to be a target of {r}",
              "An export target lapses, so an export to it has to wait for a map that lists it again.");
      case Event.PublishEpoch _ ->
          action(
              "Publish an unrelated change",
              "The monitor publishes a map whose changes are outside the model.");
      case Event.ClientConnect _ ->
          action(
              "Connect to {r}",
              "The client needs the rank, so it connects and asks for a session.");
      case Event.ClientReleaseCap _ ->
          action(
              "Release the cap on {d}",
              "The client drops the file from its cache, and releases its cap at each issuer.");
      case Event.DelayCapRelease _ ->
          action(
              "Delay a release of {c}",
              "The release waits in the client's queue, so the client's later messages overtake it.");
      case Event.ClientGone _ ->
          action(
              "{c} crashes", "The client crashes. Messages in flight to it and from it are lost.");
      case Event.ClientUnmount _ ->
          action(
              "{c} unmounts",
              "The client unmounts. It drops its caps and asks to close each session.");
      case Event.UnmountTimeout _ ->
          action(
              "{c} stops waiting for its unmount",
              "The client gives up the sessions that the ranks have not closed in time.");
      case Event.HandleOsdMap _ ->
          action(
              "Check the blacklist again",
              "With a later OSD map, the rank kills the sessions of blacklisted clients that an import had marked.");
      case Event.BlacklistClient _ ->
          action(
              "Blacklist {c}",
              "The client is blacklisted. Each rank learns this in a separate step.");
      case Event.ResetSession _ ->
          action(
              "The connection to {r} breaks",
              "The connection breaks and loses a flush that the rank is waiting for. The client connects again.");
      case Event.GatherCaps _ ->
          action(
              "Gather the caps on {d}",
              "After a change under a quota, the authority asks for the caps that other ranks have issued on replicas.");
      case Event.ReissueCaps _ ->
          action(
              "Reissue the reconnected caps",
              "The rank has recovered, and grants or revokes permissions of the caps that its clients have reconnected.");
      case Event.SendSnapUpdate _ ->
          action(
              "Announce a snapshot of {d}",
              "A snapshot of the directory is durable, so the rank notifies the other ranks.");
      case Event.ScatterLock _ ->
          action(
              "The lock of {d} needs an answer from {p}",
              "A scatter lock of the directory must change its state, so an export of it has to wait.");
      case Event.LookUpInode _ ->
          action(
              "Look up {d}",
              "A client's request needs an inode that the rank has not cached, so the rank asks for a replica.");
      case Event.LookUpDirfrag _ ->
          action(
              "Look inside {d}",
              "The rank needs a dirfrag that it has not cached, and asks for a replica.");
      case Event.SendDentryLink _ ->
          action(
              "Tell {p} of the new directory {d}",
              "A client has created the directory, so the rank sends its inode to a rank that has looked for the name.");
      case Event.PinSubtree _ ->
          action(
              "Pin {d} to {r}",
              "The administrator pins the directory to its owner, which makes it a subtree of its own.");
      case Event.UnpinSubtree _ ->
          action(
              "Remove the export pin of {d}",
              "The administrator removes the export pin, so the subtree may merge with the one above it.");
      case Event.Halt _ ->
          action(
              "Pull the plug on {r}",
              "The rank crashes. It loses its memory and the messages in flight to it.",
              "{r} loses everything in its memory. What its journal has on disk survives.");
      case Event.PublishFailed _ ->
          action(
              "Declare {r} dead",
              "The monitor has missed the rank's beacons, and marks it as failed.",
              "The monitor has not heard from {r} for too long. It cannot tell a crash from a slow network.");
      case Event.SurviveJournal _ ->
          action(
              "The last line reached the disk",
              "A journal entry that the rank submitted before its crash turns out to be durable.",
              "{r} crashed before it learned that this line of its journal was saved.");
    };
  }

  private static ActionLabel action(String label, String reason) {
    var explanation = new Explanation(reason, Optional.empty());
    return new ActionLabel(label, explanation, explanation);
  }

  private static ActionLabel action(String label, String reason, String plain) {
    var explanation = new Explanation(reason, Optional.of(plain));
    return new ActionLabel(label, explanation, explanation);
  }

  private ActionLabel whenRefused(String reason) {
    return new ActionLabel(label, usual, new Explanation(reason, Optional.empty()));
  }

  private ActionLabel whenRefused(String reason, String plain) {
    return new ActionLabel(label, usual, new Explanation(reason, Optional.of(plain)));
  }
}
