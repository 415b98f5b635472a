package tern.checker.binding.userclass;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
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
import tern.checker.binding.ViolationText;
import tern.checker.conform.ComparisonOptions;
import tern.checker.conform.LeftOutParts;
import tern.checker.conform.SpecEvaluator;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.Shell;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Warning;
import tern.checker.engine.diff.Change;
import tern.checker.engine.usercode.Watchdog;
import tern.checker.tlc.TlcJar;
import tern.checker.value.SpecState;
import tern.harness.Check;
import tern.harness.CheckPlan;
import tern.harness.Fault;
import tern.harness.LimitAdvice;
import tern.harness.LimitAdviser;
import tern.harness.Paper;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.PropertyLists;
import tern.harness.Walk;
import tern.tla.UserError;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.ObjectNode;

/// The [Binding] for a user's protocol. Its [ProtocolSource] is a Java class or a TLA+ spec; either
/// runs as a [NodeSystem], whose type arguments are unknown and therefore appear as `Object`.
public final class ClassBinding implements Binding<Object, Object, Object> {
  private final String name;
  private final ProtocolSource source;
  private final SortedMap<String, String> set;
  private final NodeSystem<Object, Object, Object, Object> system;
  private final Reductions reductions;

  /// The reductions of the search for violations.
  private record Reductions(boolean symmetry, boolean dropsStale) {
    static final Reductions NONE = new Reductions(/* symmetry= */ false, /* dropsStale= */ false);
  }

  @SuppressWarnings("unchecked") // values are only passed between the system's own methods
  private ClassBinding(
      String name,
      ProtocolSource source,
      SortedMap<String, String> set,
      NodeSystem<?, ?, ?, ?> system,
      Reductions reductions) {
    this.name = name;
    this.source = source;
    this.set = Collections.unmodifiableSortedMap(new TreeMap<>(set));
    this.system = (NodeSystem<Object, Object, Object, Object>) system;
    this.reductions = reductions;
  }

