package tern.spec;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.engine.text.Text;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;
import tern.tla.log.PartialValue;

/// One trace of a driver. It keeps every state of the spec that explains what the code has shown so
/// far, so the code may take any outcome that the spec allows.
final class Run {
  private final TraceSeries series;
  private final LazyGraph graph;
  private final Object driver;
  private final DriverClass driverClass;
  private final DriverUse use;

  /// A path to each state that the code may be in.
  private List<SpecPath> paths;

  /// The names that `observe` returns; null before its first call.
  private @Nullable Set<String> observed;

  private final boolean checksProperties;

  /// The steps up to the call that is running, for a driver that throws or hangs.
  private SpecPath current;

  /// A path through the spec, as a list that begins with its last edge.
  ///
  /// @param edge the last edge; null if the path is only an initial state
  /// @param before the path without `edge`; null if `edge` is
  private record SpecPath(Node end, @Nullable Edge edge, @Nullable SpecPath before) {
    static SpecPath startingAt(Node start) {
      return new SpecPath(start, /* edge= */ null, /* before= */ null);
    }

    SpecPath then(Edge next) {
      return new SpecPath(next.to, next, this);
    }
  }

  /// The result of the driver's last call.
  ///
  /// @param differences compares the result with the one that a path expects
  /// @param thrown the exception that stands for the result; null if the call has returned
  private record CallResult(
      Function<SpecPath, List<Difference>> differences, @Nullable Throwable thrown) {
    /// The result of `init`, which fits every path.
    static final CallResult OF_INIT = new CallResult(path -> List.of(), /* thrown= */ null);

    List<Difference> differencesFrom(SpecPath path) {
      return differences.apply(path);
    }
  }

  private interface DriverCall<T extends @Nullable Object> {
    T invoke() throws InvocationTargetException;
  }

  private Run(TraceSeries series, Node start, Object driver, boolean checksProperties) {
    this.checksProperties = checksProperties;
    this.series = series;
    this.graph = series.spec.graph;
    this.driver = driver;
    this.driverClass = series.spec.driverClass(driver);
    this.use = series.use;
    this.current = SpecPath.startingAt(start);
    this.paths = driverClass.startsLike(start).stream().map(SpecPath::startingAt).toList();
  }

  /// Initialises a driver, lets `script` take steps, and closes the driver.
  ///
  /// @throws Divergence if the code differs from the spec
  static void execute(TraceSeries series, Node start, Object driver, Consumer<Run> script) {
    execute(series, start, driver, /* checksProperties= */ true, script);
  }

  /// Like [#execute(TraceSeries, Node, Object, Consumer)], but may leave out the spec's properties,
  /// which a stored counterexample is meant to violate.
  static void execute(
      TraceSeries series,
      Node start,
      Object driver,
      boolean checksProperties,
      Consumer<Run> script) {
    var run = new Run(series, start, driver, checksProperties);
    Closer closer = run::close;
    try (closer) {
      run.callWithoutFailure("init", () -> run.driverClass.init(driver, start));
      run.continueWith(run.observeAndMatch(run.paths, CallResult.OF_INIT));
      if (!run.states().contains(start)) {
        run.use.countOtherStart();
      } else if (run.paths.size() > 1) {
        run.use.note(
            List.of(
                "the driver cannot tell some initial states apart: let init() take the variables in which they differ."));
      }
      series.countTrace(run.driverClass, run.states());
      script.accept(run);
      run.use.note(run.driverClass.values.doubts());
    }
  }

  /// An [AutoCloseable] without a checked exception.
  private interface Closer extends AutoCloseable {
    @Override
    void close();
  }

  /// Runs traces on another thread, and throws a [Divergence] if a driver does not return.
  static void watched(Runnable traces) {
    try {
      new Watchdog(Duration.ZERO)
          .run(() -> {
            Watchdog.inOwnCode();
            traces.run();
          });
    } catch (HangException hang) {
      var run = (Run) hang.position; // as watch() has told the watchdog
      var stack = new Exception("the driver is still here");
      stack.setStackTrace(hang.getStackTrace());
      throw run.failure(
              run.current,
              "hang",
              List.of(
                  "the call does not return (-Dtern.patience=MILLISECONDS allows more than 5 s)"),
              stack)
          .withoutShrinking();
    }
  }

  /// Returns the states that the code may be in. Returns none once it has left the constraints.
  List<Node> states() {
    return paths.stream().map(SpecPath::end).toList();
  }

  /// Returns an edge of a behaviour with all that the driver needs to know about it.
  Edge current(Edge edge) {
    return graph.current(edge, driverClass.mayTakeChoices);
  }

  /// Prepares the values that the code will be compared with, if it takes these edges.
  void prefetch(List<Edge> edges) {
    var names = new HashSet<>(graph.invariants());
    names.addAll(Objects.requireNonNull(observed));
    graph.prefetch(edges.stream().map(it -> it.to).toList(), names);
  }

