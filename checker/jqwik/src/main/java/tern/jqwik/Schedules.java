package tern.jqwik;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.JqwikException;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import tern.checker.engine.NodeSystem;
import tern.engine.run.JqwikSummary;
import tern.engine.run.ReplayedSchedule;
import tern.engine.run.Sampler;
import tern.harness.Fuzz;
import tern.harness.Schedule;

/// A jqwik generator of random schedules of a protocol. Schedules shrink by whole steps. A plain
/// list of random choices would shrink badly, because removing one choice changes the meaning of
/// all later ones.
///
/// ```java
/// @Provide
/// Arbitrary<Schedule<State, Event>> schedules() {
///   return Schedules.of(Fuzz.of(new TwoPhaseCommit(5)), 400);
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
  /// summary names what never happened, and counts the steps, the schedules, and those that were
  /// cut off. The property fails if it never reads a violation that one of its schedules has. It
  /// also fails if it is not decided, as when no schedule reaches a `sometimes` that was added to
  /// `fuzz`.
  ///
  /// Each try is one walk of the fuzzer's [strategy][Fuzz#strategy], and depends only on its seed.
  /// Give `fuzz` all its properties before this call; it refuses later ones.
  ///
  /// @throws IllegalArgumentException if `steps` is less than 1
  public static <S, E> Arbitrary<Schedule<S, E>> of(Fuzz<S, E> fuzz, int steps) {
    if (steps < 1) {
      throw new IllegalArgumentException("steps must be at least 1: " + steps);
    }
    var sampler = fuzz.sampler();
    return Arbitraries.fromGenerator(random -> draw(sampler, random.nextLong(), steps));
  }

  private static <S, E> Sample<S, E> draw(Sampler<S, E> sampler, long seed, int steps) {
    return currentRun()
        .map(
            run -> new Sample<>(run.copyOf(sampler), run.draw(sampler, seed, steps), run::isClosed))
        .orElseGet(() -> new Sample<>(sampler, sampler.draw(seed, steps), () -> false));
  }

  static Optional<JqwikSummary> currentRun() {
    try {
      return Store.getOrCreate(Schedules.class, Lifespan.PROPERTY, StoredRun::begin).get().run();
    } catch (JqwikException outsideOfAProperty) {
      return Optional.empty();
    }
  }

  /// The run of the current property, if there is one.
  private record StoredRun(Optional<JqwikSummary> run) implements Store.CloseOnReset {
    static StoredRun begin() {
      return new StoredRun(
          CurrentProperty.exists() ? Optional.of(new JqwikSummary()) : Optional.empty());
    }

    @Override
    public void close() {
      run.ifPresent(JqwikSummary::close);
    }
  }

  private record Sample<S, E>(
      Sampler<S, E> sampler, ReplayedSchedule<S, E> value, BooleanSupplier isOver)
      implements Shrinkable<Schedule<S, E>> {
    @Override
    public Stream<Shrinkable<Schedule<S, E>>> shrink() {
      return sampler
          .shorterCheapestFirst(value, isOver)
          .map(shorter -> new Sample<>(sampler, shorter, isOver));
    }

    @Override
    public ShrinkingDistance distance() {
      return ShrinkingDistance.of(value.steps().size());
    }
  }
}