  /// Loads a class without a time limit.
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
    watchdog.run(
        () -> PropertyLists.all(protocol, List.of())); // an actor system defines itself here
    var check = Check.of(protocol); // throws if the protocol is not pure
    var source = new ProtocolSource.JavaClass(classPath, CheckPlan.of(check).purityWarnings());
    return new ClassBinding(name, source, set, protocol, Reductions.NONE);
  }

  /// Starts TLC on a spec, which the caller must close.
  ///
  /// @param options the unquoted words of the command-line options that have configured `spec`
  public static ClassBinding ofSpec(
      String name, SpecEvaluator spec, SortedMap<String, String> set, List<String> options) {
    var machine = new SpecMachine(spec);
    var source = new ProtocolSource.Spec(machine, List.copyOf(options));
    return new ClassBinding(name, source, set, machine, Reductions.NONE);
  }

  /// Wraps a system that Tern has built itself.
  static ClassBinding ofGenerated(String name, NodeSystem<?, ?, ?, ?> system) {
    var source = new ProtocolSource.Generated();
    return new ClassBinding(name, source, new TreeMap<>(), system, Reductions.NONE);
  }

  /// Returns a binding without reductions that runs as `network`: [#system] itself, or a wrapper. A
  /// wrapped spec is no longer a [spec][#isSpec], as TLC does not know the added steps.
  ClassBinding runningAs(NodeSystem<Object, ?, ?, ?> network) {
    boolean wrapsSpec = isSpec() && !network.equals(system);
    var newSource = wrapsSpec ? new ProtocolSource.Generated() : source;
    return new ClassBinding(name, newSource, set, network, Reductions.NONE);
  }

  /// Returns this binding with symmetry reduction.
  public ClassBinding withSymmetry() {
    var more = new Reductions(/* symmetry= */ true, reductions.dropsStale);
    return new ClassBinding(name, source, set, system, more);
  }

  /// Returns this binding with a search that [drops stale messages][Check#dropStaleMessages].
  public ClassBinding droppingStaleMessages() {
    var more = new Reductions(reductions.symmetry, /* dropsStale= */ true);
    return new ClassBinding(name, source, set, system, more);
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

  /// Whether the search for violations is reduced by symmetry.
  public boolean symmetry() {
    return reductions.symmetry;
  }

  /// Returns the command-line options that choose the reductions of the search.
  List<String> reductionOptions() {
    var options = new ArrayList<String>();
    if (reductions.symmetry) {
      options.add("--symmetry");
    }
    if (reductions.dropsStale) {
      options.add("--drop-stale");
    }
    return options;
  }

  /// Returns the class path of a Java class, and otherwise the default class path.
  public ClassPath classPath() {
    return source instanceof ProtocolSource.JavaClass it ? it.classPath() : ClassPath.DEFAULT;
  }

  /// Returns the spec, if this is the binding of one.
  Optional<SpecMachine> machine() {
    return source instanceof ProtocolSource.Spec it ? Optional.of(it.machine()) : Optional.empty();
  }

  /// Whether the protocol is a TLA+ spec, and not a Java class.
  boolean isSpec() {
    return source instanceof ProtocolSource.Spec;
  }

  @Override
  public List<String> leftOut() {
    return source.leftOut();
  }

  @Override
  public List<Warning> doubts() {
    return machine().map(it -> it.spec().doubts().warnings()).orElse(List.of());
  }

  @Override
  public List<String> constants() {
    return source.constants(system);
  }

  @Override
  @SuppressWarnings("unchecked") // values are only passed between the system's own methods
  public NodeSystem<Object, Object, ?, Object> searched() {
    return reductions.equals(Reductions.NONE)
        ? system
        : (NodeSystem<Object, Object, ?, Object>) check().reduced();
  }

  private CheckPlan<Object, Object> check() {
    var check = Check.of(system);
    var symmetric = reductions.symmetry ? check.symmetry() : check;
    return CheckPlan.of(reductions.dropsStale ? symmetric.dropStaleMessages() : symmetric)
        .withPurityWarnings(source.purityWarnings());
  }

  /// Returns the TLA+ module that the user's class names as its specification, if it names one.
  Optional<String> declaredModule() {
    return system instanceof Promises<?> promises && !promises.module().isEmpty()
        ? Optional.of(promises.module())
        : Optional.empty();
  }

  /// Returns the name of the class without its package, or the name of the spec's module.
  String simpleName() {
    return source.simpleName(system);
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
  public String implementation() {
    return source.noun();
  }

  @Override
  public TraceHeader head() {
    return TraceHeader.ofModel(name, set);
  }

  @Override
  public String arguments() {
    var words = new ArrayList<>(List.of(name));
    words.addAll(source.options());
    set.forEach((key, value) -> words.addAll(List.of("--set", key + "=" + value)));
    words.addAll(reductionOptions());
    return words.stream().map(Shell::quoted).collect(joining(" "));
  }

  @Override
  public List<Question<Object, Object>> questions() {
    return reductions.dropsStale
        ? check().reducedQuestions()
        : PropertyLists.questions(properties());
  }

  /// Returns the default limits for exploring a user's class. They bound the states, time and
  /// memory, because the class may have infinitely many states.
  @Override
  public Limits limits() {
    return new Limits(10_000_000, Duration.ofMinutes(10), Runtime.getRuntime().maxMemory());
  }

  @Override
  public Predicate<Object> situation(String text) {
    return new ClassPredicate(this, text).onStates();
  }

  /// Returns the verdicts on the class's properties, including liveness if the graph has every
  /// state.
  @Override
  public PropertyVerdicts<Object, Object> evaluate(
      StateGraph<Object, Object> graph, Limits limits, double seconds) {
    return withAdvice(decide(graph, limits));
  }

  /// Like [#evaluate], but without the advice at a limit.
  PropertyVerdicts<Object, Object> decide(StateGraph<Object, Object> graph, Limits limits) {
    var check = check().within(limits);
    boolean omitsLiveness = graph.isExcerpt() || (reductions.symmetry && !reductions.dropsStale);
    return omitsLiveness ? safetyVerdicts(check, graph) : verdicts(check.decidable(), check, graph);
  }

  @Override
  public RunningCheck<Object, Object> beginCheck(Limits limits) {
    return source instanceof ProtocolSource.Spec spec
        ? new SpecCheck(this, spec.machine(), limits)
        : Binding.super.beginCheck(limits);
  }

  @Override
  public Optional<ViolationText> violationText(
      String violation, StateGraph<Object, Object> graph, Paper paper) {
    return safetyVerdicts(check(), graph).violationText(violation, paper);
  }

  private PropertyVerdicts<Object, Object> safetyVerdicts(
      CheckPlan<Object, Object> check, StateGraph<Object, Object> graph) {
    var safety = check.withoutLiveness();
    return verdicts(safety.decidable(), safety, graph);
  }

  private PropertyVerdicts<Object, Object> verdicts(
      List<Property<Object>> checked,
      CheckPlan<Object, Object> check,
      StateGraph<Object, Object> graph) {
    var result = check.evaluate(graph);
    return new PropertyVerdicts<>(
        this, properties(), checked, check, result, views()::ofViolation, Optional.empty());
  }

  /// Adds the advice at a limit to verdicts that are final.
  PropertyVerdicts<Object, Object> withAdvice(PropertyVerdicts<Object, Object> it) {
    var leftOut =
        machine().map(spec -> new LeftOutParts(spec.spec()).reductions()).orElse(List.of());
    var advice = LimitAdviser.advise(it.check(), it.result(), LimitAdvice.Caller.COMMAND, leftOut);
    return new PropertyVerdicts<>(
        this, it.declared(), it.checked(), it.check(), it.result(), it.view(), advice);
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
    var check =
        CheckPlan.of(Check.of(system)).onlyLiveness().withPurityWarnings(source.purityWarnings());
    return verdicts(wanted, check.within(limits), graph);
  }

  @Override
  public FuzzTarget fuzz(String situation, List<Fault> faults, int maxFaults) {
    return new ClassFuzzTarget(this, situation, faults, maxFaults);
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

  @Override
  public Optional<String> failingPart(String invariant, Object state) {
    return machine().flatMap(it -> it.predicates().failingPart(invariant, (SpecState) state));
  }
}
