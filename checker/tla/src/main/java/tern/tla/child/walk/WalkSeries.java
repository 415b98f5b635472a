package tern.tla.child.walk;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.tla.child.actions.InnerActions;
import tern.tla.child.actions.InnerActions.Steps;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.NamedAction;
import tern.tla.child.actions.Piece;
import tern.tla.child.actions.TemporalProperties;
import tern.tla.child.tree.SpecTree;
import tern.tla.child.tree.TlcErrors;
import tern.tla.child.walk.WeightedSteps.Answer;
import tern.tla.wire.Fault;
import tern.tla.wire.WalkRequest;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;

/// An endless series of random walks, which the parent takes in batches. A walk keeps to the
/// constraints, and never returns to one of its states. It only suspects a violation or an error:
/// the parent replays the walk, and so finds out what to report.
public final class WalkSeries {
  /// The time after which a batch ends, so that the parent can keep its time limit.
  private static final long BATCH_NANOS = 200_000_000;

  /// One in this many walks starts in an initial state, and the others in one from an archive.
  /// Tuned on the specs that "Fuzzing a spec" in `bench.md` names.
  private static final int FRESH_ODDS = 4;

  /// The number of states up to which the walks can count as repetitive.
  private static final int FEW_STATES = 20_000;

  /// The walks count as repetitive after this many steps, and [#STEPS_PER_STATE] for each state.
  private static final int MIN_STEPS = 1_000;

  private static final int STEPS_PER_STATE = 10;

  private final ITool tool;
  private final InnerActions inner;
  private final WalkRequest settings;
  private final StateVec starts;
  private final SplittableRandom random;
  private final WeightedSteps choices;

  /// The indices of the invariants to check. TLC's list also has some temporal properties.
  private final int[] invariants;

  private final TemporalProperties properties;

  /// The actions that may call `Assert`. They are evaluated in every state, since no step may leave
  /// a state in which one fails.
  private final List<Action> asserting;

  /// One archive asks which actions a walk has taken, and the other how often. Their walks may fill
  /// the heap if the states are large, and only then does a run depend on the heap's size.
  private SoftReference<List<WalkArchive>> archives = new SoftReference<>(null);

  /// The [InnerActions#callNames] of all steps so far.
  private final Set<List<String>> called = new HashSet<>();

  /// The fingerprints of the first [#FEW_STATES] different states of all walks.
  private final Set<Long> reached = new HashSet<>();

  /// The number of steps of the earlier batches.
  private long earlierSteps;

  /// The longest walk, or null until a walk has taken a step.
  private @Nullable WalkPrefix longest;

  /// The current walk, or null between walks.
  private @Nullable WalkPrefix walk;

  /// The fingerprints of its states.
  private final Set<Long> visited = new HashSet<>();

  /// Whether its last state is known to have a successor, which a constraint may cut off.
  private boolean isEnabled;

  private Batch batch = new Batch(Set.of());

  /// The result of checking the invariants in a state.
  private enum Verdict {
    HOLDS,
    /// The parent knows that these invariants can be violated.
    VIOLATED,
    /// The violation is new, or an invariant cannot be evaluated.
    ENDS_WALK
  }

  /// The result of some steps; see `SelfWalking.Batch`.
  public static final class Batch {
    private final Set<String> known;

    /// The steps whose calls are new, from which the parent learns the actions.
    public final List<Steps> samples = new ArrayList<>();

    public int steps;
    public int walks;
    public int cutOff;
    public @Nullable WalkPrefix suspect;
    public String cause = "";
    public boolean isRepetitive;

    Batch(Set<String> known) {
      this.known = known;
    }
  }

  public WalkSeries(LoadedSpec spec, InnerActions inner, StateVec starts, WalkRequest settings) {
    this.tool = spec.tool();
    this.inner = inner;
    this.settings = settings;
    this.starts = starts;
    this.random = new SplittableRandom(settings.seed());
    this.choices = new WeightedSteps(spec, inner, random);
    this.invariants =
        IntStream.range(0, tool.getInvariants().length)
            .filter(i -> settings.invariants().contains(tool.getInvNames()[i]))
            .toArray();
    this.properties = new TemporalProperties(spec, settings.properties());
    var asserts = new IdentityHashMap<SemanticNode, Boolean>();
    this.asserting =
        spec.actions().stream()
            .map(NamedAction::action)
            .filter(it -> asserts.computeIfAbsent(it.pred, this::callsAssert))
            .toList();
  }

  private boolean callsAssert(SemanticNode formula) {
    return new SpecTree(tool, List.of(formula)).callsOfNative("Assert").findAny().isPresent();
  }

  /// Takes up to `steps` steps, and stops at a violation or an error whose cause is not `known`.
  public Batch take(int steps, Set<String> known) {
    batch = new Batch(known);
    long begin = System.nanoTime();
    while (batch.steps < steps
        && batch.suspect == null
        && !batch.isRepetitive
        && System.nanoTime() - begin < BATCH_NANOS) {
      var from = walk;
      walk = null;
      if (from == null) {
        begin();
      } else {
        step(from);
      }
      batch.isRepetitive =
          reached.size() < FEW_STATES
              && earlierSteps + batch.steps >= MIN_STEPS + STEPS_PER_STATE * reached.size();
    }
    earlierSteps += batch.steps;
    return batch;
  }

