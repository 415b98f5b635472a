package tern.harness;

import java.util.Arrays;
import tern.checker.engine.Subject;

/// Measures the coverage of a [Simulator] by the order of events at each node, after the timelines
/// of Mallory (Meng et al., 2023). A node's *reaction* is the kind of a step together with the
/// kinds of message that the step sends. Node names play no part, so that nodes which only swap
/// roles give nothing new.
final class Timelines {
  /// For each node, the kinds of message that it sent in its last step that sent any; 0 after a
  /// crash.
  private long[] said = new long[0];

  /// The kinds of message that the current step has sent, as a Bloom filter.
  private long sent;

  private long reaction;

  void sent(String kind) {
    sent |= 1L << Subject.mix(0, kind.hashCode()) | 1L << Subject.mix(1, kind.hashCode());
  }

  /// Forgets the messages that were sent before the first step.
  void clear() {
    sent = 0;
  }

  /// Records a step that has just been taken.
  void add(EnabledStep step) {
    int node = step.node().index;
    if (node >= said.length) {
      said = Arrays.copyOf(said, node + 1);
    }
    if (!(step.event() instanceof SimulatedStep.NetworkFault)) {
      long cause = Subject.mix(step.verb().hashCode(), step.label().hashCode());
      reaction = Subject.mix(Subject.mix(said[node], cause), sent);
      said[node] = sent != 0 || !step.node().isUp() ? sent : said[node];
    }
    sent = 0;
  }

  /// Returns a hash of the kinds of message that the nodes have last sent.
  long outline() {
    long hash = 0;
    for (long kinds : said) {
      hash += kinds == 0 ? 0 : Subject.mix(kinds, 0);
    }
    return hash;
  }

  /// Returns a hash of the last reaction, and of the kinds of message that its node sent before.
  long detail() {
    return reaction;
  }
}
