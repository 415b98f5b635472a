package tern.ceph.explain;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Function;
import tern.ceph.trace.describe.Phrases;
import tern.ceph.trace.describe.RankQueries;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// Describes how the last state of a trace violates an invariant, and which steps caused the
/// violation.

final class WhyViolated extends Paragraph {
  WhyViolated(TraceIndex trace) {
    super(trace);
  }

  /// Returns the sentences that explain a violation of the named property. The list is empty if
  /// this class has no explanation for the property.
  List<String> explain(Model model, String property) {
    var running = end.mds().values().reject(Mds::halted);
    switch (property) {
      case "CapsInv" -> sentences.addAll(new WhyCaps(trace).explain(model));
      case "QueueMovesInv" -> running.forEach(this::describeQueue);
      case "StoppedReplicasInv" -> running.forEach(this::describeStoppedReplicas);
      case "WaitersInv" -> running.forEach(this::describeDiscovers);
      case "QuietOwnerInv" -> dirs(Mds::cache).forEach(this::describeMissingAuthority);
      case "DurableOwnerInv" -> dirs(Mds::durable).forEach(this::describeMissingClaim);
      default -> sentences.addAll(new WhySessions(trace).explain(property));
    }
    return sentences;
  }

  /// Describes a rank's export queue, if the queue is not empty although the rank has no export in
  /// progress.
  private void describeQueue(Mds mds) {
    var queued = mds.exportQueue().entries().map(it -> it.dir() + " to r" + it.dest());
    if (!queued.isEmpty() && mds.exports().isEmpty()) {
      say(
          "The export queue of r%s has held %s %s, although r%s has had no export in progress %s.",
          mds.rank(),
          Phrases.and(queued),
          sinceChange(at(mds, then -> then.exportQueue().entries())),
          mds.rank(),
          sinceChange(at(mds, then -> then.exports().isEmpty()), "at any time"));
    }
  }

  /// Describes each stopped rank that a rank still lists as the holder of a replica.
  private void describeStoppedReplicas(Mds mds) {
    for (var q : mds.map().down()) {
      var dirs = mds.cache().filterValues(it -> it.replicas().containsKey(q)).keySet();
      if (!dirs.isEmpty()) {
        say(
            "r%s has known that r%s has stopped %s, but still lists it in the replica map of %s.",
            mds.rank(), q, downSince(mds, q), Phrases.and(dirs.toVector().map(Dir::toString)));
      }
    }
  }

  /// Describes each discover that a rank has sent to a stopped rank.
  private void describeDiscovers(Mds mds) {
    for (var stopped : mds.discovers().keySet().reject(mds.map()::isUp)) {
      var oldest = mds.discovers().get(stopped).get().head();
      say(
          "r%s has known that r%s has stopped %s, but still waits for its reply to a discover of %s.",
          mds.rank(), stopped, downSince(mds, stopped), oldest.base());
    }
  }

  private String downSince(Mds mds, Rank q) {
    return sinceChange(at(mds, then -> then.map().isUp(q)));
  }

  /// Returns the dirfrags that a field of `Mds`, such as the cache, contains at any rank in any
  /// state of the trace. `field` selects the field, which is a map keyed by dirfrag.
  private TreeSet<Dir> dirs(Function<Mds, TreeMap<Dir, ?>> field) {
    var ranks = Vector.rangeClosed(0, last).flatMap(step -> trace.state(step).mds().values());
    return TreeSet.ofAll(ranks.flatMap(mds -> field.apply(mds).keySet()));
  }

  /// Explains why `dir` has no authority in the last state. Says when each former authority ceased
  /// to own `dir`, and which ranks see its authority as ambiguous. Does nothing if some rank is the
  /// authority.
  private void describeMissingAuthority(Dir dir) {
    Function<Mds, Boolean> owns =
        mds -> !mds.halted() && RankQueries.authority(mds, dir).equals("(" + mds.rank() + ")");
    if (end.mds().values().exists(owns::apply)) {
      return;
    }
    say("No rank is the authority of %s.", dir);
    for (var mds : end.mds().values()) {
      if (since(mds, owns) > 0) {
        say(
            "r%s has not been its authority since %s.",
            mds.rank(), trace.citeWithMessage(since(mds, owns)));
      }
      for (var dirfrag : mds.cache().get(dir).filter(it -> it.dirAuth().isAmbiguous())) {
        say(
            "r%s has seen its authority as %s, which is ambiguous, %s.",
            mds.rank(),
            Phrases.auth(dirfrag.dirAuth()),
            sinceChange(at(mds, then -> RankQueries.dirAuth(then, dir))));
      }
    }
  }

  /// Explains why no rank would own `dir` after replaying its durable journal. Says in which step
  /// each rank's journal ceased to record the rank as the owner. Does nothing if some journal still
  /// does.
  private void describeMissingClaim(Dir dir) {
    if (end.mds().values().exists(mds -> mds.durable().containsKey(dir))) {
      return;
    }
    say("No rank's durable journal claims %s.", dir);
    for (var mds : end.mds().values()) {
      int step = since(mds, then -> then.durable().get(dir));
      if (step > 0) {
        var entry =
            trace
                .completed(step)
                .map(it ->
                    " That step made %s durable, which the rank had submitted in %s."
                        .formatted(it.title(), trace.citeWithMessage(it.step())));
        say(
            "The journal of r%s claimed it until %s.%s",
            mds.rank(), trace.citeWithMessage(step), entry.orElse(""));
      }
    }
  }
}
