package org.example;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Protocols that each contain one programming mistake.
final class Mistakes {
  private Mistakes() {}

  /// A counter whose successor state each subclass defines.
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

  /// Has infinitely many states.
  static final class Growing extends Counting {
    @Override
    Object next(int number) {
      return number + 1;
    }
  }

  /// Has an array in its state, so equal states are compared by identity and never match.
  static final class Identity extends Counting {
    /// A record that lacks value equality because of its array.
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

  /// Has no initial state.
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

  /// Returns a different successor on each call.
  static final class Impure extends Counting {
    private int calls;

    @Override
    Object next(int number) {
      return ++calls;
    }
  }

  /// Throws on its third step.
  static final class Failing extends Counting {
    @Override
    Object next(int number) {
      if (number == 2) {
        throw new IllegalStateException("no third step");
      }
      return number + 1;
    }
  }

  /// Fails fatally in its second state, in which its liveness property is false.
  static final class Dying extends Counting {
    @Override
    Object next(int number) {
      return 1;
    }

    @Override
    public Optional<String> failure(Object state) {
      return state.equals(1) ? Optional.of("Dead") : Optional.empty();
    }

    @Override
    public List<Property<Object>> properties() {
      return List.of(Property.eventually("Returns", state -> state.equals(0)));
    }
  }

  /// Has a liveness property that changes the state, a set.
  static final class Changing implements StateMachine<Set<Integer>, String> {
    @Override
    public Set<Integer> initial() {
      return new HashSet<>();
    }

    @Override
    public List<Step<Set<Integer>, String>> steps(Set<Integer> state) {
      return List.of();
    }

    @Override
    public List<Property<Set<Integer>>> properties() {
      return List.of(Property.eventually("Adds", state -> state.add(0)));
    }
  }

  /// Has two properties of one name.
  static final class Twice extends Counting {
    @Override
    Object next(int number) {
      return 0;
    }

    @Override
    public List<Property<Object>> properties() {
      return List.of(Property.sometimes("Sum", _ -> true), Property.always("Sum", _ -> false));
    }
  }

  /// Cannot be instantiated by Tern: it is not a record, and its constructor has a parameter.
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

  /// Throws from its constructor if `size` is not positive.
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
