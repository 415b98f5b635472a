package tern.words.story;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tern.tla.trace.Call;

/// Every action in everyday words: a short name, and, for the actions that a beginner meets, a
/// sentence without Ceph's terms. `{r}` stands for the parameter `r`.
public final class Captions {
  /// @param sentences none, one, or one more for a step that refuses or cancels
  private record Caption(String label, List<String> sentences) {}

  private static final Map<String, Caption> CAPTIONS = new HashMap<>();

  static {
    add("DispatchExportDir", "Continue the handover");
    add("HandleExportAuthPin", "Answer a request for pins");
    add("HandleExportAuthPinAck", "Read the answer about pins");
    add("HandleExportRequestFinish", "Drop the pins of {p}");
    add(
        "HandleExportDiscover",
        "Consider the offer",
        "{r} answers as soon as it knows where the directory is.",
        "{r} cannot take anything now. It says no and keeps no note of it.");
    add(
        "ResumeExportDiscover",
        "Answer the question",
        "{r} has looked up the path, and answers if it has found the directory.",
        "{r} can no longer take the directory, and says no.");
    add(
        "HandleExportDiscoverAck",
        "Read the answer",
        "If {r} is still waiting for this yes, it drops its own pins, so that the directory can freeze.",
        "If {r} is still waiting for this answer, it gives up.");
    add(
        "ExportFrozen",
        "Announce the freeze",
        "No request is using the directory any more. {r} tells the other server to get ready.",
        "A request holds a lock that {r} needs, so {r} gives up.");
    add(
        "ExportSessionsFlushed",
        "Clients finish writing to {d}",
        "The clients have sent {r} all their pending changes.");
    add(
        "HandleExportPrep",
        "Get ready",
        "{r} prepares a place for the directory.",
        "{r} cannot take the directory now, and says no.");
    add("ResumeExportPrep", "Continue getting ready");
    add(
        "HandleExportPrepAck",
        "Read whether {p} is ready",
        "{r} warns any other server that has a copy, then saves its earlier changes.",
        "{p} has said no, so {r} gives up.");
    add(
        "HandleExportNotify",
        "Note the owner",
        "{r} notes whom to ask about the directory from now on.");
    add(
        "HandleExportNotifyAck",
        "Tick off {p}",
        "{r} goes on once every server with a copy has answered.");
    add(
        "ExportGoSynced",
        "Send the directory",
        "{r} has saved its earlier changes to disk, so a crash cannot undo anything that it sends.");
    add(
        "HandleExportDir",
        "Take the directory",
        "{r} keeps it frozen, and starts writing “I am taking it” to its journal.");
    add("RetryExportDir", "Take the directory now");
    add(
        "ImportLoggedStart",
        "Finish writing “I am taking it”",
        "Once this is on disk, {r} remembers it even after a crash, and can say that the directory is safe.");
    add("HandleExportAck", "Begin to let go", "{r} starts writing “it is gone” to its journal.");
    add(
        "ExportLoggedFinish",
        "Finish writing “it is gone”",
        "Once this is on disk, the handover is final, and {r} says so.");
    add(
        "HandleExportFinish",
        "Take over",
        "With the last message from {p}, {r} lets clients into the directory.");
    add(
        "JournalSafe",
        "Finish writing to the journal",
        "One more line of the journal reaches the disk.");
    add(
        "FindStaleExportFreeze",
        "Give up handing over {d}",
        "Another server is being held up, so {r} gives up and says “never mind”.");
    add(
        "HandleExportCancel",
        "Forget the handover",
        "{r} looks for its note of this handover, to throw it away. It sends no more answers.");
    add("HandleDiscover", "Show the path", "{r} tells {p} how to find the directory.");
    add("RetryDiscover", "Show the path now");
    add(
        "HandleDiscoverReply",
        "Learn the path",
        "{r} keeps a copy of the directories along the path.");
    add("RetryDiscoverPath", "Ask for the path again");
    add(
        "HandleCacheExpire",
        "Note the dropped copy",
        "The owner keeps a list of who has a copy. {p} is to be taken off it.");
    add("HandleSnapUpdate", "Note the snapshot");
    add(
        "HandleSlaveAuthPin",
        "Consider the request for a pin",
        "{r} grants the pin, unless the directory is freezing or frozen: then the request waits.");
    add(
        "RetrySlaveAuthPin",
        "Reconsider the request for a pin",
        "The freeze is over, so the request that was waiting gets another try.");
    add("RetryRequest", "Continue the waiting request");
    add(
        "HandleSlaveAuthPinAck",
        "Finish the request",
        "The request has both its pins. It does its work and ends.");
    add(
        "HandleResolve",
        "Settle who owns what",
        "{r} compares this with what it believes. If it was taking a directory that {p} still claims, it gives it back.");
    add("HandleOpenIno", "Tell {p} whose file it is");
    add("HandleOpenInoReply", "Read whether the file belongs to {p}");
    add("HandleCacheRejoin", "Note the copies of {p}", "{r} rebuilds its list of who has a copy.");
    add(
        "HandleCacheRejoinAck",
        "Tick off {p}",
        "When all have answered, {r} can get back to work.");
    add(
        "DropStale",
        "Throw the message away",
        "Its sender or its receiver has crashed or left since it was sent, so nobody reads it.");
    add("AdvanceQueues", "Read a message that was put aside");
    add("FailExportDiscover", "Look for a directory that has moved");
    add("HandleAckAfterSplit", "Look for a directory that was split");
    add(
        "HandleMdsMap",
        "Read the monitor's news",
        "Only now does {r} know this. It starts no handover with a server that is leaving or dead.");
    add(
        "BootStart",
        "Start up",
        "A fresh machine starts as {r}. It knows only what is in the journal.");
    add(
        "ShutdownExport",
        "Start handing everything over",
        "{r} has to leave, so it offers what it owns to another server.");
    add(
        "ShutdownTrimDirfrag",
        "Drop the copy of {d}",
        "{r} has to leave, so it clears its memory.");
    add(
        "ShutdownTrimInode",
        "Drop the copy of {d} and its name",
        "{r} has to leave, so it clears its memory.");
    add("ShutdownTrimEmptyImport", "Return the empty {d}");
    add("ShutdownSessions", "Close all sessions");
    add(
        "ShutdownPass",
        "Ask to leave",
        "{r} holds nothing any more, and asks the monitor to let it go.");
    add("PublishStopped", "Let {r} go", "The monitor announces that {r} has left.");
    add(
        "PublishReplay",
        "Replace {r} with a spare machine",
        "The spare gets the name {r} and its journal.");
    add(
        "PublishWanted",
        "Let {r} continue its restart",
        "A restart has several stages, and the monitor announces each.");
    add("AuthUnpin", "End the request in {d}", "The client's change is done, and its pin is gone.");
    add("ReleaseLock", "Unlock {d}", "The request that held the lock ends.");
    add("DirCommitted", "Finish creating {d}");
    add("HandleClientSession", "Attend to the session of {c}");
    add("HandleAccept", "Send {c} what was waiting");
    add("FindIdleSessions", "Stop waiting for {c}");
    add("KillSession", "End the session of {c}");
    add("ApplyBlacklist", "Learn that {c} is barred");
    add("SessionLogged", "Finish writing the session down");
    add("HandleGatherCaps", "Send the caps");
    add("HandleExportCaps", "Take the caps");
    add("LoggedImportCaps", "Finish writing the caps down");
    add("RejoinOpenSessionsFinish", "Finish reopening sessions");
    add("HandleExportCapsAck", "Let go of the caps");
    add("HandleCapRelease", "Take the cap back");
    add("RetryCapRelease", "Take the cap back now");
    add("HandleClientReconnect", "Consider the reconnect of {c}");
    add("ReconnectTick", "Give up on {c}");
    add("ClientHandleSession", "Attend to the session with {r}");
    add("ClientHandleCaps", "Note where the cap is");
    add("ClientReconnect", "Reconnect to {r}");
    add("DropCall", "Lose the message");
    add(
        "ExportDir",
        "Hand {d} over to {p}",
        "{r} wants to share its load. It asks {p}, and lets no new request into {d}.");
    add("ExportDirNicely", "Queue {d} for {p}");
    add("ClearExportQueue", "Clear the queue");
    add("HandleConfChange", "Set the size limit to {n}");
    add(
        "AuthPin",
        "A client starts a request in {d}",
        "The request changes something in {d}, and holds a pin on it until it is done.");
    add(
        "BeginRequest",
        "A request in {d} needs {x}, too",
        "It holds a pin on {d} while it asks the owner of {x} for another.");
    add("WaitWithPin", "A request in {d} waits for {x}");
    add("EmptyDir", "Clients empty {d}");
    add("TakeLock", "A request locks {d}", "The handover needs the same lock.");
    add("ForceReadonly", "A disk write fails");
    add(
        "RemoteWaiter",
        "Another server waits for {d}",
        "It cannot get in while {d} is freezing. That gives {r} a reason to give up.");
    add(
        "TrimDirfrag",
        "Drop the copy of {d}",
        "{r} needs the memory, and tells whoever it takes for the owner.");
    add("TrimInode", "Drop the copy of {d} and its name", "{r} needs the memory.");
    add("TrimEmptyImport", "Return the empty {d}");
    add("StartSegment", "Start a new journal segment");
    add(
        "PublishStopping",
        "Tell {r} to leave",
        "Fewer servers are needed. Each server learns this only when it reads the news.");
    add("PublishStarting", "Start {r} again");
    add("PublishTarget", "Announce that {r} exports to {p}");
    add("PublishEpoch", "Publish unrelated news");
    add("ClientConnect", "Connect to {r}");
    add("ClientGone", "{c} crashes");
    add("ClientUnmount", "{c} unmounts");
    add("BlacklistClient", "Bar {c} from the cluster");
    add("ResetSession", "The connection to {r} breaks");
    add("GatherCaps", "Gather the caps on {d}");
    add("SendSnapUpdate", "Announce a snapshot of {d}");
    add(
        "Halt",
        "Pull the plug on {r}",
        "{r} loses everything in its memory. What its journal has on disk survives.");
    add(
        "PublishFailed",
        "Declare {r} dead",
        "The monitor has not heard from {r} for too long. It cannot tell a crash from a slow network.");
    add(
        "SurviveJournal",
        "The last line reached the disk",
        "{r} crashed before it learned that this line of its journal was saved.");
  }

