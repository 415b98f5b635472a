package tern.lab.validate;

import static tern.lab.validate.LoggedEvent.NO_INO;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.kernel.Rank;
import tern.lab.log.LogEntry;
import tern.lab.log.LoggedDirfrag;
import tern.lab.validate.Incarnation.Loss;
import tern.lab.validate.Incarnation.ReplayedEntry;
import tern.lab.validate.LoggedEvent.Kind;

/// Reads the lines of one [Incarnation], and cuts them into spans. Passes the lines about the cache
/// to [CacheLines], and those about the locks of exports to [ExportLines].
final class IncarnationReader {
  private static final int MAX_CRASH_REPORT_LINES = 60;

  /// The start of a rank's line, which names a subsystem such as `cache` or `migrator`.
  private static final Pattern SUBSYSTEM = Pattern.compile("mds\\.\\d+\\.(\\w+)\\S* +");

  /// The subsystems that handle messages.
  private static final Pattern HANDLER = Pattern.compile("mig|migrator|cache|server|table\\w+");

  /// The messenger's line for a sent message, which has the group `to`, or for an arrival.
  private static final Pattern MESSAGE =
      Pattern.compile(
          "-- \\S+ (?:--> \\[?(?<to>[^,\\] ]+)\\S* --"
              + "|<== (?<senderType>\\w+)\\.(?<sender>\\S+) \\[?(?<from>[^,\\] ]+)\\S* \\d+ ====)"
              + " (?<text>.*?)(?: v\\d+)? (?:--|====) ");

  private static final Pattern BETWEEN_RANKS =
      Pattern.compile(" <== mds| --> .* (?:export|discover|dentry_link|cache_|mds_resolve)");
  private static final LineRules<IncarnationReader> RULES = new LineRules<>();

  static {
    RULES.on("export_frozen (on )?\\[", (it, _) -> it.beginStep(Kind.FROZEN));
    RULES.on("export_sessions_flushed \\[", (it, _) -> it.beginStep(Kind.FLUSHED));
    RULES.on("export_go_synced \\[", (it, _) -> it.beginCompletion(Kind.SYNCED));
    RULES.on("export_logged_finish \\[", (it, _) -> it.beginCompletion(Kind.EXPORT_LOGGED));
    RULES.on("import_logged(_start)? \\[", (it, _) -> it.beginCompletion(Kind.IMPORT_LOGGED));
    RULES.on("handle_export_discover (on )?#", (it, _) -> it.resumeDiscover());
    RULES.on("waiting for root", (it, _) -> it.putOffDiscover());
    RULES.on(
        "handle_export_prep (on .*subsequent|obsolete)", (it, _) -> it.resume(Kind.RESUME_PREP));
    RULES.on("(create aux subtree|set auxsubtree bit) on", (it, _) -> it.addEvent(Kind.PIN));
    RULES.on("clear auxsubtree on", (it, _) -> it.addEvent(Kind.UNPIN));
    RULES.on("force file system read-only", (it, _) -> it.addEvent(Kind.READ_ONLY));
    RULES.on("request_state down:stopped", (it, _) -> it.askToStop());
    RULES.on("mds has \\d+ queued contexts", (it, _) -> it.span().runsContexts = true);
    RULES.on(
        "handle_mds_map state change \\S+ --> \\w+:(\\w+)", (it, m) -> it.noteState(m.group(1)));
    RULES.on(
        "handle_mds_failure(?:_or_stop)? (?:mds\\.)?(\\d{1,3})$",
        (it, m) -> it.noteLoss(rank(m.group(1))));
    RULES.on(
        "(?<type>E(?:Export|ImportStart|ImportFinish))\\.replay (?<ino>0x\\w+)"
            + "(?<failed> success=0)?",
        IncarnationReader::replay);
  }

  final Incarnation incarnation;
  private final CacheLines cache = new CacheLines(this);
  private final ExportLines exports = new ExportLines(this);

  /// For each thread, the message that has arrived, but whose handler has yet to log a line.
  private final Map<String, LoggedMessage> unhandled = new HashMap<>();

  /// The exporters' discovers that wait until the rank's cache is open, oldest first.
  private final Queue<LoggedMessage> awaitingCache = new ArrayDeque<>();

  private @Nullable Span openSpan;
  private @Nullable LoggedEvent step;
  private @Nullable LoggedDirfrag dirfrag;

