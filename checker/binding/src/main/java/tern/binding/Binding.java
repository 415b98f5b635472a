package tern.binding;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.ComparisonOptions;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.engine.diff.Change;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Fault;
import tern.tla.tlc.TlcJar;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The interface through which commands use a protocol: either one of Ceph's models or a user's
/// class or spec. [Capabilities] has its optional parts.
///
/// @param <S> the type of a state
/// @param <N> the type of one node's state
/// @param <E> the type of an event
public interface Binding<S, N, E> extends Capabilities<S, N, E> {
  /// The largest number of states that [#dot] draws; a larger graph would be unreadable.
  int MAX_DRAWN_STATES = 400;

  /// Returns the name of the model or class.
  String name();

  /// Returns the name of the protocol's variant, or an empty string if it has no variants. For
  /// example, `seed+MatchCancel` is the unrepaired protocol (`seed`) plus one repair.
  String protocol();

  /// Returns the word that printed messages use for the protocol's Java code, such as `kernel`.
  String implementation();

  /// Returns the header that identifies this protocol in a trace file.
  TraceHeader head();

  /// Returns the arguments that select this protocol on a command line.
  String arguments();

  /// Returns the protocol as the engine runs it, without any reduction.
  NodeSystem<S, N, ?, E> system();

  /// Returns the search limits that apply when the user gives none.
  Limits limits();

  /// Parses a predicate on states; throws a [tern.support.UserError] if it is malformed.
  Predicate<S> situation(String text);

  /// Returns a new check of the protocol's properties, with any reductions.
  Check<S, E> check();

  /// Begins the part of a command that accompanies a [#check], and reports its result.
  RunningCheck<S, E> beginCheck(Limits limits, Skips skips);

  /// Returns the names of the declared properties that the [#check] leaves to TLC, or leaves out.
  default List<String> otherProperties() {
    return List.of();
  }

  /// Returns the constants of a class that `--set` can change, each as `NAME=VALUE`.
  default List<String> constants() {
    return List.of();
  }

  /// Returns the parts of a TLA+ spec and of its configuration that no search takes into account.
  default List<String> leftOut() {
    return List.of();
  }

  /// Searches for a nearest state that satisfies a goal.
  default GoalSearch<S, E> find(Predicate<S> goal) {
    return GoalSearch.find(name(), system(), goal, limits());
  }

  /// Returns the doubts and notes on a TLA+ spec, including those that its evaluation has raised so
  /// far.
  default List<Warning> warnings() {
    return List.of();
  }

  /// Whether the [#check] decides liveness, given a graph with every state.
  default boolean evaluatesLiveness() {
    return true;
  }

  /// Compares the state graph with that of the TLA+ spec.
  ///
  /// @param module the TLA+ file for a user's class, or null to search the default locations
  /// @param options the further options for a user's class
  CommandResult conform(
      TlcJar tlc, Duration time, java.nio.file.@Nullable Path module, ComparisonOptions options);

  /// Prepares a run of the fuzzer.
  ///
  /// @param situation the state predicate to search for instead of violations; empty for none
  /// @param faults the kinds of network fault to inject
  /// @param maxFaults the maximum number of network faults in one trace
  FuzzTarget fuzz(String situation, List<Fault> faults, int maxFaults, Skips skips);

  /// Explores the protocol and returns its complete state graph, for comparison with the graph of
  /// another variant of the same protocol.
  default StateGraph<S, E> comparableGraph(Limits limits) {
    return GoalSearch.all(name(), system(), List.of(), limits);
  }

  /// Translates a path of Java states and events to a sequence of TLA+ states and actions.
  ValuePath behaviour(Path<S, E> path);

  /// Explains one difference between the state graphs of this protocol and of `other`. The graphs
  /// come from [#comparableGraph].
  ///
  /// @param labels the display names of this protocol and of `other`, in that order
  /// @param first whether this is the first difference to be printed, and so needs a legend
  TraceView explainChange(
      Change<S, E> change, Binding<S, N, E> other, List<String> labels, boolean first);

  /// Returns the state graph in Graphviz's DOT format; empty if it has too many states to draw.
  Optional<String> dot();

  /// Replays a trace up to the first step that the protocol does not allow.
  TraceReplay.Outcome replay(Trace trace);

  /// Returns a readable explanation of the steps of `trace` that were replayed. `outcome` is the
  /// result of [#replay].
  TraceView explainReplay(Trace trace, TraceReplay.Outcome outcome);

  /// Returns a readable explanation of a path through the state graph, with `headline` and `notes`
  /// as its conclusion.
  TraceView explainPath(Path<S, E> path, String headline, List<String> notes);

  /// Returns the data of a browser page on which the user chooses each step.
  ObjectNode page(PageStart start);

  /// Throws a [tern.support.UserError] if a trace is too malformed to be explained.
  default void requireViewable(Trace trace) {}

  /// Throws a [tern.support.UserError], without replaying the trace, if it is too long for the
  /// page.
  default void requireFitsPage(Trace trace) {}

  /// Returns the fields of the state that an older trace lacks, and that [#replay] has skipped.
  default List<String> missingFields(Trace trace, TraceReplay.Outcome outcome) {
    return List.of();
  }

  /// Whether the header of a trace describes this model, and no option has changed it.
  default boolean isDescribedBy(TraceHeader header) {
    return true;
  }

  /// Whether [#replay] requires the violation that the header of a trace names.
  default boolean requiresNamedViolation() {
    return false;
  }

  /// Explains a trace that [#replay] rejects, using the states recorded in the trace. Returns empty
  /// if that is not possible.
  default Optional<TraceView> viewRejected(Trace trace, String problem) {
    return Optional.empty();
  }

  /// The size of a state graph.
  record Size(long states, long transitions, int depth) {}

  /// Returns the size of the state graph, if it is known before exploring.
  default Optional<Size> expectedSize() {
    return Optional.empty();
  }

  /// Returns the model's name followed by the protocol's variant in parentheses, such as `cancel
  /// (seed)`.
  default String title() {
    return protocol().isEmpty() ? name() : name() + " (" + protocol() + ")";
  }

  /// Adds the names of the model and of the protocol's variant, if any, to `json`, and returns
  /// `json`.
  default ObjectNode identify(ObjectNode json) {
    json.put("model", name());
    return protocol().isEmpty() ? json : json.put("protocol", protocol());
  }

  /// Returns the JSON fields that describe an exploration, such as its counts of states and
  /// transitions, without the verdicts on properties.
  default ObjectNode describe(StateGraph<S, E> graph) {
    var json = identify(JsonNodeFactory.instance.objectNode());
    head().set().forEach(json.putObject("set")::put);
    json.put("complete", graph.complete()).put("completeDepth", graph.completeDepth());
    graph.stopped().ifPresent(why -> json.put("stopped", why.name().toLowerCase(Locale.ROOT)));
    // The key is "kernel" for a class or spec too, because scripts rely on it.
    var counts = json.putObject("kernel").put("distinct", graph.extent().size());
    counts.put("transitions", graph.transitions()).put("depth", graph.depth());
    graph.actionCounts().forEach(json.putObject("actions")::put);
    return json;
  }

  /// Returns a line about the part of a user's TLA+ invariant that is false in a state. Empty for
  /// any other property, or if TLC cannot tell. This is optional work, so it comes after the trace.
  Optional<String> failingPart(String invariant, S state);
}
