package tern.harness;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.checker.engine.Internal;

/// The history of an actor system as a value. Linearizability depends only on which operations had
/// completed when another was invoked. So the history is a sequence of rounds, each a run of
/// invocations followed by a run of completions, and the order within a run is not recorded.
@Internal
public record HistoryValue(List<Round> rounds) {
  static final HistoryValue EMPTY = new HistoryValue(List.of());

  /// One round. An actor has several invocations in it only if it has abandoned all but the last.
  public record Round(Map<Address, List<Object>> invoked, Map<Address, Object> completed) {}

  /// An invocation or a completion, which an actor tells the node that holds the history.
  record Entry(Address actor, boolean invokes, Object value) {
    @Override
    public String toString() {
      return (invokes ? "invokes " : "completes its operation with ") + ValueFormat.text(value);
    }
  }

  HistoryValue with(Entry entry) {
    boolean opens = rounds.isEmpty() || (entry.invokes && !rounds.getLast().completed.isEmpty());
    var earlier = opens ? rounds : rounds.subList(0, rounds.size() - 1);
    var invoked = opens ? Map.<Address, List<Object>>of() : rounds.getLast().invoked;
    var completed = opens ? Map.<Address, Object>of() : rounds.getLast().completed;
    if (entry.invokes) {
      var operations = Copy.with(invoked.getOrDefault(entry.actor, List.of()), entry.value);
      invoked = Copy.with(invoked, entry.actor, operations);
    } else {
      completed = Copy.with(completed, entry.actor, entry.value);
    }
    return new HistoryValue(Copy.with(earlier, new Round(invoked, completed)));
  }

  History<Object, Object> history() {
    var history = new History<Object, Object>();
    for (var round : rounds) {
      for (var invoked : new TreeMap<>(round.invoked).entrySet()) {
        for (var operation : invoked.getValue()) {
          history.abandon(invoked.getKey());
          history.invoke(invoked.getKey(), operation);
        }
      }
      new TreeMap<>(round.completed).forEach(history::complete);
    }
    return history;
  }
}
