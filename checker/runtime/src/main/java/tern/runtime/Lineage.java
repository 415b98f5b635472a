package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.util.concurrent.ThreadLocalRandom;

/// The identity and progress of a rank's journal. The rank stores it in each checkpoint, and
/// reports it to the monitor, which stores it too. Comparing the two copies reveals a journal that
/// is lost, out of date or from another cluster. The number 0 stands for "not recorded".
///
/// @param journal a random number, drawn when the journal was created
/// @param processes a random number for each process that has opened the journal, by its
///   [Report.Beacon#life], beginning with the last process that the monitor has appointed
/// @param records the number of durable records so far, not counting checkpoints
/// @param seen the number of the latest bulletin that any process of the rank has received
/// @param storage the [Storage#identity] of the rank's storage
public record Lineage(
    long journal, TreeMap<Integer, Long> processes, long records, int seen, long storage) {
  /// The lineage of a journal that was written without one.
  public static final Lineage NONE =
      new Lineage(
          /* journal= */ 0, TreeMap.empty(), /* records= */ 0, /* seen= */ 0, /* storage= */ 0);

  static final Objection OUTDATED =
      new Objection(
          ExitCause.OUTDATED_JOURNAL,
          "has an outdated journal, which lacks what the rank has acknowledged since;"
              + " restore the latest journal");

  private static final Objection FOREIGN =
      new Objection(
          ExitCause.OTHER,
          "has lost its journal, or its journal and the monitor's belong to different clusters;"
              + " restore the right journal");

  /// A reason why a rank must not run with its journal.
  record Objection(ExitCause cause, String why) {}

  /// Returns the lineage of a new journal.
  static Lineage create(long storage) {
    return new Lineage(draw(), TreeMap.empty(), /* records= */ 0, /* seen= */ 0, storage)
        .opened(/* life= */ 1, storage);
  }

  private static long draw() {
    return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
  }

  /// Returns the lineage after the process with number `life` has opened the journal.
  Lineage opened(int life, long identity) {
    return new Lineage(journal, processes.put(life, draw()), records, seen, identity);
  }

  /// Returns the lineage after `count` more records have become durable. A rank writes records only
  /// after its first bulletin, which the last checkpoint may not show yet.
  Lineage grown(int count) {
    return count == 0
        ? this
        : new Lineage(journal, processes, records + count, Math.max(seen, 1), storage);
  }

  /// Returns the lineage after the bulletin `number`, which appoints the process `life`.
  Lineage after(int number, int life) {
    return new Lineage(
        journal, processes.filterKeys(it -> it >= life), records, Math.max(seen, number), storage);
  }

  /// Returns what is wrong with this journal, if it does not continue the journal `known` that the
  /// appointed process, number `life`, has reported to the monitor.
  Option<Objection> objection(Lineage known, int life) {
    // A monitor without lineages has recorded nothing to compare. It has started the cluster,
    // though, so a journal that shows no sign of that was created afterwards.
    boolean recorded = !known.equals(NONE);
    if (journal != 0 && (recorded ? journal != known.journal : seen == 0)) {
      return Option.some(FOREIGN);
    }
    return Option.when(
        recorded
            && processes.containsKey(life)
            && (!processes.get(life).equals(known.processes.get(life)) || records < known.records),
        OUTDATED);
  }
}
