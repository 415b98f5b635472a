package tern.checker.ceph.spec;

import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Performs the spec's actions on the kernel.
final class KernelDriver {
  private static final EventCodec EVENTS = new EventCodec();
  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  private final Model model;
  private Cluster cluster;

  KernelDriver(Model model) {
    this.model = model;
    this.cluster = Cluster.initial(model);
  }

  void perform(ActionCall action) {
    cluster =
        switch (cluster.apply(model, EVENTS.decode(action))) {
          case Cluster.Outcome.Happened(var next) -> next;
          case Cluster.Outcome.Disabled(var guard) ->
              throw new IllegalStateException("disabled in the kernel by " + guard);
        };
  }

  Value observe() {
    return CLUSTERS.encode(cluster);
  }
}
