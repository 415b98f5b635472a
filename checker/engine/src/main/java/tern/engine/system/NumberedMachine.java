package tern.engine.system;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// A state machine of Tern's own whose states are already vectors of numbers, such as a TLA+ spec.
/// A search stores these vectors as they are, and builds a state or an event only to show it.
///
/// Equal states have equal vectors, and no number is negative. The numbers may depend on the timing
/// of threads, but the order of initial states and of steps must not. Thread-safe.
///
/// @param <S> a state
/// @param <E> an event
public interface NumberedMachine<S, E> {
  /// Returns the length of a state's vector.
  int width();

  /// Returns the distinct initial states.
  List<int[]> initialVectors();

  S state(int[] vector);

  E event(int number);

  /// Returns the name of an event's action, without building the event.
  String actionOf(int event);

  /// Whether a search is to keep only the first state of each [class][Worker#classify].
  boolean isReduced();

  /// Returns a new worker.
  Worker worker();

  /// Evaluates the machine for one thread. It keeps none of the vectors that it is given, and
  /// throws if the thread is interrupted.
  interface Worker {
    /// Announces the states that come next, in case they are cheaper together. Each of the first
    /// `count` arrays begins with a vector, and stays unchanged until the next announcement.
    void expect(int[][] states, int count);

    /// Whether a state is within the machine's bounds.
    boolean isWithinBounds(int[] state);

    /// Returns the steps from a state, which are valid until the next call.
    NumberedSteps steps(int[] state);

    /// Evaluates the [StateTest] with this index.
    boolean holds(int test, int[] state);

    /// Evaluates the [StepTest] with this index.
    boolean holds(int test, int[] from, int[] to);

    /// Fills the first `width() + 1` elements of `key` with numbers that two states share only if
    /// they are equivalent.
    void classify(int[] state, int[] key);
  }

  /// The test of a property, which a [Worker] also knows by an index.
  record StateTest<S>(int index, Predicate<S> ofState) implements Predicate<S> {
    @Override
    public boolean test(S state) {
      return ofState.test(state);
    }
  }

  /// The test of a property of steps, which a [Worker] also knows by an index.
  record StepTest<S>(int index, BiPredicate<S, S> ofStates) implements BiPredicate<S, S> {
    @Override
    public boolean test(S from, S to) {
      return ofStates.test(from, to);
    }
  }
}
