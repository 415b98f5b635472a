package tern.checker.binding.userclass;

import java.time.Duration;
import java.util.ArrayList;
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
import tern.checker.binding.report.DotGraph;
import tern.checker.binding.report.DotGraph.Mark;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.conform.ComparisonOptions;
import tern.checker.conform.SpecEvaluator;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Thrown;
import tern.checker.engine.diff.Change;
import tern.checker.engine.guard.Watchdog;
import tern.checker.tlc.TlcJar;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Paper;
import tern.harness.Plain;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.TraceEnd;
import tern.harness.Violation;
import tern.harness.Walk;
import tern.harness.page.PageGraph;
import tern.tla.UserError;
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
/// @param doubts the [warnings][Check#doubts] about changes to the instance since it was loaded
public record ClassBinding(
    String name,
    ClassPath classPath,
    SortedMap<String, String> set,
    NodeSystem<Object, Object, Object, Object> system,
    boolean symmetry,
    Supplier<List<String>> doubts)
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
    var doubts = Check.of(protocol).doubts(); // throws if the protocol is not pure
    return new ClassBinding(name, classPath, set, protocol, false, doubts);
  }

  /// Starts TLC on a spec, which the caller must close.
  ///
  /// @param options the command-line options that have configured `spec`, each after a space
  @SuppressWarnings("unchecked") // values are only passed between the machine's own methods
  public static ClassBinding ofSpec(
      String name, SpecEvaluator spec, SortedMap<String, String> set, String options) {
    NodeSystem<?, ?, ?, ?> machine = new SpecMachine(spec, options);
    var protocol = (NodeSystem<Object, Object, Object, Object>) machine;
    return new ClassBinding(name, ClassPath.parse("."), set, protocol, false, List::of);
  }

  /// Returns the spec, if this is the binding of one.
  Optional<SpecMachine> machine() {
    return (Object) system instanceof SpecMachine it ? Optional.of(it) : Optional.empty();
  }

  @Override
  public List<String> leftOut() {
    return machine().map(it -> it.spec().leftOut()).orElse(List.of());
  }

  @Override
  public List<String> constants() {
    return machine().isPresent() ? List.of() : ProtocolFactory.constants(system);
  }

  /// Returns this binding with symmetry reduction.
  public ClassBinding withSymmetry() {
    return new ClassBinding(name, classPath, set, system, true, doubts);
  }

  @Override
  @SuppressWarnings("unchecked") // values are only passed between the system's own methods
  public NodeSystem<Object, Object, ?, Object> searched() {
    return symmetry ? (NodeSystem<Object, Object, ?, Object>) check().reduced() : system;
  }

  private Check<Object, Object> check() {
    var check = Check.of(system).doubting(doubts);
    return symmetry ? check.symmetry() : check;
  }

  /// Returns the TLA+ module that the user's class names as its specification, or an empty string
  /// if it names none.
  String module() {
    return system instanceof Promises<?> promises ? promises.module() : "";
  }

  /// Returns the class name without its package.
  String simpleName() {
    return machine().map(it -> it.name(0)).orElse(system.getClass().getSimpleName());
  }

  /// Returns the protocol's name on the browser page: the name as given, without its package.
  public String heading() {
    return machine().isPresent() ? simpleName() : heading(name);
  }

  /// Returns the name of a class or file without its package, directory and extension.
  public static String heading(String name) {
    return name.replaceFirst("\\.(java|tla)$", "").replaceFirst(".*[.$/]", "");
  }

  /// Returns the values from `--set` as the browser page has them, one on each line.
  public String settings() {
    return String.join("\n", set.entrySet().stream().map(Object::toString).toList());
  }

  /// Returns the error for a protocol that does not fit the page, with ways to make it smaller.
  public UserError tooLarge(PageGraph.TooLarge cause) {
    return new UserError(
        "%s, start later with --steps, show only a counterexample with tern %s %s --format html, or compute each step on demand with tern serve %3$s"
            .formatted(
                tooLarge(cause, "--set"), machine().isPresent() ? "explore" : "check", arguments()),
        cause);
  }

  /// Says that the protocol does not fit the page, and names the values that `option` can change.
  public String tooLarge(PageGraph.TooLarge cause, String option) {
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
    return machine().isPresent() ? "spec" : "protocol";
  }

  @Override
  public TraceHeader head() {
    return new TraceHeader(name, null, List.of(), set, null);
  }

  @Override
  public String arguments() {
    var words = new StringBuilder(TraceHeader.quoted(name));
    machine().ifPresent(it -> words.append(it.options()));
    if (!classPath.text().equals(".")) {
      words.append(" --class-path ").append(TraceHeader.quoted(classPath.text()));
    }
    set.forEach(
        (key, value) -> words.append(" --set ").append(TraceHeader.quoted(key + "=" + value)));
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
    var tests = new HashMap<String, Predicate<Object>>();
    var spec = machine().orElse(null);
    var names = new HashSet<>(ClassSchemas.ofVariables(initial()).keySet());
    for (var it : spec == null ? List.<String>of() : spec.spec().parameterless()) {
      names.add(it);
      tests.put(it, state -> Relations.truth(new StateVariables(state, spec).variable(it)));
    }
    properties().stream()
        .filter(it -> it.kind() != Kind.LEADS_TO && it.kind() != Kind.NO_DEADLOCK)
        .filter(it -> it.kind() != Kind.EVERY_STEP)
        .forEach(it -> tests.put(it.name(), it.test()));
    var predicate = PredicateParser.parse(text, names, tests);
    return state -> predicate.test(new StateVariables(state, spec));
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
    return machine().isPresent()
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
        this, properties(), checked, check, check.evaluate(graph), this::view);
  }

  @Override
  public CommandResult liveness(Limits limits) {
    var wanted = liveness().toList();
    if (wanted.isEmpty()) {
      throw new UserError(
          name + " has no liveness property: add eventually(...) or leadsTo(...) to properties()");
    }
    var graph =
        GoalSearch.requireComplete(name, GoalSearch.explore(name, system, List.of(), limits));
    return verdicts(wanted, Check.of(system).onlyLiveness().doubting(doubts).within(limits), graph);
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

  /// Returns the state graph in DOT format, with initial states in bold and states that violate an
  /// invariant in red.
  @Override
  public Optional<String> dot() {
    var graph =
        GoalSearch.explore(
            name, system, List.of(), new Limits(Binding.MOST_DRAWN, limits().time()));
    if (!graph.complete()) {
      return Optional.empty();
    }
    var dot = new DotGraph();
    for (int number = 0; number < graph.size(); number++) {
      int from = number;
      var state = graph.state(from);
      var marks = new ArrayList<Mark>(from < graph.starts() ? List.of(Mark.BOLD) : List.of());
      violated(state).findAny().ifPresent(_ -> marks.add(Mark.RED));
      dot.box(from, List.of(ClassSteps.state(state).toString()), marks);
      graph.forEachStep(
          from, (event, to) -> dot.arrow(from, to, ClassSteps.call(event).plain(), List.of()));
    }
    return Optional.of(dot.text(name));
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
    return TraceReplay.run(trace, new ClassMachine(this, trace));
  }

  @Override
  public TraceView view(Trace trace, TraceReplay.Outcome outcome) {
    var machine = new ClassMachine(this, trace);
    var behaviour = TraceReplay.run(trace, machine).behaviour();
    Predicate<Object> violating = state -> violated(state).findAny().isPresent();
    var path = machine.path(violating, 0);
    var end =
        behaviour.repeated().isEmpty()
            ? new TraceEnd.Finite()
            : TraceEnd.forever(machine.path(violating, behaviour.stem()).length());
    var conclusion =
        Stream.of(violated(path.last()), forbidden(path), halted(path))
            .flatMap(it -> it)
            .map(it -> "✗ " + Plain.of(it))
            .toList();
    if (outcome instanceof TraceReplay.Divergence divergence) {
      var ending = TraceConclusion.of(trace, divergence);
      conclusion = Stream.concat(Stream.of(ending.headline()), ending.lines().stream()).toList();
    }
    return new ClassTrace(this, path, end, !conclusion.isEmpty(), conclusion);
  }

  @Override
  public TraceView view(Path<Object, Object> path, String headline, List<String> notes) {
    var conclusion = Stream.concat(Stream.of(headline), notes.stream()).toList();
    return new ClassTrace(
        this, path, new TraceEnd.Finite(), violated(path.last()).findAny().isPresent(), conclusion);
  }

  @Override
  public TraceView view(
      Change<Object, Object> change,
      Binding<Object, Object, Object> other,
      List<String> labels,
      boolean first) {
    var lines = new ArrayList<String>();
    if (change.instead().isPresent()) {
      lines.add("Under %s, the last step gives different values:".formatted(labels.getLast()));
      for (var it :
          Diff.between((Value) change.way().last(), (Value) change.instead().get().next())) {
        lines.add("  • %s: %s".formatted(it.path(), it.right() == null ? "absent" : it.right()));
      }
    }
    var under = change.kind() == Change.Kind.NEW ? (ClassBinding) other : this;
    return new ClassTrace(
        under,
        ClassMachine.path(under, behaviour(change.way())),
        new TraceEnd.Finite(),
        false,
        lines);
  }

  private TraceView view(Violation<Object, Object> violation) {
    var steps = Stream.concat(violation.path().steps().stream(), violation.cycle().stream());
    var path = new Path<>(violation.path().initial(), steps.toList());
    boolean endless = liveness().anyMatch(it -> it.name().equals(violation.property()));
    var end = endless ? TraceEnd.forever(violation.cycle().size()) : new TraceEnd.Finite();
    return new ClassTrace(this, path, end, true, List.of(violation.what()));
  }

  /// Returns a sentence for each invariant that a state violates, and for each property that throws
  /// in it.
  private Stream<String> violated(Object state) {
    return properties().stream()
        .filter(it -> it.kind() != Kind.NO_DEADLOCK)
        .flatMap(it -> {
          try {
            return it.test().test(state) || it.kind() != Kind.ALWAYS
                ? Stream.of()
                : Stream.of(it.name() + " does not hold at the end");
          } catch (RuntimeException | Error e) {
            return Stream.of(sentence(it.name(), e));
          }
        });
  }

  /// Returns a sentence for each property of steps that forbids the last step of a path.
  private Stream<String> forbidden(Path<Object, Object> path) {
    var before = path.length() < 2 ? path.initial() : path.steps().get(path.length() - 2).next();
    return properties(Kind.EVERY_STEP)
        .flatMap(it -> {
          try {
            return before.equals(path.last()) || it.allows(before, path.last())
                ? Stream.of()
                : Stream.of(it.name() + " does not hold in the last step");
          } catch (RuntimeException | Error e) {
            return Stream.of(sentence(it.name(), e));
          }
        });
  }

  /// Returns a sentence about the deadlock, or the protocol's exception, at the end of a path.
  private Stream<String> halted(Path<Object, Object> path) {
    var walk = Walk.along(system, path);
    try {
      var _ = walk.steps();
      return properties(Kind.NO_DEADLOCK)
          .filter(it -> walk.isDeadEnd() && !it.test().test(path.last()))
          .map(it -> it.name() + " does not hold at the end: no step is enabled")
          .toList()
          .stream();
    } catch (RuntimeException | Error e) {
      return Stream.of(sentence("The protocol", e));
    }
  }

  private static String sentence(String subject, Throwable e) {
    if (!Thrown.isViolation(e)) {
      if (e instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e;
    }
    return "%s throws at the end: %s".formatted(subject, Thrown.of("", e).description());
  }

  Stream<Property<Object>> liveness() {
    return properties().stream().filter(it -> it.kind().isLiveness());
  }

  Stream<Property<Object>> properties(Kind kind) {
    return properties().stream().filter(it -> it.kind() == kind);
  }
}
