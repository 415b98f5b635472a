package tern.binding.spec;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.SpecState;
import tern.engine.store.HeapMonitor;
import tern.engine.system.SelfWalking;
import tern.engine.system.SelfWalking.Batch;
import tern.tla.eval.value.Undefined;
import tern.tla.tlc.TlcException;
import tern.tla.walk.Renumbering;
import tern.tla.walk.WalkArchive;
import tern.tla.walk.WalkPrefix;
import tern.tla.walk.WeightedSteps;
import tern.tla.walk.WeightedSteps.Answer;
import tern.tla.walk.WeightedSteps.ListedStep;

/// An endless series of random walks on the evaluator, for one thread. A walk keeps to the
/// constraints, and never returns to one of its states. It only suspects a violation or an error:
/// the fuzzer replays the walk, and so finds out what to report.
final class SpecWalks implements SelfWalking.Series<SpecState> {
  /// The time after which a batch ends, so that the fuzzer can keep its time limit.
  private static final long BATCH_NANOS = 200_000_000;

  /// One in this many walks starts in an initial state, and the others in one from an archive.
  /// Tuned on the specs that "Fuzzing a spec" in `bench.md` names.
  private static final int FRESH_ODDS = 4;

  /// The number of new values after which the walks move to a new pool.
  private static final int MAX_NEW_VALUES = 1 << 20;

  /// The number of states up to which the walks can count as repetitive.
  private static final int FEW_STATES = 20_000;

  /// The walks count as repetitive after this many answers of TLC, and [#ANSWERS_PER_STATE] for
  /// each state.
  private static final int MIN_ANSWERS = 1_000;

  private static final int ANSWERS_PER_STATE = 10;

  private final List<SpecState> starts;
  private final Settings settings;
  private final WalkedStates sample;
  private final SplittableRandom random;
  private final WeightedSteps choices;
  private final HeapMonitor heap = new HeapMonitor(Runtime.getRuntime().maxMemory() / 2);

  /// The indices of the invariants to check, among the [NumberedSpec#predicates].
  private final BitSet invariants = new BitSet();

  /// The actions that may call `Assert`. They are evaluated in every state, since no step may leave
  /// a state in which one fails.
  private final int[] asserting;

  private NumberedSpec spec;
  private SpecWorker worker;

  /// The size of the pool when the walks moved to it.
  private int keptValues;

  /// One archive asks which actions a walk has taken, and the other how often. Their walks may fill
  /// the heap if the states are large, and only then does a run depend on the heap's size.
  private SoftReference<List<WalkArchive>> archives = new SoftReference<>(null);

  private final Set<String> actions = new HashSet<>();

  /// The fingerprints of the first [#FEW_STATES] different states that were expanded.
  private final Set<Long> expanded = new HashSet<>();

  private long expansions;
  private long answersOfTlc;

  /// The longest walk, or null until a walk has taken a step.
  private @Nullable WalkPrefix longest;

  /// The current walk, or null between walks.
  private @Nullable WalkPrefix walk;

  /// The fingerprints of its states.
  private Set<Long> visited = new HashSet<>();

  /// Whether its last state is known to have a successor, which a constraint may cut off.
  private boolean isEnabled;

  private Progress batch = new Progress(Set.of());

  /// The settings of a series.
  ///
  /// @param length the maximum number of steps of a walk, after the choice of an initial state
  /// @param invariants the names of the invariants to check
  /// @param properties the names of the temporal properties whose safety conjuncts are checked
  record Settings(
      long seed,
      int length,
      List<String> invariants,
      List<String> properties,
      boolean checksDeadlock) {}

  /// The result of checking the invariants in a state.
  private enum Verdict {
    HOLDS,
    /// The fuzzer knows that these invariants can be violated.
    VIOLATED,
    /// The violation is new, or the evaluation has failed.
    ENDS_WALK
  }

  /// The parts of a [Batch] so far.
  private static final class Progress {
    final Set<String> known;
    int steps;
    int walks;
    int cutOff;
    @Nullable WalkPrefix suspect;
    String cause = "";

    Progress(Set<String> known) {
      this.known = known;
    }
  }

  /// Prepares the walks.
  ///
  /// @param spec a translation that no other thread uses
  /// @param sample receives some of the states that the walks expand
  SpecWalks(NumberedSpec spec, List<SpecState> starts, Settings settings, WalkedStates sample) {
    this.spec = spec;
    this.worker = spec.worker();
    this.starts = starts;
    this.settings = settings;
    this.sample = sample;
    this.random = new SplittableRandom(settings.seed());
    var translated = spec.translated();
    this.choices = new WeightedSteps(translated, random);
    this.asserting =
        IntStream.range(0, translated.actionCount()).filter(translated::mayAssert).toArray();
    settings.invariants().forEach(name -> invariants.set(spec.predicates().indexOf(name)));
  }

