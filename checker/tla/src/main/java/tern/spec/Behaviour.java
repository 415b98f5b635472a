package tern.spec;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.engine.Internal;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.tla.trace.Fields;

/// A finite behaviour of a [Spec], which a driver can replay.
public final class Behaviour {
  final TraceSeries series;
  final Node start;
  final List<Edge> edges;

  Behaviour(TraceSeries series, Node start, List<Edge> edges) {
    this.series = series;
    this.start = start;
    this.edges = edges;
  }

  /// Reads a trace whose spec is not at hand. The trace must name its actions, as those of TLC and
  /// of Quint's `--mbt` do. The driver can observe only variables, and the code must take the
  /// recorded outcomes. A value that Quint has picked goes to the parameter of the same name.
  ///
  /// @throws tern.tla.UserError if the file is no such trace
  public static Behaviour read(Path trace) {
    return StoredBehaviours.read(trace);
  }

  /// Performs each step with a new `driver`, and compares its result and the state after it with
  /// the spec. If the code takes another outcome that the spec allows, a later step may be
  /// disabled. Another call of the same action then replaces it, if there is one.
  ///
  /// @throws AssertionError if the code differs from the spec, or does not return
  public void replayOn(Object driver) {
    series.spec.graph.hold();
    try {
      Run.watched(() -> series.replay(this, driver));
    } finally {
      series.spec.graph.release();
    }
  }

  /// Returns the number of steps.
  public int size() {
    return edges.size();
  }

  /// Returns the initial state as the step [ActionCall#INIT], followed by the other steps.
  public List<TraceStep> steps() {
    return Stream.concat(
            Stream.of(new TraceStep(ActionCall.INIT, start.state)),
            edges.stream().map(it -> new TraceStep(it.call(), it.to.state)))
        .toList();
  }

  /// Returns shorter behaviours of the spec, for shrinking.
  @Internal
  public Stream<Behaviour> shorter() {
    return Shortening.candidates(this);
  }

  /// Returns the text that [Spec#behaviour(String)] reads.
  @Override
  public String toString() {
    return text(Edge::call);
  }

  /// Returns the steps under these names, after the variables in which the initial states differ.
  String text(Function<Edge, ActionCall> names) {
    var starts = series.spec.graph.starts();
    var settings = Fields.mappings(start.state);
    settings
        .entrySet()
        .removeIf(it ->
            starts.stream()
                .allMatch(other -> Fields.at(other.state, it.getKey()).equals(it.getValue())));
    return Stream.concat(
            Stream.ofNullable(settings.isEmpty() ? null : Value.function(settings)),
            edges.stream().map(names))
        .map(String::valueOf)
        .collect(Collectors.joining(", "));
  }
}