  private Captions() {}

  private static void add(String action, String label, String... sentences) {
    CAPTIONS.put(action, new Caption(label, List.of(sentences)));
  }

  /// The actions that it has words for.
  static Set<String> known() {
    return CAPTIONS.keySet();
  }

  /// `Hand /a over to r1`; empty if the action or one of its parameters is unknown.
  public static String label(Call call) {
    var caption = CAPTIONS.get(call.action());
    return caption == null ? "" : filled(caption.label(), call);
  }

  /// What happens and why. Where there is no plainer sentence, it is the one of [Actions].
  public static String sentence(Call call, boolean refused) {
    var caption = CAPTIONS.get(call.action());
    if (caption == null || caption.sentences().isEmpty()) {
      return Actions.find(call.action()).map(action -> action.reason(refused)).orElse("");
    }
    return filled(refused ? caption.sentences().getLast() : caption.sentences().getFirst(), call);
  }

  private static String filled(String text, Call call) {
    var filled = new StringBuilder();
    int end = 0;
    for (int open = text.indexOf('{'); open >= 0; open = text.indexOf('{', end)) {
      filled.append(text, end, open);
      end = text.indexOf('}', open) + 1;
      var name = text.substring(open + 1, end - 1);
      var value = call.parameters().get(name);
      if (value == null) {
        return "";
      }
      filled.append(Call.show(name, value));
    }
    return filled.append(text.substring(end)).toString();
  }
}
