package tern.harness;

import java.util.Optional;
import tern.engine.Internal;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.explore.Stop;
import tern.engine.run.LimitAdvice;
import tern.engine.text.Text;

/// Thrown when a [Check] reaches a limit before it has explored all states or found a violation.
/// Its message says what makes the search so large, and what may help.
public final class UnboundedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates the exception for a time limit that has passed during the check of liveness.
  @Internal
  public UnboundedException() {
    super("the time limit has passed before liveness was decided; raise it");
  }

  /// Creates the exception for a search that has stopped. Only a test's message has the figures,
  /// since a command prints them with its result.
  UnboundedException(
      StateGraph<?, ?> graph,
      Limits limits,
      Optional<LimitAdvice> advice,
      LimitAdvice.Caller caller) {
    super(
        firstLine(graph, limits, advice)
            + advice
                .filter(_ -> caller == LimitAdvice.Caller.TEST)
                .map(it -> "\n" + String.join("\n", it.figures()))
                .orElse(""));
  }

  private static String firstLine(
      StateGraph<?, ?> graph, Limits limits, Optional<LimitAdvice> advice) {
    if (graph.stopped().filter(Stop.DEPTH::equals).isPresent()) {
      return Text.format(
          "the search found no violation up to depth %,d, but is incomplete; raise or remove the limit on depth",
          graph.depth());
    }
    return Text.format(
        "the search is incomplete after expanding %s and reaching %s. %s",
        Text.count(graph.extent().expanded(), "state"),
        reachedLimit(graph, limits),
        advice
            .map(it -> String.join(" ", it.remedies()))
            .orElse("Raise the limit, or use smaller constants."));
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
