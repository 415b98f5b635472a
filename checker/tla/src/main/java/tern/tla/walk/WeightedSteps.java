package tern.tla.walk;

import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import tern.tla.ActionWeights;
import tern.tla.eval.Evaluator;
import tern.tla.eval.TranslatedSpec;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Undefined;

/// Evaluates the actions of a spec in a random order, and only until a successor is accepted. The
/// order follows a weight for each action's name, so that an action with many arguments does not
/// crowd out the others. Some walks also have an [ArgumentBias].
///
/// The constants here were tuned on the specs that "Fuzzing a spec" in `bench.md` names.
public final class WeightedSteps {
  /// The largest ratio between two weights, of which each walk draws one.
  private static final List<Integer> SPREADS = List.of(4, 32, 1_000);

  /// The divisor for the weight of an action that has run into a constraint.
  private static final int PENALTY = 32;

  /// One in this many walks has an [ArgumentBias].
  private static final int BIAS_ODDS = 2;

  private final SplittableRandom random;

  /// The parts of the next-state relation. A part may have steps with several names, which show
  /// only when it is evaluated.
  private final NameGroups parts = new NameGroups();

  private TranslatedSpec spec;
  private Evaluator evaluator;
  private ActionWeights weights;
  private @Nullable ArgumentBias bias;

  /// The answer to an offered successor.
  public enum Answer {
    ACCEPTED,
    REFUSED,
    /// A constraint cuts the step off, and probably the other steps of its action too.
    CUT_OFF
  }

  /// Decides whether a walk takes a step.
  public interface Judge {
    /// Answers for a step of this action. The array is valid only during the call.
    Answer judge(String action, int[] to);
  }

  /// A step that has been computed already.
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  public record ListedStep(int event, int[] state) {}

  public WeightedSteps(TranslatedSpec spec, SplittableRandom random) {
    this.spec = spec;
    this.evaluator = spec.evaluator();
    this.random = random;
    this.weights = weights(SPREADS.getFirst());
    for (int part = 0; part < spec.actionCount(); part++) {
      var _ = parts.add(spec.actionName(part), part);
    }
  }

  /// Goes on with another translation of the same spec.
  public void moveTo(TranslatedSpec other) {
    spec = other;
    evaluator = other.evaluator();
  }

  /// Gives each name a new weight, and decides whether the next walk has a bias.
  public void redraw() {
    weights = weights(SPREADS.get(random.nextInt(SPREADS.size())));
    bias = random.nextInt(BIAS_ODDS) == 0 ? new ArgumentBias(random) : null;
  }

  private ActionWeights weights(int spread) {
    return new ActionWeights(random, spread, /* switchesOff= */ () -> false);
  }

  /// Offers the successors of a walk to `judge`, until it accepts one.
  ///
  /// @throws Undefined if TLC must list the steps instead
  public void offer(WalkPrefix walk, Judge judge) {
    var search = new Search(parts, judge);
    search.run(
        walk,
        part -> {
          search.constants = spec.actionChoices(part);
          evaluator.choose(walk.state, part, search);
        });
  }

  /// Offers these successors of a walk to `judge`, until it accepts one.
  public void offer(WalkPrefix walk, List<ListedStep> steps, Judge judge) {
    var groups = new NameGroups();
    for (int i = 0; i < steps.size(); i++) {
      var _ = groups.add(name(call(steps.get(i).event)), i);
    }
    var search = new Search(groups, judge);
    search.run(walk, i -> search.offer(steps.get(i).event, steps.get(i).state));
  }

  /// Returns the tuple of a step's name and its arguments.
  private FunVal call(int event) {
    return spec.numbering().pool().get(event).function();
  }

  private static String name(FunVal call) {
    return ((Atom) call.result(0)).text();
  }

  /// The search for one step. It tries one name at a time, in each member of that name's group.
  private final class Search extends RandomChooser {
    private final NameGroups groups;
    private final Judge judge;
    private boolean passesCutOff;

    /// The groups that may have a step which no pass has offered to the judge.
    private final BitSet waiting = new BitSet();

    // The current attempt.
    private int group;
    private String wanted = "";
    private int member;
    private Answer answer = Answer.REFUSED;

    Search(NameGroups groups, Judge judge) {
      super(random);
      this.groups = groups;
      this.judge = judge;
    }

    /// Once a successor is cut off, the rest of its action has to wait for a later pass. So do the
    /// steps that the bias postpones.
    ///
    /// @param attempt offers the steps of a member to this search
    void run(WalkPrefix walk, IntConsumer attempt) {
      waiting.set(0, groups.size());
      if (bias != null) {
        bias.beforeStep(walk.length);
      }
      if (bias != null && bias.isActive() && !pass(attempt)) {
        bias.end();
      }
      while (answer != Answer.ACCEPTED && !waiting.isEmpty()) {
        passesCutOff = !pass(attempt);
      }
    }

    /// Tries each waiting group, and returns whether a step is accepted.
    private boolean pass(IntConsumer attempt) {
      double[] left = new double[groups.size()];
      for (int i = waiting.nextSetBit(0); i >= 0; i = waiting.nextSetBit(i + 1)) {
        left[i] = weights.of(groups.name(i));
      }
      int count = waiting.cardinality();
      waiting.clear();
      for (int tried = 0; tried < count && answer != Answer.ACCEPTED; tried++) {
        group = drawAndRemove(left);
        tryGroup(attempt);
        if (answer == Answer.CUT_OFF) {
          weights.lower(wanted, PENALTY);
          waiting.set(group);
        }
      }
      return answer == Answer.ACCEPTED;
    }

    private void tryGroup(IntConsumer attempt) {
      wanted = groups.name(group);
      answer = Answer.REFUSED;
      List<Integer> members = groups.members(group);
      tryEach(
          members.size(),
          i -> {
            member = members.get(i);
            attempt.accept(member);
          });
    }

    @Override
    boolean isOver() {
      return answer != Answer.REFUSED;
    }

    @Override
    public boolean wants(String action) {
      if (action.equals(wanted)) {
        return true;
      }
      groups.add(action, member).ifPresent(waiting::set);
      return false;
    }

    @Override
    public void offer(int event, int[] state) {
      var call = call(event);
      if (!wants(name(call))) {
        return;
      } else if (bias != null && bias.isActive() && bias.postpones(choices(), call)) {
        waiting.set(group);
        return;
      }
      answer = judge.judge(wanted, state);
      if (answer == Answer.CUT_OFF && passesCutOff) {
        answer = Answer.REFUSED;
      } else if (answer == Answer.ACCEPTED && bias != null) {
        bias.noteStep(this::choices, call);
      }
    }
  }

  /// Draws an index in proportion to its weight, and sets that weight to 0.
  private int drawAndRemove(double[] left) {
    double total = 0;
    for (double weight : left) {
      total += weight;
    }
    double rest = random.nextDouble(total);
    int drawn = 0;
    for (int i = 0; i < left.length && rest >= 0; i++) {
      drawn = left[i] > 0 ? i : drawn;
      rest -= left[i];
    }
    left[drawn] = 0;
    return drawn;
  }
}
