package tern.harness;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.Internal;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.StateGraph;
import tern.checker.engine.Stop;
import tern.checker.engine.Text;
import tern.checker.engine.usercode.Watchdog;
import tern.harness.LimitAdvice.Caller;

/// Measures what has made a search too large, and chooses the remedies.
///
/// It samples the states for about a second, and chooses at most two of these:
///
/// | if | the remedy is |
/// |---|---|
/// | the last two levels have shrunk | a limit that would probably suffice |
/// | a value grows with the depth, and one walk can raise it 64 times | to bound that value |
/// | a spec's `SYMMETRY` or `VIEW` was left out | TLC |
/// | a state has on average a message that its receiver would ignore | to drop stale messages |
/// | a group has like actors | symmetry |
/// | none of these is certain | smaller constants, or random walks |
@Internal
public final class LimitAdviser<S> {
  /// The time for all measurements, of which each has a share.
  private static final Duration BUDGET = Duration.ofSeconds(1);

  /// The states or steps for which a measurement may take [#MAX_OVERRUN] times its share. Otherwise
  /// one pause of the garbage collector could change the advice.
  private static final int MIN_WORK = 100;

  private static final int MAX_OVERRUN = 4;

  private static final int MAX_PARTS = 4;
  private static final int MAX_REMEDIES = 2;

  /// The mean number of ignored messages from which dropping them is advised.
  private static final double MANY_IGNORED = 1;

  private final Search<S> search;
  private final StateGraph<S, ?> graph;
  private final Caller caller;
  private final List<String> reductionsLeftOut;

  /// The settings of a search.
  ///
  /// @param bounded the protocol with all its bounds, but without reductions
  record Search<S>(
      NodeSystem<S, ?, ?, ?> protocol,
      NodeSystem<S, ?, ?, ?> bounded,
      List<Property<S>> properties,
      Limits limits,
      boolean usesSymmetry,
      boolean dropsStale) {}

  /// A remedy, with a guess at the factor by which it would shrink the search.
  ///
  /// @param applies false if only the user can tell whether it does
  private record Reduction(String advice, double factor, boolean applies) {}

  private LimitAdviser(
      Search<S> search, StateGraph<S, ?> graph, Caller caller, List<String> reductionsLeftOut) {
    this.search = search;
    this.graph = graph;
    this.caller = caller;
    this.reductionsLeftOut = reductionsLeftOut;
  }

  /// Returns the advice for a search that has reached a limit on states, time or memory without
  /// finding a violation; empty for any other.
  ///
  /// @param reductionsLeftOut the entries `SYMMETRY` and `VIEW` of a spec's configuration
  public static <S, E> Optional<LimitAdvice> advise(
      CheckPlan<S, E> check, Result<S, E> result, Caller caller, List<String> reductionsLeftOut) {
    var graph = result.graph();
    var stop = graph.stopped().filter(List.of(Stop.STATES, Stop.TIME, Stop.MEMORY)::contains);
    if (stop.isEmpty() || graph.complete() || graph.isExcerpt() || !result.violations().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new LimitAdviser<>(check.asSearch(), graph, caller, reductionsLeftOut).advise());
  }

  private LimitAdvice advise() {
    var levels = LevelSizes.of(graph);
    var advice =
        new AtomicReference<>(
            new LimitAdvice(graph.depth(), levels.last(), 0, List.of(), 0, List.of(lastResort())));
    try {
      var unused = Watchdog.attempt(() -> advice.set(measure(levels)));
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError ignored) {
      // The limit is the result, whatever the protocol does beyond the states that were searched.
    }
    return advice.get();
  }

  /// Returns a test, to be asked before each state or step, of whether a share has been used up.
  private static BooleanSupplier within(double share) {
    long begin = System.nanoTime();
    var work = new AtomicInteger();
    return () ->
        System.nanoTime() - begin
            > share * BUDGET.toNanos() * (work.incrementAndGet() > MIN_WORK ? 1 : MAX_OVERRUN);
  }

  private LimitAdvice measure(LevelSizes levels) {
    var sample = new StateSample<>(graph, graph.size(), within(0.25));
    double ignored =
        search.protocol() instanceof ActorSystem<?> actors && !search.dropsStale()
            ? sample.ignoredMessages(actors, within(0.1))
            : 0;
    var remedies = new ArrayList<String>();
    levels.likelyTotal().ifPresent(total -> remedies.add(higherLimit(total)));
    if (remedies.isEmpty()) {
      bound(sample, new StateSample<>(graph, levels.early(), within(0.1))).ifPresent(remedies::add);
    }
    if (!reductionsLeftOut.isEmpty()) {
      remedies.add(
          "use TLC, which applies the "
              + Plain.of(String.join(" and ", reductionsLeftOut))
              + " that Tern leaves out");
    }
    var reductions =
        Stream.concat(dropStale(ignored, sample).stream(), symmetry().stream())
            .sorted(Comparator.comparingDouble(Reduction::factor).reversed())
            .toList();
    boolean hasRemedy = !remedies.isEmpty() || reductions.stream().anyMatch(Reduction::applies);
    reductions.forEach(it -> remedies.add(it.advice()));
    if (!hasRemedy) {
      remedies.add(lastResort());
    }
    return new LimitAdvice(
        graph.depth(),
        levels.last(),
        sample.states.size(),
        sample.mostVaried().stream().limit(MAX_PARTS).toList(),
        ignored,
        remedies.stream().limit(MAX_REMEDIES).toList());
  }