  /// Begins an incarnation at the line in which the daemon handles its first map.
  IncarnationReader(Rank rank, String address, int epoch, LogEntry line) {
    incarnation = new Incarnation(rank, address, line);
    readMap(epoch, line);
  }

  static Rank rank(String number) {
    return new Rank(Integer.parseInt(number));
  }

  /// Reads the line in which the daemon handles the map of an epoch.
  void readMap(int epoch, LogEntry line) {
    incarnation.lastLine = line;
    incarnation.handledEpoch = epoch;
    incarnation.receivedEpoch = epoch;
    endSpan();
    step = span().add(Kind.MAP, line, NO_INO);
  }

  /// Notes that the daemon respawns, after it has received the map of an epoch.
  void readRespawn(int receivedEpoch) {
    incarnation.receivedEpoch = receivedEpoch;
  }

  /// Reads any other line, with the first dirfrag that it prints.
  void read(LogEntry line, @Nullable LoggedDirfrag printed) {
    extendCrashReport(line);
    if (incarnation.crash != null) {
      return;
    }
    incarnation.lastLine = line;
    dirfrag = printed;
    var text = line.text();
    var subsystem = SUBSYSTEM.matcher(text);
    if (subsystem.lookingAt()) {
      cache.checkAuthority();
      readRankLine(subsystem.group(1), text.substring(subsystem.end()));
    } else if (text.startsWith("-- ")) {
      readMessengerLine(text);
    } else if (isCrash(text)) {
      beginReceive(); // An assertion can precede a handler's first line.
      incarnation.crash = line;
    }
  }

  private static boolean isCrash(String text) {
    return text.contains("FAILED ceph_assert(") || text.startsWith("*** Caught signal");
  }

  private void extendCrashReport(LogEntry line) {
    if (incarnation.crashReport.size() < MAX_CRASH_REPORT_LINES && isOfCrashReport(line)) {
      incarnation.crashReport.add(line.text());
      if (line.text().contains("Migrator::dispatch_export_dir(")) {
        exports.crashInAttempt();
      }
    }
  }

  private boolean isOfCrashReport(LogEntry line) {
    return incarnation.crash != null
        ? line.thread().equals(incarnation.crash.thread())
        : isCrash(line.text()) || line.text().contains(": In function '");
  }

  private void readRankLine(String subsystem, String body) {
    if (body.contains("imposter mds") || body.contains("queued contexts")) {
      unhandled.remove(line().thread());
    } else if (HANDLER.matcher(subsystem).matches()) {
      var receive = beginReceive();
      if (receive != null && dirfrag != null && subsystem.startsWith("mig")) {
        receive.before.add(dirfrag);
      }
    }
    boolean isRecognised = RULES.apply(this, body) || cache.read(body);
    if (!isRecognised) {
      var _ = exports.read(body);
    }
  }

  /// Begins the span of the thread's unhandled message, if there is one, and returns its event. An
  /// arrival is logged before the daemon takes its lock, so the span begins only with the handler's
  /// first line.
  private @Nullable LoggedEvent beginReceive() {
    var message = unhandled.remove(line().thread());
    return message == null ? null : beginReceive(message);
  }

  private LoggedEvent beginReceive(LoggedMessage message) {
    endSpan();
    step = addEvent(Kind.RECEIVE);
    step.message = message;
    return step;
  }

  private void readMessengerLine(String text) {
    var parts = MESSAGE.matcher(text);
    if (!parts.lookingAt()) {
      if (BETWEEN_RANKS.matcher(text).find()) {
        span().markDamaged(line(), "this message's line is cut off or in an unknown format");
      }
    } else if (parts.group("to") == null) {
      readArrival(parts);
    } else {
      readSend(parts.group("to"), parts.group("text"));
    }
  }

  private void readArrival(Matcher parts) {
    unhandled.remove(line().thread());
    if (continuesSpan()) {
      endSpan();
    }
    var from = parts.group("from");
    var text = parts.group("text");
    boolean isFromRank =
        parts.group("senderType").equals("mds") && parts.group("sender").matches("\\d{1,3}");
    if (isFromRank && MessageSummariser.isModelled(text) && !from.equals(incarnation.address)) {
      var message = new LoggedMessage(from, incarnation.address, text, line());
      message.peer = rank(parts.group("sender"));
      incarnation.arrivals.add(message);
      unhandled.put(line().thread(), message);
    }
  }

