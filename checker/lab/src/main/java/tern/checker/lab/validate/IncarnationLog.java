package tern.checker.lab.validate;

import io.vavr.collection.TreeMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.log.LoggedDirfrag;
import tern.checker.lab.validate.Span.Kind;
import tern.checker.lab.validate.Span.LoggedEvent;
import tern.checker.lab.validate.Span.LoggedMessage;
import tern.kernel.Rank;

/// The time in which one daemon holds one rank. Reads the daemon's lines, and cuts them into spans.
final class IncarnationLog {
  private static final int REPORT_LINES = 60;
  private static final Pattern PART = Pattern.compile("mds\\.\\d+\\.(\\w+)\\S* +");
  private static final Pattern MESSAGE =
      Pattern.compile(
          "-- \\S+ (?:--> \\[?([^,\\] ]+)\\S* --|<== (\\w+)\\.(\\S+) \\[?([^,\\] ]+)\\S* \\d+ ====) (.*?)(?: v\\d+)? (?:--|====) ");
  private static final Pattern BETWEEN_RANKS =
      Pattern.compile(" <== mds| --> .* (?:export|discover|dentry_link|cache_|mds_resolve)");
  private static final Pattern HANDLER = Pattern.compile("mig|migrator|cache|server|table\\w+");
  private static final LineRules<IncarnationLog> RULES = new LineRules<>();

  static {
    RULES.on("export_frozen (on )?\\[", (it, _) -> it.step(Kind.FROZEN));
    RULES.on("export_sessions_flushed \\[", (it, _) -> it.step(Kind.FLUSHED));
    RULES.on("export_go_synced \\[", (it, _) -> it.completion(Kind.SYNCED));
    RULES.on("export_logged_finish \\[", (it, _) -> it.completion(Kind.EXPORT_LOGGED));
    RULES.on("import_logged(_start)? \\[", (it, _) -> it.completion(Kind.IMPORT_LOGGED));
    RULES.on("handle_export_discover (on )?#", (it, _) -> it.resume(Kind.RESUME_DISCOVER));
    RULES.on(
        "handle_export_prep (on .*subsequent|obsolete)", (it, _) -> it.resume(Kind.RESUME_PREP));
    RULES.on("(create aux subtree|set auxsubtree bit) on", (it, _) -> it.note(Kind.PIN));
    RULES.on("clear auxsubtree on", (it, _) -> it.note(Kind.UNPIN));
    RULES.on("force file system read-only", (it, _) -> it.note(Kind.READ_ONLY));
    RULES.on("request_state down:stopped", (it, _) -> it.stop());
    RULES.on("trim_lru trimm(ing|ed)", (it, m) -> it.trimming = m.group(1).equals("ing"));
    RULES.on("rdlock_try on \\(idft sync\\) on \\[inode (\\w+)", IncarnationLog::trimInode);
    RULES.on("remove_subtree \\[", (it, _) -> it.removeSubtree());
    RULES.on("setting dir_auth=(\\S+) from", (it, m) -> it.setAuthority(m.group(1)));
    RULES.on("dir expire on \\[", (it, _) -> it.expired());
    RULES.on(
        "handle_discover mds\\.\\d+ wants basedir",
        (it, _) -> it.inDiscover(message -> message.wantsBaseDir = true));
    RULES.on(
        "handle_discover added dentry \\[dentry .*/(.*?) \\[\\S+\\] auth\\S* NULL ",
        (it, m) -> it.inDiscover(message -> message.missing = m.group(1)));
    RULES.on(
        "handle_discover added (dir|inode) \\[\\w+ (\\w+)",
        (it, m) -> it.replicas.add(m.group(1) + " " + m.group(2)));
    RULES.on(
        "\\w+_replica_inode added \\[inode (\\w+)", (it, m) -> it.span().inodes.add(m.group(1)));
    RULES.on(
        "(?:\\w+_replica_dir \\w+|got dir replica) \\[.* rep@\\S*\\.(\\d{1,9}) ",
        IncarnationLog::nonce);
    RULES.on("mds has \\d+ queued contexts", (it, _) -> it.span().runsContexts = true);
    RULES.on(
        "handle_mds_map state change \\S+ --> \\w+:(\\w+)",
        (it, m) -> it.states.put(it.epoch, m.group(1)));
    RULES.on(
        "handle_mds_failure(?:_or_stop)? (?:mds\\.)?(\\d{1,3})$",
        (it, m) -> it.losses.add(new Loss(rank(m.group(1)), it.epoch)));
    RULES.on(
        "(E(?:Export|ImportStart|ImportFinish))\\.replay (0x\\w+)( success=0)?",
        (it, m) ->
            it.replayed.add(m.group(1) + (m.group(3) == null ? " " : "(failure) ") + m.group(2)));
  }

