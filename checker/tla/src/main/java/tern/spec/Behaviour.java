package tern.spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.tla.tlc.NamedStep;
import tern.tla.trace.Fields;

/// A finite behaviour of a [Spec], which a driver can replay.
public final class Behaviour {
  final TraceSeries series;
  final Node start;
  final List<Edge> edges;

  /// The steps as a text or a file gives them, one for each edge; none if the edges were drawn.
  /// Several actions may satisfy such a step, and only the driver shows which is meant.
  final List<WantedStep> recorded;

  /// Whether the steps come from a trace file, which may be a counterexample to the spec's
  /// properties.
  boolean isOfFile;

  /// The last failure of [#replayOn].
  private volatile @Nullable Divergence failure;

  /// The failure of a behaviour from which this one has been shrunk.
  private volatile @Nullable Divergence longerFailure;

  Behaviour(TraceSeries series, Node start, List<Edge> edges) {
    this(series, start, edges, /* recorded= */ List.of());
  }

  Behaviour(TraceSeries series, Node start, List<Edge> edges, List<WantedStep> recorded) {
    this.recorded = recorded;
    this.series = series;
    this.start = start;
    this.edges = edges;
  }

  /// Reads a trace whose spec is not at hand. The trace must name its actions, as those of TLC and
  /// of Quint's `--mbt` do. The driver can observe only variables, and the code must take the
  /// recorded outcomes. A value that Quint has picked goes to the parameter of the same name.
  ///
  /// @throws tern.support.UserError if the file is no such trace
  public static Behaviour read(Path trace) {
    return StoredBehaviours.read(trace);
  }

  /// Performs each step with a new `driver`, and compares its result and the state after it with
  /// the spec. If the code takes another outcome that the spec allows, a later step may be
  /// disabled. Another call of the same action then replaces it, or else it is skipped with a
  /// warning. There is also a warning if the code leaves the states that a stored trace records.
  ///
  /// The driver's methods run on another thread than the caller's, so whatever is tied to a thread
  /// belongs in `init`.
  ///
  /// @throws AssertionError if the code differs from the spec, or does not return
  public void replayOn(Object driver) {
    try (var alone = series.spec.series()) {
      var counting = series.isOpen() ? series : alone.warningAtOnce();
      Run.watched(() -> counting.replay(this, driver));
      counting.warnIfUnreported();
    } catch (Divergence found) {
      if (longerFailure != null && !found.isLike(longerFailure)) {
        // jqwik does not shrink to an error of another class.
        throw new AssertionError(found.getMessage(), found.getCause());
      }
      if (longerFailure != null) {
        longerFailure.markShrunk();
      }
      failure = found;
      throw found;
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

  /// Returns shorter behaviours of the spec, for shrinking. If this one has failed, they throw an
  /// error of the same class only if they fail in the same way.
  @Internal
  public Stream<Behaviour> shorter() {
    var wanted = failure != null ? failure : longerFailure; // jqwik also shrinks rejected samples
    return Shortening.repeatableCandidates(this).peek(it -> it.longerFailure = wanted);
  }

  /// Whether the other behaviour has the same spec, initial state and steps.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Behaviour that
        && series.spec.equals(that.series.spec)
        && start.equals(that.start)
        && namedSteps().equals(that.namedSteps());
  }

  @Override
  public int hashCode() {
    return Objects.hash(start, edges.stream().map(it -> List.of(it.call(), it.to)).toList());
  }

  private List<NamedStep> namedSteps() {
    return edges.stream().map(it -> it.step).toList();
  }

  /// Returns the text that [Spec#behaviour(String)] reads.
  @Override
  public String toString() {
    return text(Edge::callWithChoices);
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