  private String worded(String inTest, String inCommand) {
    return caller == Caller.TEST ? inTest : inCommand;
  }

  private String lastResort() {
    return worded("use smaller constants, or Fuzz", "use smaller constants, or tern fuzz");
  }

  private String higherLimit(long total) {
    double factor = Math.max(1.1, (double) total / graph.size());
    var limits = search.limits();
    long states = roundUp(factor * graph.size());
    long seconds = roundUp(Math.max(1, factor * limits.time().toMillis() / 1000));
    long megabytes =
        roundUp(2 * factor * (Math.min(limits.heap(), Runtime.getRuntime().maxMemory()) >> 20));
    var limit =
        switch (graph.stopped().orElseThrow()) {
          case TIME ->
              worded("maxTime(Duration.ofSeconds(" + seconds + "))", "--time " + seconds + "s");
          case MEMORY -> worded("-Xmx" + megabytes + "m", "--max-memory " + megabytes + "m");
          default -> worded("maxStates(" + states + ")", "--max-states " + states);
        };
    return "the levels are shrinking, so " + limit + " would probably suffice";
  }

  /// Rounds up to two significant digits.
  private static long roundUp(double number) {
    return BigDecimal.valueOf(Math.ceil(number))
        .round(new MathContext(2, RoundingMode.UP))
        .longValue();
  }

  /// Probes the values that have grown most since the first half of the levels.
  private Optional<String> bound(StateSample<S> all, StateSample<S> early) {
    var growth = new TreeMap<String, Long>();
    all.largest.forEach((name, it) -> growth.put(name, it - early.largest.getOrDefault(name, 0L)));
    growth.values().removeIf(it -> it <= 0);
    var names =
        growth.keySet().stream()
            .sorted(Comparator.comparing(growth::get, Comparator.reverseOrder()))
            .toList();
    return GrowthProbe.climb(new Walk<>(search.bounded()), names, within(0.55))
        .map(state -> boundOf(StateFields.magnitudes(state), early));
  }

  /// Names the values that the probe has made large. The shortest names tend to be the causes.
  private String boundOf(Map<String, Long> probed, StateSample<S> early) {
    var names =
        probed.entrySet().stream()
            .filter(it -> it.getValue() >= GrowthProbe.MIN_RECORDS / 2)
            .filter(it -> !it.getValue().equals(early.largest.get(it.getKey())))
            .map(Map.Entry::getKey)
            .sorted(
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
            .limit(MAX_PARTS - 1)
            .toList();
    var means =
        graph.state(StateGraph.INITIAL) instanceof SelfDescribing
            ? "a guard or a CONSTRAINT"
            : search.protocol() instanceof ActorSystem
                ? "a guard, a budget or bound(...)"
                : "a guard or bound(...)";
    return Text.format(
        "bound %s, which %s growing, with %s",
        Plain.of(String.join(", ", names)), names.size() == 1 ? "keeps" : "keep", means);
  }

  private Optional<Reduction> dropStale(double ignored, StateSample<S> sample) {
    if (ignored < MANY_IGNORED || !canDropStale(sample.states.getFirst())) {
      return Optional.empty();
    }
    var advice =
        worded("call dropStaleMessages()", "add --drop-stale")
            + ", since many messages are ignored";
    return Optional.of(new Reduction(advice, Math.pow(2, 2 * ignored), /* applies= */ true));
  }

  /// Whether a search without stale messages would decide a property, and refuse none in a state.
  private boolean canDropStale(S state) {
    var decided = search.properties().stream().filter(StaleReduction::decides).toList();
    try {
      var watched = new StaleReduction<>(search.protocol()).searched(decided);
      watched.forEach(it ->
          CurrentViolations.outcome(() ->
              it.kind() == Property.Kind.EVERY_STEP
                  ? it.allows(state, state)
                  : it.test().test(state)));
      return !decided.isEmpty();
    } catch (InvalidProtocolException ignored) {
      return false;
    }
  }

  private boolean startAlike(List<Address> members) {
    var start = (World<?>) graph.state(StateGraph.INITIAL);
    return members.stream().map(it -> start.node(it).state()).distinct().count() == 1;
  }

  private Optional<Reduction> symmetry() {
    if (search.usesSymmetry()) {
      return Optional.empty();
    }
    var option = worded("call symmetry()", "add --symmetry");
    if (!(search.protocol() instanceof ActorSystem<?> actors)) {
      return Optional.of(
              new Reduction(option + ", which the protocol declares", 1, /* applies= */ true))
          .filter(unused -> search.protocol() instanceof Symmetric);
    }
    var groups = ActorNodes.of(actors).actors().roster().groups();
    boolean isDeclared = groups.stream().anyMatch(it -> it.symmetric() && it.members().size() > 1);
    var alike =
        groups.stream()
            .filter(
                it -> it.members().size() > (isDeclared ? 1 : 2) && it.symmetric() == isDeclared)
            .filter(it -> isDeclared || startAlike(it.members()))
            .toList();
    double orders =
        alike.stream()
            .flatMapToInt(it -> IntStream.rangeClosed(1, it.members().size()))
            .asDoubleStream()
            .reduce(1, (a, b) -> a * b);
    var members =
        "the members of " + alike.stream().map(it -> Plain.of(it.name())).collect(joining(" and "));
    var advice =
        isDeclared
            ? option + ", since " + members + " are interchangeable"
            : "if " + members + " are interchangeable, add them with addSymmetric, and " + option;
    return alike.isEmpty()
        ? Optional.empty()
        : Optional.of(new Reduction(advice, orders, isDeclared));
  }
}
