package tern.harness;

import tern.checker.engine.Limits;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Stop;
import tern.checker.engine.Text;

/// Thrown when a [Check] reaches a limit before it has explored all states or found a violation.
/// The usual cause is a counter or list that grows without bound.
public final class UnboundedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates the exception for a time limit that has passed during the check of liveness.
  UnboundedException() {
    super("the time limit has passed before liveness was decided; raise it");
  }

  UnboundedException(StateGraph<?, ?> graph, Limits limits) {
    super(
        graph.stopped().filter(Stop.DEPTH::equals).isPresent()
            ? Text.format(
                "the search found no violation up to depth %,d, but is incomplete; raise or remove the limit on depth",
                graph.depth())
            : Text.format(
                "the search is incomplete after expanding %,d states and reaching %s; bound values that keep growing, such as counters and lists, or raise that limit",
                graph.extent().expanded(), reachedLimit(graph, limits)));
  }

  private static String reachedLimit(StateGraph<?, ?> graph, Limits limits) {
    return switch (graph.stopped().orElse(Stop.STATES)) {
      case TIME -> Text.format("the time limit of %d s", limits.time().toSeconds());
      case MEMORY ->
          Text.format(
              "the heap's limit of %,d MiB",
              Math.min(limits.heap(), Runtime.getRuntime().maxMemory()) >> 20);
      default -> Text.format("the limit of %,d states", limits.states());
    };
  }
}
