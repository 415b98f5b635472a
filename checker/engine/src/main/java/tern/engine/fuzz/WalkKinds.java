package tern.engine.fuzz;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Strategy;
import tern.engine.fuzz.ScheduledWalks.Start;
import tern.engine.walk.Walker;
import tern.engine.walk.WalkerView;

/// Chooses the kind of each walk, and takes it. Every strategy but [Strategy#GUIDED] has one kind.
/// That one shares its work among several, since none is best for every system: of the kinds that
/// apply, the one that is furthest behind its share comes next. Before any of them, a [Fuzzer] lets
/// the [EvaluatorWalks] catch up. A simulation has no snapshots, so it gets [Strategy#REPLAY]
/// instead, and only the [Scheduler] varies its walks.
///
/// A uniform choice uses up the allowed faults early. Under priorities, an optional step tends
/// either to use up its budget at once, or to wait until no message is in flight.
///
/// To add a kind, give it a method here, and add that to `kinds`. This changes the walks of every
/// random seed. The benchmark of the whole mix is `tern fuzz --findings`, whose results are in
/// `bench.md`. No benchmark isolates the share of one kind.
final class WalkKinds {
  /// The strategies of the half of the walks from a novel state that use no priorities.
  private static final List<Strategy> SIMPLE =
      List.of(Strategy.UNIFORM, Strategy.PARTITIONS, Strategy.SLOW_NODES);

  /// A kind of guided walk.
  ///
  /// @param weight its share of the steps, relative to the other kinds that apply
  /// @param lazyWeight its share while `isLazy` holds
  /// @param applies tells whether it may come next
  /// @param walk takes a walk of up to a given length
  private record Kind(
      int weight,
      int lazyWeight,
      BooleanSupplier isLazy,
      BooleanSupplier applies,
      IntFunction<WalkStatistics> walk) {
    Kind(int weight, BooleanSupplier applies, IntFunction<WalkStatistics> walk) {
      this(weight, weight, /* isLazy= */ () -> false, applies, walk);
    }

    /// Returns the work that [Shares] charges for a step, which gives the kind its current weight.
    double stepWork() {
      return isLazy.getAsBoolean() ? (double) weight / lazyWeight : 1;
    }
  }

  /// The kinds, each with its share of the steps. On Ceph's models, the [HoldSearch] is *lazy*: it
  /// finds a step without listing the others. Such steps are cheap, so it gets five in six there.
  private final List<Kind> kinds =
      List.of(
          priorities(/* weight= */ 8),
          uniform(/* weight= */ 25),
          partitions(/* weight= */ 15),
          slowNodes(/* weight= */ 12),
          novelStates(/* weight= */ 30),
          heldMessages(/* weight= */ 10, /* lazyWeight= */ 480));

  private final Shares shares = new Shares(kinds.stream().mapToDouble(Kind::weight).toArray());

  final Strategy strategy;
  final ScheduledWalks scheduled;

  /// Null unless the walks are guided, and the system can take them itself.
  final @Nullable EvaluatorWalks evaluatorWalks;

  /// Null unless the walks are guided, and the system has several nodes.
  private @Nullable HoldSearch holdSearch;

  private final SplittableRandom random;
  private boolean hasSeveralNodes;
  private boolean hasWalked;

  WalkKinds(
      Stepper stepper,
      CampaignSettings settings,
      ScheduledWalks.Rules rules,
      SplittableRandom random) {
    this.random = random;
    // A guided search resumes saved states. Without them, it replays their steps.
    this.strategy =
        settings.strategy() == Strategy.GUIDED && stepper.subject.save() == null
            ? Strategy.REPLAY
            : settings.strategy();
    EvaluatorWalks own = null;
    if (strategy == Strategy.GUIDED) {
      shares.stagger(random);
      if (stepper.subject instanceof Walker<?, ?, ?, ?> walker) {
        var view = new WalkerView(walker);
        hasSeveralNodes = view.nodes() > 1;
        if (hasSeveralNodes) {
          holdSearch = new HoldSearch(stepper, view, settings.threads(), random);
        }
        var system = walker.ownWalks();
        if (system != null) {
          own =
              new EvaluatorWalks(
                  stepper,
                  walker,
                  system.walks(random.nextLong(), settings.steps(), walker.properties()));
        }
      }
    }
    this.evaluatorWalks = own;
    this.scheduled = new ScheduledWalks(stepper, settings, rules, own, random);
  }

  /// Takes the next walk, of up to `maxLength` steps.
  WalkStatistics walk(int maxLength) {
    return switch (strategy) {
      case GUIDED -> guidedWalk(maxLength);
      case REPLAY ->
          scheduled.walk(strategy, Start.REPLAYED, /* measuresCoverage= */ true, maxLength);
      case UNIFORM, PARTITIONS, SLOW_NODES -> plainWalk(strategy, maxLength);
    };
  }

  private WalkStatistics guidedWalk(int maxLength) {
    int next = shares.next(it -> kinds.get(it).applies.getAsBoolean());
    hasWalked = true;
    double stepWork = kinds.get(next).stepWork();
    var walk = kinds.get(next).walk.apply(maxLength);
    shares.charge(next, Math.max(1, walk.events()) * stepWork);
    return walk;
  }

  private WalkStatistics plainWalk(Strategy scheduling, int maxLength) {
    return scheduled.walk(scheduling, Start.INITIAL, /* measuresCoverage= */ false, maxLength);
  }

  /// Walks from the initial state by the priorities of a [Scheduler], which were fitted to Ceph's
  /// early findings. They feed the corpus.
  private Kind priorities(int weight) {
    return new Kind(
        weight,
        () -> true,
        length ->
            scheduled.walk(Strategy.GUIDED, Start.INITIAL, /* measuresCoverage= */ true, length));
  }

  /// Uniform walks, which find the bugs of some other protocols sooner than priorities do. A
  /// system's own walks replace them.
  private Kind uniform(int weight) {
    return new Kind(
        weight,
        () -> evaluatorWalks == null || !evaluatorWalks.isUseful(),
        length -> plainWalk(Strategy.UNIFORM, length));
  }

  /// Walks under the changing partitions of a [PhasedScheduler].
  private Kind partitions(int weight) {
    return new Kind(
        weight, () -> hasSeveralNodes, length -> plainWalk(Strategy.PARTITIONS, length));
  }

  /// Walks in which a [PhasedScheduler] pauses one node after another.
  private Kind slowNodes(int weight) {
    return new Kind(
        weight, () -> hasSeveralNodes, length -> plainWalk(Strategy.SLOW_NODES, length));
  }

  /// Walks from a state of the [Corpus], which they feed in turn.
  private Kind novelStates(int weight) {
    return new Kind(
        weight,
        () -> true,
        length -> {
          var scheduling =
              random.nextBoolean() ? Strategy.GUIDED : SIMPLE.get(random.nextInt(SIMPLE.size()));
          return scheduled.walk(scheduling, Start.RESUMED, /* measuresCoverage= */ true, length);
        });
  }

  /// Parts of the [HoldSearch], which was tuned on `tern fuzz --findings`. It needs a system that
  /// comes to rest. It never comes first, because the first walk may be the only one, as in a
  /// [SampledWalk].
  private Kind heldMessages(int weight, int lazyWeight) {
    return new Kind(
        weight,
        lazyWeight,
        () -> requireNonNull(holdSearch).isLazy(),
        () -> holdSearch != null && holdSearch.applies() && hasWalked,
        length -> requireNonNull(holdSearch).walk(length));
  }

  /// Frees the states of the [HoldSearch], which then takes no further walk.
  void clear() {
    holdSearch = null;
  }
}
