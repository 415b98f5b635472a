package org.example;

import java.util.List;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// Protocols with a mistake each.
final class Mistakes {
  private Mistakes() {}

  /// Counts, and may do so in a way of its own.
  abstract static class Counting implements StateMachine<Object, String> {
    @Override
    public Object initial() {
      return 0;
    }

    @Override
    public List<Step<Object, String>> steps(Object state) {
      return List.of(new Step<>("Count", next((Integer) state)));
    }

    abstract Object next(int number);
  }

  /// Has no end.
  static final class Growing extends Counting {
    @Override
    Object next(int number) {
      return number + 1;
    }
  }

  /// Has an array in its state, which is equal to nothing but itself.
  static final class Identity extends Counting {
    /// A state that looks like a value.
    @SuppressWarnings("ArrayRecordComponent") // that is the mistake
    record State(int... numbers) {}

    @Override
    public List<Step<Object, String>> steps(Object state) {
      return List.of(new Step<>("Count", new State(1)));
    }

    @Override
    Object next(int number) {
      return number;
    }
  }

  /// Begins nowhere.
  static final class Nowhere extends Counting {
    @Override
    public List<Object> initialStates() {
      return List.of();
    }

    @Override
    Object next(int number) {
      return number;
    }
  }

  /// Answers differently each time.
  static final class Impure extends Counting {
    private int calls;

    @Override
    Object next(int number) {
      return ++calls;
    }
  }

  /// Throws after some steps.
  static final class Failing extends Counting {
    @Override
    Object next(int number) {
      if (number == 2) {
        throw new IllegalStateException("no third step");
      }
      return number + 1;
    }
  }

  /// Cannot be made.
  static final class Closed extends Counting {
    private final int end;

    Closed(int end) {
      this.end = end;
    }

    @Override
    Object next(int number) {
      return Math.min(end, number + 1);
    }
  }

  /// Refuses what it is given.
  record Picky(int size) implements StateMachine<Integer, String> {
    Picky {
      if (size < 1) {
        throw new IllegalArgumentException("size must be positive: " + size);
      }
    }

    @Override
    public Integer initial() {
      return size;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer state) {
      return List.of();
    }
  }
}
