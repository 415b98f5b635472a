package tern.checker.lab.log;

import static tern.checker.lab.log.Migration.name;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.log.Migration.Phase;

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
          "requesting remote auth_pins", "an auth pin on its path, from r%d",
          "ambiguous auth, waiting", "the end of another migration on its path",
          "waiting for cluster recovered", "the recovery of a rank",
          "rdlock_try_set failed", "the lock idft of a nested subtree's root",
          "try_rdlock_snap_layout failed", "the lock isnap or ipolicy of a directory on its path");

  final Map<String, Migration> exports = new LinkedHashMap<>();
  final Map<String, Migration> imports = new LinkedHashMap<>();
  private final Consumer<Migration> stepped;
  private final Consumer<Migration> ended;

  /// The subject of the running handler, to which lines without a dirfrag refer.
  private @Nullable Migration current;

  /// The last line, which is void if the next one says that its export has been cancelled.
  private @Nullable LogEntry held;

  private String requested = "";
  private int destination = -1;

  RankLog(Consumer<Migration> stepped, Consumer<Migration> ended) {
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
  void flush() {
    var entry = held;
    held = null;
    if (entry != null) {
      var message = entry.text().substring(entry.text().indexOf(' ') + 1).strip();
      var dir = DirPrint.in(message).orElse(null);
      if (dir == null
          || !(readExport(entry, words(message), dir) || readImport(entry, words(message), dir))) {
        readRemark(entry, message);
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

  private boolean readExport(LogEntry entry, String words, DirPrint dir) {
    var it = exports.get(dir.id());
    switch (words) {
      case "nicely exporting to mds.", "export_dir Starting export to mds." -> {
        if (words.startsWith("export_dir") || !entry.log().hasDetail(entry.micros())) {
          exportStep(entry, dir, Phase.BEGUN, number(entry, "to mds."));
        }
      }
      case "export_dir", "sub", "dispatch_export_dir sub" -> { // a dispatch follows, unless refused
        requested = dir.id();
        destination = words.endsWith("sub") ? destination : number(entry, "] to ");
      }
      case "dispatch_export_dir request" -> {
        var export = exportStep(entry, dir, Phase.LOCKING, -1);
        export.peer = export.peer < 0 && requested.equals(dir.id()) ? destination : export.peer;
      }
      case "freeze_tree waiting" ->
          advance(it != null && it.phase() == Phase.LOCKING ? it : null, entry, Phase.DISCOVERING);
      case "export_discover_ack from mds. on", "handle_export_discover_ack from mds. on" -> {
        if (it != null && it.phase() == Phase.LOCKING) {
          advance(it, it.last, Phase.DISCOVERING); // level 7 shows only the last dispatch
        }
        exportStep(entry, dir, Phase.FREEZING, number(entry, "from mds."));
      }
      case "export_frozen", "export_frozen on" -> exportStep(entry, dir, Phase.PREPPING, -1);
      case "export_prep_ack", "handle_export_prep_ack" -> {
        var export = exportStep(entry, dir, Phase.WARNING, -1);
        REPLICA
            .matcher(dir.field("auth{"))
            .results()
            .forEach(r -> export.bystanders.put("r" + r.group(1), 0L));
        export.bystanders.remove(name(export.peer));
        export.awaited.putAll(export.bystanders);
      }
      case "export_go" ->
          exportStep(entry, dir, Phase.WARNING, number(entry, "] to ")).obstacle = Wait.JOURNAL;
      case "export_go_synced" -> exportStep(entry, dir, Phase.EXPORTING, number(entry, "] to "));
      case "handle_export_ack" -> exportStep(entry, dir, Phase.LOGGINGFINISH, -1);
      case "export_logged_finish" -> {
        var export = exportStep(entry, dir, Phase.NOTIFYING, number(entry, " dir_auth="));
        export.awaited.putAll(export.bystanders);
      }
      case "export_finish" ->
          end(
              it != null ? it : exportStep(entry, dir, Phase.BEGUN, number(entry, " dir_auth=")),
              entry,
              "moved",
              "");
      case "export_try_cancel" ->
          cancel(
              it,
              entry,
              it != null && it.phase() == Phase.LOCKING
                  ? "an auth pin on its path was refused"
                  : "its freeze was stale and blocked others");
      default -> {
        if (it == null || !words.startsWith("handle_export_notify_ack")) {
          return false;
        }
        it.last = entry;
        acknowledge(it, entry, name(number(entry, "from mds.")));
      }
    }
    return true;
  }

  private boolean readImport(LogEntry entry, String words, DirPrint dir) {
    var it = imports.get(dir.id());
    switch (words) {
      case "handle_export_prep on" ->
          importStep(entry, dir, Phase.PREPPING, number(entry, " rep@"));
      case "sending export_prep_ack on", "handle_export_prep sending export_prep_ack on" ->
          advance(it, entry, Phase.PREPPED);
      case "handle_export_dir importing" ->
          importStep(entry, dir, Phase.LOGGINGSTART, number(entry, "] from "));
      case "sending ack for", "import_logged_start sending ack for" ->
          importStep(entry, dir, Phase.ACKING, number(entry, "auth mds."));
      case "handle_export_finish", "handle_export_finish on" -> {
        var taken = importStep(entry, dir, Phase.FINISHING, -1);
        end(entry.text().stripTrailing().endsWith(" last") ? taken : null, entry, "moved", "");
      }
      case "ambiguous import succeeded on" -> end(it, entry, "moved", "");
      case "import_notify_abort" -> advance(it, entry, Phase.ABORTING);
      case "import_reverse_final" -> end(it, entry, "cancelled", "");
      default -> {
        return false;
      }
    }
    return true;
  }

  private void readRemark(LogEntry entry, String message) {
    var it = current;
    if (message.startsWith("handle_export_discover have ")) {
      var dir = new DirPrint(message.split(" ", 4)[2], DirPrint.pathIn(message), "");
      importStep(entry, dir, Phase.DISCOVERED, -1);
    } else if (message.startsWith("handle_export_cancel on ")) {
      end(imports.get(message.split(" ", 4)[2]), entry, "cancelled", "the exporter gave up");
    } else if (message.contains("(flushmsg_ack seq ")) {
      long acked = Migration.number(message, " seq ");
      var client = message.substring(message.lastIndexOf(' ') + 1);
      exports
          .values()
          .forEach(export ->
              export.awaited.computeIfPresent(client, (_, seq) -> seq <= acked ? null : seq));
    } else if (message.contains("(flushmsg seq ") && it != null && it.phase() == Phase.PREPPING) {
      it.awaited.put(message.split(" ", 3)[1], Migration.number(message, " seq "));
    } else if (it != null
        && (message.contains("splitting it") || message.contains("under exporting"))) {
      destination = it.peer;
      end(it, entry, "split", "it is too large, or partly in another export");
    } else if (it != null) {
      CANCELS.forEach(
          (phrase, reason) -> cancel(message.contains(phrase) ? it : null, entry, reason));
      if (isTakingLocks() && entry.thread().equals(it.last.thread())) {
        OBSTACLES.forEach((phrase, what) ->
            it.obstacle =
                message.contains(phrase)
                    ? what.formatted(number(entry, "from mds."))
                    : it.obstacle);
        LOCK.matcher(message)
            .results()
            .limit(1)
            .forEach(lock -> {
              it.obstacle = lock.group(1);
              it.lockedObject = lock.group(2);
              it.lock = entry;
            });
      }
    }
    for (var export : exports.values()) {
      if (export.lock != null && message.contains(export.lockedObject)) {
        export.lock = entry;
      }
    }
  }

  /// Applies Ceph's rules for the failure or stop of `rank`, which lower levels do not log.
  void peerFails(int rank, LogEntry entry) {
    flush();
    var reason = name(rank) + " failed or stopped";
    for (var it : List.copyOf(exports.values())) {
      it.bystanders.remove(name(rank));
      acknowledge(it, entry, name(rank));
      cancel(
          it.phase() != Phase.BEGUN && (it.peer == rank || it.isBefore(Phase.WARNING)) ? it : null,
          entry,
          reason);
    }
    for (var it : List.copyOf(imports.values())) {
      if (it.peer == rank || it.peer < 0) {
        it.reason = reason;
        it.last = entry;
        end(
            it.isBefore(Phase.PREPPED) || it.phase() == Phase.FINISHING ? it : null,
            entry,
            it.phase() == Phase.FINISHING ? "moved" : it.peer < 0 ? "unknown" : "cancelled",
            "");
      }
    }
  }

  /// Ends the migrations that this rank had open when it failed.
  void fails(LogEntry entry) {
    flush();
    for (var it : open()) {
      if (it.last.micros() <= entry.micros()) {
        var outcome =
            switch (it.phase()) {
              case BEGUN -> "unknown";
              case NOTIFYING, FINISHING -> "moved";
              default -> "interrupted";
            };
        end(it, it.last, outcome, name(it.first.rank()) + " failed");
      }
    }
  }

  List<Migration> open() {
    return Stream.concat(exports.values().stream(), imports.values().stream()).toList();
  }

  private Migration exportStep(LogEntry entry, DirPrint dir, Phase phase, int peer) {
    return step(true, entry, dir, phase, peer);
  }

  private Migration importStep(LogEntry entry, DirPrint dir, Phase phase, int peer) {
    return step(false, entry, dir, phase, peer);
  }

  /// Moves a migration to `phase`. Begins one if the log has shown none, or only an earlier
  /// attempt.
  private Migration step(boolean isExport, LogEntry entry, DirPrint dir, Phase phase, int peer) {
    var side = isExport ? exports : imports;
    var it = side.get(dir.id());
    if (it != null
        && (phase == Phase.BEGUN || phase == Phase.DISCOVERED || phase.compareTo(it.phase()) < 0)) {
      end(it, it.last, "unknown", "");
    }
    if (it == null || !it.isOpen()) {
      if (side.size() >= MOST_OPEN) {
        var oldest = side.values().iterator().next();
        end(oldest, oldest.last, "unknown", "");
      }
      it = new Migration(isExport, dir, entry);
      side.put(dir.id(), it);
    }
    it.peer = it.peer < 0 && peer != entry.rank() ? peer : it.peer;
    advance(it, entry, phase);
    stepped.accept(it);
    return it;
  }

  private void advance(@Nullable Migration it, LogEntry entry, Phase phase) {
    if (it != null) {
      if (it.steps.isEmpty() || it.phase() != phase) {
        it.steps.add(new Migration.Step(phase, entry.micros()));
      }
      it.last = entry;
      it.obstacle = "";
      it.lock = null;
      current = it;
    }
  }

  private void cancel(@Nullable Migration it, LogEntry entry, String reason) {
    if (it != null && it.isOpen() && it.isBefore(Phase.LOGGINGFINISH)) {
      if (CANCELS.containsValue(reason)
          && it.isExport
          && it.steps.size() > 1
          && it.phase() != Phase.LOCKING) {
        it.steps.removeLast(); // the handler gave up, so its phase did not begin
      }
      it.reason = reason;
      it.awaited.clear();
      if (!it.isBefore(Phase.WARNING) && !it.bystanders.isEmpty()) {
        it.awaited.putAll(it.bystanders);
        advance(it, entry, Phase.CANCELLING);
      } else {
        end(it, entry, "cancelled", "");
      }
    }
  }

  private void acknowledge(Migration it, LogEntry entry, String bystander) {
    it.awaited.remove(bystander);
    end(it.phase() == Phase.CANCELLING && it.awaited.isEmpty() ? it : null, entry, "cancelled", "");
  }

  private void end(@Nullable Migration it, LogEntry entry, String outcome, String reason) {
    if (it != null && it.isOpen()) {
      it.last = entry;
      it.outcome = outcome;
      it.reason = reason.isEmpty() ? it.reason : reason;
      (it.isExport ? exports : imports).remove(it.dir.id());
      ended.accept(it);
    }
  }

  private static int number(LogEntry entry, String key) {
    return (int) Migration.number(entry.text(), key);
  }
}
