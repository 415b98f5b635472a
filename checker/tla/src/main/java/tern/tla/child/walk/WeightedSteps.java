package tern.tla.child.walk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tern.tla.ActionWeights;
import tern.tla.child.actions.InnerActions;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.Piece;
import tern.tla.child.actions.PieceSplitter;
import tern.tla.wire.StepDetail;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;

/// Evaluates the actions of a spec in a random order, and only until a successor is accepted. The
/// order follows a weight for each action's name, so that an action with many arguments does not
/// crowd out the others. Some walks also have an [ArgumentBias].
///
/// The constants here were tuned on the specs that "Fuzzing a spec" in `bench.md` names.
final class WeightedSteps {
  /// The largest ratio between two weights, of which each walk draws one.
  private static final List<Integer> SPREADS = List.of(4, 32, 1_000);

  /// The divisor for the weight of an action that has run into a constraint.
  private static final int PENALTY = 32;

  /// One in this many walks has an [ArgumentBias].
  private static final int BIAS_ODDS = 2;

  private final ITool tool;

  // Split an action down to the names of its steps, or down to each value that it chooses.
  private final InnerActions byNames;
  private final InnerActions byChoices;

  private final SplittableRandom random;
  private final List<Group> actions;
  private ActionWeights weights;
  private @Nullable ArgumentBias bias;

  /// The answer to an offered successor.
  enum Answer {
    ACCEPTED,
    REFUSED,
    /// A constraint cuts the step off, and probably the other steps of its action too.
    CUT_OFF
  }

  /// Pieces with the same name.
  ///
  /// @param isWhole whether the pieces are actions, which may have to be split in each state
  private record Group(String name, List<Piece> pieces, boolean isWhole) {}

  WeightedSteps(LoadedSpec spec, InnerActions inner, SplittableRandom random) {
    this.tool = spec.tool();
    this.byNames = inner;
    this.byChoices =
        new InnerActions(
            spec, new StepDetail(/* helpers= */ false, /* choices= */ true, /* enclosed= */ false));
    this.random = random;
    this.actions = groups(spec.actions().stream().map(Piece::whole).toList(), /* areWhole= */ true);
    this.weights = weights(SPREADS.getFirst());
  }

  /// Gives each name a new weight, and decides whether the next walk has a bias.
  void redraw() {
    weights = weights(SPREADS.get(random.nextInt(SPREADS.size())));
    bias = random.nextInt(BIAS_ODDS) == 0 ? new ArgumentBias(random) : null;
  }

  /// Offers the successors of a walk to `judge`, until it accepts one. Once a successor is cut off,
  /// the rest of its action has to wait for a later pass. So do the steps that the bias postpones.
  void offer(WalkPrefix walk, BiFunction<Piece, TLCState, Answer> judge) {
    var from = walk.state;
    if (bias != null) {
      bias.beforeStep(walk.length);
    }
    if (bias != null && bias.isActive()) {
      if (offer(actions, from, judge) == Answer.ACCEPTED) {
        return;
      }
      bias.end();
    }
    if (offer(actions, from, judge) == Answer.CUT_OFF) {
      var _ = offer(actions, from, judge.andThen(it -> it == Answer.CUT_OFF ? Answer.REFUSED : it));
    }
  }

  private Answer offer(
      List<Group> groups, TLCState from, BiFunction<Piece, TLCState, Answer> judge) {
    double[] left = new double[groups.size()];
    Arrays.setAll(left, i -> weights.of(groups.get(i).name));
    var result = Answer.REFUSED;
    for (int tried = 0; tried < left.length && result != Answer.ACCEPTED; tried++) {
      var group = groups.get(drawAndRemove(left));
      var answer = offer(group, from, judge);
      if (answer == Answer.CUT_OFF) {
        weights.lower(group.name, PENALTY);
      }
      result = answer == Answer.REFUSED ? result : answer;
    }
    return result;
  }

  private Answer offer(Group group, TLCState from, BiFunction<Piece, TLCState, Answer> judge) {
    var answer = Answer.REFUSED;
    var pieces = group.pieces;
    for (int i = 0; i < pieces.size() && answer == Answer.REFUSED; i++) {
      Collections.swap(pieces, i, random.nextInt(i, pieces.size()));
      var piece = pieces.get(i);
      if (bias != null && bias.postpones(piece)) {
        continue;
      }
      boolean needsChoices = bias != null && bias.needsArguments();
      var inner = needsChoices ? byChoices : byNames;
      if (group.isWhole && inner.needsSearch(piece)) {
        var parts =
            PieceSplitter.split(tool, inner, piece.outer(), from, /* isOptional= */ needsChoices);
        answer = offer(groups(parts, /* areWhole= */ false), from, judge);
      } else {
        answer = offer(piece, from, judge);
      }
    }
    return answer;
  }

  private Answer offer(Piece piece, TLCState from, BiFunction<Piece, TLCState, Answer> judge) {
    StateVec found = tool.getNextStates(piece.action(), from);
    var answer = Answer.REFUSED;
    int first = found.empty() ? 0 : random.nextInt(found.size());
    for (int i = 0; i < found.size() && answer == Answer.REFUSED; i++) {
      answer = judge.apply(piece, found.elementAt((first + i) % found.size()));
    }
    if (answer == Answer.ACCEPTED && bias != null) {
      bias.noteStep(piece);
    }
    return answer;
  }

  private static List<Group> groups(List<Piece> pieces, boolean areWhole) {
    var byName = new LinkedHashMap<String, Group>();
    for (var piece : pieces) {
      byName
          .computeIfAbsent(piece.name(), name -> new Group(name, new ArrayList<>(), areWhole))
          .pieces
          .add(piece);
    }
    return List.copyOf(byName.values());
  }

  private ActionWeights weights(int spread) {
    return new ActionWeights(random, spread, /* switchesOff= */ () -> false);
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