  /// Returns the calls that are enabled in all of [#states].
  List<ActionCall> enabled() {
    var calls = new LinkedHashSet<>(paths.isEmpty() ? List.of() : calls(paths.getFirst()));
    paths.stream().skip(1).forEach(path -> calls.retainAll(calls(path)));
    return List.copyOf(calls);
  }

  /// Returns the number of calls that are enabled in only some of [#states].
  int uncertain() {
    if (paths.size() < 2) {
      return 0;
    }
    long enabledInAny = paths.stream().flatMap(it -> calls(it).stream()).distinct().count();
    return (int) enabledInAny - enabled().size();
  }

  /// Returns the calls that are enabled at the end of a path.
  private List<ActionCall> calls(SpecPath path) {
    return driverClass.edges(path.end).stream()
        .filter(it -> it.withinConstraints && driverClass.performs(it))
        .map(it -> driverClass.command(it).call())
        .toList();
  }

  /// Makes the call of an edge if it is enabled, and otherwise another call of its action. Skips
  /// the step if there is none.
  void follow(Edge edge) {
    if (!driverClass.performs(edge)) {
      return;
    }
    var call = driverClass.command(edge).call();
    if (take(call)) {
      return;
    }
    var other = enabled().stream().filter(it -> it.name().equals(call.name())).findFirst();
    if (other.isPresent()) {
      take(other.get());
    } else if (paths.stream().anyMatch(it -> calls(it).contains(call))) {
      use.countUncertain(1);
    } else {
      use.countDisabled();
    }
  }

  /// Makes a recorded call if the driver knows it, and otherwise [follows][#follow] its edge.
  void follow(Edge edge, ActionCall stated) {
    boolean takesChoices = driverClass.performs(edge) && driverClass.command(edge).takesChoices();
    if (takesChoices || !take(stated)) {
      follow(edge);
    }
  }

  /// Makes a call unless it is disabled in one of [#states], and returns whether it did.
  boolean take(ActionCall call) {
    var allowed = new ArrayList<SpecPath>();
    for (var path : paths) {
      int before = allowed.size();
      for (var edge : driverClass.edges(path.end)) {
        if (driverClass.performs(edge) && driverClass.command(edge).call().equals(call)) {
          allowed.add(path.then(edge));
        }
      }
      if (allowed.size() == before) {
        return false;
      }
    }
    if (!allowed.isEmpty()) {
      perform(allowed);
    }
    return !allowed.isEmpty();
  }

  private void perform(List<SpecPath> allowed) {
    current = allowed.getFirst();
    var command = command(current);
    use.countCall(command);
    var matching = observeAndMatch(allowed, callDriver(command));
    continueWith(matching);
    series.countStep(
        driverClass,
        allowed.size(),
        matching.stream().map(it -> Objects.requireNonNull(it.edge)).toList());
  }

  /// Has the driver perform a command. An exception is a result, named by its class, if the spec
  /// expects a result, and otherwise a failure.
  private CallResult callDriver(Command command) {
    try {
      var result = watch(() -> driverClass.perform(driver, command));
      return new CallResult(path -> resultDifferences(path, result), /* thrown= */ null);
    } catch (InvocationTargetException e) {
      var thrown = e.getCause();
      if (command.result() == null) {
        throw failure(current, action(current), List.of("the call throws " + thrown), thrown);
      }
      var name = e.getTargetException().getClass().getSimpleName();
      return new CallResult(path -> resultDifferences(path, name), thrown);
    }
  }

  private Command command(SpecPath path) {
    return driverClass.command(Objects.requireNonNull(path.edge));
  }

  private String action(SpecPath path) {
    return path.edge == null ? ActionCall.INIT.name() : command(path).call().name();
  }

  private List<Difference> resultDifferences(SpecPath path, @Nullable Object result) {
    var expected = command(path).result();
    return expected == null ? List.of() : differences("result", expected, result);
  }

  /// Observes the code, and returns the `allowed` paths that agree with it.
  ///
  /// @throws Divergence if no path agrees
  private List<SpecPath> observeAndMatch(List<SpecPath> allowed, CallResult result) {
    var observation = observe();
    var matching = new ArrayList<SpecPath>();
    for (var path : allowed) {
      if (result.differencesFrom(path).isEmpty()
          && stateDifferences(path.end, observation).isEmpty()) {
        matching.add(path);
      }
    }
    if (matching.isEmpty()) {
      throw nearestMismatch(allowed, result, observation);
    } else if (checksProperties && matching.stream().noneMatch(it -> violated(it).isEmpty())) {
      var path = matching.getFirst();
      var names = String.join(", ", violated(path));
      throw failure(
          path,
          names,
          List.of("the code follows the spec, but both violate " + names),
          /* cause= */ null);
    }
    return matching;
  }

