package tern.checker.ceph.replay;

import java.util.ArrayList;
import java.util.List;
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Performs the spec's actions on the kernel, as a driver of [tern.spec.Spec].
final class KernelDriver {
  private static final EventCodec EVENTS = new EventCodec();
  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  private final ReplayModel model;
  private final List<Event> attempted = new ArrayList<>();
  private Cluster cluster;

  KernelDriver(ReplayModel model) {
    this.model = model;
    this.cluster = Cluster.initial(model.kernel());
  }

  void perform(ActionCall action) {
    attempted.add(EVENTS.decode(action));
    cluster =
        switch (cluster.apply(model.kernel(), attempted.getLast())) {
          case Cluster.Outcome.Happened(var next) -> next;
          case Cluster.Outcome.Disabled(var guard) ->
              throw new IllegalStateException("disabled in the kernel by " + guard);
        };
  }

  Value observe() {
    return CLUSTERS.encode(cluster);
  }

  /// Returns the steps that a driver has attempted. It is static, since Tern would warn about
  /// another method of a driver that never runs.
  static ReplayPath pathOf(KernelDriver driver) {
    return new ReplayPath(
        "a behaviour that TLC drew", driver.model, driver.attempted, ReplayPath.Kind.STEPS_ONLY);
  }
}
