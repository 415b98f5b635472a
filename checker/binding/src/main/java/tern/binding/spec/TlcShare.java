package tern.binding.spec;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import tern.tla.eval.value.Undefined;

/// Counts the answers that Tern's evaluator has left to TLC. Each kind of question is counted on
/// its own, and the figures are those of the kind in which TLC has the largest share. Thread-safe.
public final class TlcShare {
  final Count steps = new Count();
  final Count predicates = new Count();
  final Count properties = new Count();
  final Count values = new Count();

  /// The answers to one kind of question.
  static final class Count {
    private final LongAdder own = new LongAdder();
    private final Map<String, LongAdder> byReason = new ConcurrentHashMap<>();

    /// Counts an answer of the evaluator.
    void addOwn() {
      own.increment();
    }

    /// Counts an answer of TLC.
    void add(Undefined cause) {
      var reason = String.valueOf(cause.getMessage());
      byReason.computeIfAbsent(reason, _ -> new LongAdder()).increment();
    }

    private long byTlc() {
      return byReason.values().stream().mapToLong(LongAdder::sum).sum();
    }

    private long all() {
      return own.sum() + byTlc();
    }
  }

  private Count largest() {
    return List.of(steps, predicates, properties, values).stream()
        .max(Comparator.comparingDouble(it -> (double) it.byTlc() / Math.max(1, it.all())))
        .orElseThrow();
  }

  public long answers() {
    return largest().all();
  }

  public long byTlc() {
    return largest().byTlc();
  }

  /// Whether TLC has given most of the answers.
  public boolean isMost() {
    return 2 * byTlc() > answers();
  }

  /// Returns the commonest reason for an answer of TLC as a noun phrase, if it has given one.
  public Optional<String> reason() {
    return largest().byReason.entrySet().stream()
        .max(
            Comparator.comparingLong((Map.Entry<String, LongAdder> it) -> it.getValue().sum())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey);
  }
}
