package tern.spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.Internal;
import tern.engine.text.Text;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.load.SpecEvaluator;
import tern.tla.log.LogOptions;
import tern.tla.log.LogOptions.Matching;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// A TLA+ spec against which ordinary Java code is tested.
///
/// ```java
/// static final Spec SPEC = Spec.of(Path.of("src/test/tla/Pool.tla"));
///
/// @Test
/// void poolFollowsItsSpec() {
///   SPEC.cover(PoolDriver::new);
/// }
/// ```
///
/// A *driver* connects the code to the spec. It is a plain class, of which each trace gets a new
/// instance. Its methods must be neither private nor static:
///
/// | method | job |
/// |---|---|
/// | `put(k, v)` | performs the action `Put(k, v)` |
/// | `get(k)` | performs `Get(k, result)`. An action's extra last parameter is what the method returns, `"ok"` if it is `void`, or the simple name of the exception that it throws. |
/// | `deliver(m)` | performs `Deliver == \E m \in net : ...`. The values that an action binds with `\E`, also in its helpers, may follow its inputs. Each value is then an edge of its own. |
/// | `perform(ActionCall)`, optional | performs each action that has no method of its own |
/// | `observe()` | returns a record, or a map, of some variables and state functions of the spec |
/// | `init(settings)`, optional | receives a record of some variables, constants and state functions in the initial state |
/// | `close()` of an [AutoCloseable] | runs after each trace |
///
/// A step is named after the action in `Next`. If the driver has no method of that name, it may
/// have one for an operator that the action calls, or for a disjunction that lists the action.
///
/// An operator that only lists further actions counts as one action if it shares a branch with
/// another action, as `Poll == Take \/ Refuse` does if `Remove` also has the branch `Take`. Tern
/// may then give no warning that one method serves both `Take` and `Refuse`.
///
/// Values are converted as [tern.tla.translate.ByName] describes. The code may take any outcome
/// that the spec allows for a call. A driver that does not fit the spec causes a [UserError], and
/// so does a missing file.
///
/// The states are computed on demand: the first 200 by TLC, and then by Tern's evaluator, while TLC
/// recomputes a sample and each failing trace. TLC runs only during a test. The answers are cached,
/// so tests should share an instance. This class is thread-safe.
public final class Spec {
  /// The length of the random behaviours of [#test].
  private static final int WALK_LENGTH = 200;

  final LazyGraph graph;
  final Source source;
  private final Map<Class<?>, DriverClass> drivers = new ConcurrentHashMap<>();

  /// The origin of a graph.
  enum Source {
    SPEC,
    TRACE,
    /// A trace in TLC's JSON, which has lists for sets and strings for keys.
    TLC_JSON_TRACE,
    /// A trace in which each action has one parameter, the record of the values picked in the step.
    QUINT_TRACE
  }

  Spec(LazyGraph graph, Source source) {
    this.graph = graph;
    this.source = source;
  }

  private Spec(SpecEvaluator tlc) {
    this(new LazyGraph(tlc), Source.SPEC);
  }

  /// Returns the spec whose root module is in the file `module`, with the `.cfg` file beside it.
  public static Spec of(Path module) {
    return new Spec(SpecEvaluator.of(module, null, List.of(), TlcJar.bundled()));
  }

  /// Returns a spec with the TLC configuration in the file `config`.
  public static Spec of(Path module, Path config) {
    return new Spec(SpecEvaluator.of(module, config, List.of(), TlcJar.bundled()));
  }

  /// Returns a spec with a configuration as text and a library of modules, which `tlc` evaluates.
  @Internal
  public static Spec of(TlcSpec spec, TlcJar tlc) {
    return new Spec(SpecEvaluator.of(spec, tlc));
  }

  /// Returns a spec that is written in Java. Each state is a record of its variables.
  ///
  /// @param name the spec's name in messages
  /// @param steps returns the steps from a state
  public static Spec of(String name, List<Value> initial, Function<Value, List<TraceStep>> steps) {
    return new Spec(new LazyGraph(name, List.copyOf(initial), steps), Source.SPEC);
  }