  /// Returns the invariants and safety properties that the last step of a path violates.
  private List<String> violated(SpecPath path) {
    return graph.violated(path.edge, path.end);
  }

  private Map<String, ?> observe() {
    var observation = callWithoutFailure("observe", () -> driverClass.observe(driver));
    if (observed == null) {
      observed = observation.keySet();
      use.countObservation(observed, graph::isConstant);
    } else if (!observed.equals(observation.keySet())) {
      var problem =
          "observe() returns %s, after it has returned %s"
              .formatted(new TreeSet<>(observation.keySet()), new TreeSet<>(observed));
      throw failure(current, "observe", List.of(problem), /* cause= */ null);
    }
    return observation;
  }

  /// Returns the failure on the path that differs least from the code, first in its result.
  private Divergence nearestMismatch(
      List<SpecPath> allowed, CallResult result, Map<String, ?> observation) {
    Function<SpecPath, List<Difference>> all =
        path ->
            Stream.concat(
                    result.differencesFrom(path).stream(),
                    stateDifferences(path.end, observation).stream())
                .toList();
    var nearest =
        Collections.min(
            allowed,
            Comparator.comparingInt((SpecPath it) -> result.differencesFrom(it).size())
                .thenComparingInt(it -> all.apply(it).size()));
    var lines =
        new ArrayList<>(all.apply(nearest).stream().map(DifferenceText::ofMismatch).toList());
    long outcomes = allowed.stream().map(this::outcome).distinct().count();
    if (outcomes > 1) {
      lines.add(Text.format("(the spec allows %,d outcomes, and this is the nearest)", outcomes));
    }
    lines.addAll(driverClass.values.textNotes());
    return failure(nearest, action(nearest), lines, result.thrown());
  }

  /// Keeps one of the `matching` paths for each state in which they end.
  private void continueWith(List<SpecPath> matching) {
    current = matching.getFirst();
    var ends = new HashSet<Node>();
    // Beyond a constraint, the trace ends: the other paths might wrongly reject the code.
    paths =
        matching.stream().allMatch(it -> it.edge == null || it.edge.withinConstraints)
            ? matching.stream().filter(it -> ends.add(it.end)).toList()
            : List.of();
  }

  /// Returns a key that is equal for paths that end in one state and expect one result.
  private List<?> outcome(SpecPath path) {
    return path.edge == null ? List.of(path.end) : List.of(path.end, command(path));
  }

  private List<Difference> stateDifferences(Node node, Map<String, ?> observation) {
    var expected = node.values(observation.keySet());
    var found = new ArrayList<Difference>();
    observation.forEach((name, it) ->
        found.addAll(differences(name, Objects.requireNonNull(expected.get(name)), it)));
    return found;
  }

  private List<Difference> differences(String name, Value expected, @Nullable Object object) {
    var actual = driverClass.values.toSpec(object, expected);
    return expected.equals(actual)
            || (series.spec.source == Spec.Source.TLC_JSON_TRACE
                && PartialValue.isJsonOf(expected, actual))
        ? List.of()
        : Diff.between(Value.record(Map.of(name, expected)), Value.record(Map.of(name, actual)));
  }

  private void close() {
    callWithoutFailure("close", () -> driverClass.close(driver));
  }

  /// Calls a method of the driver that must not throw.
  private <T extends @Nullable Object> T callWithoutFailure(String method, DriverCall<T> call) {
    try {
      return watch(call);
    } catch (InvocationTargetException e) {
      throw failure(current, method, List.of(method + "() throws " + e.getCause()), e.getCause());
    }
  }

  /// Calls a method of the driver under the watchdog, which reports this run if the call hangs.
  private <T extends @Nullable Object> T watch(DriverCall<T> call)
      throws InvocationTargetException {
    Watchdog.at(this);
    try {
      return call.invoke();
    } finally {
      Watchdog.inOwnCode();
    }
  }

  /// Returns the failure at the end of a path.
  ///
  /// @param place the action or the driver's method in which the failure has shown
  private Divergence failure(
      SpecPath last, String place, List<String> problems, @Nullable Throwable cause) {
    series.countFailure();
    var edges = new ArrayDeque<Edge>();
    var path = last;
    for (; path.edge != null && path.before != null; path = path.before) {
      edges.addFirst(path.edge);
    }
    var ends = Stream.concat(paths.stream(), Stream.of(path)).map(SpecPath::end);
    graph.confirm(Stream.concat(ends, edges.stream().map(it -> it.to)).toList());
    var doubts =
        edges.stream()
            .map(driverClass::command)
            .flatMap(it -> ChoiceParameters.doubts(it, graph.signature(it.call().name())).stream())
            .distinct();
    var lines = Stream.concat(problems.stream(), doubts).toList();
    return Divergence.of(
        new Behaviour(series, path.end, List.copyOf(edges)), driverClass, place, lines, cause);
  }
}
