package tern.engine.simulator;

import java.util.Arrays;
import tern.engine.reflect.HashMixer;
import tern.harness.SimulatedStep;

/// Measures the coverage of a `Simulator` by the order of events at each node, after the timelines
/// of Mallory (Meng et al., 2023). A node's *reaction* is the kind of a step together with the
/// kinds of message that the step sends. Node names play no part, so that nodes which only swap
/// roles give nothing new.
final class Timelines {
  /// For each node, the kinds of message that it sent in its last step that sent any; 0 after a
  /// crash.
  private long[] lastSent = new long[0];

  /// The kinds of message that the current step has sent, as a Bloom filter.
  private long sent;

  /// A hash of the last reaction, and of the kinds of message that its node sent before. At a busy
  /// node, it also covers the order of the waiting tasks.
  private long reaction;

  /// Returns the bit of a Bloom filter that the lowest six bits of a hash select.
  private static long bit(long hash) {
    return 1L << hash;
  }

  /// Records that the current step sends a message of this kind.
  void sent(String kind) {
    sent |= bit(HashMixer.mix(0, kind.hashCode())) | bit(HashMixer.mix(1, kind.hashCode()));
  }

  /// Forgets the messages that were sent before the first step.
  void clear() {
    sent = 0;
  }

  /// Records a step that has just been taken.
  void add(EnabledStep step) {
    int node = step.node().index;
    if (node >= lastSent.length) {
      lastSent = Arrays.copyOf(lastSent, node + 1);
    }
    if (!(step.event() instanceof SimulatedStep.NetworkFault)) {
      long cause = HashMixer.mix(step.verb().hashCode(), step.label().hashCode());
      reaction =
          HashMixer.mix(HashMixer.mix(lastSent[node], cause), sent) + step.node().backlogHash();
      if (sent != 0 || !step.node().isUp()) {
        lastSent[node] = sent;
      }
    }
    sent = 0;
  }

  /// Returns a hash of the kinds of message that the nodes have last sent.
  long outline() {
    long hash = 0;
    for (long kinds : lastSent) {
      hash += kinds == 0 ? 0 : HashMixer.mix(kinds, 0);
    }
    return hash;
  }

  /// Returns a hash of the last reaction, and of the kinds of message that its node sent before.
  long detail() {
    return reaction;
  }
}
