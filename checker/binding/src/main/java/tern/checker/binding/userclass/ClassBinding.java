package tern.checker.binding.userclass;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.Binding;
import tern.checker.binding.CommandResult;
import tern.checker.binding.FuzzTarget;
import tern.checker.binding.GoalSearch;
import tern.checker.binding.PageStart;
import tern.checker.binding.PropertyVerdicts;
import tern.checker.binding.RunningCheck;
import tern.checker.binding.TraceView;
import tern.checker.conform.ComparisonOptions;
import tern.checker.conform.LeftOutParts;
import tern.checker.conform.SpecEvaluator;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.diff.Change;
import tern.checker.engine.usercode.Watchdog;
import tern.checker.tlc.TlcJar;
import tern.checker.value.SpecState;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Paper;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Walk;
import tern.harness.page.TooLargeForPageException;
import tern.tla.UserError;
import tern.tla.support.Shell;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.ObjectNode;

/// The [Binding] for a protocol that a user has written as a Java class, or as a TLA+ spec.
///
/// @param name the class name or the spec's file, as given on the command line
/// @param set the values of the class's record components, from `--set`
/// @param system the instance of the class; its type arguments are unknown, so they appear as
///   `Object`
/// @param symmetry whether the search for violations is reduced by symmetry
/// @param purityWarnings the [warnings][Check#purityWarnings] about changes to the instance since
///   it was loaded
public record ClassBinding(
    String name,
    ClassPath classPath,
    SortedMap<String, String> set,
    NodeSystem<Object, Object, Object, Object> system,
    boolean symmetry,
    Supplier<List<String>> purityWarnings)
    implements Binding<Object, Object, Object> {

  public ClassBinding {
    set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
  }

  public static ClassBinding load(String name, ClassPath classPath, SortedMap<String, String> set) {
    return load(name, classPath, set, Limits.NONE.time());
  }

  /// Loads a class, and gives up after `time` if its constructor or its definition hangs.
  @SuppressWarnings("unchecked") // values are only passed between the class's own methods
  public static ClassBinding load(
      String name, ClassPath classPath, SortedMap<String, String> set, Duration time) {
    var type = classPath.load(name);
    if (!NodeSystem.class.isAssignableFrom(type)) {
      throw new UserError(
          name + " is not a protocol: it must implement StateMachine or NodeSystem");
    }
    var watchdog = new Watchdog(time);
    var protocol =
        (NodeSystem<Object, Object, Object, Object>)
            watchdog.call(() -> ProtocolFactory.create(name, type, set));
    watchdog.run(() -> Check.all(protocol, List.of())); // an actor system defines itself here
    var purityWarnings = Check.of(protocol).purityWarnings(); // throws if the protocol is not pure
    return new ClassBinding(name, classPath, set, protocol, false, purityWarnings);
  }

  /// Starts TLC on a spec, which the caller must close.
  ///
  /// @param options the command-line options that have configured `spec`, each after a space
  public static ClassBinding ofSpec(
      String name, SpecEvaluator spec, SortedMap<String, String> set, String options) {
    return ofOwnSystem(name, set, new SpecMachine(spec, options));
  }

  /// Wraps a system that Tern has built itself, and that therefore needs no class path or checks.
  @SuppressWarnings("unchecked") // values are only passed between the system's own methods
  static ClassBinding ofOwnSystem(
      String name, SortedMap<String, String> set, NodeSystem<?, ?, ?, ?> system) {
    var untyped = (NodeSystem<Object, Object, Object, Object>) system;
    return new ClassBinding(name, ClassPath.parse("."), set, untyped, false, List::of);
  }

  /// Returns a binding of the same class that runs as `wrapper`, such as an unreliable network
  /// around [#system]. The result has no symmetry reduction.
  @SuppressWarnings("unchecked") // a wrapper passes the class's values through unchanged
  ClassBinding runningAs(NodeSystem<Object, ?, ?, ?> wrapper) {
    var untyped = (NodeSystem<Object, Object, Object, Object>) wrapper;
    return new ClassBinding(name, classPath, set, untyped, false, purityWarnings);
  }

  /// Returns the spec, if this is the binding of one.
  Optional<SpecMachine> machine() {
    return (Object) system instanceof SpecMachine it ? Optional.of(it) : Optional.empty();
  }

  /// Whether the protocol is a TLA+ spec, and not a Java class.
  boolean isSpec() {
    return machine().isPresent();
  }

  @Override
  public List<String> leftOut() {
    return machine().map(it -> new LeftOutParts(it.spec()).ofSearch()).orElse(List.of());
  }

  @Override
  public List<String> constants() {
    return isSpec() ? List.of() : ProtocolFactory.constants(system);
  }

  /// Returns this binding with symmetry reduction.
  public ClassBinding withSymmetry() {
    return new ClassBinding(name, classPath, set, system, true, purityWarnings);
  }

  @Override
  @SuppressWarnings("unchecked") // values are only passed between the system's own methods
  public NodeSystem<Object, Object, ?, Object> searched() {
    return symmetry ? (NodeSystem<Object, Object, ?, Object>) check().reduced() : system;
  }

  private Check<Object, Object> check() {
    var check = Check.of(system).withPurityWarnings(purityWarnings);
    return symmetry ? check.symmetry() : check;
  }

  /// Returns the TLA+ module that the user's class names as its specification, if it names one.
  Optional<String> declaredModule() {
    return system instanceof Promises<?> promises && !promises.module().isEmpty()
        ? Optional.of(promises.module())
        : Optional.empty();
  }

  /// Returns the class name without its package.
  String simpleName() {
    return machine().map(SpecMachine::moduleName).orElse(system.getClass().getSimpleName());
  }

  /// Returns the protocol's name on the browser page: the name as given, without its package.
  public String heading() {
    return isSpec() ? simpleName() : heading(name);
  }

  /// Returns the name of a class or file without its package, directory and extension.
  public static String heading(String name) {
    return name.replaceFirst("\\.(java|tla)$", "").replaceFirst(".*[.$/]", "");
  }

  /// Returns the values from `--set` as the browser page has them, one on each line.
  public String settings() {
    return String.join("\n", set.entrySet().stream().map(Object::toString).toList());
  }

  /// Says that the protocol does not fit the page, and names the values that `option` can change.
  public String tooLarge(TooLargeForPageException cause, String option) {
    var values = constants();
    return "%s is too large for the page: %s; %s"
        .formatted(
            name,
            cause.getMessage(),
            values.isEmpty()
                ? "make it smaller or bound it"
                : "limit any counter or retry that has no bound, choose smaller values with %s (it has %s)"
                    .formatted(option, String.join(", ", values)));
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
    return "";
  }

  @Override
  public String implementation() {
    return isSpec() ? "spec" : "protocol";
  }

  @Override
  public TraceHeader head() {
    return TraceHeader.ofModel(name, set);
  }

  @Override
  public String arguments() {
    var words = new StringBuilder(Shell.quoted(name));
    machine().ifPresent(it -> words.append(it.options()));
    if (!classPath.text().equals(".")) {
      words.append(" --class-path ").append(Shell.quoted(classPath.text()));
    }
    set.forEach((key, value) -> words.append(" --set ").append(Shell.quoted(key + "=" + value)));
    return words + (symmetry ? " --symmetry" : "");
  }

  @Override
  public List<Question<Object, Object>> questions() {
    return Check.questions(properties());
  }

  /// Returns the default limits for exploring a user's class. They bound the states, time and
  /// memory, because the class may have infinitely many states.
  @Override
  public Limits limits() {
    return new Limits(10_000_000, Duration.ofMinutes(10), Runtime.getRuntime().maxMemory());
  }

  @Override
  public Predicate<Object> situation(String text) {
    var spec = machine().orElse(null);
    var variables = new HashSet<>(ClassSchemas.ofVariables(initial()).keySet());
    var tests = new HashMap<String, Predicate<Object>>();
    if (spec != null) {
      for (var operator : spec.spec().parameterless()) {
        variables.add(operator);
        tests.put(operator, state -> Relations.truth(spec.value(operator, (SpecState) state)));
      }
    }
    properties().stream()
        .filter(ClassBinding::isAboutOneState)
        .forEach(it -> tests.put(it.name(), it.test()));
    var predicate = PredicateParser.parse(text, variables, tests);
    return state -> predicate.test(new StateVariables(state, spec));
  }

  private static boolean isAboutOneState(Property<?> property) {
    return property.kind() != Kind.LEADS_TO
        && property.kind() != Kind.NO_DEADLOCK
        && property.kind() != Kind.EVERY_STEP;
  }

  /// Returns the verdicts on the class's properties, including liveness if the graph has every
  /// state.
  @Override
  public PropertyVerdicts<Object, Object> evaluate(
      StateGraph<Object, Object> graph, Limits limits, double seconds) {
    var check = check().within(limits);
    return graph.isExcerpt() || symmetry
        ? safety(check, graph)
        : verdicts(properties(), check, graph);
  }

  @Override
  public RunningCheck<Object, Object> beginCheck(Limits limits) {
    return isSpec()
        ? new SpecCheck(this, machine().get(), limits)
        : Binding.super.beginCheck(limits);
  }

  @Override
  public Optional<String> violationText(
      String violation, StateGraph<Object, Object> graph, Paper paper) {
    return safety(check(), graph).violationText(violation, paper);
  }

  private PropertyVerdicts<Object, Object> safety(
      Check<Object, Object> check, StateGraph<Object, Object> graph) {
    var safety = properties().stream().filter(it -> !it.kind().isLiveness()).toList();
    return verdicts(safety, check.withoutLiveness(), graph);
  }

  private PropertyVerdicts<Object, Object> verdicts(
      List<Property<Object>> checked,
      Check<Object, Object> check,
      StateGraph<Object, Object> graph) {
    return new PropertyVerdicts<>(
        this, properties(), checked, check, check.evaluate(graph), views()::ofViolation);
  }

  @Override
  public CommandResult liveness(Limits limits) {
    var wanted = livenessProperties().toList();
    if (wanted.isEmpty()) {
      throw new UserError(
          name + " has no liveness property: add eventually(...) or leadsTo(...) to properties()");
    }
    var graph =
        GoalSearch.requireComplete(name, GoalSearch.explore(name, system, List.of(), limits));
    return verdicts(
        wanted,
        Check.of(system).onlyLiveness().withPurityWarnings(purityWarnings).within(limits),
        graph);
  }

  @Override
  public FuzzTarget fuzz(String situation, List<Fault> faults, int times) {
    return new ClassFuzzTarget(this, situation, faults, times);
  }

  @Override
  public CommandResult conform(
      TlcJar tlc, Duration time, java.nio.file.@Nullable Path module, ComparisonOptions options) {
    return new ClassConformance(this, module, options).run(tlc, time);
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
        ClassSteps.state(path.initial()), path.steps().stream().map(ClassSteps::move).toList());
  }

  @Override
  public Optional<String> dot() {
    var limits = new Limits(Binding.MAX_DRAWN_STATES, limits().time());
    var graph = GoalSearch.explore(name, system, List.of(), limits);
    return graph.complete() ? Optional.of(views().dot(graph)) : Optional.empty();
  }

  @Override
  public ObjectNode page(PageStart start) {
    return ClassPage.data(this, start);
  }

  /// Parses a trace; throws a `TraceFormatException` unless its states have the variables of this
  /// class.
  public Trace parse(String file, String text) {
    return new ClassTraceFile(this).parse(file, text);
  }

  @Override
  public TraceReplay.Outcome replay(Trace trace) {
    return TraceReplay.run(trace, ClassReplayTarget.of(this, trace));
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
    var allowing = change.kind() == Change.Kind.NEW ? (ClassBinding) other : this;
    return allowing.views().ofChange(change, labels);
  }

  private ClassViews views() {
    return new ClassViews(this);
  }

  Stream<Property<Object>> livenessProperties() {
    return properties().stream().filter(it -> it.kind().isLiveness());
  }

  Stream<Property<Object>> propertiesOf(Kind kind) {
    return properties().stream().filter(it -> it.kind() == kind);
  }
}
