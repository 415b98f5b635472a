package tern.binding.user;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.binding.Binding;
import tern.binding.CommandResult;
import tern.binding.GoalSearch;
import tern.binding.PageStart;
import tern.binding.PropertyVerdicts;
import tern.binding.TraceView;
import tern.binding.spec.SpecMachine;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.engine.diff.Change;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.run.Trial;
import tern.engine.text.Shell;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Walk;
import tern.support.StatusLine;
import tern.support.UserError;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.ObjectNode;

/// The [Binding] for a user's protocol. It runs as a [NodeSystem], whose type arguments are unknown
/// and therefore appear as `Object`.
public abstract sealed class UserBinding implements Binding<Object, Object, Object>
    permits ClassBinding, SpecBinding {
  private final String name;
  private final SortedMap<String, String> set;
  private final NodeSystem<Object, Object, Object, Object> system;

  @SuppressWarnings("unchecked") // values are only passed between the system's own methods
  UserBinding(String name, SortedMap<String, String> set, NodeSystem<?, ?, ?, ?> system) {
    this.name = name;
    this.set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
    this.system = (NodeSystem<Object, Object, Object, Object>) system;
  }

  /// Returns the protocol after its trial run.
  abstract Trial<Object, Object, Object> trial();

  /// Returns the name of the class without its package, or the name of the spec's module.
  abstract String simpleName();

  /// Returns the unquoted words of the command-line options that locate or configure the protocol.
  abstract List<String> sourceOptions();

  /// Returns the command-line options that choose the reductions of the search.
  List<String> reductionOptions() {
    return List.of();
  }

  /// Returns a binding without reductions that runs as `network`, a wrapper of the [#system].
  abstract ClassBinding runningAs(NodeSystem<Object, ?, ?, ?> network);

  /// Returns the spec that TLC evaluates, or nothing if the protocol is written in Java.
  abstract Optional<SpecMachine> spec();

  /// Returns a line with the failing part of each invariant that a state violates.
  Stream<String> failingParts(Object state) {
    return Stream.empty();
  }

  /// Returns the class name or the spec's file, as given on the command line.
  @Override
  public String name() {
    return name;
  }

  /// Returns the values from `--set`, for the class's record components or the spec's constants.
  public SortedMap<String, String> set() {
    return set;
  }

  @Override
  public NodeSystem<Object, Object, Object, Object> system() {
    return system;
  }

  /// Returns the initial state, or the first if there are several.
  Object initial() {
    return new Walk<>(system).state();
  }

  @SuppressWarnings("unchecked") // a protocol's properties test its own state type
  List<Property<Object>> properties() {
    return system instanceof Promises<?> promises
        ? ((Promises<Object>) promises).properties()
        : List.of();
  }

  @Override
  public String protocol() {
    return ""; // only Ceph's protocol has variants
  }

  @Override
  public TraceHeader head() {
    return TraceHeader.ofModel(name, set);
  }

  @Override
  public String arguments() {
    var words = new ArrayList<>(List.of(name));
    words.addAll(sourceOptions());
    set.forEach((key, value) -> words.addAll(List.of("--set", key + "=" + value)));
    words.addAll(reductionOptions());
    return words.stream().map(Shell::quoted).collect(joining(" "));
  }

  @Override
  public Limits limits() {
    return Check.DEFAULT_LIMITS;
  }

  @Override
  public Predicate<Object> situation(String text) {
    return new UserPredicate(this, text).onStates();
  }

  /// Checks the liveness properties; throws a [UserError] if there are none.
  public CommandResult liveness(Limits limits, Skips skips) {
    if (livenessProperties().findAny().isEmpty()) {
      throw new UserError(
          name + " has no liveness property: add eventually(...) or leadsTo(...) to properties()");
    }
    try (var progress = new StatusLine()) {
      var check = trial().check().only(it -> it.kind().isLiveness()).skipping(skips).within(limits);
      var result = check.run(GoalSearch.progressLine(name, progress)::at);
      return new PropertyVerdicts<>(this, result, views()::ofViolation, Optional.empty());
    }
  }

  /// Returns the state graph with states and events translated to TLA+ values, so that the graphs
  /// of two classes can be compared.
  @Override
  public StateGraph<Object, Object> comparableGraph(Limits limits) {
    var translated = TranslatedGraph.of(Binding.super.comparableGraph(limits));
    return GoalSearch.all(name, translated, List.of(), limits);
  }

  @Override
  public ValuePath behaviour(Path<Object, Object> path) {
    return new ValuePath(
        UserSteps.state(path.initial()), path.steps().stream().map(UserSteps::move).toList());
  }

  @Override
  public Optional<String> dot() {
    var limits = new Limits(Binding.MAX_DRAWN_STATES, limits().time());
    var graph = GoalSearch.explore(name, system, List.of(), limits);
    return graph.complete() ? Optional.of(views().dot(graph)) : Optional.empty();
  }

  @Override
  public ObjectNode page(PageStart start) {
    return UserPage.data(this, start);
  }

  /// Parses a trace; throws a `TraceFormatException` unless its states have the variables of this
  /// class.
  public Trace parse(String file, String text) {
    return new UserTraceFile(this).parse(file, text);
  }

  @Override
  public TraceReplay.Outcome replay(Trace trace) {
    return TraceReplay.run(trace, UserReplayTarget.of(this, trace));
  }

  /// Returns the number of steps after which a trace first violates each safety property of the
  /// class, by its name. Steps that the class does not allow are left out.
  public Map<String, Integer> violations(Trace trace) {
    var target = UserReplayTarget.of(this, trace);
    var _ = TraceReplay.run(trace, target);
    var violations = new FinalViolations(this);
    return violations.firstIn(target.path(violations::anyIn));
  }

  @Override
  public TraceView explainReplay(Trace trace, TraceReplay.Outcome outcome) {
    return views().ofReplay(trace, outcome);
  }

  @Override
  public TraceView explainPath(Path<Object, Object> path, String headline, List<String> notes) {
    return views().ofPath(path, headline, notes);
  }

  @Override
  public TraceView explainChange(
      Change<Object, Object> change,
      Binding<Object, Object, Object> other,
      List<String> labels,
      boolean first) {
    var allowing = change.kind() == Change.Kind.NEW ? (UserBinding) other : this;
    return allowing.views().ofChange(change, labels);
  }

  UserViews views() {
    return new UserViews(this);
  }

  Stream<Property<Object>> livenessProperties() {
    return properties().stream().filter(it -> it.kind().isLiveness());
  }

  Stream<Property<Object>> propertiesOf(Kind kind) {
    return properties().stream().filter(it -> it.kind() == kind);
  }
}
