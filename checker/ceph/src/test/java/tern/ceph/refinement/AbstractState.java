package tern.ceph.refinement;

import io.vavr.collection.Set;
import io.vavr.collection.Vector;
import java.util.Map;
import java.util.function.Function;
import tern.checker.value.Value;

/// A state of `ManyMigrations`. The kernel has no data, so all versions are 0.
record AbstractState(Vector<AbstractRank> ranks, Set<Mail> msgs) {
  record Mail(String type, int from, int to, int sender, int receiver) {}

  AbstractRank rank(int r) {
    return ranks.get(r);
  }

  Set<Integer> others(int r) {
    return Vector.range(0, ranks.size()).remove(r).toSet();
  }

  AbstractState with(int r, AbstractRank changed) {
    return new AbstractState(ranks.update(r, changed), msgs);
  }

  AbstractState without(Mail m) {
    return new AbstractState(ranks, msgs.remove(m));
  }

  /// TLA+: `Mail`.
  AbstractState sending(int r, int q, String type) {
    var mail = new Mail(type, r, q, rank(r).inc(), rank(r).knows().get(q));
    return mail.receiver > rank(q).inc() ? this : new AbstractState(ranks, msgs.add(mail));
  }

  /// Returns the state as a TLA+ record, in which the ranks are `"r0"`, `"r1"` and so on.
  Value value() {
    return Value.record(
        Map.of(
            "log", each(ranks, it -> Value.of(it.log())),
            "todo", each(ranks, it -> Value.of(it.todo())),
            "phase", each(ranks, it -> Value.of(it.phase())),
            "peer", each(ranks, it -> name(it.peer())),
            "inc", each(ranks, it -> Value.of(it.inc())),
            "knows", each(ranks, it -> each(it.knows(), Value::of)),
            "ready", each(ranks, it -> Value.of(it.ready())),
            "missing", each(ranks, it -> names(it.missing())),
            "unheard", each(ranks, it -> names(it.unheard())),
            "msgs", Value.set(msgs.map(AbstractState::value).toJavaSet())));
  }

  private static Value value(Mail m) {
    return Value.record(
        Map.of(
            "type", Value.of(m.type),
            "from", name(m.from),
            "to", name(m.to),
            "sender", Value.of(m.sender),
            "receiver", Value.of(m.receiver),
            "version", Value.of(0)));
  }

  private static <T> Value each(Vector<T> byRank, Function<T, Value> value) {
    return Value.function(
        byRank.zipWithIndex().toMap(it -> name(it._2), it -> value.apply(it._1)).toJavaMap());
  }

  static Value names(Set<Integer> ranks) {
    return Value.set(ranks.map(AbstractState::name).toJavaSet());
  }

  private static Value name(int r) {
    return Value.of("r" + r);
  }
}
