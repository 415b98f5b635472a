package tern.checker.lab.log;

import static tern.checker.lab.log.LoggedMigration.name;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.log.LoggedMigration.Phase;

/// Follows the exports and imports of one rank through its lines. After Nautilus, each line of the
/// migrator begins with its function's name, so many lines have two wordings.
final class RankLog {
  /// The number of open migrations above which the oldest is given up. Only a log that omits the
  /// ends of migrations has so many.
  private static final int MOST_OPEN = 1000;

  private static final Pattern REPLICA = Pattern.compile("(\\d+)=");
  private static final Pattern LOCK =
      Pattern.compile("start waiting on \\((\\w+) .*?(\\[\\w+ \\S+ )");

  /// The phrases with which the migrator gives up, each with the reason.
  private static final Map<String, String> CANCELS =
      Map.of(
          "wouldblock|", "it overlaps a subtree that is freezing or frozen",
          "after three MDSMap epochs", "the monitor did not make the importer an export target",
          "peer failed to discover", "the importer was not active",
          "peer couldn't acquire", "the importer could not take its locks, or was not active",
          "all needed locks, failing", "a lock was busy once the subtree was frozen",
          "not active, failing", "the importer was not active");

  /// The phrases with which an export begins to wait in LOCKING, each with the obstacle.
  private static final Map<String, String> OBSTACLES =
      Map.of(
          "not yet an export target", "the monitor, to make the importer an export target",
          "to become stable", "the directory's creation to be journaled",
          "requesting remote auth_pins", "an auth pin on its path, from r%s",
          "ambiguous auth, waiting", "the end of another migration on its path",
          "waiting for cluster recovered", "the recovery of a rank",
          "rdlock_try_set failed", "the lock idft of a nested subtree's root",
          "try_rdlock_snap_layout failed", "the lock isnap or ipolicy of a directory on its path");

  private interface Stepper {
    LoggedMigration to(Phase phase, String peerKey);
  }

  final Map<String, LoggedMigration> exports = new LinkedHashMap<>();
  final Map<String, LoggedMigration> imports = new LinkedHashMap<>();
  private final Consumer<LoggedMigration> stepped;
  private final Consumer<LoggedMigration> ended;

  /// The subject of the running handler, to which lines without a dirfrag refer.
  private @Nullable LoggedMigration current;

  /// The last line, which is void if the next one says that its export has been cancelled.
  private @Nullable LogEntry held;

  private String requested = "";
  private int destination = -1;

  RankLog(Consumer<LoggedMigration> stepped, Consumer<LoggedMigration> ended) {
    this.stepped = stepped;
    this.ended = ended;
  }

  /// Returns true if this line of the locker may show why an export waits.
  boolean needs(LogLine line) {
    for (var it : exports.values()) {
      if (it.lock != null && line.level() <= 7 && line.contains(it.lockedObject)) {
        return true;
      }
    }
    return (isTakingLocks() || (held != null && held.text().contains("dispatch_export_dir")))
        && (line.contains("waiting") || line.startsWith("requesting") || line.contains(" failed"));
  }

  private boolean isTakingLocks() {
    return current != null
        && current.isOpen()
        && current.phase() == Phase.LOCKING
        && current.obstacle.isEmpty();
  }

  void read(LogEntry entry) {
    var text = entry.text();
    if (text.contains("must have aborted")
        && !text.contains("aborted on ")
        && !text.contains(" import ")) {
      held = null;
    }
    flush();
    held = entry;
    if (text.contains(".locker ")) {
      flush();
    }
  }

  /// Reads the line that is held back.
  private void flush() {
    var entry = held;
    held = null;
    if (entry != null) {
      var message = entry.text().substring(entry.text().indexOf(' ') + 1).strip();
      var dir = LoggedDirfrag.in(message).orElse(null);
      var words = words(message.replace('\u00a0', ' ').strip());
      if (dir == null || !(readExport(entry, words, dir) || readImport(entry, words, dir))) {
        readOther(entry, message);
      }
    }
  }

  /// Returns the text before the first bracket, without digits and with single spaces.
  private static String words(String text) {
    var words = new StringBuilder();
    for (int i = 0; i < text.length() && text.charAt(i) != '(' && text.charAt(i) != '['; i++) {
      char c = text.charAt(i);
      if (!Character.isDigit(c) && (c != ' ' || text.charAt(i - 1) != ' ')) {
        words.append(c);
      }
    }
    return words.toString().strip();
  }

