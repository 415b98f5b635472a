package tern.engine.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.engine.report.ValueFormat;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.History;

/// The history of an actor system as a value. Linearizability depends only on which operations had
/// completed when another was invoked. So the history is a sequence of rounds, each a run of
/// invocations followed by a run of completions, and the order within a run is not recorded.
public record HistoryValue(List<Round> rounds) {
  public static final HistoryValue EMPTY = new HistoryValue(List.of());

  /// One round. An actor has several invocations in it only if it has abandoned all but the last.
  public record Round(Map<Address, List<Object>> invoked, Map<Address, Object> completed) {
    private Round with(Entry entry) {
      if (!entry.invokes) {
        return new Round(invoked, Copy.with(completed, entry.actor, entry.value));
      }
      var operations = Copy.with(invoked.getOrDefault(entry.actor, List.of()), entry.value);
      return new Round(Copy.with(invoked, entry.actor, operations), completed);
    }
  }

  /// A note from an actor to the node that holds the history.
  public sealed interface Note {}

  /// The end of an operation that has had no effect.
  public record Failed(Address actor) implements Note {
    @Override
    public String toString() {
      return "its operation fails";
    }
  }

  /// An invocation or a completion.
  ///
  /// @param value the operation that is invoked, or the result with which it completes
  public record Entry(Address actor, boolean invokes, Object value) implements Note {
    public static Entry invocation(Address actor, Object operation) {
      return new Entry(actor, /* invokes= */ true, operation);
    }

    public static Entry completion(Address actor, Object result) {
      return new Entry(actor, /* invokes= */ false, result);
    }

    @Override
    public String toString() {
      return (invokes ? "invokes " : "completes its operation with ") + ValueFormat.text(value);
    }
  }

  public HistoryValue with(Note note) {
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
    if (rounds.isEmpty() || (entry.invokes && !rounds.getLast().completed.isEmpty())) {
      return new HistoryValue(Copy.with(rounds, new Round(Map.of(), Map.of()).with(entry)));
    }
    var earlier = rounds.subList(0, rounds.size() - 1);
    return new HistoryValue(Copy.with(earlier, rounds.getLast().with(entry)));
  }

  private List<Entry> entries() {
    var entries = new ArrayList<Entry>();
    for (var round : rounds) {
      new TreeMap<>(round.invoked)
          .forEach((actor, all) -> all.forEach(it -> entries.add(Entry.invocation(actor, it))));
      new TreeMap<>(round.completed)
          .forEach((actor, it) -> entries.add(Entry.completion(actor, it)));
    }
    return entries;
  }

  public History<Object, Object> toHistory() {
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
