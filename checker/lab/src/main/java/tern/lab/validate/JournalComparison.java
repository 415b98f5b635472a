package tern.lab.validate;

import io.vavr.collection.Vector;
import java.util.List;
import tern.kernel.Dir;
import tern.kernel.journal.Entry;
import tern.lab.log.LogEntry;

/// Compares the migration entries that an incarnation replays with its rank's journal in the
/// kernel. If the context allows that departure, the same entries may be in another order.
record JournalComparison(SpanContext context) {
  /// Returns how many of the dead rank's pending entries are durable. Throws a [LogMismatch] unless
  /// a finished replay is the end of the kernel's journal; earlier segments may have expired.
  int survivors(CandidateRun run, LogEntry at) {
    var incarnation = context.span().incarnation;
    var replayed =
        Vector.ofAll(incarnation.replayed)
            .reject(it -> context.dir(it.ino()).equals(Dir.NONE))
            .map(it -> label(it.type(), it.failed(), context.dir(it.ino())));
    var written = labels(run.written().getOrElse(context.rank(), Vector.empty()));
    var pending = run.mds(context.rank()).journal();
    for (int count = pending.size(); count >= 0; count--) {
      var survivors = labels(pending.take(count));
      if (endsWith(replayed, survivors)
          && (!incarnation.hasFinishedReplay()
              || endsWith(written.appendAll(survivors), replayed))) {
        return count;
      }
    }
    throw new LogMismatch(
        at,
        "the replay after this line has %s, but the kernel's journal has %s and then, pending, %s"
            .formatted(replayed.asJava(), written.asJava(), labels(pending).asJava()));
  }

  private boolean endsWith(Vector<String> all, Vector<String> end) {
    return context.allows(DepartureKind.JOURNAL_ORDER)
        ? all.takeRight(end.size()).sorted().equals(end.sorted())
        : all.endsWith(end);
  }

  /// Returns the labels of the entries that belong to migrations.
  private static Vector<String> labels(Vector<Entry> entries) {
    return entries.flatMap(entry ->
        switch (entry) {
          case Entry.EExport e -> List.of(label("EExport", e.dir()));
          case Entry.EImportStart e -> List.of(label("EImportStart", e.dir()));
          case Entry.EImportFinish e -> List.of(label("EImportFinish", !e.success(), e.dir()));
          default -> List.of();
        });
  }

  /// Returns the text by which an entry is compared and reported, such as `EExport /a`.
  private static String label(String type, Dir dir) {
    return type + " " + dir;
  }

  private static String label(String type, boolean failed, Dir dir) {
    return label(failed ? type + "(failure)" : type, dir);
  }
}