  private boolean readExport(LogEntry entry, String words, LoggedDirfrag dir) {
    var open = Optional.ofNullable(exports.get(dir.id()));
    var locking = open.filter(it -> it.phase() == Phase.LOCKING);
    Stepper step = (phase, peer) -> step(true, entry, dir, phase, peer);
    switch (words) {
      case "export_dir Starting export to mds." -> step.to(Phase.BEGUN, "to mds.");
      case "nicely exporting to mds." -> {
        if (!entry.log().hasDetail(entry.rank(), entry.micros())) {
          step.to(Phase.BEGUN, "to mds.");
        }
      }
      case "export_dir", "sub", "dispatch_export_dir sub" -> { // a dispatch follows, unless refused
        requested = dir.id();
        destination = words.endsWith("sub") ? destination : number(entry, "] to ");
      }
      case "dispatch_export_dir request" -> {
        var it = step.to(Phase.LOCKING, "");
        it.peer = !it.knowsPeer() && requested.equals(dir.id()) ? destination : it.peer;
      }
      case "freeze_tree waiting" -> locking.ifPresent(it -> it.advance(entry, Phase.DISCOVERING));
      case "export_discover_ack from mds. on", "handle_export_discover_ack from mds. on" -> {
        locking.ifPresent(it -> it.advance(it.last, Phase.DISCOVERING)); // unlogged at level 7
        step.to(Phase.FREEZING, "from mds.");
      }
      case "export_frozen", "export_frozen on" -> step.to(Phase.PREPPING, "");
      case "export_prep_ack", "handle_export_prep_ack" -> {
        var it = step.to(Phase.WARNING, "");
        var replicas = REPLICA.matcher(dir.field("auth{")).results();
        replicas.forEach(replica -> it.bystanders.put("r" + replica.group(1), 0L));
        it.bystanders.remove(name(it.peer));
        it.awaited.putAll(it.bystanders);
      }
      case "export_go" -> step.to(Phase.WARNING, "] to ").obstacle = LoggedWait.JOURNAL;
      case "export_go_synced" -> step.to(Phase.EXPORTING, "] to ");
      case "handle_export_ack" -> step.to(Phase.LOGGINGFINISH, "");
      case "export_logged_finish" -> {
        var it = step.to(Phase.NOTIFYING, " dir_auth=");
        it.awaited.putAll(it.bystanders);
      }
      case "export_finish" ->
          open.orElseGet(() -> step.to(Phase.BEGUN, " dir_auth=")).end(entry, "moved");
      case "show_exporting exporting to :", "exporting to :" ->
          Stream.of(Phase.values())
              .filter(it -> entry.text().contains(") " + it.word + " ") && it != Phase.CANCELLING)
              .filter(it -> open.isEmpty() || open.get().phase() == Phase.BEGUN)
              .findFirst()
              .ifPresent(phase -> step.to(phase, "exporting to "));
      case "export_try_cancel" -> {
        locking.ifPresent(it -> it.cancel(entry, "an auth pin on its path was refused"));
        open.ifPresent(it -> it.cancel(entry, "its freeze was stale and blocked others"));
      }
      default -> {
        if (open.isEmpty() || !words.startsWith("handle_export_notify_ack")) {
          return false;
        }
        open.get().last = entry;
        open.get().acknowledge(entry, number(entry, "from mds."));
      }
    }
    return true;
  }

  private boolean readImport(LogEntry entry, String words, LoggedDirfrag dir) {
    var open = Optional.ofNullable(imports.get(dir.id()));
    Stepper step = (phase, peer) -> step(false, entry, dir, phase, peer);
    switch (words) {
      case "handle_export_prep on" -> step.to(Phase.PREPPING, " rep@");
      case "sending export_prep_ack on", "handle_export_prep sending export_prep_ack on" ->
          open.ifPresent(it -> it.advance(entry, Phase.PREPPED));
      case "handle_export_dir importing" -> step.to(Phase.LOGGINGSTART, "] from ");
      case "sending ack for", "import_logged_start sending ack for" ->
          step.to(Phase.ACKING, "auth mds.");
      case "handle_export_finish", "handle_export_finish on" -> {
        if (entry.text().contains("] last")) {
          step.to(Phase.FINISHING, "").end(entry, "moved");
        } else if (dir.details().contains("]")) {
          step.to(Phase.FINISHING, "");
        } else { // the line is cut off, and may have ended in "last"
          open.ifPresent(it -> it.end(entry, "moved"));
        }
      }
      case "ambiguous import succeeded on" -> open.ifPresent(it -> it.end(entry, "moved"));
      case "import_notify_abort" -> open.ifPresent(it -> it.advance(entry, Phase.ABORTING));
      case "import_reverse_final" -> open.ifPresent(it -> it.end(entry, "cancelled"));
      default -> {
        return false;
      }
    }
    return true;
  }

