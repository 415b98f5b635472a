package tern.ceph.verify.validate;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.EventCodec;
import tern.ceph.codec.PartialState;
import tern.ceph.trace.describe.Actions;
import tern.checker.value.Difference;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.log.LogSearch;
import tern.tla.trace.NamedCall;

/// A line of a log, in the kernel's terms.
///
/// @param event the event, if the line gives its action and all its parameters
record LoggedStep(int line, @Nullable NamedCall call, @Nullable Event event, PartialState state)
    implements LogSearch.Line<Cluster> {
  @Override
  public boolean hasState() {
    return !state.equals(PartialState.ANY);
  }

  /// Whether the line's action and parameters, as far as it has them, are those of `other`.
  boolean names(Event other) {
    return call == null
        || (call.action().equals(EventCodec.name(other)) && call.matches(Actions.call(other)));
  }

  @Override
  public List<Difference> differences(Cluster cluster) {
    return state.differences(cluster);
  }
}
