package tern.harness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Strategy;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.CorpusDirectory;
import tern.checker.engine.fuzz.Plan;
import tern.checker.engine.fuzz.Shrinker;
import tern.checker.engine.fuzz.Triage;
import tern.harness.Property.Kind;

/// Takes the steps of a protocol in random orders, checks invariants after each, and reduces what
/// it finds. It is for protocols that are too large for [Check].
///
/// ```java
/// Fuzz.of(new TwoPhaseCommit(12)).time(Duration.ofSeconds(5)).run().requireHolds();
/// ```
///
/// @param <S> a state
/// @param <E> an event
public final class Fuzz<S, E> {
  private static final long EVENTS = 100_000;

  /// The protocol with some invariants.
  private final Function<List<Property<S>>, Sampler<S, E>> protocol;

  private final List<Property<S>> properties;
  private @Nullable Duration time;
  private @Nullable Long events;
  private @Nullable Path corpus;
  private long seed = Plan.drawSeed();
  private int threads = 1;
  private int steps = Plan.STEPS;
  private Strategy strategy = Strategy.GUIDED;
  private boolean untilFirst;
  private LongConsumer progress = _ -> {};

  private Fuzz(Function<List<Property<S>>, Sampler<S, E>> protocol, List<Property<S>> properties) {
    this.protocol = protocol;
    this.properties = new ArrayList<>(properties);
  }

  /// A [StateMachine] or a [NodeSystem], with its own [Promises].
  public static <S, N, M, E> Fuzz<S, E> of(NodeSystem<S, N, M, E> protocol) {
    Purity.require(protocol);
    return new Fuzz<>(
        invariants -> Sampler.of(protocol, invariants), Check.all(protocol, List.of()));
  }

  /// A system whose states cannot be copied; `start` makes a new one.
  public static <S extends Simulation> Fuzz<S, String> of(Supplier<S> start) {
    return new Fuzz<>(invariants -> Sampler.of(start, invariants), List.of());
  }

  /// Adds properties.
  @SafeVarargs
  @SuppressWarnings("varargs") // they are only read
  public final Fuzz<S, E> check(Property<S>... more) {
    return check(List.of(more));
  }

  /// Adds properties.
  public Fuzz<S, E> check(List<Property<S>> more) {
    properties.addAll(more);
    return this;
  }

  /// When to cut the run off.
  public Fuzz<S, E> time(Duration time) {
    this.time = time;
    return this;
  }

  /// How many steps to take; 100,000 unless a time is set.
  public Fuzz<S, E> events(long events) {
    this.events = events;
    return this;
  }

  /// The random seed; by default one is drawn, and the result names it.
  public Fuzz<S, E> seed(long seed) {
    this.seed = seed;
    return this;
  }

  /// How many threads walk; 1 by default.
  public Fuzz<S, E> threads(int threads) {
    this.threads = threads;
    return this;
  }

  /// The length of the longest walk; 400 by default.
  public Fuzz<S, E> steps(int steps) {
    this.steps = steps;
    return this;
  }

  /// How walks are chosen; guided by default.
  public Fuzz<S, E> strategy(Strategy strategy) {
    this.strategy = strategy;
    return this;
  }

  /// A directory to go on from and to add to. Violations that it holds are tried first.
  public Fuzz<S, E> corpus(Path directory) {
    this.corpus = directory;
    return this;
  }

  /// Stops at the first violation.
  public Fuzz<S, E> untilFirst() {
    this.untilFirst = true;
    return this;
  }

  /// Reports the number of events now and then.
  public Fuzz<S, E> progress(LongConsumer progress) {
    this.progress = progress;
    return this;
  }

  /// Walks, and reduces each violation.
  public FuzzResult<S, E> run() {
    var plan =
        new Plan(
            seed,
            Objects.requireNonNullElse(events, time == null ? EVENTS : Long.MAX_VALUE),
            Objects.requireNonNullElse(time, Limits.NONE.time()),
            threads,
            steps,
            strategy);
    // A goal is reached where its negation is violated.
    var negated = ofKind(Kind.SOMETIMES).map(it -> Property.always(it.name(), it.test().negate()));
    var subject = protocol.apply(Stream.concat(ofKind(Kind.ALWAYS), negated).toList()).subject();
    var goals = ofKind(Kind.SOMETIMES).map(Property::name).toList();
    var unreached = new ArrayList<>(goals);
    var directory = corpus == null ? null : new CorpusDirectory(corpus);
    var campaign = new Campaign(subject, plan, directory);
    var triage = new Triage(subject, Causes.NONE, Shrinker.STATES);
    BooleanSupplier done = () -> untilFirst && !triage.found().isEmpty();
    campaign.run(hits -> {
      for (var hit : hits) {
        unreached.remove(hit.name());
        if (!goals.contains(hit.name()) && !done.getAsBoolean()) {
          triage.add(hit).ifPresent(campaign::keep);
        }
      }
      progress.accept(campaign.events());
      return done.getAsBoolean();
    });
    var violations = new TreeMap<String, Schedule<S, E>>();
    triage.found().forEach(found -> violations.put(found.name(), replay(found.schedule())));
    return new FuzzResult<>(
        seed,
        campaign.events(),
        violations,
        unreached,
        ofKind(Kind.EVENTUALLY).map(Property::name).toList());
  }

  private Stream<Property<S>> ofKind(Kind kind) {
    return properties.stream().filter(it -> it.kind() == kind);
  }

  /// Takes steps by their names; an [IllegalArgumentException] names one that is not enabled.
  public Schedule<S, E> replay(String... steps) {
    return replay(List.of(steps));
  }

  /// The same for the [Schedule#steps] of a schedule.
  public Schedule<S, E> replay(List<String> steps) {
    return sampler().replay(steps);
  }

  /// Single schedules of the protocol with these invariants.
  public Sampler<S, E> sampler() {
    return protocol.apply(ofKind(Kind.ALWAYS).toList());
  }
}
