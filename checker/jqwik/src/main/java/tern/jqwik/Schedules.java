package tern.jqwik;

import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.JqwikException;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import tern.checker.engine.NodeSystem;
import tern.harness.Fuzz;
import tern.harness.Sampler;
import tern.harness.Schedule;

/// A jqwik generator of random schedules of a protocol. Schedules shrink by whole steps. A plain
/// list of random choices would shrink badly, because removing one choice changes the meaning of
/// all later ones.
///
/// ```java
/// @Provide
/// Arbitrary<Schedule<State, Event>> schedules() {
///   return Schedules.of(new TwoPhaseCommit(5));
/// }
/// ```
public final class Schedules {
  private static final int STEPS = 100;

  private Schedules() {}

  /// Returns a generator of schedules of up to 100 steps. A schedule ends early if it violates one
  /// of the invariants that the protocol declares.
  public static <S, N, M, E> Arbitrary<Schedule<S, E>> of(NodeSystem<S, N, M, E> protocol) {
    return of(Fuzz.of(protocol), STEPS);
  }

  /// Returns a generator of schedules of up to `steps` steps, for the protocol and the invariants
  /// of `fuzz`. A schedule ends early if it violates an invariant. When the property ends, a
  /// warning names each `sometimes` property that no walk has reached.
  ///
  /// Each try is one walk of the fuzzer's [strategy][Fuzz#strategy]. By default, it may therefore
  /// continue from a novel state of an earlier try of the same property. Every schedule still has
  /// all steps from the initial state.
  ///
  /// @throws IllegalArgumentException if `steps` is less than 1
  public static <S, E> Arbitrary<Schedule<S, E>> of(Fuzz<S, E> fuzz, int steps) {
    if (steps < 1) {
      throw new IllegalArgumentException("steps must be at least 1: " + steps);
    }
    var sampler = fuzz.sampler();
    return Arbitraries.fromGenerator(
        random -> new Sample<>(sampler, draw(sampler, random.nextLong(), steps)));
  }

  private static <S, E> Schedule<S, E> draw(Sampler<S, E> sampler, long seed, int steps) {
    Store<Search<S, E>> store;
    try {
      store =
          Store.getOrCreate(
              sampler, Lifespan.PROPERTY, () -> new Search<>(sampler, sampler.series(steps)));
    } catch (JqwikException outsideOfAProperty) {
      return sampler.draw(seed, steps);
    }
    return store.get().series().next(seed);
  }

  /// The search of one property, which prints its warnings at the end.
  private record Search<S, E>(Sampler<S, E> sampler, Sampler<S, E>.Series series)
      implements Store.CloseOnReset {
    @Override
    public void close() {
      sampler.printWarnings();
    }
  }

  private record Sample<S, E>(Sampler<S, E> sampler, Schedule<S, E> value)
      implements Shrinkable<Schedule<S, E>> {
    @Override
    public Stream<Shrinkable<Schedule<S, E>>> shrink() {
      return sampler.shorterCheapestFirst(value).map(shorter -> new Sample<>(sampler, shorter));
    }

    @Override
    public ShrinkingDistance distance() {
      return ShrinkingDistance.of(value.steps().size());
    }
  }
}
