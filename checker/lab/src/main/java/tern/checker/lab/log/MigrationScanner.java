package tern.checker.lab.log;

import static java.util.Comparator.comparingLong;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tern.checker.lab.log.LoggedMigration.Phase;

/// Finds the migrations in the logs of any ranks, in bounded memory.
final class MigrationScanner {
  /// The number of ended migrations that are held back, to sort them and to join their two sides.
  private static final int WINDOW = 10_000;

  private static final long CLOCK_SKEW = 5_000_000;
  private static final Pattern FAILURE =
      Pattern.compile("\\S++ handle_mds_failure_or_stop (?:mds\\.)?(\\d{1,9})");

  /// The starts of the migrator's most frequent lines, which say nothing about phases.
  private static final String[] CONTENTS = {
    "encode_", "decode_", "finish_", "added ", "had ", "show_"
  };

  private final Map<Integer, RankLog> ranks = new HashMap<>();
  private final Holders holders = new Holders();

  /// For each rank, the first and the last time at which its log shows a phase of an export.
  private final Map<Integer, long[]> exporting = new HashMap<>();

  private final PriorityQueue<LoggedMigration> ended =
      new PriorityQueue<>(
          comparingLong((LoggedMigration it) -> it.first.micros())
              .thenComparingLong(it -> it.first.line()));
  private final Consumer<LoggedMigration> listener;

  /// Passes each migration to `listener`, in the order of their starts. Returns the unfinished
  /// ones.
  static List<LoggedMigration> read(Logs logs, Consumer<LoggedMigration> listener) {
    var all = new MigrationScanner(listener);
    logs.read(all::needs, all::accept);
    logs.daemons().forEach(all.holders::end);
    var open = new ArrayList<LoggedMigration>();
    all.ranks.values().forEach(rank -> open.addAll(rank.open()));
    open.stream().filter(it -> it.phase() == Phase.BEGUN).forEach(it -> it.outcome = "unknown");
    all.ended.addAll(open);
    open.removeIf(it -> !it.isOpen());
    open.sort(all.ended.comparator());
    all.release(0);
    return open;
  }

  private MigrationScanner(Consumer<LoggedMigration> listener) {
    this.listener = listener;
  }

  private boolean needs(LogLine line) {
    if (line.level() > 10 || line.rank < 0) {
      return false;
    } else if (line.isFrom("mig")) {
      for (var start : CONTENTS) {
        if (line.startsWith(start)) {
          return line.contains(" exporting to ");
        }
      }
      return true;
    } else if (line.isFrom("locker")) {
      return rank(line.rank).needs(line);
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
    return ranks.computeIfAbsent(number, _ -> new RankLog(this::join, ended::add));
  }

  /// Records that an exporter's log has detail, or links an import to its export.
  private void join(LoggedMigration it) {
    long now = it.last.micros();
    if (it.isExport && it.phase() != Phase.BEGUN) {
      exporting.computeIfAbsent(it.exporter(), _ -> new long[] {now, now})[1] = now;
    } else if (!it.isExport && it.other == null && it.isBefore(Phase.FINISHING)) {
      for (var rank : ranks.values()) {
        var export = rank.exports.get(it.dir.id());
        if (export != null && export.peer == it.importer() && export.phase() != Phase.CANCELLING) {
          export.other = it;
          it.peer = it.peer < 0 ? export.exporter() : it.peer;
          it.other = export;
        }
      }
    }
  }

  /// Passes on all but `keep` migrations. Of two sides, passes on the exporter's if it has detail.
  private void release(int keep) {
    while (ended.size() > keep) {
      var it = ended.remove();
      if (it.isExport ? it.other == null || it.phase() != Phase.BEGUN : !isShownByExporter(it)) {
        listener.accept(it);
      }
    }
  }

  private boolean isShownByExporter(LoggedMigration it) {
    if (it.other != null || it.isOpen()) {
      return it.other != null
          && it.other.phase() != Phase.BEGUN
          && (it.other.isOpen() || !it.isOpen());
    }
    long start = it.first.micros();
    return exporting.entrySet().stream()
        .filter(rank -> it.peer < 0 ? rank.getKey() != it.importer() : rank.getKey() == it.peer)
        .map(Map.Entry::getValue)
        .anyMatch(span -> start > span[0] - CLOCK_SKEW && start < span[1] + CLOCK_SKEW);
  }
}