  @Override
  public Batch<SpecState> take(int steps, Set<String> known) {
    batch = new Progress(known);
    long begin = System.nanoTime();
    while (batch.steps < steps
        && batch.suspect == null
        && (batch.steps == 0 || !isRepetitive())
        && System.nanoTime() - begin < BATCH_NANOS) {
      var from = walk;
      walk = null;
      if (from == null) {
        begin();
      } else {
        step(from);
      }
    }
    return new Batch<>(
        batch.steps,
        batch.walks,
        batch.cutOff,
        List.copyOf(actions),
        states(batch.suspect),
        batch.cause,
        isRepetitive());
  }

  private boolean isRepetitive() {
    return expanded.size() < FEW_STATES
        && answersOfTlc >= MIN_ANSWERS + ANSWERS_PER_STATE * (long) expanded.size();
  }

  @Override
  public List<SpecState> longest() {
    return states(longest);
  }

  private List<SpecState> states(@Nullable WalkPrefix end) {
    return end == null
        ? List.of()
        : end.prefixes().stream().map(it -> spec.state(it.state)).toList();
  }

  private List<WalkArchive> archives() {
    var kept = archives.get();
    if (kept == null) {
      kept = List.of(new WalkArchive(1), new WalkArchive(Integer.MAX_VALUE));
      archives = new SoftReference<>(kept);
    }
    return kept;
  }

  private void begin() {
    int values = spec.numbering().pool().size();
    if (values > 2L * keptValues
        && (values - keptValues > MAX_NEW_VALUES || heap.isTooSmallFor(0))) {
      renew();
    }
    batch.walks++;
    choices.redraw();
    var archive = archives().get(random.nextInt(archives().size()));
    walk = random.nextInt(FRESH_ODDS) == 0 ? null : archive.draw(random);
    if (walk == null) {
      walk = drawStart();
    }
    var prefixes = walk == null ? List.<WalkPrefix>of() : walk.prefixes();
    visited = HashSet.newHashSet(2 * prefixes.size());
    prefixes.forEach(it -> visited.add(WalkPrefix.fingerprint(it.state)));
    archives().forEach(it -> it.begin(prefixes));
  }

  /// Frees the values that no kept walk has. This does not change the course of any walk.
  private void renew() {
    var fresh = spec.renewed();
    var renumbering = new Renumbering(spec.numbering().pool(), fresh.numbering().pool());
    archives().stream().flatMap(WalkArchive::walks).forEach(renumbering::move);
    if (longest != null) {
      renumbering.move(longest);
    }
    spec = fresh;
    worker = fresh.worker();
    choices.moveTo(fresh.translated());
    keptValues = fresh.numbering().pool().size();
  }

  /// Draws and checks an initial state. Returns null if no walk may go on from it.
  private @Nullable WalkPrefix drawStart() {
    // A choice is a step. A spec without any step must reach the limit too.
    batch.steps += starts.size() > 1 || longest == null ? 1 : 0;
    int[] state = spec.numbers(starts.get(random.nextInt(starts.size())));
    var start = new WalkPrefix(/* before= */ null, /* action= */ "", state);
    return check(start) != Verdict.ENDS_WALK
            && !endsByProperty(/* from= */ null, start)
            && worker.isWithinConstraints(state)
        ? start
        : null;
  }

  /// Takes a step, unless the walk ends here.
  private void step(WalkPrefix from) {
    isEnabled = false;
    try {
      offerSteps(from);
      if (!isEnabled && settings.checksDeadlock()) {
        suspect(from, "NoDeadlock");
      }
      addToSample(from);
    } catch (TlcException | InvalidProtocolException failure) {
      suspect(from, "a step", failure);
    }
  }

  /// Adds the first different states to the sample, and then ever fewer.
  private void addToSample(WalkPrefix from) {
    boolean isNew =
        expanded.size() < FEW_STATES && expanded.add(WalkPrefix.fingerprint(from.state));
    expansions++;
    if ((isNew && expanded.size() <= WalkedStates.SIZE)
        || expansions % (1 + expansions / WalkedStates.SIZE) == 0) {
      sample.add(spec.state(from.state));
    }
  }

  private void offerSteps(WalkPrefix from) {
    try {
      for (int action : asserting) {
        var _ = worker.evaluator().successors(from.state, action);
      }
      Predicate<int[]> allows = to -> worker.allows(from.state, to);
      choices.offer(from, (action, to) -> judge(from, action, to, allows));
      spec.share().steps.addOwn();
    } catch (Undefined cause) {
      spec.share().steps.add(cause);
      offerStepsOfTlc(from);
    }
  }

