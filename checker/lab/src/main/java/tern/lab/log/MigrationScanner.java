package tern.lab.log;

import static java.util.Comparator.comparingLong;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tern.lab.log.LoggedMigration.Phase;

/// Finds the migrations in the logs of any ranks, in bounded memory.
final class MigrationScanner {
  /// The number of ended migrations that are held back, to sort them and to join their two sides.
  private static final int WINDOW = 10_000;

  /// The highest debug level at which a rank logs anything about the phases of a migration.
  private static final int HIGHEST_LEVEL = 10;

  private static final long CLOCK_SKEW_MICROS = 5_000_000;
  private static final Pattern FAILURE =
      Pattern.compile("\\S++ handle_mds_failure_or_stop (?:mds\\.)?(\\d{1,9})");

  /// The starts of the migrator's most frequent lines, which say nothing about phases.
  private static final String[] CONTENTS = {
    "encode_", "decode_", "finish_", "added ", "had ", "show_"
  };

  private record Period(long first, long last) {
    boolean roughlyContains(long micros) {
      return micros > first - CLOCK_SKEW_MICROS && micros < last + CLOCK_SKEW_MICROS;
    }
  }

  private final Map<Integer, RankLog> ranks = new HashMap<>();
  private final RankHolders holders = new RankHolders();

  /// For each rank, the period in which its log shows phases of exports.
  private final Map<Integer, Period> exporting = new HashMap<>();

  private final PriorityQueue<LoggedMigration> ended =
      new PriorityQueue<>(
          comparingLong((LoggedMigration it) -> it.first.micros())
              .thenComparingLong(it -> it.first.line()));
  private final Consumer<LoggedMigration> listener;

  /// Passes each migration to `listener`, in the order of their starts. Returns the unfinished
  /// ones.
  static List<LoggedMigration> read(Logs logs, Consumer<LoggedMigration> listener) {
    var scanner = new MigrationScanner(listener);
    logs.read(scanner::needs, scanner::accept);
    logs.daemons().forEach(scanner.holders::end);
    var open = new ArrayList<LoggedMigration>();
    scanner.ranks.values().forEach(rank -> open.addAll(rank.open()));
    open.forEach(LoggedMigration::logEnds);
    scanner.ended.addAll(open);
    open.removeIf(it -> !it.isOpen());
    open.sort(scanner.ended.comparator());
    scanner.release(0);
    return open;
  }

  private MigrationScanner(Consumer<LoggedMigration> listener) {
    this.listener = listener;
  }

  private boolean needs(LogLine line) {
    if (line.level() > HIGHEST_LEVEL || line.rank() == LogEntry.NO_RANK) {
      return false;
    } else if (line.isFrom("mig")) {
      for (var start : CONTENTS) {
        if (line.startsWith(start)) {
          return line.contains(" exporting to ");
        }
      }
      return true;
    } else if (line.isFrom("locker")) {
      return rank(line.rank()).needs(line);
    } else if (line.isFrom("cache")) {
      return line.startsWith("freeze_tree waiting") || line.startsWith("ambiguous import succ");
    }
    return ((line.startsWith("send_message_client ") || line.startsWith("handle_client_session "))
            && line.contains("(flushmsg"))
        || line.startsWith("*** Caught signal")
        || (line.startsWith("ceph version ") && line.contains("process ceph-mds"))
        || (line.startsWith("handle_mds_map state change") && line.contains("--> up:replay"));
  }

  private void accept(LogEntry entry) {
    var text = entry.text();
    var failure = FAILURE.matcher(text);
    if (!text.startsWith("mds.")) { // a crash or a start, perhaps long after the daemon had a rank
      holders.end(entry.log());
      interrupt(entry.rank(), entry, it -> it.last.log().equals(entry.log()));
    } else if (text.contains("--> up:replay")) {
      holders.add(entry);
      interrupt(entry.rank(), entry, _ -> true);
    } else if (failure.lookingAt()) {
      int failed = Integer.parseInt(failure.group(1));
      interrupt(failed, entry, _ -> true);
      rank(entry.rank()).open().forEach(it -> it.peerFails(entry, failed));
    } else {
      holders.add(entry);
      rank(entry.rank()).read(entry);
    }
    release(WINDOW);
  }

  private void interrupt(int rank, LogEntry entry, Predicate<LoggedMigration> affected) {
    for (var it : rank(rank).open()) {
      if (it.last.micros() <= entry.micros() && affected.test(it)) {
        it.interrupt(entry.micros());
      }
    }
  }

  private RankLog rank(int number) {
    return ranks.computeIfAbsent(number, _ -> new RankLog(this::stepped, ended::add));
  }

  private void stepped(LoggedMigration side) {
    if (side.isExport()) {
      extendPeriod(side);
    } else if (side.other == null && side.isBefore(Phase.FINISHING)) {
      for (var rank : ranks.values()) {
        rank.exports.find(side.dir.id()).ifPresent(side::linkIfSame);
      }
    }
  }

  private void extendPeriod(LoggedMigration export) {
    if (export.showsPhases()) {
      var now = new Period(export.last.micros(), export.last.micros());
      exporting.merge(export.exporter(), now, (old, _) -> new Period(old.first(), now.last()));
    }
  }

  /// Passes on all but `keep` migrations, each by one of its sides.
  private void release(int keep) {
    while (ended.size() > keep) {
      var side = ended.remove();
      if (!isShownByOtherSide(side)) {
        listener.accept(side);
      }
    }
  }

  /// The exporter's side is preferred, unless it lacks phases or only the import is still open.
  private boolean isShownByOtherSide(LoggedMigration side) {
    if (side.other == null) {
      return !side.isExport() && !side.isOpen() && isInExportersLog(side);
    } else if (side.isExport()) {
      return !side.showsPhases();
    }
    return side.other.showsPhases() && (side.other.isOpen() || !side.isOpen());
  }

  /// Whether a rank that may be the exporter was logging phases when the import began.
  private boolean isInExportersLog(LoggedMigration imported) {
    return exporting.entrySet().stream()
        .filter(rank -> imported.mayHavePeer(rank.getKey()))
        .anyMatch(rank -> rank.getValue().roughlyContains(imported.first.micros()));
  }
}
