package tern.words.story;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.tla.config.Nearest;
import tern.tla.trace.Call;

/// Every action, with its parameters and with its reason in plain words: the one place for both.
///
/// A test compares names and parameters with those of `Next` in the spec.
public final class Actions {

  /// An action and why it is taken.
  ///
  /// @param name the action's name, as in the spec
  /// @param parameters the names of its parameters, as in the spec
  /// @param reason what happens and why, as a sentence for somebody who does not know the protocol
  /// @param refusal the same for a step that refuses or cancels; empty if that is no different
  public record Action(String name, List<String> parameters, String reason, String refusal) {

    /// The sentence for a step that refuses, is refused or cancels, or for one that does not.
    String reason(boolean refused) {
      return refused && !refusal.isEmpty() ? refusal : reason;
    }
  }

  private static final Map<String, Action> ACTIONS = new LinkedHashMap<>();

  static {
    add(
        "DispatchExportDir(r)",
        "The export continues after a wait: once it has its locks, it asks the importer.",
        "The export continues after a wait, finds that it cannot proceed, and is cancelled.");
    add(
        "HandleExportAuthPin(r, p)",
        "Another rank's export needs pins here for its locks: give them, if all can be had at once.",
        "Another rank's export needs pins here for its locks, which cannot be had at once: refuse.");
    add(
        "HandleExportAuthPinAck(r, p)",
        "An owner has answered the export's request for pins: with all answers, continue.",
        "An owner refuses the pins that the export needs: cancel once all have answered.");
    add(
        "HandleExportRequestFinish(r, p)",
        "Another rank's export needs its locks no longer: drop the pins that it has here.");
    add(
        "HandleExportDiscover(r, p)",
        "Another rank wants to export a directory to this one: record the import, look up the inode.",
        "Another rank wants to export a directory to this one, which cannot take it now: decline.");
    add(
        "ResumeExportDiscover(r)",
        "The look-up of the inode has made progress: check again, and answer if it is found.",
        "The look-up of the inode has made progress, but this rank accepts no imports any more: decline.");
    add(
        "HandleExportDiscoverAck(r, p)",
        "The importer has found the directory: release the locks, so that the tree can freeze.",
        "The importer declines: thaw the tree and drop the export.");
    add(
        "ExportFrozen(r)",
        "No request works in the tree any more: take the locks, and send the paths to its bounds.",
        "No request works in the tree any more, but a lock that the export needs is taken: cancel.");
    add(
        "ExportSessionsFlushed(r, d)",
        "The clients of the tree have flushed what they had cached.");
    add(
        "HandleExportPrep(r, p)",
        "The tree is frozen at the exporter: take a replica of its root and open its bounds.",
        "The tree is frozen at the exporter, but this rank cannot take it now: decline and drop the import.");
    add(
        "ResumeExportPrep(r)",
        "Missing bounds have arrived: check again whether all are open.",
        "Missing bounds have arrived, but this rank cannot take the tree now: decline.");
    add(
        "HandleExportPrepAck(r, p)",
        "The importer is ready: warn every other holder of a replica.",
        "The importer declines: thaw the tree and drop the export.");
    add(
        "HandleExportNotify(r, p)",
        "Record who may be the authority of the directory now, and acknowledge if asked to.");
    add(
        "HandleExportNotifyAck(r, p)",
        "A holder of a replica has acknowledged; when all have, the export continues.");
    add(
        "ExportGoSynced(r)",
        "All bystanders are warned and the journal is flushed: send the tree.");
    add(
        "HandleExportDir(r, p)",
        "The tree has arrived: take it, and journal the start of the import.");
    add("RetryExportDir(r)", "A client has connected: the import that waited for it continues.");
    add(
        "ImportLoggedStart(r)",
        "The journal entry is durable, so a crash cannot lose the tree any more: acknowledge.");
    add(
        "HandleExportAck(r, p)",
        "The import is durable at the importer: journal the end of the export.");
    add(
        "ExportLoggedFinish(r)",
        "The journal entry is durable: notify the bystanders of the new owner, and let the importer"
            + " finish.");
    add(
        "HandleExportFinish(r, p)",
        "The exporter has finished: serve the tree; with its last message, the import is over.");
    add("JournalSafe(r)", "A journal entry without a waiter is durable.");
    add(
        "FindStaleExportFreeze(r, d)",
        "The freeze makes no progress, and another rank waits for it, a possible deadlock: cancel.");
    add("HandleExportCancel(r, p)", "The exporter has cancelled: drop the import.");
    add(
        "HandleDiscover(r, p)",
        "Another rank asks for a replica: send it, now or after a wait, or name the owner.");
    add("RetryDiscover(r)", "The tree has thawed: retry the request that waited for it.");
    add(
        "HandleDiscoverReply(r, p)",
        "The reply to a discover: add the replica and wake its waiters, or ask another rank.");
    add(
        "RetryDiscoverPath(r)",
        "The directory has a single owner again: ask that one for the path.");
    add(
        "HandleCacheExpire(r, p)",
        "Another rank has dropped its replica: remove it from the replica map, now or after the export.");
    add(
        "HandleSnapUpdate(r, p)",
        "Another rank has made a snapshot: update the replica of the inode, if there is one.");
    add(
        "HandleSlaveAuthPin(r, p)",
        "A request of another rank needs a pin here: give it, or let it wait until the tree has thawed.");
    add(
        "RetrySlaveAuthPin(r)",
        "The tree has thawed: retry the request of another rank that waited for it.");
    add(
        "RetryRequest(r)",
        "The tree has thawed: the request that waited for it with a pin elsewhere continues.");
    add(
        "HandleSlaveAuthPinAck(r, p)",
        "The request has the pin that it needed at another rank: it ends, and drops its own pin.");
    add(
        "HandleResolve(r, p)",
        "A rank lists its subtrees and its ambiguous imports: accept them, and resolve own ambiguous imports.");
    add(
        "HandleOpenIno(r, p)",
        "A recovering rank looks for a file by its inode number: claim it, or name its owner if known.");
    add(
        "HandleOpenInoReply(r, p)",
        "The owner of a file is found, or the next rank is asked; after the last file, send the rejoins.");
    add(
        "HandleCacheRejoin(r, p)",
        "After the resolve, a rank lists its replicas: add it to the replica maps.");
    add(
        "HandleCacheRejoinAck(r, p)",
        "The owner has recorded this rank's replicas: take over their nonces; with all answers, recovery is over.");
    add(
        "DropStale(r, p)",
        "The sender or the receiver is an instance that is gone, or this rank has stopped: drop the message.");
    add(
        "AdvanceQueues(r, p)",
        "The monitor has answered this rank again: look again at a message that it had put aside.");
    add(
        "FailExportDiscover(r, p)",
        "The exporter has cancelled, and the path of the directory has changed since: look it up in vain.");
    add(
        "HandleAckAfterSplit(r, p)",
        "The export is over, and the directory has been split since: look for the one that the answer names.");
    add(
        "HandleMdsMap(r, k)",
        "A new MDS map: handle ranks that are gone, then wake what waits for a map.",
        "A new MDS map without a rank that was up: cancel migrations that can still be cancelled.");
    add(
        "BootStart(r, k)",
        "A new instance of the rank starts; one that takes over replays its predecessor's journal.");
    add("ShutdownExport(r)", "This rank is stopping: it queues the export of all that it owns.");
    add("ShutdownTrimDirfrag(r, d)", "This rank is stopping: it drops an unused replica.");
    add("ShutdownTrimInode(r, d)", "This rank is stopping: it drops an unused inode.");
    add(
        "ShutdownTrimEmptyImport(r, d)",
        "This rank is stopping: it returns an empty directory to the owner of its inode.");
    add(
        "ShutdownSessions(r)",
        "This rank is stopping and owns nothing any more: it closes its clients' sessions.");
    add(
        "ShutdownPass(r)",
        "This rank is stopping and has nothing left: it asks the monitor to mark it stopped.");
    add("PublishStopped(r)", "The rank has asked for it: from this map on, it is stopped.");
    add(
        "PublishReplay(r)",
        "A standby takes over for the failed rank: from this map on, the rank is up, in replay.");
    add(
        "PublishWanted(r)",
        "The rank has asked for the next state of its recovery: from this map on, it is in it.");
    add("AuthUnpin(r, d)", "The request that worked in the directory has ended.");
    add("ReleaseLock(r, d)", "The request that held the lock has ended.");
    add("DirCommitted(r, d)", "The directory's own entry in its parent is on disk.");
    add(
        "HandleClientSession(r, c)",
        "The client asks to open or close a session, or acknowledges a flush of the session's messages.");
    add(
        "HandleAccept(r, c)",
        "The client has a new connection: the messages queued for it are sent.");
    add(
        "FindIdleSessions(r, c)",
        "The client has been silent for too long: its session is stale, and no flush waits for it.");
    add("KillSession(r, c)", "The client does not return to the stale session: journal its end.");
    add(
        "ApplyBlacklist(r, c)",
        "The client is blacklisted: kill its session, unless an import marks it.");
    add(
        "SessionLogged(r)",
        "The journal entry is durable: the session is open, or gone with all its caps.");
    add(
        "HandleGatherCaps(r, p)",
        "The owner wants the caps that this rank has issued on a replica: send them, if there are any.");
    add(
        "HandleExportCaps(r, p)",
        "Caps arrive from a replica: journal the sessions that open; if the tree is freezing, the caps are lost.");
    add(
        "LoggedImportCaps(r)",
        "The journal entry is durable: tell the clients of their caps here, or have the replica tell them.");
    add(
        "RejoinOpenSessionsFinish(r)",
        "The journal entry is durable: sessions of clients with caps are open, and rejoins can be answered.");
    add(
        "HandleExportCapsAck(r, p)",
        "The owner has caps that it cannot tell the clients of: do so, and forget them here.");
    add(
        "HandleCapRelease(r, c)",
        "The client releases a cap: remove it, now or when the tree has thawed.");
    add("RetryCapRelease(r)", "The tree has thawed: remove the cap that a client has released.");
    add(
        "HandleClientReconnect(r, c)",
        "The client reconnects with its caps: its session continues during reconnect, else it is denied.");
    add(
        "ReconnectTick(r, c)",
        "The reconnect timeout is over: end the client's session, and evict it.");
    add(
        "ClientHandleSession(c, r)",
        "The rank has opened or closed the session, or wants a flush acknowledged.");
    add(
        "ClientHandleCaps(c, r)",
        "A cap of the client has moved to another rank: record which rank issues it now.");
    add(
        "ClientReconnect(c, r)",
        "A new instance of the rank waits for reconnects: send the caps issued by it, if there is a session.");
    add("DropCall(c, r)", "The client is gone: the message to it is lost.");
    add("ExportDir(r, d, p)", "The balancer starts the export of a directory to another rank.");
    add(
        "ExportDirNicely(r, d, p)",
        "The balancer queues the export of a directory, until fewer exports are in progress.");
    add("ClearExportQueue(r)", "The balancer clears the export queue, to decide anew.");
    add(
        "HandleConfChange(r, n)",
        "The administrator sets the size from which a tree is too large to be exported whole.");
    add("AuthPin(r, d)", "A client's request begins to work in the directory: it must not freeze.");
    add(
        "BeginRequest(r, d, x)",
        "A client's request works in one directory, and needs a pin in one of another rank, too.");
    add(
        "WaitWithPin(r, d, x)",
        "A request in one directory needs another, which is frozen: it waits, and keeps its pin.");
    add("EmptyDir(r, d)", "Clients remove the last entry of the directory.");
    add("TakeLock(r, d)", "A client's request takes a lock that a migration would need.");
    add(
        "ForceReadonly(r)",
        "A write of this rank fails: it becomes read-only, and neither exports nor imports.");
    add("RemoteWaiter(r, d)", "Another rank wants to work in the tree, but it is freezing.");
    add("TrimDirfrag(r, d)", "The cache is full: drop an unused replica.");
    add("TrimInode(r, d)", "The cache is full: drop an unused inode.");
    add(
        "TrimEmptyImport(r, d)",
        "The directory is empty, and another rank owns its inode: return it to that rank.");
    add(
        "StartSegment(r)",
        "The journal begins a new segment: write its subtree map, with the ambiguous imports.");
    add("PublishStopping(r)", "There are too many ranks: the monitor tells the highest to stop.");
    add(
        "PublishStarting(r)",
        "There are too few ranks: the monitor starts a stopped rank anew, with an empty cache.");
    add("PublishTarget(r, p)", "The monitor publishes a rank as an export target of another.");
    add("PublishEpoch()", "The monitor publishes a map that changes nothing here.");
    add("ClientConnect(c, r)", "The client needs this rank: it connects and opens a session.");
    add("ClientGone(c)", "The client crashes; messages in flight to it and from it are lost.");
    add(
        "ClientUnmount(c)",
        "The client unmounts: it drops its caps, and asks to close each session.");
    add(
        "BlacklistClient(c)",
        "The client is evicted from the cluster; each rank learns of that at its own time.");
    add(
        "ResetSession(c, r)",
        "The connection breaks: a flush that the rank waits for is lost, and the client reconnects.");
    add(
        "GatherCaps(r, d)",
        "A quota has changed: gather the caps that other ranks have issued on replicas.");
    add("SendSnapUpdate(r, d)", "A snapshot of the directory is durable: tell all ranks.");
    add("Halt(r)", "The instance crashes: its memory and the messages in flight to it are lost.");
    add(
        "PublishFailed(r)",
        "The monitor has missed the rank's beacons: from this map on, the rank is down.");
    add(
        "SurviveJournal(r)",
        "The last journal entry of the crashed instance was not acknowledged, but is durable.");
  }

