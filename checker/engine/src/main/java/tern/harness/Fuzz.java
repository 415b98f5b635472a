package tern.harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Strategy;
import tern.engine.Internal;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.fuzz.CorpusDirectory;
import tern.engine.fuzz.RemoteBatch;
import tern.engine.fuzz.WalkObserver;
import tern.engine.run.FuzzListener;
import tern.engine.run.FuzzOutcome;
import tern.engine.run.FuzzPlan;
import tern.engine.run.FuzzReferee;
import tern.engine.run.FuzzSearch;
import tern.engine.run.FuzzedProtocol;
import tern.engine.run.ReplayedSchedule;
import tern.engine.run.Sampler;
import tern.engine.run.SystemUnderTest;
import tern.engine.run.Trial;
import tern.engine.shrink.Triage;
import tern.engine.simulator.CalmPhase;
import tern.engine.simulator.DelayPolicy;
import tern.engine.simulator.SimulationContext;
import tern.engine.system.Subject;
import tern.engine.system.Unreadable;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;

/// Fuzzes a protocol: takes its steps in random orders, checks invariants after each step, and
/// shrinks each violation to a short schedule. Use it for protocols that are too large for [Check].
/// A run without violations is not a proof.
///
/// ```java
/// Fuzz.of(new TwoPhaseCommit(12)).time(Duration.ofSeconds(5)).run().requireHolds();
/// ```
///
/// @param <S> a state
/// @param <E> an event
public final class Fuzz<S, E> {
  final FuzzedProtocol<S, E> fuzzed;
  private final FuzzPlan plan = new FuzzPlan();

  @Internal
  public Fuzz(SystemUnderTest<S, E> system, List<Property<S>> declared) {
    this.fuzzed = new FuzzedProtocol<>(system, declared);
  }

  /// Creates a fuzzer for a [StateMachine] or a [NodeSystem], with the properties that it declares
  /// through [Promises].
  ///
  /// @throws IllegalArgumentException if the protocol has no initial state, or if a short trial run
  ///   shows that it is not pure or compares its values by identity
  public static <S, N, M, E> Fuzz<S, E> of(NodeSystem<S, N, M, E> protocol) {
    return Trial.of(protocol).fuzz();
  }

  /// Creates a fuzzer for a mutable system whose states cannot be copied. `start` must return a
  /// fresh instance in the initial state on each call.
  public static <S extends Simulation> Fuzz<S, String> of(Supplier<S> start) {
    return new Fuzz<>(
        new SystemUnderTest.OfSimulation<>(start, new SimulationContext(new DelayPolicy())),
        List.of());
  }

  /// Creates a fuzzer for real code that runs in a [Simulator]. For each walk, `start` adds the
  /// nodes to a new simulator, and returns the object on which properties are tested. If that is
  /// [AutoCloseable], it is closed when its walk ends.
  public static <S> Fuzz<S, SimulatedStep> simulate(Function<Simulator, S> start) {
    return new Fuzz<>(
        new SystemUnderTest.OfSimulator<>(
            start, new CalmPhase<>(), new SimulationContext(new DelayPolicy())),
        List.of());
  }

  /// Creates a fuzzer for a deterministic subject that checks its own properties.
  @Internal
  public static Fuzz<Object, Object> ofSubject(Subject subject) {
    return new Fuzz<>(new SystemUnderTest.OfSubject<>(subject), List.of());
  }

  /// Adds an [invariant][Property#always].
  public Fuzz<S, E> always(String name, Predicate<S> test) {
    return check(Property.always(name, test));
  }

  /// Adds a [property of steps][Property#everyStep]. A mutable system cannot have one.
  public Fuzz<S, E> everyStep(String name, BiPredicate<S, S> test) {
    return check(Property.everyStep(name, test));
  }

  /// Adds a [reachability property][Property#sometimes]. A run that misses it is not decided.
  public Fuzz<S, E> sometimes(String name, Predicate<S> test) {
    return check(Property.sometimes(name, test));
  }

