package tern.harness;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import tern.engine.reflect.HashMixer;

/// An actor whose handlers are drawn from a seed. Its state and its messages are small numbers. It
/// treats all members of the group `peer` alike.
public record RandomActor(long seed) implements Actor<Integer, Integer> {
  public static final String BUDGET = "extras";

  /// Returns random numbers that depend only on the seed and the arguments.
  private SplittableRandom random(Object... situation) {
    return new SplittableRandom(HashMixer.mix(seed, List.of(situation).hashCode()));
  }

  @Override
  public Integer start(Context<Integer> me) {
    var random = random("start");
    if (random.nextInt(3) == 0) {
      me.setTimer("t0");
    }
    if (random.nextInt(3) == 0) {
      me.send(me.address("hub"), 0);
    }
    return random.nextInt(6) == 0 ? me.choose(List.of(0, 1)) : 0;
  }

  @Override
  public Integer restart(Integer before, Context<Integer> me) {
    return random("restart").nextBoolean() ? start(me) : before;
  }

  @Override
  public Integer receive(Integer state, Address from, Integer message, Context<Integer> me) {
    return act(random("receive", state, message), from, me);
  }

  @Override
  public Integer timeout(Integer state, String timer, Context<Integer> me) {
    return act(random(timer, state), me.self(), me);
  }

  @Override
  public void steps(Integer state, Steps<Integer, Integer> steps) {
    for (var label : List.of("Left", "Right")) {
      Function<Context<Integer>, Integer> handler = me -> act(random(label, state), me.self(), me);
      switch (random("enabled", label, state).nextInt(5)) {
        case 0 -> steps.add(label, handler);
        case 1 -> steps.addOptional(label, handler);
        default -> {}
      }
    }
  }

  private static Integer act(SplittableRandom random, Address from, Context<Integer> me) {
    if (random.nextInt(5) == 0 && me.choose(List.of(false, true))) {
      random = random.split();
    }
    int kind = random.nextInt(12);
    if (kind < 2) {
      return kind == 0 ? me.ignore() : me.later();
    }
    if (kind < 4) {
      me.spend(BUDGET);
    }
    for (int sends = random.nextInt(7) / 3; sends > 0; sends--) {
      int message = random.nextInt(2);
      switch (random.nextInt(5)) {
        case 0 -> me.broadcast(me.peers(), message);
        case 1 -> me.send(me.choose(me.group("peer")), message);
        case 2 -> me.send(me.address("hub"), message);
        default -> me.send(from, message);
      }
    }
    switch (random.nextInt(9)) {
      case 0 -> me.setTimer("t" + random.nextInt(2));
      case 1 -> me.cancelTimer("t0");
      default -> {}
    }
    return random.nextInt(3);
  }
}
