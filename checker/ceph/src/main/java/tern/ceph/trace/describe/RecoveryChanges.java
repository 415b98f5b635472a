package tern.ceph.trace.describe;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Function;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.recovery.Recovery;

/// Describes how one step has changed the progress of a recovery at a rank.
final class RecoveryChanges extends Changes<Mds> {
  RecoveryChanges(Mds before, Mds after) {
    super(before, after);
  }

  List<String> describe() {
    var old = before.recovery();
    var now = after.recovery();
    sayIf(
        differs(Mds::durableError),
        "replay of its journal would abort on assertion " + after.durableError());
    describeAwaited(Recovery::resolveGather, "resolves");
    describeAwaited(Recovery::rejoinGather, "rejoins");
    describeAwaited(Recovery::rejoinAckGather, "rejoin acks");
    sayIf(now.snapTable().awaited() && !old.snapTable().awaited(), "waits for the snapshot table");
    sayIf(old.snapTable().awaited() && !now.snapTable().awaited(), "has the snapshot table");
    sayIf(now.resolvesPending() && !old.resolvesPending(), "delays sending its resolves");
    sayIf(now.rejoinsPending() && !old.rejoinsPending(), "delays sending its rejoins");
    now.deferred().forEach(this::describeDeferred);
    now.otherAmbiguousImports().forEach(this::describeAmbiguousImports);
    return lines;
  }

  /// Describes the messages for rank `to` that the step has held back.
  private void describeDeferred(Rank to, Vector<Message> held) {
    int earlier = before.recovery().deferred().getOrElse(to, Vector.empty()).size();
    for (var message : held.drop(earlier)) {
      say("holds back " + MessageLabel.of(message).briefTitle() + " for r" + to);
    }
  }

  /// Describes the ambiguous imports of another rank of which this rank has learnt in the step.
  private void describeAmbiguousImports(Rank other, TreeMap<Dir, ?> imports) {
    var known = before.recovery().otherAmbiguousImports().getOrElse(other, TreeMap.empty());
    for (var dir : imports.keySet().reject(known::containsKey)) {
      say("knows that r" + other + " has an ambiguous import of " + dir);
    }
  }

  /// Describes a change in the set of ranks whose recovery messages this rank is waiting for. The
  /// rank itself is not listed: it is in that set only while it opens its client sessions.
  private void describeAwaited(Function<Recovery, TreeSet<Rank>> gather, String messages) {
    var now = gather.apply(after.recovery()).remove(after.rank());
    if (!now.equals(gather.apply(before.recovery()).remove(after.rank()))) {
      say(
          now.isEmpty()
              ? "waits for no more " + messages
              : "waits for " + messages + " from " + Phrases.ranks(now));
    }
  }
}