  /// A report that a rank has failed or stopped by the map of an epoch.
  record Loss(Rank rank, int epoch) {}

  final Rank rank;
  final String address;
  final List<Span> spans = new ArrayList<>();
  final List<LoggedMessage> arrivals = new ArrayList<>();
  final java.util.TreeMap<Integer, String> states = new java.util.TreeMap<>();
  final List<Loss> losses = new ArrayList<>();

  /// The migration entries that the daemon has replayed, such as `EExport 0x10000000000`.
  final List<String> replayed = new ArrayList<>();

  final ExportLines exports = new ExportLines(this);

  /// The epochs of the last map that the daemon has handled as this rank, and of the last that it
  /// received before it respawned.
  int epoch;

  int offered;

  /// Whether the rank has asked to stop, and whether the logs show the incarnation's end.
  boolean stops;

  boolean ends;

  /// The last span, if the daemon may have died in the midst of it.
  @Nullable Span cutOff;

  /// The line that is being read, or else the last.
  LogEntry line;

  /// The line that reports the daemon's crash.
  @Nullable LogEntry crash;

  /// The first lines of that report, with the stack.
  final List<String> report = new ArrayList<>();

  private final Map<String, LoggedMessage> unhandled = new HashMap<>();
  private final List<String> replicas = new ArrayList<>();
  private TreeMap<String, String> subtrees = TreeMap.empty();
  private @Nullable Span open;
  @Nullable LoggedEvent step;
  private @Nullable LoggedDirfrag print;
  String ino = "";

  /// The inode number and the authority of the subtree root that was last removed.
  private String closing = "";

  private boolean trimming;
  private boolean opensRoot = true;

  IncarnationLog(Rank rank, String address, int epoch, LogEntry line) {
    this.rank = rank;
    this.address = address;
    this.line = line;
    map(epoch, line);
  }

  static Rank rank(String number) {
    return new Rank(Integer.parseInt(number));
  }

  /// Whether this incarnation has created its rank.
  boolean isFirst() {
    return states.containsValue("creating");
  }

  /// Notes that the daemon handles the map of an epoch.
  void map(int next, LogEntry at) {
    line = at;
    epoch = next;
    offered = next;
    open = null;
    step = span().add(Kind.MAP, at, "");
  }

  /// Reads a line, with the first dirfrag that it prints.
  void read(LogEntry next, @Nullable LoggedDirfrag dirfrag) {
    if (report.size() < REPORT_LINES && isOfCrash(next)) {
      report.add(next.text());
      if (next.text().contains("Migrator::dispatch_export_dir(")) {
        exports.crashInAttempt();
      }
    }
    if (crash != null) {
      return;
    }
    line = next;
    print = dirfrag;
    ino = dirfrag == null ? "" : dirfrag.id();
    var text = next.text();
    var part = PART.matcher(text);
    if (part.lookingAt()) {
      checkAuthority();
      handle(part.group(1), text.substring(part.end()));
    } else if (text.startsWith("-- ")) {
      message(MESSAGE.matcher(text));
    } else if (isCrash(text)) {
      receive(); // An assertion can precede a handler's first line.
      crash = next;
    }
  }

  private static boolean isCrash(String text) {
    return text.contains("FAILED ceph_assert(") || text.startsWith("*** Caught signal");
  }

  private boolean isOfCrash(LogEntry next) {
    return crash != null
        ? next.thread().equals(crash.thread())
        : isCrash(next.text()) || next.text().contains(": In function '");
  }

  /// Reads a line of the rank. An arrival is logged before the daemon takes its lock, so the
  /// message's span begins with the handler's first line.
  private void handle(String part, String body) {
    if (body.contains("imposter mds") || body.contains("queued contexts")) {
      unhandled.remove(line.thread());
    } else if (HANDLER.matcher(part).matches()) {
      var event = receive();
      if (event != null && print != null && part.startsWith("mig")) {
        event.before.add(print);
      }
    }
    var _ = RULES.apply(this, body) || ExportLines.RULES.apply(exports, body);
  }

  private @Nullable LoggedEvent receive() {
    if (!unhandled.containsKey(line.thread())) {
      return null;
    }
    open = null;
    step = span().add(Kind.RECEIVE, line, ino);
    step.message = unhandled.remove(line.thread());
    return step;
  }

