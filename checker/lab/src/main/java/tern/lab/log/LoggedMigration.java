package tern.lab.log;

import static tern.lab.log.LogEntry.NO_RANK;
import static tern.lab.log.LogText.rankName;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A migration as the log of one side, the exporter or the importer, shows it.
final class LoggedMigration {
  /// The time without a step after which a migration is called stuck.
  static final long STUCK_MICROS = 10_000_000;

  /// The side whose log shows the migration.
  enum Side {
    EXPORTER,
    IMPORTER
  }

  enum Outcome {
    UNFINISHED,
    MOVED,
    CANCELLED,

    /// The export was replaced by exports of its parts.
    SPLIT,

    /// The rank of this side has failed.
    INTERRUPTED,

    /// The log lacks the lines that would show the outcome.
    UNKNOWN;

    final String word = name().toLowerCase(Locale.ROOT);
  }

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

  private record Step(Phase phase, long micros) {}

  final Side side;
  final LoggedDirfrag dir;
  final LogEntry first;
  private final List<Step> steps = new ArrayList<>();

  /// The line of the last step.
  LogEntry last;

  /// The rank of the other side, or [LogEntry#NO_RANK].
  int peer = NO_RANK;

  private Outcome outcome = Outcome.UNFINISHED;

  /// The words for the cause of a cancel, a split or an interruption; empty if none is known.
  String reason = "";

  /// The names of the ranks that the exporter has warned.
  private final Set<String> bystanders = new TreeSet<>();

  /// The names of the bystanders whose acknowledgement is due.
  final Set<String> awaitedRanks = new TreeSet<>();

  /// The names of the clients that must acknowledge a flush, each with the flush's number.
  final Map<String, Long> awaitedClients = new TreeMap<>();

  /// The obstacle that a line has named since the last step.
  @Nullable Obstacle obstacle;

  /// The record of this migration in the log of the other rank: the exporter or the importer.
  @Nullable LoggedMigration other;

  /// The microseconds from the last step to the rank's failure, as far as the log shows them.
  private long idle;

  private final Consumer<LoggedMigration> ended;

  LoggedMigration(Side side, LoggedDirfrag dir, LogEntry entry, Consumer<LoggedMigration> ended) {
    this.side = side;
    this.dir = new LoggedDirfrag(dir.id(), dir.path(), /* details= */ "");
    this.first = entry;
    this.last = entry;
    this.ended = ended;
  }

  void advance(LogEntry entry, Phase phase) {
    if (steps.isEmpty() || phase() != phase) {
      steps.add(new Step(phase, entry.micros()));
    }
    last = entry;
    obstacle = null;
  }

  /// Takes back the phase that an exporter's handler has entered, because the handler gives up.
  void retractPhase() {
    if (isExport() && steps.size() > 1 && phase() != Phase.LOCKING) {
      steps.removeLast();
    }
  }

  /// Notes that the exporter warns the holders of replicas, apart from the importer.
  void warn(List<String> holders) {
    bystanders.addAll(holders);
    bystanders.remove(rankName(peer));
    awaitBystanders();
  }

  void awaitBystanders() {
    awaitedRanks.addAll(bystanders);
  }

  /// Returns the names of the clients and ranks whose acknowledgement is due.
  List<String> awaited() {
    return Stream.concat(awaitedClients.keySet().stream(), awaitedRanks.stream()).sorted().toList();
  }

  /// Cancels the migration unless it is committed. Bystanders that have been warned must answer.
  void cancel(LogEntry entry, String why) {
    if (!isOpen() || !isBefore(Phase.LOGGINGFINISH)) {
      return;
    }
    reason = why;
    awaitedClients.clear();
    awaitedRanks.clear();
    if (isBefore(Phase.WARNING) || bystanders.isEmpty()) {
      end(entry, Outcome.CANCELLED);
    } else {
      awaitBystanders();
      advance(entry, Phase.CANCELLING);
    }
  }

  void acknowledge(LogEntry entry, int bystander) {
    awaitedRanks.remove(rankName(bystander));
    if (phase() == Phase.CANCELLING && awaited().isEmpty()) {
      end(entry, Outcome.CANCELLED);
    }
  }

  /// Applies Ceph's rules for the failure or stop of another rank, which only level 10 logs.
  void peerFails(LogEntry entry, int rank) {
    var why = rankName(rank) + " failed or stopped";
    if (isExport()) {
      bystanders.remove(rankName(rank));
      acknowledge(entry, rank);
      if (showsPhases() && (peer == rank || isBefore(Phase.WARNING))) {
        cancel(entry, why);
      }
    } else if (peer == rank || !knowsPeer()) {
      reason = why;
      last = entry;
      if (phase() == Phase.FINISHING) {
        end(entry, Outcome.MOVED);
      } else if (isBefore(Phase.PREPPED)) {
        end(entry, knowsPeer() ? Outcome.CANCELLED : Outcome.UNKNOWN);
      }
    }
  }

  /// Ends the migration, because its own rank has failed by the time `micros`. If the log lacks
  /// detail, the migration may have ended long before.
  void interrupt(long micros) {
    boolean known = showsPhases() && last.log().hasDetail(first.rank(), micros);
    if (known) {
      reason = rankName(first.rank()) + " failed";
    }
    idle = Math.min(waited(), micros - last.micros());
    switch (phase()) {
      case NOTIFYING, FINISHING -> end(last, Outcome.MOVED);
      default -> end(last, known ? Outcome.INTERRUPTED : Outcome.UNKNOWN);
    }
  }

  void end(LogEntry entry, Outcome result) {
    if (isOpen()) {
      last = entry;
      outcome = result;
      ended.accept(this);
    }
  }

  /// Gives up at the end of the log, if the log lacks the detail to show that the export is open.
  void logEnds() {
    if (!showsPhases()) {
      outcome = Outcome.UNKNOWN;
    }
  }

  /// Links this import and `export`, if they are the two sides of one migration.
  void linkIfSame(LoggedMigration export) {
    if (export.peer == importer() && export.phase() != Phase.CANCELLING) {
      export.other = this;
      other = export;
      learnPeer(export.exporter());
    }
  }

  /// Sets the peer, unless it is known.
  void learnPeer(int rank) {
    if (!knowsPeer()) {
      peer = rank;
    }
  }

  boolean isExport() {
    return side == Side.EXPORTER;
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
    return outcome == Outcome.UNFINISHED;
  }

  int exporter() {
    return isExport() ? first.rank() : peer;
  }

  int importer() {
    return isExport() ? peer : first.rank();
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

  /// Whether the log shows a long wait, and has the detail to show any end of it.
  boolean isStuck() {
    return waited() >= STUCK_MICROS && !needsLevel10();
  }

  /// Whether the log might miss a cancel, which only level 10 shows in the first phases.
  boolean needsLevel10() {
    return isBefore(Phase.DISCOVERED) && last.log().debugMds() < 10;
  }

  /// Returns the outcome. The other side may know it if this side's log does not show it.
  Outcome knownOutcome() {
    boolean isInDoubt = outcome == Outcome.INTERRUPTED || outcome == Outcome.UNKNOWN;
    return isInDoubt
            && other != null
            && (other.outcome == Outcome.MOVED || other.outcome == Outcome.CANCELLED)
        ? other.outcome
        : outcome;
  }
}
