package tern.checker.conform;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.SameGraph.Replayed;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.support.UserError;
import tern.tla.log.PartialValue;
import tern.tla.tlc.SpecStep;
import tern.tla.trace.NamedCall;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.ReplayTarget;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.TraceSpec;
import tern.tla.trace.ValuePath;
import tern.tla.wire.ActionSignature;

/// Follows a trace file through a [ComparedGraph], for as long as the spec allows its steps.
final class StoredReplay<S, E> implements ReplayTarget {
  private final ComparedGraph<S, E> graph;
  private final Trace trace;
  private final FollowedRoute<S, E> followed;

  /// Reads a trace, and finds its initial state among `starts`.
  StoredReplay(ComparedGraph<S, E> graph, List<Integer> starts, Path file) {
    this.graph = graph;
    this.trace = read(file, graph);
    var first = trace.steps().getFirst().state();
    int start =
        starts.stream()
            .filter(it -> first == null || fits(first, graph.value(it)))
            .findFirst()
            .orElse(starts.getFirst());
    this.followed = new FollowedRoute<>(graph, start, trace.file());
  }

  /// Reads a trace. If it has states, the name of an action that the spec lacks is dropped.
  private static Trace read(Path file, ComparedGraph<?, ?> graph) {
    var trace =
        TraceReader.parse(
            file.toString(), TraceReader.text(file), new TraceSpec(Map.of(), name -> true));
    var actions = graph.spec.service().outline().actions();
    var steps =
        trace.steps().stream()
            .map(it ->
                it.state() == null || (it.call() != null && actions.contains(it.call().action()))
                    ? it
                    : new RecordedStep(it.line(), /* call= */ null, it.state()));
    return new Trace(
        trace.file(), trace.line(), trace.head(), steps.toList(), trace.repeated(), trace.format());
  }

  /// Follows the trace, for as long as the spec allows its steps.
  ///
  /// @throws AssertionError if the two sides differ in one of its states
  Replayed run() {
    if (!(TraceReplay.run(trace, this) instanceof TraceReplay.Divergence found)) {
      return followed.result(/* ending= */ "");
    }
    var place = trace.file() + ":" + found.line();
    var reason =
        found.what()
            + found.differences().stream()
                .findFirst()
                .map(it -> ": " + MismatchLine.of(it, "trace", "spec"))
                .orElse("");
    if (found.step() == 0) {
      throw new UserError(place + ": " + reason);
    }
    return followed.result(
        "%s: neither side allows step %s, since %s".formatted(place, found.step(), reason));
  }

  @Override
  public Value initial() {
    return graph.value(followed.route.start());
  }

  @Override
  public List<ValuePath.Move> moves(Value state) {
    return moves(state, /* call= */ null);
  }

  @Override
  public List<ValuePath.Move> moves(Value state, @Nullable NamedCall call) {
    followed.requireWithinConstraints();
    var all = graph.spec.steps(state);
    // TLC's traces have its own name of a step, which may be `Next`.
    var steps = all.stream().filter(it -> call == null || names(call, it.step().action())).toList();
    var moves =
        (steps.isEmpty() ? all.stream().filter(it -> calls(it, call)) : steps.stream())
            .map(it -> new ValuePath.Move(named(it.step().innermost().action()), it.step().state()))
            .distinct()
            .toList();
    if (call != null && !trace.hasStates() && moves.size() > 1) {
      throw new UserError(
          "%s has no states, but %s has several outcomes: store the trace with its states"
              .formatted(trace.file(), call));
    }
    return moves;
  }

  private boolean calls(SpecStep step, @Nullable NamedCall recorded) {
    return recorded != null
        && step.chains().stream()
            .flatMap(it -> it.calls().stream())
            .anyMatch(it -> names(recorded, it));
  }

  /// Whether a step of the trace names a call. With states, the name of the action is enough.
  private boolean names(NamedCall recorded, ActionCall call) {
    return recorded.action().equals(call.name())
        && (trace.hasStates() || recorded.matches(named(call)));
  }

  private NamedCall named(ActionCall call) {
    var signature =
        graph.spec.service().signatures().getOrDefault(call.name(), ActionSignature.UNKNOWN);
    return NamedCall.of(call.name(), signature.parameters(), call.parameters());
  }

  @Override
  public String text(NamedCall call) {
    return new ActionCall(call.action(), List.copyOf(call.parameters().values())).toString();
  }

  @Override
  public boolean fits(Value recorded, Value state) {
    return recorded.equals(state)
        || (trace.format() == Trace.Format.TLC_JSON && PartialValue.isJsonOf(recorded, state));
  }

  @Override
  public void follow(@Nullable NamedCall call, Value next) {
    followed.follow(next);
  }
}
