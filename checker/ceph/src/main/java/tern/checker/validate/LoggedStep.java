package tern.checker.validate;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Difference;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.NamedCall;
import tern.words.codec.EventCodec;
import tern.words.codec.PartialState;
import tern.words.story.Actions;

/// A line of a log, in the kernel's terms.
///
/// @param event the event, if the line gives its action and all its parameters
record LoggedStep(int line, @Nullable NamedCall call, @Nullable Event event, PartialState state) {
  boolean isInit() {
    return call != null && call.action().equals(NamedCall.INIT);
  }

  boolean hasState() {
    return !state.equals(PartialState.ANY);
  }

  /// Whether the line's action and parameters, as far as it has them, are those of `other`.
  boolean names(Event other) {
    return call == null
        || (call.action().equals(EventCodec.name(other)) && call.matches(Actions.call(other)));
  }

  List<Difference> differences(Cluster cluster) {
    return state.differences(cluster);
  }
}
