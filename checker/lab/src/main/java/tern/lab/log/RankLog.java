package tern.lab.log;

import static tern.lab.log.LogEntry.NO_RANK;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.lab.log.LoggedMigration.Outcome;
import tern.lab.log.LoggedMigration.Phase;
import tern.lab.log.LoggedMigration.Side;

/// Follows the exports and imports of one rank through its lines. After Nautilus, each line of the
/// migrator begins with its function's name, so many lines have two wordings.
final class RankLog {
  private static final Pattern REPLICA = Pattern.compile("(\\d+)=");

  /// The phrases with which the migrator gives up, each with the reason.
  private static final Map<String, String> CANCELS =
      Map.of(
          "wouldblock|", "it overlaps a subtree that is freezing or frozen",
          "after three MDSMap epochs", "the monitor did not make the importer an export target",
          "peer failed to discover", "the importer declined the discover",
          "peer couldn't acquire", "the importer could not take its locks, or was not active",
          "all needed locks, failing", "a lock was busy once the subtree was frozen",
          "not active, failing", "the importer was not active");

  /// A line that prints a dirfrag.
  private record DirLine(LogEntry entry, LoggedDirfrag dir) {
    int rankAfter(String key) {
      return LogText.rankAfter(entry.text(), key);
    }
  }

  final OpenMigrations exports;
  private final OpenMigrations imports;
  private final Consumer<LoggedMigration> stepped;

  /// The subject of the running handler, to which lines without a dirfrag refer.
  private @Nullable LoggedMigration current;

  /// The last line, which is held back because the next one may say that its export has already
  /// been cancelled.
  private @Nullable LogEntry held;

  // The dirfrag whose export was last requested, and the rank to which it is to go
  private @Nullable String requestedDirfrag;
  private int requestedPeer = NO_RANK;

  /// Creates a log that passes a migration to `stepped` after each step, and to `ended` at its end.
  RankLog(Consumer<LoggedMigration> stepped, Consumer<LoggedMigration> ended) {
    this.stepped = stepped;
    this.exports = new OpenMigrations(Side.EXPORTER, ended);
    this.imports = new OpenMigrations(Side.IMPORTER, ended);
  }

