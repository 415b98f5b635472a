package org.example;

import static tern.harness.Property.always;
import static tern.harness.Property.eventually;
import static tern.harness.Property.everyStep;
import static tern.harness.Property.noDeadlock;
import static tern.harness.Property.sometimes;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.checker.engine.Bounded;
import tern.checker.engine.Step;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.Symmetric;

/// A random protocol, determined by `seed`, whose states are the numbers below [#SIZE]. It may have
/// several initial states, a bound, a step that throws, and any kind of property. It is symmetric
/// under the swap of its two halves.
///
/// @param checksSteps whether it may have a property of steps, which rules out the reduction
public record Wanderer(int seed, boolean checksSteps)
    implements StateMachine<Integer, Wanderer.Move>, Bounded<Integer>, Symmetric<Integer> {
  private static final int HALF = 12;
  private static final int SIZE = 2 * HALF;

  /// The events, of which a small graph may lack some.
  public enum Move {
    WALK,
    RUN,
    JUMP
  }

  private SplittableRandom random(int purpose) {
    return new SplittableRandom(1_000L * seed + purpose);
  }

  @Override
  public Integer initial() {
    return 0;
  }

  @Override
  public List<Integer> initialStates() {
    return IntStream.range(0, 1 + random(-1).nextInt(3)).boxed().toList();
  }

  @Override
  public List<Step<Integer, Move>> steps(Integer state) {
    var random = random(representative(state));
    if (random.nextInt(40) == 0) {
      throw new IllegalStateException("lost");
    }
    int half = state - representative(state);
    return Stream.of(Move.values())
        .filter(_ -> random.nextInt(5) < 3)
        .map(move -> new Step<>(move, (half + random.nextInt(SIZE)) % SIZE))
        .toList();
  }

  @Override
  public Integer representative(Integer state) {
    return state % HALF;
  }

  @Override
  public List<Predicate<Integer>> bounds() {
    return random(-2).nextInt(4) == 0 ? List.of(it -> representative(it) < HALF - 2) : List.of();
  }

  @Override
  public List<Property<Integer>> properties() {
    var random = random(-3);
    int bad = random.nextInt(SIZE);
    int goal = random.nextInt(HALF + 2);
    int leap = random.nextInt(HALF / 2, SIZE);
    return Stream.<Property<Integer>>of(
            always("Safe", it -> representative(it) != bad),
            sometimes("Arrived", it -> representative(it) == goal),
            everyStep("Gentle", (from, to) -> representative(to) - representative(from) < leap),
            eventually("Home", it -> representative(it) < HALF / 2),
            noDeadlock())
        .filter(_ -> random.nextInt(5) < 3)
        .filter(it -> checksSteps || it.kind() != Property.Kind.EVERY_STEP)
        .toList();
  }
}
