package tern.kernel.invariant;

import static tern.kernel.invariant.Ownership.claims;
import static tern.kernel.journal.Replay.Standing.AMBIGUOUS;
import static tern.kernel.journal.Replay.Standing.OWNED;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Replay.Standing;

/// The order in which the journal entries of a migration become durable. TLA+: module `Handover`.
final class JournalOrder {
  private JournalOrder() {}

  /// An action of `Handover`, with the rank that writes and the other rank that it names, if any.
  private record Write(String action, Rank writer, Rank peer) {}

  /// Whether each dirfrag is in exactly one journal, which owns it. TLA+: `Handover!Init`.
  static boolean isInitial(Model model, TreeMap<Rank, TreeMap<Dir, Standing>> durable) {
    var dirs = model.rules().tree().parent().keysIterator();
    return dirs.forAll(
        d -> claims(durable, d, OWNED).size() == 1 && claims(durable, d, AMBIGUOUS).isEmpty());
  }

  /// Checks `HandoverProp`, whose meaning [Invariants] states.
  static boolean handoverProp(
      Model model,
      TreeMap<Rank, TreeMap<Dir, Standing>> before,
      TreeMap<Rank, TreeMap<Dir, Standing>> after) {
    var writes = Vector.<Vector<Write>>empty();
    for (var r : before.keysIterator()) {
      var old = before.get(r).get();
      var now = after.get(r).get();
      for (var d : old.keySet().addAll(now.keySet())) {
        if (!old.get(d).equals(now.get(d))) {
          writes = writes.append(writes(before, r, d, now.get(d)));
        }
      }
    }
    // One action must account for all changes.
    return writes.reduceOption(Vector::retainAll).forAll(Vector::nonEmpty);
  }

  /// Returns the actions that may change the status of `d` in the journal of `r` to `next`.
  private static Vector<Write> writes(
      TreeMap<Rank, TreeMap<Dir, Standing>> before, Rank r, Dir d, Option<Standing> next) {
    var owners = claims(before, d, OWNED);
    var candidates = claims(before, d, AMBIGUOUS);
    if (candidates.contains(r)) {
      return Vector.of(
              new Write(next.isEmpty() ? "LogImportAbort" : "LogImportFinish", r, Rank.NONE))
          .filter(_ -> owners.isEmpty() == next.isDefined());
    }
    if (owners.contains(r)) {
      return candidates
          .filter(_ -> next.isEmpty() && candidates.size() == 1)
          .map(q -> new Write("LogExport", r, q));
    }
    return owners.filter(_ -> next.contains(AMBIGUOUS)).map(p -> new Write("LogImportStart", r, p));
  }
}