  public @Nullable WalkPrefix longest() {
    return longest;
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
    batch.walks++;
    choices.redraw();
    var archive = archives().get(random.nextInt(archives().size()));
    walk = random.nextInt(FRESH_ODDS) == 0 ? null : archive.draw(random);
    if (walk == null) {
      walk = drawStart();
    }
    var prefixes = walk == null ? List.<WalkPrefix>of() : walk.prefixes();
    visited.clear();
    prefixes.forEach(it -> visited.add(it.fingerprint));
    archives().forEach(it -> it.begin(prefixes));
  }

  /// Draws and checks an initial state. Returns null if no walk may go on from it.
  private @Nullable WalkPrefix drawStart() {
    // A choice is a step. A spec without any step must reach the limit too.
    batch.steps += starts.size() > 1 || longest == null ? 1 : 0;
    var state = starts.elementAt(random.nextInt(starts.size()));
    var start = new WalkPrefix(/* before= */ null, /* action= */ "", state);
    return check(start) != Verdict.ENDS_WALK
            && !endsByProperty(/* from= */ null, start)
            && isInModel(start)
        ? start
        : null;
  }

  private boolean isInModel(WalkPrefix start) {
    try {
      return tool.isInModel(start.state);
    } catch (RuntimeException | StackOverflowError failure) {
      suspect(start, "a constraint", failure);
      return false;
    }
  }

  /// Takes a step, unless the walk ends here.
  private void step(WalkPrefix from) {
    isEnabled = false;
    try {
      asserting.forEach(it -> tool.getNextStates(it, from.state));
      choices.offer(from, (piece, to) -> judge(from, piece, to));
      if (!isEnabled && settings.checksDeadlock()) {
        suspect(from, "NoDeadlock");
      }
    } catch (RuntimeException | StackOverflowError | LinkageError failure) {
      suspect(from, "a step", failure);
    }
  }

  /// Checks a successor, and goes there if possible. Like the parent, it counts a step that leaves
  /// a `CONSTRAINT` as taken, and applies no `ACTION_CONSTRAINT` to a step that violates an
  /// invariant.
  private Answer judge(WalkPrefix from, Piece piece, TLCState to) {
    isEnabled = true;
    if (from.length == settings.length()) {
      boolean isStep = !tool.isInModel(to) || tool.isInActions(from.state, to);
      batch.cutOff += isStep ? 1 : 0;
      return isStep ? Answer.ACCEPTED : Answer.REFUSED;
    }
    var next = new WalkPrefix(from, piece.name(), to); // fails if a variable has no value
    boolean isInModel = tool.isInModel(to);
    boolean isAllowed = isInModel && tool.isInActions(from.state, to);
    boolean isNew = !visited.contains(next.fingerprint);
    var verdict = isNew || !isAllowed ? check(next) : Verdict.HOLDS;
    if (verdict == Verdict.ENDS_WALK
        || ((isAllowed || !isInModel) && endsByProperty(from.state, next))) {
      batch.steps++;
      return Answer.ACCEPTED;
    }
    boolean isTaken = isAllowed || !isInModel || verdict == Verdict.VIOLATED;
    var step = new Steps(from.state, piece, List.of(to));
    if (isTaken && called.add(inner.callNames(step))) {
      batch.samples.add(step);
    }
    if (!isTaken || !isInModel) {
      return Answer.CUT_OFF;
    } else if (!isNew) {
      return Answer.REFUSED;
    }
    enter(next);
    return Answer.ACCEPTED;
  }

  private void enter(WalkPrefix next) {
    batch.steps++;
    walk = next;
    visited.add(next.fingerprint);
    if (reached.size() < FEW_STATES) {
      reached.add(next.fingerprint);
    }
    archives().forEach(it -> it.add(next));
    if (longest == null || next.length > longest.length) {
      longest = next;
    }
  }

  /// Checks the invariants in the last state of a walk.
  private Verdict check(WalkPrefix end) {
    try {
      var violated = new ArrayList<String>();
      for (int i : invariants) {
        if (!holds(tool.getInvariants()[i], end.state)) {
          violated.add(tool.getInvNames()[i]);
        }
      }
      violated.forEach(name -> suspect(end, name));
      if (batch.suspect == null) {
        return violated.isEmpty() ? Verdict.HOLDS : Verdict.VIOLATED;
      }
    } catch (RuntimeException | StackOverflowError failure) {
      batch.suspect = end;
    }
    return Verdict.ENDS_WALK;
  }

  /// Checks the temporal properties in the last step of a walk, or in its initial state. Returns
  /// whether that ends the walk.
  private boolean endsByProperty(@Nullable TLCState from, WalkPrefix end) {
    try {
      properties.violatedBy(tool, from, end.state).forEach(name -> suspect(end, name));
    } catch (RuntimeException | StackOverflowError failure) {
      suspect(end, "a property", failure);
    }
    return batch.suspect != null;
  }

  /// Whether an invariant is true, and no `Assert` in it fails.
  private boolean holds(Action invariant, TLCState state) {
    try {
      return tool.isValid(invariant, state);
    } catch (RuntimeException failure) {
      if (TlcErrors.evaluating(failure, List.of()).kind() == Fault.Kind.ASSERTION) {
        return false;
      }
      throw failure;
    }
  }

  /// Suspects a walk at whose end `subject` fails. Any failure but a false `Assert` ends the run if
  /// the parent confirms it, and so is never known.
  private void suspect(WalkPrefix end, String subject, Throwable failure) {
    if (TlcErrors.evaluating(failure, List.of()).kind() == Fault.Kind.ASSERTION) {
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
