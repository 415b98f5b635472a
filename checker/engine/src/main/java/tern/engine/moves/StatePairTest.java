package tern.engine.moves;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BiPredicate;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.system.CurrentViolations;
import tern.engine.system.PropertyGuard;

/// Evaluates a question of the scope `Question.OfStatePair` on state vectors. Thread-safe.
final class StatePairTest<S> {
  private final int question;
  private final String name;
  private final BiPredicate<S, S> test;
  private final TransitionCache<S, ?, ?, ?> cache;
  private final CachedPredicate<S> cached;

  StatePairTest(
      int question, String name, BiPredicate<S, S> test, TransitionCache<S, ?, ?, ?> cache) {
    this.question = question;
    this.name = name;
    this.test = test;
    this.cache = cache;
    this.cached =
        new CachedPredicate<>(
            cache, name, /* states= */ 2, it -> test.test(it.state(0), it.state(1)));
  }

  /// Adds the question's index to `falses` if it forbids a step.
  ///
  /// @param at the state that records an exception of the test
  void check(int[] cells, int[] next, StateView<S> at, BitSet falses) {
    int places = cache.tree.places;
    try {
      if (Arrays.equals(cells, 0, places, next, 0, places)) {
        return;
      }
      if (!(cache.numbered != null ? at.testNumbersOfStep(test) : allows(cells, next, places))) {
        falses.set(question);
      }
    } catch (Throwable e) {
      if (!at.recover(name, e)) {
        throw e;
      }
    }
  }

  /// Throws unless the test is true of a state and itself. To a test that does not read the
  /// network, that is how a step looks which only touches an [idle message][IdleMessages].
  void requireStutteringAllowed(int[] cells) {
    if (!CurrentViolations.outcome(() -> allows(cells, cells, cache.tree.places)).equals(true)) {
      throw new InvalidProtocolException(
          "the property " + name + " does not allow a step that changes no actor",
          "allow such steps, or check it without dropping stale messages");
    }
  }

  private boolean allows(int[] cells, int[] next, int places) {
    if (cache.cachesPredicates) {
      int[] both = Arrays.copyOf(cells, 2 * places);
      System.arraycopy(next, 0, both, places, places);
      return cached.test(both);
    }
    return PropertyGuard.test(
        name,
        before -> PropertyGuard.test(name, after -> test.test(before, after), cache.state(next)),
        cache.state(cells));
  }

  long bytes() {
    return cached.bytes();
  }
}
