package tern.engine.liveness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.explore.Cursor;
import tern.engine.liveness.LivenessProblem.Condition;

/// Numbers the fairness conditions, and caches the conditions of each step.
final class FairnessConditions<E> {
  private final Cursor<?, E> cursor;
  private final LivenessProblem.Conditions<E> fairness;
  private final Map<Object, Integer> numberByKey = new HashMap<>();
  private final BitSet strong = new BitSet();

  /// The newest in the chain of each event's labels, by the event's number.
  private final List<@Nullable Label> labels = new ArrayList<>();

  /// The labels of steps whose conditions depend on the state, so that equal ones are stored once.
  private final Map<List<?>, Label> ofStates = new HashMap<>();

  /// Whether the current call of `fairness` has asked for the state. If so, its result holds for
  /// that state only, and must not go into [#labels].
  private boolean readsState;

  /// An event at a node, with the numbers of the conditions that its steps enable and satisfy.
  ///
  /// @param older the next in the chain of this event's labels, which differ in `node` or `fair`
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Label(
      int event, int node, boolean fair, int[] enables, int[] satisfies, @Nullable Label older) {}

  FairnessConditions(Cursor<?, E> cursor, LivenessProblem.Conditions<E> fairness) {
    this.cursor = cursor;
    this.fairness = fairness;
  }

  /// Returns the label of the step that the cursor is visiting.
  Label label(int event, boolean fair) {
    while (labels.size() <= event) {
      labels.add(null);
    }
    int node = cursor.node();
    for (var known = labels.get(event); known != null; known = known.older) {
      if (known.node == node && known.fair == fair) {
        return known;
      }
    }
    readsState = false;
    var conditions = fairness.of(cursor.event(event), node, fair, this::state);
    if (readsState) {
      return ofStates.computeIfAbsent(
          List.of(event, conditions), key -> newLabel(event, fair, conditions, null));
    }
    var label = newLabel(event, fair, conditions, labels.get(event));
    labels.set(event, label);
    return label;
  }

  private Object state() {
    readsState = true;
    return cursor.state();
  }

  private Label newLabel(
      int event, boolean fair, List<Condition> conditions, @Nullable Label older) {
    int[] enables = numbers(conditions.stream().filter(Condition::enables));
    return new Label(event, cursor.node(), fair, enables, numbers(conditions.stream()), older);
  }

  private int[] numbers(Stream<Condition> conditions) {
    return conditions.mapToInt(this::number).toArray();
  }

  private int number(Condition condition) {
    int number = numberByKey.computeIfAbsent(condition.key(), key -> numberByKey.size());
    if (condition.strong()) {
      strong.set(number);
    }
    return number;
  }

  boolean isStrong(int condition) {
    return strong.get(condition);
  }
}