  private void readOther(LogEntry entry, String message) {
    if (message.startsWith("handle_export_discover have ")) {
      var dir = new LoggedDirfrag(message.split(" ", 4)[2], LoggedDirfrag.pathIn(message), "");
      step(false, entry, dir, Phase.DISCOVERED, "");
    } else if (message.startsWith("handle_export_cancel on ")) {
      Optional.ofNullable(imports.get(message.split(" ", 4)[2]))
          .ifPresent(it -> it.cancel(entry, "the exporter gave up"));
    } else if (message.contains("(flushmsg_ack seq ")) {
      long acked = LoggedMigration.number(message, " seq ");
      var client = "client." + LoggedMigration.number(message, "from client.");
      for (var it : exports.values()) {
        it.awaited.computeIfPresent(client, (_, seq) -> seq <= acked ? null : seq);
      }
    } else if (current != null && current.isOpen()) {
      readRemark(current, entry, message);
    }
    for (var it : exports.values()) {
      it.lock = it.lock != null && message.contains(it.lockedObject) ? entry : it.lock;
    }
  }

  /// Reads a line that may continue the last step of `it`.
  private void readRemark(LoggedMigration it, LogEntry entry, String message) {
    var reason = find(CANCELS, message);
    if (!reason.isEmpty()) {
      if (it.isExport && it.steps.size() > 1 && it.phase() != Phase.LOCKING) {
        it.steps.removeLast(); // the handler gave up, so its phase did not begin
      }
      it.cancel(entry, reason);
    } else if (message.contains("(flushmsg seq ") && it.phase() == Phase.PREPPING) {
      it.awaited.put(message.split(" ", 3)[1], LoggedMigration.number(message, " seq "));
    } else if (message.contains("splitting it") || message.contains("under exporting")) {
      destination = it.peer;
      it.reason = "it is too large, or partly in another export";
      it.end(entry, "split");
    } else if (isTakingLocks() && entry.thread().equals(it.last.thread())) {
      it.obstacle = find(OBSTACLES, message).formatted(number(entry, "from mds."));
      var lock = LOCK.matcher(message);
      if (lock.find()) {
        it.obstacle = lock.group(1);
        it.lockedObject = lock.group(2);
        it.lock = entry;
      }
    }
  }

  private static String find(Map<String, String> phrases, String message) {
    for (var phrase : phrases.entrySet()) {
      if (message.contains(phrase.getKey())) {
        return phrase.getValue();
      }
    }
    return "";
  }

  /// Returns the migrations that are open after all lines so far.
  List<LoggedMigration> open() {
    flush();
    return Stream.concat(exports.values().stream(), imports.values().stream()).toList();
  }

  /// Moves a migration to `phase`. Begins one if the log has shown none, or an earlier attempt.
  ///
  /// @param peerKey the text that precedes the peer's rank in the line, or an empty string
  private LoggedMigration step(
      boolean isExport, LogEntry entry, LoggedDirfrag dir, Phase phase, String peerKey) {
    var side = isExport ? exports : imports;
    var it = side.get(dir.id());
    if (it == null
        || phase == Phase.BEGUN
        || phase == Phase.DISCOVERED
        || phase.compareTo(it.phase()) < 0) {
      var lost = it == null && side.size() >= MOST_OPEN ? side.values().iterator().next() : it;
      if (lost != null) {
        lost.end(lost.last, "unknown");
      }
      it =
          new LoggedMigration(
              isExport, dir, entry, ended.andThen(over -> side.remove(over.dir.id())));
      side.put(dir.id(), it);
    }
    int peer = peerKey.isEmpty() ? -1 : number(entry, peerKey);
    it.peer = !it.knowsPeer() && peer != entry.rank() ? peer : it.peer;
    it.advance(entry, phase);
    current = it;
    stepped.accept(it);
    return it;
  }

  private static int number(LogEntry entry, String key) {
    return (int) LoggedMigration.number(entry.text(), key);
  }
}