  /// Adds a liveness property of a [simulation][#simulate]: `test` must become true in the *calm
  /// phase* with which walks end. In that phase crashed nodes restart, no fault or optional step
  /// occurs, each message takes a millisecond, and timers fire on time.
  ///
  /// @throws IllegalStateException if this fuzzer was not created by [#simulate]
  public Fuzz<S, E> afterCalm(String name, Predicate<S> test) {
    fuzzed.addCalmGoal(name, test);
    return this;
  }

  /// Sets the maximum number of steps of the [calm phase][#afterCalm] (default: 10,000).
  public Fuzz<S, E> calmSteps(int steps) {
    fuzzed.calm().setMaxSteps(steps);
    return this;
  }

  /// Sets the maximum simulated time of the [calm phase][#afterCalm] (default: none).
  public Fuzz<S, E> calmTime(Duration time) {
    fuzzed.calm().setMaxTime(time);
    return this;
  }

  /// Adds properties to check.
  @SafeVarargs
  @SuppressWarnings("varargs") // the array is only read
  public final Fuzz<S, E> check(Property<S>... more) {
    return check(List.of(more));
  }

  /// Adds a list of properties to check.
  ///
  /// @throws IllegalArgumentException if two properties have the same name, or if a generator of
  ///   schedules has been made from this fuzzer
  public Fuzz<S, E> check(List<Property<S>> more) {
    fuzzed.add(more);
    return this;
  }

  /// Leaves a property out of the question, or accepts a doubt; see [Check#skip].
  public Fuzz<S, E> skip(String name) {
    return skipping(fuzzed.skips().with(name));
  }

  /// Sets all that is [skipped][#skip].
  @Internal
  public Fuzz<S, E> skipping(Skips skips) {
    fuzzed.setSkips(skips);
    return this;
  }

  /// Sets the time limit of the run (default: none). The initial states are checked before any
  /// walk, for at most half of this time. A run that leaves some unchecked is not decided.
  public Fuzz<S, E> time(Duration time) {
    plan.time = time;
    return this;
  }

  /// Sets the total number of steps to take (default: 100,000, or unlimited if a time limit is
  /// set).
  public Fuzz<S, E> events(long events) {
    plan.events = events;
    return this;
  }

  /// Sets the random seed (default: a random one, which the result reports).
  public Fuzz<S, E> seed(long seed) {
    plan.seed = seed;
    return this;
  }

  /// Sets the number of threads (default: 1).
  public Fuzz<S, E> threads(int threads) {
    plan.threads = threads;
    return this;
  }

  /// Sets the maximum number of steps in one walk (default: 400).
  public Fuzz<S, E> steps(int steps) {
    plan.steps = steps;
    return this;
  }

  /// Sets the strategy for choosing walks (default: [Strategy#GUIDED]).
  public Fuzz<S, E> strategy(Strategy strategy) {
    plan.strategy = strategy;
    return this;
  }

  /// Sets the directory in which the fuzzer saves its progress for later runs: the violations that
  /// it found, and the states that added coverage. A run replays the saved violations first.
  public Fuzz<S, E> corpus(Path directory) {
    plan.corpus = () -> new CorpusDirectory(directory);
    return this;
  }

  /// Like [#corpus(Path)], for a corpus that is open.
  @Internal
  public Fuzz<S, E> savingTo(CorpusDirectory directory) {
    plan.corpus = () -> directory;
    return this;
  }

  /// Makes the run stop at the first violation.
  public Fuzz<S, E> untilFirst() {
    plan.untilFirst = true;
    return this;
  }

  /// Sets a listener that periodically receives the number of steps taken so far.
  public Fuzz<S, E> progress(LongConsumer progress) {
    plan.progress = progress;
    return this;
  }

  /// Sets the random seed, the limits, the threads and the strategy.
  @Internal
  public Fuzz<S, E> with(CampaignSettings settings) {
    return seed(settings.seed())
        .events(settings.events())
        .time(settings.time())
        .threads(settings.threads())
        .steps(settings.steps())
        .strategy(settings.strategy());
  }

  /// Sets how the violations of the run's subject are shrunk, and told apart by their causes.
  @Internal
  public Fuzz<S, E> triagedBy(Function<Subject, Triage> triage) {
    plan.triage = triage;
    return this;
  }

