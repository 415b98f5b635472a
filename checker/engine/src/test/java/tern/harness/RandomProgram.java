package tern.harness;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A small random distributed program. Each node logs its inputs, and reacts to its first few by
/// sending messages and by setting and cancelling timers.
///
/// @param fault the fault that may strike one message, if any
/// @param crashes the number of crashes that may occur
/// @param requests the number of requests that the first node may receive
record RandomProgram(
    long seed, int nodes, boolean ordered, @Nullable Fault fault, int crashes, int requests) {
  static final String CRASH = "crash";
  private static final int INPUTS_WITH_REACTION = 3;

  /// The environment in which a program runs.
  interface Effects {
    void send(int from, int to, String message);

    void set(int node, String timer, int seconds);

    void cancel(int node, String timer);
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
        /* requests= */ random.nextInt(2));
  }

  /// Adds an input to a node's log. The reaction is a random function of that log.
  void input(String[] logs, int node, String input, Effects effects) {
    logs[node] += input + " ";
    int count = (int) logs[node].chars().filter(it -> it == ' ').count();
    if (count > INPUTS_WITH_REACTION || input.equals(CRASH)) {
      return;
    }
    var random = new SplittableRandom(seed * 1_000_003 + node + 7L * logs[node].hashCode());
    for (int i = random.nextInt(count == 1 ? 3 : 2); i > 0; i--) {
      switch (random.nextInt(7)) {
        case 0, 1, 2 -> effects.send(node, random.nextInt(nodes), "m" + node + count + i);
        case 3, 4, 5 -> effects.set(node, "t" + count + i, random.nextInt(4));
        default -> effects.cancel(node, "t11");
      }
    }
  }
}
