package tern.checker.lab.log;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A migration as the log of one side, the exporter or the importer, shows it.
final class LoggedMigration {
  /// A phase by Ceph's name. Each side passes through its phases in this order. `BEGUN` stands for
  /// any phase of an export in a log below level 7.
  enum Phase {
    BEGUN,
    LOCKING,
    DISCOVERING,
    FREEZING,
    DISCOVERED,
    PREPPING,
    PREPPED,
    LOGGINGSTART,
    WARNING,
    EXPORTING,
    ACKING,
    LOGGINGFINISH,
    FINISHING,
    NOTIFYING,
    CANCELLING,
    ABORTING;

    final String word = name().toLowerCase(Locale.ROOT);
  }

  record Step(Phase phase, long micros) {}

  final boolean isExport;
  final LoggedDirfrag dir;
  final LogEntry first;
  final List<Step> steps = new ArrayList<>();

  /// The ranks and clients whose acknowledgement is due, each with the number of its request.
  final Map<String, Long> awaited = new TreeMap<>();

  final Map<String, Long> bystanders = new TreeMap<>();
  LogEntry last;
  int peer = -1;
  String outcome = "unfinished";
  String reason = "";

  /// The obstacle that a line has named since the last step. For a lock, `lock` is the last line
  /// that shows its state.
  String obstacle = "";

  String lockedObject = "";
  @Nullable LogEntry lock;

  /// The record of this migration in the log of the other rank: the exporter or the importer.
  @Nullable LoggedMigration other;

  /// The microseconds from the last step to the rank's failure, as far as the log shows them.
  private long idle;

  private final Consumer<LoggedMigration> ended;

  LoggedMigration(
      boolean isExport, LoggedDirfrag dir, LogEntry entry, Consumer<LoggedMigration> ended) {
    this.ended = ended;
    this.isExport = isExport;
    this.dir = new LoggedDirfrag(dir.id(), dir.path(), "");
    this.first = entry;
    this.last = entry;
  }

  void advance(LogEntry entry, Phase phase) {
    if (steps.isEmpty() || phase() != phase) {
      steps.add(new Step(phase, entry.micros()));
    }
    last = entry;
    obstacle = "";
    lock = null;
  }

  /// Cancels the migration unless it is committed. Bystanders that have been warned must answer.
  void cancel(LogEntry entry, String why) {
    if (isOpen() && isBefore(Phase.LOGGINGFINISH)) {
      reason = why;
      awaited.clear();
      awaited.putAll(isBefore(Phase.WARNING) ? Map.of() : bystanders);
      if (awaited.isEmpty()) {
        end(entry, "cancelled");
      } else {
        advance(entry, Phase.CANCELLING);
      }
    }
  }

  void acknowledge(LogEntry entry, int bystander) {
    awaited.remove(name(bystander));
    if (phase() == Phase.CANCELLING && awaited.isEmpty()) {
      end(entry, "cancelled");
    }
  }

  /// Applies Ceph's rules for the failure or stop of another rank, which only level 10 logs.
  void peerFails(LogEntry entry, int rank) {
    var why = name(rank) + " failed or stopped";
    if (isExport) {
      bystanders.remove(name(rank));
      acknowledge(entry, rank);
      if (showsPhases() && (peer == rank || isBefore(Phase.WARNING))) {
        cancel(entry, why);
      }
    } else if (peer == rank || !knowsPeer()) {
      reason = why;
      last = entry;
      if (phase() == Phase.FINISHING) {
        end(entry, "moved");
      } else if (isBefore(Phase.PREPPED)) {
        end(entry, knowsPeer() ? "cancelled" : "unknown");
      }
    }
  }

  /// Ends the migration, because its own rank has failed by the time `micros`. If the log lacks
  /// detail, the migration may have ended long before.
  void interrupt(long micros) {
    boolean known = showsPhases() && last.log().hasDetail(first.rank(), micros);
    reason = known ? name(first.rank()) + " failed" : reason;
    idle = Math.min(waited(), micros - last.micros());
    switch (phase()) {
      case NOTIFYING, FINISHING -> end(last, "moved");
      default -> end(last, known ? "interrupted" : "unknown");
    }
  }

  void end(LogEntry entry, String result) {
    if (isOpen()) {
      last = entry;
      outcome = result;
      ended.accept(this);
    }
  }

  /// Gives up at the end of the log, if the log lacks the detail to show that the export is open.
  void logEnds() {
    outcome = showsPhases() ? outcome : "unknown";
  }

  /// Links this import and `export`, if they are the two sides of one migration.
  void linkIfSame(@Nullable LoggedMigration export) {
    if (export != null && export.peer == importer() && export.phase() != Phase.CANCELLING) {
      export.other = this;
      other = export;
      peer = knowsPeer() ? peer : export.exporter();
    }
  }

  boolean knowsPeer() {
    return peer >= 0;
  }

  boolean mayHavePeer(int rank) {
    return knowsPeer() ? rank == peer : rank != first.rank();
  }

  boolean showsPhases() {
    return phase() != Phase.BEGUN;
  }

  Phase phase() {
    return steps.getLast().phase();
  }

  boolean isBefore(Phase phase) {
    return phase().compareTo(phase) < 0;
  }

  boolean isOpen() {
    return outcome.equals("unfinished");
  }

  int exporter() {
    return isExport ? first.rank() : peer;
  }

  int importer() {
    return isExport ? peer : first.rank();
  }

  /// Returns the time for which the log shows that nothing has happened since the last step.
  long waited() {
    return isOpen() ? last.log().detailAfter(last) : idle;
  }

  /// Returns the microseconds in each phase.
  Map<String, Long> phases() {
    var phases = new LinkedHashMap<String, Long>();
    for (int i = 0; i < steps.size(); i++) {
      long end = i + 1 < steps.size() ? steps.get(i + 1).micros() : last.micros() + waited();
      phases.merge(steps.get(i).phase().word, Math.max(0, end - steps.get(i).micros()), Long::sum);
    }
    phases.remove(Phase.BEGUN.word);
    return phases;
  }

  /// Returns the number that follows the first `key` in `text`, or -1.
  static long number(String text, String key) {
    int start = text.indexOf(key) + key.length();
    int end = start;
    while (start >= key.length()
        && end < Math.min(text.length(), start + 18)
        && Character.isDigit(text.charAt(end))) {
      end++;
    }
    return end == start ? -1 : Long.parseLong(text, start, end, 10);
  }

  static String name(int rank) {
    return rank < 0 ? "r?" : "r" + rank;
  }
}