  /// Makes the run shrink and report only the violations whose names pass a test.
  @Internal
  public Fuzz<S, E> reporting(Predicate<String> isReported) {
    plan.isReported = isReported;
    return this;
  }

  /// Makes the run also stop after a round whose counts pass a test.
  @Internal
  public Fuzz<S, E> until(Predicate<CampaignStatistics> isOver) {
    plan.isOver = isOver;
    return this;
  }

  /// Reports only the findings that a referee accepts. The run ends at the first that it rejects,
  /// and the [warnings][#warnedBy] must then say why.
  @Internal
  public Fuzz<S, E> refereedBy(FuzzReferee referee) {
    plan.referee = referee;
    return this;
  }

  /// Adds the warnings that a source gives once the run has ended.
  @Internal
  public Fuzz<S, E> warnedBy(Supplier<List<Warning>> source) {
    plan.otherWarnings = source;
    return this;
  }

  /// Shows each step to an observer that checks it, so that the run needs no property.
  @Internal
  public Fuzz<S, E> observedBy(WalkObserver observer) {
    plan.observer = observer;
    return this;
  }

  /// Leaves the walks to other JVMs, each of which uses a [#subject] of its own.
  @Internal
  public Fuzz<S, E> on(RemoteBatch.Workers workers) {
    plan.workers = workers;
    return this;
  }

  /// Runs the fuzzer, and returns one shrunk schedule for each violated invariant, each failure and
  /// each place that throws. If memory runs out or a call hangs after a violation was found, the
  /// run ends early, and the result says so.
  ///
  /// @throws RuntimeException if nothing was found, and a call of the protocol or of a property
  ///   loops or blocks beyond the time limit
  public FuzzResult<S, E> run() {
    return run(new FuzzListener<>() {}).result();
  }

  /// Like [#run()], but reports to a listener meanwhile, and returns all that was found.
  @Internal
  public FuzzOutcome<S, E> run(FuzzListener<S, E> listener) {
    fuzzed.requireKnownSkips();
    return Unreadable.refusingDeepValues(() -> new FuzzSearch<>(fuzzed, plan, listener).run());
  }

  /// Runs the fuzzer, and returns its result if it [holds][FuzzResult#holds]. Intended for tests.
  ///
  /// @throws AssertionError with each violation, the call that replays it, and the random seed. The
  ///   diagrams are its cause. Without a violation, it says why the run is not decided.
  public FuzzResult<S, E> requireHolds() {
    return run().requireHolds();
  }

  /// Returns the adapter through which a campaign runs the protocol. The fuzzer only detects
  /// violations, so the adapter checks the negation of each `sometimes` property, under a name that
  /// ends in `CurrentViolations.GOAL`.
  @Internal
  public Subject subject() {
    return fuzzed.subject();
  }

  /// Replays the named steps from the initial state, checking the invariants in every state.
  ///
  /// `Elect [outcome 2]` is an event's second outcome, sorted by the resulting states. `Elect #2`
  /// is the second step of that name in the protocol's order, which a `Set.of` can vary between
  /// JVMs.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  public Schedule<S, E> replay(String... steps) {
    return replay(List.of(steps));
  }

  /// Replays the named steps, such as the [Schedule#steps] of an earlier result, checking the
  /// invariants in every state. If a simulation [abandons][SimulatedNode#newExecutor] the walk, the
  /// remaining steps are not taken, and asking the result for its violations throws an
  /// `IllegalStateException`.
  ///
  /// @throws IllegalArgumentException if a step is not enabled
  public Schedule<S, E> replay(List<String> steps) {
    return fuzzed.replay(steps);
  }

  /// Like [#replay(List)], but reports only the violations of the last state.
  @Internal
  public ReplayedSchedule<S, E> follow(List<String> steps) {
    return fuzzed.follow(steps);
  }

  /// Returns a sampler that generates random schedules of the protocol one at a time, by this
  /// fuzzer's strategy, and checks its `always` properties on each.
  @Internal
  public Sampler<S, E> sampler() {
    return fuzzed.sampler(plan.strategy);
  }
}
