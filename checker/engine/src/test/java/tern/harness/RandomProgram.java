package tern.harness;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A small random distributed program. Each node logs its inputs, and reacts to its first few by
/// sending messages by setting and cancelling timers, and by giving tasks to its pools.
///
/// @param fault the fault that may strike one message, if any
/// @param crashes the number of crashes that may occur
/// @param requests the number of requests that the first node may receive
/// @param pools the number of pools at each node
record RandomProgram(
    long seed,
    int nodes,
    boolean ordered,
    @Nullable Fault fault,
    int crashes,
    int requests,
    int pools) {
  static final String CRASH = "crash";
  private static final int INPUTS_WITH_REACTION = 3;

  /// The environment in which a program runs.
  interface Effects {
    void send(int from, int to, String message);

    void set(int node, String timer, int seconds);

    void cancel(int node, String timer);

    /// Gives a pool a task, whose run is an input of the node.
    void submit(int node, int pool, String task, int seconds);
  }

  static RandomProgram of(long seed) {
    var random = new SplittableRandom(seed);
    var faults = List.of(Fault.values());
    var fault = random.nextBoolean() ? null : faults.get(random.nextInt(faults.size()));
    return new RandomProgram(
        seed,
        random.nextInt(2, 4),
        random.nextBoolean(),
        fault,
        /* crashes= */ random.nextInt(3) / 2,
        /* requests= */ random.nextInt(2),
        /* pools= */ 0);
  }

  /// Draws a program whose nodes have one or two pools.
  static RandomProgram withPools(long seed) {
    var it = of(seed);
    return new RandomProgram(
        seed, it.nodes - 1, it.ordered, it.fault, it.crashes, it.requests, seed % 3 == 0 ? 1 : 2);
  }

  /// Adds an input to a node's log. The reaction is a random function of that log.
  void input(String[] logs, int node, String input, Effects effects) {
    logs[node] += input + " ";
    int count = (int) logs[node].chars().filter(it -> it == ' ').count();
    if (count > INPUTS_WITH_REACTION || input.equals(CRASH)) {
      return;
    }
    var random = new SplittableRandom(seed * 1_000_003 + node + 7L * logs[node].hashCode());
    for (int i = pools == 0 ? 0 : random.nextInt(3); i > 0; i--) {
      effects.submit(
          node, random.nextInt(pools), "x" + count + i, Math.max(0, random.nextInt(-5, 3)));
    }
    for (int i = random.nextInt(count == 1 ? 3 : 2); i > 0; i--) {
      switch (random.nextInt(7)) {
        case 0, 1, 2 -> effects.send(node, random.nextInt(nodes), "m" + node + count + i);
        case 3, 4, 5 -> effects.set(node, "t" + count + i, random.nextInt(4));
        default -> effects.cancel(node, "t11");
      }
    }
  }
}