  /// Runs [#cover(Supplier, long)] with a new seed.
  public SpecCoverage cover(Supplier<?> drivers) {
    return cover(drivers, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
  }

  /// Makes every call of the spec in every state that the code reaches, in an order that `seed`
  /// decides. Prints and returns the coverage.
  ///
  /// @throws AssertionError if the code differs from the spec, or violates a safety property of its
  ///   configuration, with a shrunk trace. Also if no step could be taken, or nothing was compared.
  /// @throws UserError if the code reaches more than 100,000 states, or more than fit into a
  ///   quarter of the heap
  public SpecCoverage cover(Supplier<?> drivers, long seed) {
    return search(
        drivers,
        seed,
        (series, random) -> {
          var cover = new Cover(series, drivers, random);
          while (!cover.isFinished()) {
            cover.runTrace();
            if (cover.isTooLarge()) {
              throw new UserError(
                  "%s is too large to cover after %s: bound it with a CONSTRAINT, or call test(drivers, steps)"
                      .formatted(graph.name(), Text.count(series.steps(), "step")));
            }
          }
        });
  }

  /// Runs [#test(Supplier, long, long)] with a new seed.
  public SpecCoverage test(Supplier<?> drivers, long steps) {
    return test(drivers, steps, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
  }

  /// Tests the code for about `steps` steps, on a spec of any size. Half of them go to covering the
  /// spec, again and again in new orders, because a fault may hide in state that the driver does
  /// not observe. The others go to random behaviours. Prints and returns the coverage.
  ///
  /// @throws AssertionError as [#cover(Supplier, long)] does
  public SpecCoverage test(Supplier<?> drivers, long steps, long seed) {
    if (steps < 1) {
      throw new IllegalArgumentException("steps must be at least 1: " + steps);
    }
    return search(
        drivers,
        seed,
        (series, random) -> {
          var cover = new Cover(series, drivers, random);
          long covering = 0; // the steps that have gone to covering
          // The limit on traces ends the test of a spec that has no steps.
          for (long traces = 0; series.steps() < steps && traces < steps; traces++) {
            long before = series.steps();
            if (2 * covering > before || cover.isTooLarge()) {
              series.replay(series.drawForDriver(random.nextLong(), WALK_LENGTH), drivers.get());
            } else {
              cover.runTrace();
              covering += series.steps() - before;
              cover = cover.isFinished() ? new Cover(series, drivers, random) : cover;
            }
          }
        });
  }

  private SpecCoverage search(
      Supplier<?> drivers, long seed, BiConsumer<TraceSeries, Random> strategy) {
    try (var series = series()) {
      try {
        Run.watched(() -> strategy.accept(series, new Random(seed)));
      } catch (Divergence failure) {
        throw Shortening.minimise(failure, drivers).withNote("Random seed: " + seed);
      }
      series.requireComparison();
      var coverage = series.coverage();
      coverage.print(" Random seed: " + seed);
      return coverage;
    }
  }

  /// Returns the behaviour that a failure has printed, such as `Borrow, Invalidate(1)`. It may
  /// begin with a record of some variables, which selects the initial state.
  ///
  /// @throws UserError if the spec does not allow these steps
  public Behaviour behaviour(String steps) {
    return StoredBehaviours.parse(this, steps);
  }

  /// Returns the behaviour in a trace file of TLC, Apalache or Quint. The spec supplies the actions
  /// that the file lacks.
  ///
  /// @throws UserError if the trace is not a behaviour of the spec
  public Behaviour behaviour(Path trace) {
    return StoredBehaviours.follow(this, trace);
  }

  /// Checks a log, as `tern validate --spec` does. A line may omit variables, but each logged value
  /// is compared whole.
  ///
  /// @param ignoredKeys the keys to skip, such as that of a timestamp
  /// @throws tern.tla.trace.TraceFormatException if a line is malformed, or has an unknown name
  public LogResult validate(Path log, String... ignoredKeys) {
    return validate(log, new LogOptions(Set.copyOf(List.of(ignoredKeys)), Matching.WHOLE));
  }

  /// Like [#validate(Path, String...)], but an object may omit keys, and `null` matches any value,
  /// as with `tern validate --partial`.
  public LogResult validatePartially(Path log, String... ignoredKeys) {
    return validate(log, new LogOptions(Set.copyOf(List.of(ignoredKeys)), Matching.PARTIAL));
  }

  private LogResult validate(Path log, LogOptions options) {
    var tlc = graph.tlc();
    if (tlc == null) {
      throw new UserError(graph.name() + " is written in Java, but a log needs a TLA+ module");
    }
    graph.hold();
    try {
      return TextFiles.read(log, in -> LogResult.of(tlc, log.toString(), in, options));
    } finally {
      graph.release();
    }
  }

  /// Begins a series of traces whose coverage is counted together.
  @Internal
  public TraceSeries series() {
    return new TraceSeries(this);
  }

  DriverClass driverClass(Object driver) {
    return drivers.computeIfAbsent(driver.getClass(), it -> new DriverClass(it, graph, source));
  }
}
