package tern.checker.lab.validate;

import io.vavr.collection.Vector;
import java.util.List;
import tern.checker.lab.log.LogEntry;
import tern.kernel.Dir;
import tern.kernel.journal.Entry;

/// Compares the migration entries that an incarnation replays with its rank's journal in the
/// kernel.
///
/// @param anyOrder whether the same entries may be in another order, as a departure
record JournalComparison(Recording recording, IncarnationLog log, boolean anyOrder) {
  /// Returns how many of the dead rank's pending entries are durable. Throws a [LogMismatch] unless
  /// a finished replay is the end of the kernel's journal; earlier segments may have expired.
  int survivors(CandidateRun c, LogEntry at) {
    var replayed =
        Vector.ofAll(log.replayed)
            .map(it -> it.split(" ", 2))
            .reject(it -> recording.dir(it[1]).equals(Dir.NONE))
            .map(it -> it[0] + " " + recording.dir(it[1]));
    var written = words(c.written().getOrElse(log.rank, Vector.empty()));
    var pending = c.mds(log.rank).journal();
    boolean finished = log.states.containsValue("replay") && log.states.size() > 1;
    return Vector.rangeClosed(0, pending.size())
        .findLast(n -> {
          var last = words(pending.take(n));
          return endsWith(replayed, last)
              && (!finished || endsWith(written.appendAll(last), replayed));
        })
        .getOrElseThrow(() ->
            new LogMismatch(
                at,
                "the replay after this line has %s, but the kernel's journal has %s and then, pending, %s"
                    .formatted(replayed.asJava(), written.asJava(), words(pending).asJava())));
  }

  private boolean endsWith(Vector<String> all, Vector<String> end) {
    return anyOrder ? all.takeRight(end.size()).sorted().equals(end.sorted()) : all.endsWith(end);
  }

  private static Vector<String> words(Vector<Entry> entries) {
    return entries.flatMap(entry ->
        switch (entry) {
          case Entry.EExport e -> List.of("EExport " + e.dir());
          case Entry.EImportStart e -> List.of("EImportStart " + e.dir());
          case Entry.EImportFinish e ->
              List.of("EImportFinish%s %s".formatted(e.success() ? "" : "(failure)", e.dir()));
          default -> List.of();
        });
  }
}