  private void readSend(String to, String text) {
    if (text.startsWith("client_session(flushmsg")) {
      noteSessionFlush();
    } else if (MessageSummariser.isModelled(text) && !to.equals(incarnation.address)) {
      beginReceive(); // The server of the snapshot table logs only its reply.
      var message = new LoggedMessage(incarnation.address, to, text, line());
      span().sends.add(message);
      if (message.isDiscoverReply()) {
        cache.moveReplicasTo(message);
      } else if (message.isDiscover() || text.startsWith("dentry_link(")) {
        addEvent(Kind.SEND).message = message;
      } else if (text.startsWith("export_discover(")) {
        exports.contactPeer();
      }
    }
  }

  /// Records a request to flush a client's session, if this thread has just frozen an export.
  private void noteSessionFlush() {
    if (continuesSpan() && step != null && step.kind == Kind.FROZEN) {
      span().flushes.add(step.ino);
    }
  }

  private void beginCompletion(Kind kind) {
    endSpan();
    beginStep(kind);
  }

  /// Notes a handler that runs again for a message that it had put off.
  private void resume(Kind kind) {
    if (!beginsStep()) {
      beginStep(kind);
    }
  }

  /// Whether the running handler has begun at the current line.
  private boolean beginsStep() {
    return step != null && step.at.equals(line());
  }

  /// Takes back the arrival of an exporter's discover, whose handler waits until the cache is open.
  /// The kernel has no such wait, so it receives the message only when that handler runs again.
  private void putOffDiscover() {
    if (continuesSpan() && hasReceived("export_discover(")) {
      received().ifPresent(awaitingCache::add);
      span().events.remove(step);
      step = null;
    }
  }

  private void resumeDiscover() {
    if (beginsStep() || awaitingCache.isEmpty()) {
      resume(Kind.RESUME_DISCOVER);
    } else {
      beginReceive(awaitingCache.remove());
    }
  }

  private void askToStop() {
    if (!incarnation.asksToStop) {
      addEvent(Kind.STOP);
    }
    incarnation.asksToStop = true;
  }

  private void noteState(String state) {
    incarnation.states.put(incarnation.handledEpoch, state);
  }

  private void noteLoss(Rank other) {
    incarnation.losses.add(new Loss(other, incarnation.handledEpoch));
  }

  private void replay(Matcher entry) {
    incarnation.replayed.add(
        new ReplayedEntry(entry.group("type"), entry.group("ino"), entry.group("failed") != null));
  }

  private void endSpan() {
    openSpan = null;
  }

  // The position in the log, which CacheLines and ExportLines share

  LogEntry line() {
    return incarnation.lastLine;
  }

  /// Returns the first dirfrag that the current line prints.
  @Nullable LoggedDirfrag dirfrag() {
    return dirfrag;
  }

  /// Returns the inode number of that dirfrag, or [LoggedEvent#NO_INO].
  String ino() {
    return dirfrag == null ? NO_INO : dirfrag.id();
  }

  /// Returns the span of the current line. Begins one if the last has ended or is another thread's.
  Span span() {
    if (openSpan == null || !continuesSpan()) {
      openSpan = new Span(incarnation, line(), incarnation.handledEpoch, cache.subtrees());
      openSpan.awaitsRoot = cache.awaitsRoot();
      incarnation.spans.add(openSpan);
      step = null;
      exports.beginSpan();
    }
    return openSpan;
  }

  /// Whether the current line is of the thread of the open span.
  boolean continuesSpan() {
    return openSpan != null && openSpan.at.thread().equals(line().thread());
  }

  /// Returns the event of the running handler, to which the following lines belong.
  @Nullable LoggedEvent step() {
    return step;
  }

  /// Returns the message that the running handler has received.
  Optional<LoggedMessage> received() {
    return Optional.ofNullable(step).map(it -> it.message);
  }

  /// Whether the running handler has received a message whose text begins with `start`.
  boolean hasReceived(String start) {
    return received().filter(it -> it.text.startsWith(start)).isPresent();
  }

  /// Adds an event at the current line, which does not end the running handler.
  LoggedEvent addEvent(Kind kind) {
    return span().add(kind, line(), ino());
  }

  /// Adds an event at the current line, and makes it the [#step].
  LoggedEvent beginStep(Kind kind) {
    var event = addEvent(kind);
    if (dirfrag != null) {
      event.before.add(dirfrag);
    }
    step = event;
    exports.endAttempt();
    return event;
  }
}
