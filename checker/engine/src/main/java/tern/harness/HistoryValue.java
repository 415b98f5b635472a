package tern.harness;

import java.util.ArrayList;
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

  /// A note from an actor to the node that holds the history.
  sealed interface Note {}

  /// The end of an operation that has had no effect.
  record Failed(Address actor) implements Note {
    @Override
    public String toString() {
      return "its operation fails";
    }
  }

  /// An invocation or a completion.
  record Entry(Address actor, boolean invokes, Object value) implements Note {
    @Override
    public String toString() {
      return (invokes ? "invokes " : "completes its operation with ") + ValueFormat.text(value);
    }
  }

  HistoryValue with(Note note) {
    return switch (note) {
      case Entry entry -> add(entry);
      case Failed(var actor) -> withoutLastOf(actor);
    };
  }

  /// Returns the history as it would be had an actor never invoked its pending operation.
  private HistoryValue withoutLastOf(Address actor) {
    var entries = entries();
    var own = entries.stream().filter(it -> it.actor.equals(actor)).toList();
    entries.remove(entries.lastIndexOf(own.getLast()));
    var history = EMPTY;
    for (var entry : entries) {
      history = history.add(entry);
    }
    return history;
  }

  private HistoryValue add(Entry entry) {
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

  private List<Entry> entries() {
    var entries = new ArrayList<Entry>();
    for (var round : rounds) {
      new TreeMap<>(round.invoked)
          .forEach((actor, all) -> all.forEach(it -> entries.add(new Entry(actor, true, it))));
      new TreeMap<>(round.completed)
          .forEach((actor, it) -> entries.add(new Entry(actor, false, it)));
    }
    return entries;
  }

  History<Object, Object> history() {
    var history = new History<Object, Object>();
    for (var it : entries()) {
      if (it.invokes) {
        history.abandon(it.actor);
        history.invoke(it.actor, it.value);
      } else {
        history.complete(it.actor, it.value);
      }
    }
    return history;
  }
}