  private void message(Matcher m) {
    if (!m.lookingAt()) {
      if (BETWEEN_RANKS.matcher(line.text()).find() && span().damage == null) {
        span().damage =
            new LogMismatch(line, "this message's line is cut off or in an unknown format");
      }
      return;
    }
    var text = m.group(5);
    if (m.group(1) == null) {
      unhandled.remove(line.thread());
      open = continues() ? null : open;
      if (m.group(2).equals("mds")
          && m.group(3).matches("\\d{1,3}")
          && MessageText.isRead(text)
          && !m.group(4).equals(address)) {
        arrivals.add(new LoggedMessage(m.group(4), address, text, line));
        arrivals.getLast().peer = rank(m.group(3));
        unhandled.put(line.thread(), arrivals.getLast());
      }
    } else if (text.startsWith("client_session(flushmsg")
        && step != null
        && step.kind == Kind.FROZEN) {
      span().flushes.add(step.ino);
    } else if (MessageText.isRead(text) && !m.group(1).equals(address)) {
      receive(); // The server of the snapshot table logs only its reply.
      var message = new LoggedMessage(address, m.group(1), text, line);
      span().sends.add(message);
      if (text.startsWith("discover_reply")) {
        message.replicas.addAll(replicas);
        replicas.clear();
      } else if (text.startsWith("discover(") || text.startsWith("dentry_link(")) {
        note(Kind.SEND).message = message;
      } else if (text.startsWith("export_discover(")) {
        exports.contactPeer();
      }
    }
  }

  /// Returns the span of the current line.
  Span span() {
    if (open == null || !continues()) {
      open = new Span(this, line, epoch, subtrees);
      open.opensRoot = opensRoot;
      spans.add(open);
      step = null;
      exports.beginSpan();
    }
    return open;
  }

  LoggedEvent note(Kind kind) {
    return span().add(kind, line, ino);
  }

  LoggedEvent step(Kind kind) {
    var event = note(kind);
    if (print != null) {
      event.before.add(print);
    }
    step = event;
    exports.endAttempt();
    return event;
  }

  private void completion(Kind kind) {
    open = null;
    step(kind);
  }

  /// Notes a handler that runs again for a message that it had put off.
  private void resume(Kind kind) {
    if (step == null || !step.at.equals(line)) {
      step(kind);
    }
  }

  private void stop() {
    if (!stops) {
      note(Kind.STOP);
    }
    stops = true;
  }

  /// Whether the current line is of the thread of the last span.
  boolean continues() {
    return open != null && open.at.thread().equals(line.thread());
  }

  boolean receives(String start) {
    return step != null && step.message != null && step.message.text.startsWith(start);
  }

  // The cache

  /// Notes the trim of a directory's inode, which level 10 shows only by its test of a lock.
  private void trimInode(Matcher m) {
    if (trimming) {
      span().add(Kind.TRIM_INODE, line, m.group(1));
    }
  }

  private void removeSubtree() {
    if (states.containsValue("active")) {
      note(Kind.TRIM_DIRFRAG);
    }
    var last = subtrees.getOrElse(ino, MessageText.INHERITED);
    setAuthority(MessageText.INHERITED);
    closing = ino + " " + last;
  }

  private void setAuthority(String pair) {
    subtrees = pair.equals(MessageText.INHERITED) ? subtrees.remove(ino) : subtrees.put(ino, pair);
    span().subtrees = subtrees;
    opensRoot &= !ino.equals("0x1");
    span().opensRoot = opensRoot;
  }

  /// Checks that a printed dirfrag has the authority that the log last gave it.
  private void checkAuthority() {
    var known = subtrees.getOrElse(ino, MessageText.INHERITED);
    if (print != null
        && print.details().contains(" state=")
        && !MessageText.authority(print).equals(known)
        && !closing.equals(ino + " " + MessageText.authority(print))
        && span().damage == null) {
      span().damage =
          new LogMismatch(
              line,
              "lines are missing or altered: %s has the authority %s here, but was last given %s"
                  .formatted(print.path(), MessageText.authority(print), known));
    }
  }

  private void expired() {
    if (step != null && print != null && receives("cache_expire")) {
      step.before.add(print);
    }
  }

  private void inDiscover(Consumer<LoggedMessage> change) {
    if (step != null && step.message != null && receives("discover(") && !span().runsContexts) {
      change.accept(step.message);
    }
  }

  private void nonce(Matcher m) {
    span().nonces.put(ino, Integer.parseInt(m.group(1)));
  }
}