  private Actions() {}

  private static void add(String signature, String reason) {
    add(signature, reason, "");
  }

  private static void add(String signature, String reason, String refusal) {
    int open = signature.indexOf('(');
    String name = signature.substring(0, open);
    String inside = signature.substring(open + 1, signature.length() - 1);
    List<String> parameters = inside.isEmpty() ? List.of() : List.of(inside.split(", "));
    ACTIONS.put(name, new Action(name, parameters, reason, refusal));
  }

  /// All of them.
  public static Collection<Action> all() {
    return Collections.unmodifiableCollection(ACTIONS.values());
  }

  public static Optional<Action> find(String name) {
    return Optional.ofNullable(ACTIONS.get(name));
  }

  /// The names of the parameters of an action; none if there is no such action.
  public static List<String> parameters(String name) {
    return find(name).map(Action::parameters).orElseGet(List::of);
  }

  /// The sentence for a name that is no action's.
  public static String unknown(String name) {
    return "no action is called " + name + Nearest.suggestion(name, ACTIONS.keySet());
  }

  /// A call with its parameters in the order in which the action declares them.
  public static Call call(String action, List<Value> parameters) {
    return Call.of(action, parameters(action), parameters);
  }

  /// A call of the spec for a reader.
  public static String text(ActionCall call) {
    return call(call.name(), call.parameters()).toString();
  }
}
