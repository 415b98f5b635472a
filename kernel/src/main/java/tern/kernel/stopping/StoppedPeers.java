package tern.kernel.stopping;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.cache.Discovery;
import tern.kernel.cache.PendingDiscover;

/// The repairs by which a rank stops waiting for ranks that have stopped.
final class StoppedPeers {
  private StoppedPeers() {}

  /// Removes from all replica maps the ranks that have stopped, even if they have started again
  /// since the map `before` (repair `DropStoppedReplicas`). TLA+: `DropStopped`.
  static Step dropStopped(Step t, MdsMap before) {
    var now = t.mds().map();
    var left = now.state().keySet().filter(q -> hasStopped(before, now, q));
    if (!t.rules().repairs(Repair.DropStoppedReplicas) || left.isEmpty()) {
      return t;
    }
    return t.with(
        m -> m.withCache(m.cache().mapValues(f -> f.withReplicas(f.replicas().removeAll(left)))));
  }

  private static boolean hasStopped(MdsMap before, MdsMap now, Rank q) {
    boolean replaced = before.isUp(q) && before.incarnationOf(q) != now.incarnationOf(q);
    return now.stateOf(q) == State.STOPPED
        || (replaced && (now.stateOf(q) == State.STARTING || now.isActiveOrStopping(q)));
  }

  /// Stops waiting for the rejoin ack of a rank that has stopped and started again between two maps
  /// (repair `ForgetStopped`). TLA+: `ForgetAck`.
  static Step forgetAck(Step t, Rank q) {
    var recovery = t.mds().recovery();
    return t.rules().repairs(Repair.ForgetStopped)
        ? t.with(
            m -> m.withRecovery(recovery.withRejoinAckGather(recovery.rejoinAckGather().remove(q))))
        : t;
  }

  /// Handles each pending request for replicas to a stopped rank as if that rank had replied with
  /// an error (repair `RedirectDiscovers`). TLA+: `FailDiscovers`.
  static Step failDiscovers(Step t) {
    var m = t.mds();
    if (!t.rules().repairs(Repair.RedirectDiscovers)) {
      return t;
    }
    return m.discovers()
        .filterKeys(q -> m.map().stateOf(q) == State.STOPPED)
        .foldLeft(t, (x, asked) -> asked._2.foldLeft(x, (y, it) -> fail(y, asked._1, it)));
  }

  private static Step fail(Step t, Rank q, PendingDiscover request) {
    var error =
        new Message.MDiscoverReply(
            request.base(),
            request.wantsBaseDir(),
            request.want(),
            /* dirs= */ TreeMap.empty(),
            /* inodes= */ TreeSet.empty(),
            Rank.UNKNOWN,
            /* error= */ true);
    return t.then(x -> Discovery.handleDiscoverReply(x, q, error));
  }
}
