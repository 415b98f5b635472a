package tern.ceph.model.invariants;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import tern.ceph.codec.StateMask;
import tern.checker.value.Value;
import tern.checker.value.ValueSizes;
import tern.engine.moves.Interner;
import tern.kernel.cluster.Cluster;

/// TLC's answers about one invariant, for states as they look through one mask. Thread-safe.
final class AnswerCache {
  private final StateMask mask;
  private final Interner<Value> states = new Interner<>();
  private final Map<Integer, Value> answers = new ConcurrentHashMap<>();
  private final LongAdder bytes = new LongAdder();

  AnswerCache(StateMask mask) {
    this.mask = mask;
  }

  StateMask mask() {
    return mask;
  }

  /// Returns the id of a masked state.
  int id(Cluster cluster) {
    var state = mask.encode(cluster);
    int id = states.find(state);
    if (id != Interner.ABSENT) {
      return id;
    }
    bytes.add(ValueSizes.unshared(state, /* before= */ null));
    return states.intern(state);
  }

  /// Returns the answer for a state, and asks `tlc` about the masked state if there is none yet.
  Value answer(Cluster cluster, UnaryOperator<Value> tlc) {
    int id = id(cluster);
    var answer = answers.get(id);
    if (answer == null) {
      answer = tlc.apply(states.value(id));
      answers.put(id, answer);
    }
    return answer;
  }

  int answers() {
    return answers.size();
  }

  /// Returns the size of the masked states.
  long bytes() {
    return bytes.sum();
  }
}
