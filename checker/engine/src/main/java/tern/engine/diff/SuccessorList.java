package tern.engine.diff;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import tern.engine.explore.Cursor;

/// A reusable list of the steps from one state, each as an event number and a successor number.
final class SuccessorList {
  /// The result of [#removeEvent] if there is no such step.
  static final int NONE = -1;

  private int[] events = new int[16];
  private int[] successors = new int[16];
  private int size;

  /// Replaces the contents of this list with the steps that leave the state numbered `state`.
  void read(Cursor<?, ?> cursor, int state) {
    size = 0;
    cursor.go(state);
    cursor.forEachStep(this::add);
  }

  private void add(int event, boolean fair, int successor) {
    if (size == events.length) {
      events = Arrays.copyOf(events, 2 * size);
      successors = Arrays.copyOf(successors, 2 * size);
    }
    events[size] = event;
    successors[size++] = successor;
  }

  int size() {
    return size;
  }

  int event(int step) {
    return events[step];
  }

  int successor(int step) {
    return successors[step];
  }

  /// Removes the steps that this list and `others` have in common, from both lists. The lists come
  /// from different graphs, so the numbers in `others` must be translated first.
  ///
  /// @param event translates an event number from the other graph to this list's graph
  /// @param state translates a state number in the same way
  void removeCommon(SuccessorList others, IntUnaryOperator event, IntUnaryOperator state) {
    for (int other = others.size - 1; other >= 0; other--) {
      int same =
          find(event.applyAsInt(others.events[other]), state.applyAsInt(others.successors[other]));
      if (same < size) {
        remove(same);
        others.remove(other);
      }
    }
  }

  /// Returns the index of a step, or `size` if there is none.
  private int find(int event, int successor) {
    int step = 0;
    while (step < size && (events[step] != event || successors[step] != successor)) {
      step++;
    }
    return step;
  }

  /// Removes the first step with this event.
  ///
  /// @return the step's successor, or [#NONE] if there is no such step
  int removeEvent(int event) {
    for (int step = 0; step < size; step++) {
      if (events[step] == event) {
        int successor = successors[step];
        remove(step);
        return successor;
      }
    }
    return NONE;
  }

  private void remove(int step) {
    size--;
    System.arraycopy(events, step + 1, events, step, size - step);
    System.arraycopy(successors, step + 1, successors, step, size - step);
  }
}