  /// Returns true if this line of the locker may show why an export waits.
  boolean needs(LogLine line) {
    for (var export : exports.all()) {
      if (export.obstacle instanceof Obstacle.Lock lock
          && line.level() <= DetailPeriod.LEVEL
          && line.contains(lock.object())) {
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
        && current.obstacle == null;
  }

  void read(LogEntry entry) {
    var text = entry.text();
    boolean voidsLastLine =
        text.contains("must have aborted")
            && !text.contains("aborted on ")
            && !text.contains(" import ");
    if (!voidsLastLine) {
      readHeld();
    }
    held = entry;
    if (text.contains(".locker ")) {
      readHeld();
    }
  }

  /// Returns the migrations that are open after all lines so far.
  List<LoggedMigration> open() {
    readHeld();
    return Stream.concat(exports.all().stream(), imports.all().stream()).toList();
  }

  private void readHeld() {
    var entry = held;
    if (entry == null) {
      return;
    }
    held = null;
    var message = entry.text().substring(entry.text().indexOf(' ') + 1).strip();
    var line = LoggedDirfrag.in(message).map(dir -> new DirLine(entry, dir));
    var words = words(message.replace('\u00a0', ' ').strip());
    if (line.isEmpty() || !(readExport(line.get(), words) || readImport(line.get(), words))) {
      readOther(entry, message);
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

  /// Reads a line that begins with `words`, and returns whether it is about an export.
  private boolean readExport(DirLine line, String words) {
    var entry = line.entry();
    var open = exports.find(line.dir().id());
    var locking = open.filter(it -> it.phase() == Phase.LOCKING);
    switch (words) {
      case "export_dir Starting export to mds." ->
          step(exports, line, Phase.BEGUN, line.rankAfter("to mds."));
      case "nicely exporting to mds." -> {
        if (!entry.log().hasDetail(entry.rank(), entry.micros())) {
          step(exports, line, Phase.BEGUN, line.rankAfter("to mds."));
        }
      }
      case "export_dir" -> { // a dispatch follows, unless the export is refused
        requestedDirfrag = line.dir().id();
        requestedPeer = line.rankAfter("] to ");
      }
      case "sub", "dispatch_export_dir sub" -> requestedDirfrag = line.dir().id();
      case "dispatch_export_dir request" -> {
        var export = step(exports, line, Phase.LOCKING);
        if (line.dir().id().equals(requestedDirfrag)) {
          export.learnPeer(requestedPeer);
        }
      }
      case "freeze_tree waiting" -> locking.ifPresent(it -> it.advance(entry, Phase.DISCOVERING));
      case "export_discover_ack from mds. on", "handle_export_discover_ack from mds. on" -> {
        locking.ifPresent(it -> it.advance(it.last, Phase.DISCOVERING)); // unlogged at level 7
        step(exports, line, Phase.FREEZING, line.rankAfter("from mds."));
      }
      case "export_frozen", "export_frozen on" -> step(exports, line, Phase.PREPPING);
      case "export_prep_ack", "handle_export_prep_ack" ->
          step(exports, line, Phase.WARNING).warn(replicaHolders(line.dir()));
      case "export_go" -> {
        var export = step(exports, line, Phase.WARNING, line.rankAfter("] to "));
        export.obstacle = new Obstacle.Journal();
      }
      case "export_go_synced" -> step(exports, line, Phase.EXPORTING, line.rankAfter("] to "));
      case "handle_export_ack" -> step(exports, line, Phase.LOGGINGFINISH);
      case "export_logged_finish" ->
          step(exports, line, Phase.NOTIFYING, line.rankAfter(" dir_auth=")).awaitBystanders();
      case "export_finish" ->
          open.orElseGet(() -> step(exports, line, Phase.BEGUN, line.rankAfter(" dir_auth=")))
              .end(entry, Outcome.MOVED);
      case "show_exporting exporting to :", "exporting to :" -> {
        if (open.isEmpty() || !open.get().showsPhases()) {
          listedPhase(entry)
              .ifPresent(phase -> step(exports, line, phase, line.rankAfter("exporting to ")));
        }
      }
      case "export_try_cancel" -> open.ifPresent(it -> it.cancel(entry, "cause unknown"));
      case String _ when open.isPresent() && words.startsWith("handle_export_notify_ack") -> {
        open.get().last = entry;
        open.get().acknowledge(entry, line.rankAfter("from mds."));
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static List<String> replicaHolders(LoggedDirfrag dir) {
    return REPLICA.matcher(dir.field("auth{")).results().map(it -> "r" + it.group(1)).toList();
  }

  /// Returns the phase that Ceph's list of its exports gives in a line.
  private static Optional<Phase> listedPhase(LogEntry entry) {
    return Stream.of(Phase.values())
        .filter(it -> it != Phase.CANCELLING && entry.text().contains(") " + it.word + " "))
        .findFirst();
  }

  /// Reads a line that begins with `words`, and returns whether it is about an import.
  private boolean readImport(DirLine line, String words) {
    var entry = line.entry();
    var open = imports.find(line.dir().id());
    switch (words) {
      case "handle_export_prep on" -> step(imports, line, Phase.PREPPING, line.rankAfter(" rep@"));
      case "sending export_prep_ack on", "handle_export_prep sending export_prep_ack on" ->
          open.ifPresent(it -> it.advance(entry, Phase.PREPPED));
      case "handle_export_dir importing" ->
          step(imports, line, Phase.LOGGINGSTART, line.rankAfter("] from "));
      case "sending ack for", "import_logged_start sending ack for" ->
          step(imports, line, Phase.ACKING, line.rankAfter("auth mds."));
      case "handle_export_finish", "handle_export_finish on" -> {
        if (entry.text().contains("] last")) {
          step(imports, line, Phase.FINISHING).end(entry, Outcome.MOVED);
        } else if (line.dir().details().contains("]")) {
          step(imports, line, Phase.FINISHING);
        } else { // the line is cut off, and may have ended in "last"
          open.ifPresent(it -> it.end(entry, Outcome.MOVED));
        }
      }
      case "ambiguous import succeeded on" -> open.ifPresent(it -> it.end(entry, Outcome.MOVED));
      case "import_notify_abort" -> open.ifPresent(it -> it.advance(entry, Phase.ABORTING));
      case "import_reverse_final" -> open.ifPresent(it -> it.end(entry, Outcome.CANCELLED));
      default -> {
        return false;
      }
    }
    return true;
  }

  /// Reads a line that is no step of a printed dirfrag's migration.
  private void readOther(LogEntry entry, String message) {
    if (message.startsWith("handle_export_discover have ")) {
      var dir =
          new LoggedDirfrag(word(message, 2), LoggedDirfrag.pathIn(message), /* details= */ "");
      step(imports, new DirLine(entry, dir), Phase.DISCOVERED);
    } else if (message.startsWith("handle_export_cancel on ")) {
      imports.find(word(message, 2)).ifPresent(it -> it.cancel(entry, "the exporter gave up"));
    } else if (message.contains("(flushmsg_ack seq ")) {
      long acked = LogText.numberAfter(message, " seq ");
      var client = "client." + LogText.numberAfter(message, "from client.");
      for (var export : exports.all()) {
        export.awaitedClients.computeIfPresent(client, (_, seq) -> seq <= acked ? null : seq);
      }
    } else if (current != null && current.isOpen()) {
      readRemark(current, entry, message);
    }
    for (var export : exports.all()) {
      if (export.obstacle instanceof Obstacle.Lock lock && message.contains(lock.object())) {
        export.obstacle = new Obstacle.Lock(lock.type(), lock.object(), entry);
      }
    }
  }

  /// Returns a word of a message, counted from 0.
  private static String word(String message, int index) {
    return message.split(" ", -1)[index];
  }

  /// Reads a line that may continue the last step of a migration.
  private void readRemark(LoggedMigration migration, LogEntry entry, String message) {
    var reason = LogText.meaning(CANCELS, message);
    if (reason.isPresent()) {
      migration.retractPhase();
      migration.cancel(entry, reason.get());
    } else if (message.contains("(flushmsg seq ") && migration.phase() == Phase.PREPPING) {
      migration.awaitedClients.put(word(message, 1), LogText.numberAfter(message, " seq "));
    } else if (message.contains("splitting it") || message.contains("under exporting")) {
      requestedPeer = migration.peer; // the parts go to the same rank
      migration.reason = "it is too large, or partly in another export";
      migration.end(entry, Outcome.SPLIT);
    } else if (isTakingLocks() && entry.thread().equals(migration.last.thread())) {
      migration.obstacle = Obstacle.in(entry, message).orElse(null);
    }
  }

  private LoggedMigration step(OpenMigrations side, DirLine line, Phase phase) {
    return step(side, line, phase, NO_RANK);
  }

  /// Moves the migration of a line's dirfrag to `phase`, and makes it the current one.
  ///
  /// @param peer the rank that the line names, which is ignored if it is this one
  private LoggedMigration step(OpenMigrations side, DirLine line, Phase phase, int peer) {
    var migration = side.advance(line.entry(), line.dir(), phase);
    if (peer != line.entry().rank()) {
      migration.learnPeer(peer);
    }
    current = migration;
    stepped.accept(migration);
    return migration;
  }
}
