package tern.checker.ceph.describe;

import io.vavr.collection.Traversable;
import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.Map;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Waiter;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;
import tern.kernel.queue.Dentry;
import tern.kernel.session.Call;
import tern.kernel.session.Cap;

/// The text for every action, message, journal entry and queued callback ([Context]) of the kernel.
///
/// No switch here has a `default`, so a new kernel type does not compile until it has a label.
public final class Labels {
  /// The texts that describe an action to a user. In `label`, `plain` and `plainRefusal`, a
  /// placeholder such as `{r}` stands for the value of the action's parameter `r`.
  ///
  /// @param label the action in a few everyday words
  /// @param reason a sentence that says what happens and why
  /// @param plain a version of `reason` without Ceph's terms; empty if there is no simpler sentence
  /// @param refusal replaces `reason` if the step sends or receives a refusal or a cancellation
  /// @param plainRefusal replaces `plain` in such a step
  record ActionLabel(
      String label, String reason, String plain, String refusal, String plainRefusal) {}

  /// The texts that describe a message to a user.
  ///
  /// @param name the message's type and any export attempt number, such as `MExportDirPrep t1`
  /// @param dir the dirfrag that the message concerns, or [Dir#NONE]
  /// @param brief the contents, as the `--waiting` report prints them
  /// @param about the contents, as diagrams print them
  /// @param says the message in everyday words
  /// @param refuses whether the message is a refusal or a cancellation
  public record MessageLabel(
      String name, Dir dir, String brief, String about, String says, boolean refuses) {
    /// Returns the name and the contents, such as `MExportDirPrep t1 (/a)`.
    public String title() {
      return titled(name, about);
    }

    private MessageLabel with(String contents) {
      return new MessageLabel(name, dir, contents, contents, says, refuses);
    }

    private MessageLabel detailed(String contents) {
      return new MessageLabel(name, dir, brief, contents, says, refuses);
    }

    private MessageLabel refusing(boolean refusal) {
      return new MessageLabel(name, dir, brief, about, says, refusal);
    }

    private MessageLabel answering(boolean yes) {
      return with(dir + (yes ? ": yes" : ": no")).refusing(!yes);
    }
  }

  /// The texts for a journal entry.
  ///
  /// @param title the kind and the contents, such as `EExport /a`
  /// @param dir the dirfrag that the entry concerns, or [Dir#NONE]
  /// @param says the entry in everyday words
  public record EntryLabel(String title, Dir dir, String says) {}

  private Labels() {}

