package tern.engine.diff;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import tern.checker.engine.Step;
import tern.engine.diff.Change.Kind;
import tern.engine.explore.Counterparts;
import tern.engine.explore.Cursor;
import tern.engine.explore.StateGraph;

/// Compares two state graphs, called left and right, and produces a [GraphDiff]. It looks up each
/// state of the left graph in the right graph, and compares the steps from that state.
final class GraphComparison<S, E> {
  private final StateGraph<S, E> left;
  private final StateGraph<S, E> right;
  private final Cursor<S, E> leftCursor;
  private final Cursor<S, E> rightCursor;
  private final Counterparts counterparts;

  /// For each state of the left graph, its number in the right graph, or [Counterparts#ABSENT].
  private final int[] inRight;

  /// The states of the right graph that the left graph also has.
  private final BitSet shared = new BitSet();

  private final SuccessorList leftSteps = new SuccessorList();
  private final SuccessorList rightSteps = new SuccessorList();
  // The numbers of steps that only one graph has, by action.
  private final Map<String, Long> leftAlone = new TreeMap<>();
  private final Map<String, Long> rightAlone = new TreeMap<>();
  private final Map<Difference, Occurrence> found =
      new TreeMap<>(Comparator.comparing(Difference::action).thenComparing(Difference::kind));

  /// The key by which differences are grouped: the action and the kind of change.
  private record Difference(String action, Kind kind) {}

  /// The first step at which a difference between the graphs occurs, and the number of times that
  /// it occurs. If only the right graph has the step, the state and event numbers are those of the
  /// right graph; otherwise they are those of the left graph.
  ///
  /// @param instead the step's successor in the right graph if both graphs have the step, or else
  ///   [SuccessorList#NONE]
  private record Occurrence(int state, int event, int successor, int instead, long times) {
    Occurrence and(Occurrence other) {
      var first = other.state < state ? other : this;
      return new Occurrence(
          first.state, first.event, first.successor, first.instead, times + other.times);
    }
  }

  GraphComparison(StateGraph<S, E> left, StateGraph<S, E> right) {
    if (!left.complete() || !right.complete()) {
      throw new IllegalArgumentException("only complete graphs can be compared");
    }
    this.left = left;
    this.right = right;
    this.leftCursor = left.cursor();
    this.rightCursor = right.cursor();
    this.counterparts = left.counterparts(right);
    this.inRight = new int[left.size()];
  }

  GraphDiff<S, E> run() {
    Arrays.setAll(inRight, counterparts::state);
    for (int state = 0; state < left.size(); state++) {
      leftSteps.read(leftCursor, state);
      if (inRight[state] == Counterparts.ABSENT) {
        count(leftSteps, leftCursor, leftAlone);
      } else {
        shared.set(inRight[state]);
        rightSteps.read(rightCursor, inRight[state]);
        compare(state);
      }
    }
    for (int state = shared.nextClearBit(0);
        state < right.size();
        state = shared.nextClearBit(state + 1)) {
      rightSteps.read(rightCursor, state);
      count(rightSteps, rightCursor, rightAlone);
    }
    int common = shared.cardinality();
    return new GraphDiff<>(
        new Side(left.size(), left.transitions(), left.size() - common, new TreeMap<>(leftAlone)),
        new Side(
            right.size(), right.transitions(), right.size() - common, new TreeMap<>(rightAlone)),
        changes());
  }

  private static void count(SuccessorList steps, Cursor<?, ?> cursor, Map<String, Long> counts) {
    for (int step = 0; step < steps.size(); step++) {
      counts.merge(cursor.action(steps.event(step)), 1L, Long::sum);
    }
  }

  /// Compares the steps from a state that both graphs have.
  private void compare(int state) {
    rightSteps.removeCommon(leftSteps, counterparts::event, successor -> inRight[successor]);
    count(leftSteps, leftCursor, leftAlone);
    count(rightSteps, rightCursor, rightAlone);
    for (int step = 0; step < leftSteps.size(); step++) {
      int event = leftSteps.event(step);
      int instead = rightSteps.removeEvent(counterparts.event(event));
      note(
          leftCursor.action(event),
          instead == SuccessorList.NONE ? Kind.GONE : Kind.OTHER,
          new Occurrence(state, event, leftSteps.successor(step), instead, /* times= */ 1));
    }
    for (int step = 0; step < rightSteps.size(); step++) {
      int event = rightSteps.event(step);
      note(
          rightCursor.action(event),
          Kind.NEW,
          new Occurrence(
              inRight[state],
              event,
              rightSteps.successor(step),
              SuccessorList.NONE,
              /* times= */ 1));
    }
  }

  private void note(String action, Kind kind, Occurrence one) {
    found.merge(new Difference(action, kind), one, Occurrence::and);
  }

  private List<Change<S, E>> changes() {
    var changes = new ArrayList<Change<S, E>>();
    addStarts(changes, left, Kind.GONE, start -> inRight[start] >= right.starts());
    var reachedLaterByLeft = new BitSet();
    Arrays.stream(inRight, left.starts(), inRight.length)
        .filter(it -> it != Counterparts.ABSENT)
        .forEach(reachedLaterByLeft::set);
    addStarts(changes, right, Kind.NEW, reachedLaterByLeft::get);
    found.forEach((difference, occurrence) -> changes.add(change(difference, occurrence)));
    changes.sort(Comparator.comparingInt(change -> change.path().length()));
    return changes;
  }

  /// Adds a change for the initial states of `graph` that the other graph only reaches by steps.
  private void addStarts(
      List<Change<S, E>> changes, StateGraph<S, E> graph, Kind kind, IntPredicate reachedLater) {
    int[] starts = IntStream.range(0, graph.starts()).filter(reachedLater).toArray();
    if (starts.length > 0) {
      changes.add(
          new Change<>("Init", kind, starts.length, graph.path(starts[0]), Optional.empty()));
    }
  }

  private Change<S, E> change(Difference difference, Occurrence occurrence) {
    boolean isNew = difference.kind() == Kind.NEW;
    var graph = isNew ? right : left;
    var event = (isNew ? rightCursor : leftCursor).event(occurrence.event());

    return new Change<>(
        difference.action(),
        difference.kind(),
        occurrence.times(),
        graph
            .path(occurrence.state())
            .then(List.of(new Step<>(event, graph.state(occurrence.successor())))),
        occurrence.instead() == SuccessorList.NONE
            ? Optional.empty()
            : Optional.of(new Step<>(event, right.state(occurrence.instead()))));
  }
}