  private void offerStepsOfTlc(WalkPrefix from) {
    answersOfTlc++;
    var steps = new ArrayList<ListedStep>();
    var allowed = new ArrayList<int[]>();
    for (var step : spec.tlc.drawSteps(spec.state(from.state), random.nextLong())) {
      int[] to = spec.numbers(new SpecState(step.state()));
      steps.add(new ListedStep(spec.numbering().event(step.action()), to));
      if (step.withinConstraints()) {
        allowed.add(to);
      }
    }
    Predicate<int[]> allows = to -> allowed.stream().anyMatch(it -> Arrays.equals(it, to));
    choices.offer(from, steps, (action, to) -> judge(from, action, to, allows));
  }

  /// Checks a successor, and goes there if possible. Like the search, it counts a step that leaves
  /// a `CONSTRAINT` as taken, and applies no `ACTION_CONSTRAINT` to a step that violates an
  /// invariant.
  ///
  /// @param allows applies the action constraints to a successor within the state constraints
  private Answer judge(WalkPrefix from, String action, int[] to, Predicate<int[]> allows) {
    isEnabled = true;
    if (from.length == settings.length()) {
      boolean isStep = allows.test(to);
      batch.cutOff += isStep ? 1 : 0;
      return isStep ? Answer.ACCEPTED : Answer.REFUSED;
    }
    var next = new WalkPrefix(from, action, to);
    long fingerprint = WalkPrefix.fingerprint(to);
    boolean isNew = !visited.contains(fingerprint);
    var verdict = isNew ? check(next) : Verdict.HOLDS;
    if (verdict == Verdict.ENDS_WALK) {
      batch.steps++;
      return Answer.ACCEPTED;
    }
    boolean isInModel = !isNew || worker.isWithinConstraints(next.state);
    boolean isAllowed = isInModel && allows.test(next.state);
    if ((isAllowed || !isInModel) && endsByProperty(from.state, next)) {
      batch.steps++;
      return Answer.ACCEPTED;
    }
    boolean isTaken = isAllowed || !isInModel || verdict == Verdict.VIOLATED;
    if (isTaken && actions.add(action)) {
      sample.addSource(action, spec.state(from.state));
    }
    if (!isTaken || !isInModel) {
      return Answer.CUT_OFF;
    } else if (!isNew) {
      return Answer.REFUSED;
    }
    visited.add(fingerprint);
    enter(next);
    return Answer.ACCEPTED;
  }

  private void enter(WalkPrefix next) {
    batch.steps++;
    walk = next;
    archives().forEach(it -> it.add(next));
    if (longest == null || next.length > longest.length) {
      longest = next;
    }
  }

  /// Evaluates the invariants and the constraints in the last state of a walk.
  private Verdict check(WalkPrefix end) {
    try {
      BitSet falses = worker.falseIn(end.state);
      answersOfTlc += worker.wasOwn() ? 0 : 1;
      if (!falses.intersects(invariants)) {
        return Verdict.HOLDS;
      }
      falses.stream().filter(invariants::get).forEach(i -> suspect(end, spec.predicates().get(i)));
      return batch.suspect == null ? Verdict.VIOLATED : Verdict.ENDS_WALK;
    } catch (TlcException | InvalidProtocolException failure) {
      suspect(end, "a constraint", failure); // a false Assert in an invariant only falsifies that
      return Verdict.ENDS_WALK;
    }
  }

  /// Checks the temporal properties in the last step of a walk, or in its initial state. Returns
  /// whether that ends the walk.
  private boolean endsByProperty(int @Nullable [] from, WalkPrefix end) {
    if (settings.properties().isEmpty()) {
      return false;
    }
    try {
      var violated =
          from == null ? worker.violatedAtStart(end.state) : worker.violatedBy(from, end.state);
      answersOfTlc += worker.wasOwn() ? 0 : 1;
      for (var name : violated) {
        if (settings.properties().contains(name)) {
          suspect(end, name);
        }
      }
    } catch (TlcException | InvalidProtocolException failure) {
      suspect(end, "a property", failure);
    }
    return batch.suspect != null;
  }

  /// Suspects a walk at whose end `subject` fails. Any failure but a false `Assert` ends the run if
  /// the replay confirms it, and so is never known.
  private void suspect(WalkPrefix end, String subject, RuntimeException failure) {
    if (failure instanceof TlcException) {
      suspect(end, "an Assert in " + subject);
    } else {
      batch.suspect = end;
    }
  }

  private void suspect(WalkPrefix end, String cause) {
    if (!batch.known.contains(cause)) {
      batch.suspect = end;
      batch.cause = cause;
    }
  }
}