  /// Returns the texts for the action of an event. The event's parameters are ignored.
  static ActionLabel of(Event event) {
    return switch (event) {
      case Event.DispatchExportDir _ ->
          new ActionLabel(
              "Continue the handover",
              "The export resumes after a wait. Once it holds its locks, it asks the importer.",
              "",
              "The export resumes after a wait, finds that it cannot proceed, and is cancelled.",
              "");
      case Event.HandleExportAuthPin _ ->
          new ActionLabel(
              "Answer a request for pins",
              "Another rank's export needs auth pins here. The rank grants them if it can do so without waiting.",
              "",
              "Another rank's export needs auth pins here. The rank cannot grant them now, and refuses.",
              "");
      case Event.HandleExportAuthPinAck _ ->
          new ActionLabel(
              "Read the answer about pins",
              "A rank has answered the export's request for auth pins. The export continues after the last answer.",
              "",
              "A rank has refused the auth pins that the export needs. The export is cancelled after the last answer.",
              "");
      case Event.HandleExportRequestFinish _ ->
          action(
              "Drop the pins of {p}",
              "Another rank's export has released its locks, so this rank drops the auth pins that it had granted.");
      case Event.HandleExportDiscover _ ->
          new ActionLabel(
              "Consider the offer",
              "The importer is offered a subtree. It records the import and looks up the directory's inode.",
              "{r} answers as soon as it knows where the directory is.",
              "The importer is offered a subtree, cannot take it now, and declines.",
              "{r} cannot take anything now. It says no and keeps no note of it.");
      case Event.ResumeExportDiscover _ ->
          new ActionLabel(
              "Answer the question",
              "The importer continues to look up the directory's inode, and answers once it has found it.",
              "{r} has looked up the path, and answers if it has found the directory.",
              "The importer continues to look up the inode, but no longer accepts imports, and declines.",
              "{r} can no longer take the directory, and says no.");
      case Event.HandleExportDiscoverAck _ ->
          new ActionLabel(
              "Read the answer",
              "The importer has found the directory. The exporter releases its locks, so that the subtree can freeze.",
              "If {r} is still waiting for this yes, it drops the pin that it kept for it, and the freeze can go on.",
              "The importer has declined. The exporter unfreezes the subtree and drops the export.",
              "If {r} is still waiting for this answer, it gives up.");
      case Event.ExportFrozen _ ->
          new ActionLabel(
              "Announce the freeze",
              "The subtree is frozen. The exporter takes its locks and sends the importer the paths to the bounds.",
              "No request is using the directory any more. {r} tells the other server to get ready.",
              "The subtree is frozen, but a lock that the export needs is held, so the export is cancelled.",
              "A request holds a lock that {r} needs, so {r} gives up.");
      case Event.ExportSessionsFlushed _ ->
          action(
              "Clients confirm the flush of {d}",
              "The clients with caps in the subtree have acknowledged the session flush.",
              "The clients have confirmed that they have all messages from {r}.");
      case Event.HandleExportPrep _ ->
          new ActionLabel(
              "Get ready",
              "The exporter has frozen the subtree. The importer adds a replica of its root and opens its bounds.",
              "{r} prepares a place for the directory.",
              "The exporter has frozen the subtree, but the importer cannot take it now, and declines.",
              "{r} cannot take the directory now, and says no.");
      case Event.ResumeExportPrep _ ->
          new ActionLabel(
              "Continue getting ready",
              "Replicas of missing bounds have arrived. The importer checks again whether all bounds are open.",
              "",
              "Replicas of missing bounds have arrived, but the importer cannot take the subtree now, and declines.",
              "");
      case Event.HandleExportPrepAck _ ->
          new ActionLabel(
              "Read whether {p} is ready",
              "The importer is ready. The exporter warns the bystanders, the other ranks that hold a replica.",
              "{r} warns any other server that has a copy, then saves its earlier changes.",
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
              "{p} has let go. Unless it is told to wait for one more message, {r} lets clients in.");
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
          new ActionLabel(
              "Read the monitor's news",
              "The rank reads a new MDS map, handles any ranks that are down, and wakes the waiters for a map.",
              "Only now does {r} know this. A server acts on the last update that it has read.",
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
              "The subtree is no longer frozen, so the rank removes a cap that a client had released.");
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
    return action(label, reason, "");
  }

  private static ActionLabel action(String label, String reason, String plain) {
    return new ActionLabel(label, reason, plain, reason, plain);
  }

  /// Returns the texts for a message between two ranks.
  public static MessageLabel of(Message message) {
    return switch (message) {
      case Message.MExportDirDiscover m -> label(m, m.tid(), m.dir(), "Will you take @?");
      case Message.MExportDirDiscoverAck m ->
          label(m, m.tid(), m.dir(), m.success() ? "Yes, I will take @" : "No, I cannot take @")
              .answering(m.success());
      case Message.MExportDirPrep m ->
          label(m, m.tid(), m.dir(), "@ is frozen: get ready")
              .detailed(m.dir() + listed(", bounds ", m.bounds()));
      case Message.MExportDirPrepAck m ->
          label(m, m.tid(), m.dir(), m.success() ? "Ready for @" : "No, not ready for @")
              .answering(m.success());
      case Message.MExportDirNotify m -> notification(m);
      case Message.MExportDirNotifyAck m -> label(m, m.tid(), m.dir(), "Noted");
      case Message.MExportDir m -> label(m, m.tid(), m.dir(), "Here is @");
      case Message.MExportDirAck m -> label(m, m.tid(), m.dir(), "@ is safe with me");
      case Message.MExportDirFinish m ->
          label(m, m.tid(), m.dir(), m.last() ? "@ is yours" : "@ is yours, but wait")
              .with(m.dir() + (m.last() ? ", last" : ", not last"));
      case Message.MExportDirCancel m -> label(m, m.tid(), m.dir(), "Never mind @").refusing(true);
      case Message.MDiscover m -> discovery(m, m.base(), m.want(), "Where is @?");
      case Message.MDiscoverReply m -> reply(m);
      case Message.MCacheExpire m -> label(m, m.dir(), "I dropped my copy of @");
      case Message.MMDSSnapUpdate m -> label(m, m.dir(), "@ has a new snapshot");
      case Message.MDentryLink m -> label(m, m.dir(), "@ is a new directory");
      case Message.MMDSSlaveAuthPin m -> pin(m, m.dir(), m.want(), "A pin on @, please");
      case Message.MMDSSlaveAuthPinAck m -> pin(m, m.dir(), m.want(), "You have a pin on @");
      case Message.MMDSExportAuthPin m ->
          label(m, m.tid(), m.dir(), "Pins for moving @, please")
              .detailed(m.dir() + ": pins for " + Phrases.list(m.wants(), "none"));
      case Message.MMDSExportAuthPinAck m -> pins(m);
      case Message.MMDSExportRequestFinish m ->
          label(m, m.tid(), m.dir(), "Drop my pins for moving @");
      case Message.MGatherCaps m -> label(m, m.dir(), "Send me your caps on @");
      case Message.MExportCaps m ->
          label(m, m.dir(), "Here are my caps on @").detailed(m.dir() + ": " + keys(m.caps()));
      case Message.MExportCapsAck m ->
          label(m, m.dir(), "I have the caps on @").detailed(m.dir() + ": " + keys(m.imported()));
      case Message.MMDSResolve m -> resolve(m);
      case Message.MMDSTableQuery m -> named(name(m), Dir.NONE, "Which snapshots exist?");
      case Message.MMDSTableQueryReply m -> named(name(m), Dir.NONE, "These snapshots exist");
      case Message.MMDSOpenIno m -> label(m, m.dir(), "Who owns the file in @?");
      case Message.MMDSOpenInoReply m -> fileOwner(m);
      case Message.MMDSCacheRejoin m ->
          label(m, Dir.NONE, "These are my copies")
              .detailed((m.strong() ? "strong: " : "weak: ") + keys(m.dirs()));
      case Message.MMDSCacheRejoinAck m ->
          label(m, Dir.NONE, "I have noted your copies").detailed(keys(m.dirs()));
    };
  }

  /// Returns the texts for a message between a rank and a client.
  public static MessageLabel of(Call call) {
    return switch (call) {
      case Call.SessionOpen m -> label(m, Dir.NONE, "Your session is open");
      case Call.SessionClose m -> label(m, Dir.NONE, "Your session is closed");
      case Call.FlushMsg m -> numbered(m, m.seq(), "Confirm that you have all my messages");
      case Call.Reconnect m -> label(m, Dir.NONE, "I am back: reconnect");
      case Call.CapExport m ->
          cap(
              m,
              m.dir(),
              m.capId(),
              "I no longer issue your cap on @",
              peer(m.peer(), " is now %s", " is gone"));
      case Call.CapImport m ->
          cap(
              m,
              m.dir(),
              m.capId(),
              "I now issue your cap on @",
              peer(m.peer(), " was %s", ", as before") + (m.release() ? ", to be released" : ""));
      case Call.CapGrant m -> label(m, m.dir(), "Your cap on @ has other permissions");
      case Call.RequestOpen m -> label(m, Dir.NONE, "A session, please");
      case Call.RequestClose m -> numbered(m, m.seq(), "Close my session, please");
      case Call.FlushMsgAck m -> numbered(m, m.seq(), "I have all your messages");
      case Call.Accept m -> label(m, Dir.NONE, "I am connected again");
      case Call.CapRelease m -> cap(m, m.dir(), m.capId(), "I give up my cap on @", "");
      case Call.ClientReconnect m -> label(m, Dir.NONE, "These are my caps").with(keys(m.caps()));
      case Call.Silence m -> label(m, Dir.NONE, "(silence)");
    };
  }

  /// Returns the texts for an MDS map. The everyday description lists the ranks that are not
  /// active.
  public static MessageLabel of(MdsMap map) {
    var others = map.state().rejectValues(MdsMap.State.ACTIVE::equals).toVector();
    var says = others.map(rank -> "r" + rank._1 + " " + plainly(rank._2));
    return numbered(map, map.epoch(), Phrases.list(says, "All servers are at work"));
  }

  private static String plainly(MdsMap.State state) {
    return switch (state) {
      case REPLAY -> "is back and reads its journal";
      case RESOLVE -> "may settle who owns what";
      case RECONNECT -> "waits for its clients to reconnect";
      case REJOIN -> "may compare copies";
      case STOPPING -> "has to leave";
      case STOPPED -> "has left";
      case FAILED -> "is dead";
      case STARTING, ACTIVE -> "is " + state;
    };
  }

  /// Builds the texts that describe a message about the dirfrag `dir`.
  ///
  /// @param says the message in everyday words; each `@` in it is replaced with the path of `dir`
  private static MessageLabel label(Object message, Dir dir, String says) {
    return named(name(message), dir, says.replace("@", dir.path()));
  }

  /// Returns the label of a message that belongs to the export attempt `tid`.
  private static MessageLabel label(Message message, int tid, Dir dir, String says) {
    return named(name(message) + " t" + tid, dir, says.replace("@", dir.path()));
  }

  private static MessageLabel numbered(Object message, int number, String says) {
    return named(name(message) + " " + number, Dir.NONE, says);
  }

  private static MessageLabel named(String name, Dir dir, String says) {
    return new MessageLabel(name, dir, dir.path(), dir.path(), says, false);
  }

  private static MessageLabel notification(Message.MExportDirNotify m) {
    var second = m.newAuth().second();
    var owners = "r" + m.newAuth().first() + (second.isSomebody() ? " or r" + second : "");
    return label(m, m.tid(), m.dir(), owners + " owns @")
        .detailed(m.dir() + ": " + Phrases.auth(m.oldAuth()) + " → " + Phrases.auth(m.newAuth()));
  }

  private static MessageLabel discovery(Message m, Dir base, Dir want, String says) {
    boolean ofBase = want.equals(Dir.NONE);
    return named(name(m), base, says.replace("@", (ofBase ? base : want).path()))
        .with(ofBase ? base.path() : "the inode of " + want + ", from " + base);
  }

  private static MessageLabel reply(Message.MDiscoverReply m) {
    boolean hints = m.hint().isSomebody();
    var answer = m.error() ? "I cannot find @" : "This is the path to @";
    var parts =
        Vector.of(
                listed("", m.dirs().keySet()),
                listed("inode ", m.inodes()),
                hints ? "ask r" + m.hint() : "",
                m.error() ? "not found" : "")
            .reject(String::isEmpty);
    return discovery(m, m.base(), m.want(), hints ? "Ask r" + m.hint() + " for @" : answer)
        .detailed(parts.isEmpty() ? "nothing" : parts.mkString("; "));
  }

  private static MessageLabel pin(Message m, Dir dir, Dir want, String says) {
    return named(name(m), dir, says.replace("@", want.path()))
        .with(want.path())
        .detailed(want + " for a request in " + dir);
  }

  private static MessageLabel pins(Message.MMDSExportAuthPinAck m) {
    boolean refused = m.wouldblock() || m.readonly();
    var refusal = m.readonly() ? "no, read-only" : "no, it would have to wait";
    var granted = m.pinned().isEmpty() ? "not the authority" : listed("pinned ", m.pinned());
    var says = refused || m.pinned().isEmpty() ? "No pins" : "You have pins";
    return label(m, m.tid(), m.dir(), says + " for moving @")
        .answering(!refused)
        .detailed(m.dir() + ": " + (refused ? refusal : granted));
  }

  private static MessageLabel resolve(Message.MMDSResolve m) {
    var ambiguous = m.ambiguousImports().keySet();
    var claims =
        m.subtrees()
            .toVector()
            .map(tree -> "all of " + tree._1 + listed(" but ", tree._2))
            .append(listed("perhaps ", ambiguous))
            .reject(String::isEmpty);
    var says = "I own " + (claims.isEmpty() ? "nothing" : claims.mkString(" and "));
    return named(name(m), Dir.NONE, says)
        .detailed("owns " + keys(m.subtrees()) + listed("; ambiguous: ", ambiguous));
  }

  private static MessageLabel fileOwner(Message.MMDSOpenInoReply m) {
    var other = m.hint().isSomebody() ? "ask r" + m.hint() : "unknown";
    return label(m, m.dir(), m.found() ? "The file in @ is mine" : "The file in @ is not mine")
        .detailed(m.dir() + ": " + (m.found() ? "mine" : other));
  }

  private static MessageLabel cap(Call m, Dir dir, int capId, String says, String more) {
    return label(m, dir, says).with(dir + ": cap " + capId + more);
  }

  /// Describes `peer`, the capability (cap) at another rank that corresponds to a client's
  /// migrating cap.
  ///
  /// @param format the text to return, with a placeholder for that cap's id and rank
  /// @param none the text to return if there is no such cap
  private static String peer(Cap.Peer peer, String format, String none) {
    return peer.capId() == 0
        ? none
        : format.formatted("cap " + peer.capId() + " of r" + peer.rank());
  }

  /// Returns the texts for a journal entry.
  public static EntryLabel of(Entry entry) {
    return switch (entry) {
      case Entry.ExportGo e -> entry(e, e.dir(), "", "All earlier changes to @");
      case Entry.EImportStart e -> entry(e, e.dir(), "", "I am taking @");
      case Entry.EExport e -> entry(e, e.dir(), "", "@ is gone");
      case Entry.EImportFinish e when e.success() -> entry(e, e.dir(), "", "@ is mine");
      case Entry.EImportFinish e -> entry(e, e.dir(), ", failed", "@ is not mine after all");
      case Entry.ESession e when e.open() ->
          entry(e, Dir.NONE, e.client().name(), "A session is open");
      case Entry.ESession e -> entry(e, Dir.NONE, e.client() + ", closed", "A session is closed");
      case Entry.ESessions e -> entry(e, e.dir(), "", "Sessions for @ are open");
      case Entry.ERejoinSessions e -> entry(e, Dir.NONE, "", "Sessions are open again");
      case Entry.ESubtreeMap e -> entry(e, Dir.NONE, "", "A list of all that I own");
    };
  }

  private static EntryLabel entry(Entry entry, Dir dir, String more, String says) {
    return new EntryLabel(
        (name(entry) + " " + dir + more).strip(), dir, says.replace("@", dir.path()));
  }

  /// Returns the dirfrag that a queued callback concerns.
  public static Dir dir(Context context) {
    return switch (context) {
      case Context.DispatchExportDir c -> c.dir();
      case Context.ExportFrozen c -> c.dir();
      case Context.ResumeExportDiscover c -> c.message().dir();
      case Context.ResumeExportPrep c -> c.message().dir();
      case Context.RetryDiscover c -> c.message().base();
      case Context.RetrySlaveAuthPin c -> c.message().dir();
      case Context.RetryRequest c -> c.dir();
      case Context.RetryExportDir c -> c.message().dir();
      case Context.RetryCapRelease c -> c.message().dir();
      case Context.RetryDiscoverPath c -> c.dir();
      case Context.EndLookUp c -> c.dir();
    };
  }

  /// Returns the title of a queued callback, such as `ExportFrozen /a`.
  static String title(Context context) {
    return name(context) + " " + dir(context);
  }

  /// Describes the condition that a parked callback waits for, such as `/a is frozen`.
  static String condition(Waiter waiter) {
    var dirs = Phrases.list(waiter.dirs(), "none");
    return switch (waiter.on()) {
      case Frozen -> dirs + " is frozen";
      case Unfreeze -> dirs + " unfreezes";
      case Dentry -> "the inode of " + dirs + " is cached";
      case Dir -> "a replica of " + dirs + " is cached";
      case SingleAuth -> dirs + " has a single authority";
      case Lock -> "the lock of " + dirs + " is free";
      case Scatter -> "the scatter lock of " + dirs + " has its answers";
      case Map -> "the next map arrives";
      case Created -> dirs + " is committed";
      case Active -> "this rank is active";
      case Connection -> "a client connects";
    };
  }

  /// Returns the title of a message for the `--waiting` report, such as `MExportDirPrep t1 (/a)`.
  public static String brief(Message message) {
    var label = of(message);
    return titled(label.name(), label.brief());
  }

  /// Returns the title of a callback for the `--waiting` report. If the callback retries an
  /// operation, the title names the dirfrag that the operation needs.
  public static String brief(Context context) {
    return switch (context) {
      case Context.RetrySlaveAuthPin c -> name(c) + " " + c.message().want();
      case Context.RetryRequest c -> name(c) + " " + c.want();
      case Context.RetryDiscoverPath c -> name(c) + " " + c.want();
      case Context other -> title(other);
    };
  }

  /// Returns the title of a journal entry for the `--waiting` report.
  public static String brief(Entry entry) {
    return switch (entry) {
      case Entry.ExportGo e -> "the sync for " + e.dir();
      case Entry.ERejoinSessions e -> name(e) + " " + e.sessions().keySet().mkString(", ");
      case Entry other -> of(other).title();
    };
  }

  /// Describes a weakly fair step that is enabled in `state`, such as `r2 receives MExportDirNotify
  /// t1 (/a) of step 17 from r0`.
  ///
  /// @param log the deliveries of a trace that ends in `state`
  /// @throws IllegalArgumentException if the event is one that never has to happen
  public static String pending(Event event, Cluster state, DeliveryLog log) {
    var at = Participant.at(event);
    return switch (event) {
      case Event.DropStale it -> at + " drops " + next(it, log);
      case Event.Delivery it -> at + " receives " + next(it, log);
      case Event.HandleMdsMap it -> at + " receives " + next(it, log);
      case Event.BootStart it -> "a new incarnation of " + at + " starts with " + next(it, log);
      case Event.RunsContext _ ->
          at + " runs " + brief(at.mds(state).contexts().head()) + ", which is queued";
      case Event.ExportGoSynced _ ->
          "the journal of " + at + " is flushed, so that the subtree can be sent";
      case Event.Completes it ->
          brief(Enabled.completedBy(at.mds(state), it).get()) + " becomes durable at " + at;
      case Event.ExportSessionsFlushed it ->
          "the clients of " + at + " acknowledge the flush for " + it.d();
      case Event.AuthUnpin it -> "the client's request at " + at + " that pins " + it.d() + " ends";
      case Event.ReleaseLock it ->
          "the client's request at " + at + " that holds the lock of " + it.d() + " ends";
      case Event.DirCommitted it -> "the dentry of " + it.d() + " is committed at " + at;
      case Event.ScatterAcked it ->
          at + " gets the answer of r" + it.p() + " about the scatter lock of " + it.d();
      case Event.FindStaleExportFreeze it ->
          at + " finds the freeze of " + it.d() + " stale and cancels";
      case Event.ShutdownExport _ -> at + " queues exports of all its subtrees";
      case Event.ShutdownTrimDirfrag it -> at + " drops its replica of " + it.d();
      case Event.ShutdownTrimInode it -> at + " drops its inode of " + it.d();
      case Event.ShutdownTrimEmptyImport it ->
          at + " begins to return " + it.d() + ", which is empty";
      case Event.ShutdownSessions _ -> at + " closes its clients' sessions";
      case Event.ShutdownPass _ -> at + " asks the monitor to mark it stopped";
      case Event.FindIdleSessions it -> at + " finds the session of " + it.c() + " stale";
      case Event.KillSession it -> at + " ends the session of " + it.c();
      case Event.ApplyBlacklist it -> at + " learns that " + it.c() + " is blacklisted";
      case Event.Environment _, Event.SurviveJournal _ ->
          throw new IllegalArgumentException("not a weakly fair step: " + event);
      case Event.ClientReconnect it -> at + " learns that r" + it.r() + " waits for reconnects";
      case Event.DropCall it ->
          "the message from r" + it.r() + " to " + at + ", which is gone, is lost";
      case Event.ReconnectTick it when Participant.of(it.c()).isHalted(state) ->
          at + " stops waiting for " + it.c() + " to reconnect";
      case Event.Hearing it -> received(log.inFlight(Participant.of(it.c()), at).getFirst());
      case Event.Listening it -> received(log.inFlight(Participant.of(it.r()), at).getFirst());
      case Event.Halt _ -> at + " crashes";
      case Event.PublishStopped it -> "the monitor marks r" + it.r() + " stopped";
      case Event.PublishFailed it -> "the monitor marks r" + it.r() + " failed";
      case Event.PublishReplay it -> "a standby takes over for r" + it.r();
      case Event.PublishWanted(var r) ->
          "the monitor marks r" + r + " " + state.monitor().asked().get(r).get();
      case Event.PublishTarget it ->
          "the monitor makes r" + it.p() + " an export target of r" + it.r();
    };
  }

  private static String next(Event.Delivery event, DeliveryLog log) {
    var head = log.inFlight(Participant.of(event.p()), Participant.of(event.r())).getFirst();
    return brief((Message) head.message()) + ofStep(head) + " from " + head.from();
  }

  private static String next(Event.Seeing event, DeliveryLog log) {
    var map = log.inFlight(Participant.MONITOR, Participant.of(event.r())).get(event.k() - 1);
    return "map " + ((MdsMap) map.message()).epoch() + ofStep(map);
  }

  private static String ofStep(InFlight message) {
    return message.sentIn() == 0 ? "" : " of step " + message.sentIn();
  }

  private static String received(InFlight call) {
    return call.to() + " receives " + name(call.message()) + " from " + call.from();
  }

  private static String name(Object value) {
    return value.getClass().getSimpleName();
  }

  private static String titled(String name, String contents) {
    return contents.isEmpty() ? name : name + " (" + contents + ")";
  }

  /// Joins the items with commas, and prepends `prefix`. Returns an empty string if there are no
  /// items.
  private static String listed(String prefix, Traversable<?> items) {
    return items.isEmpty() ? "" : prefix + items.mkString(", ");
  }

  private static String keys(TreeMap<?, ?> map) {
    return Phrases.list(map.keySet(), "nothing");
  }
}
