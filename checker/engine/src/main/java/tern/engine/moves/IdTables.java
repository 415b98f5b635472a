package tern.engine.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Link;
import tern.checker.engine.NodeSystem;
import tern.engine.store.Footprint;
import tern.engine.system.Guard;
import tern.engine.system.MergedValues;

/// Gives integer ids to the values of a [TransitionCache], and translates between the id and the
/// value in each place of a state vector. Thread-safe.
public final class IdTables<N, M, E> {
  /// The values of each node.
  public final List<Interner<N>> values = new ArrayList<>();

  public final Interner<M> messages;
  final Interner<Object> notes;
  public final Interner<E> events;
  public final LinkContents contents;
  public final BudgetTable budgets = new BudgetTable();
  private final int linkCount;

  /// Creates empty tables.
  ///
  /// @param merged the record of a user's equal but distinguishable values that share an id, or
  ///   null to give such values different ids
  /// @param standIns messages that stand for all equal ones, even if values are otherwise kept
  ///   apart
  IdTables(
      NodeSystem<?, N, M, E> system,
      int nodes,
      List<Link> links,
      @Nullable MergedValues merged,
      List<M> standIns) {
    if (Guard.runsUserCode(system)) {
      messages =
          Interner.ofUser(
              "a message", "a message", standIns.isEmpty() ? merged : new MergedValues());
      standIns.forEach(messages::intern);
      notes = Interner.ofUser("a note", "a note", merged);
      events = Interner.watching("an event");
      for (int node = 0; node < nodes; node++) {
        var name = "the state of " + system.name(node);
        values.add(Interner.ofUser("a state", name, merged));
      }
    } else {
      messages = new Interner<>();
      notes = new Interner<>();
      events = new Interner<>();
      for (int node = 0; node < nodes; node++) {
        values.add(merged == null ? Interner.hashingOnce() : new Interner<>());
      }
    }
    contents = new LinkContents(links, messages::value);
    linkCount = links.size();
  }

  public int budgetPlace() {
    return values.size() + linkCount;
  }

  public List<M> messagesIn(int content) {
    return contents.value(content).stream().map(messages::value).toList();
  }

  /// Decodes the id in a place to a node value, a list of messages or the budget.
  public Object valueAt(int place, int id) {
    if (place < values.size()) {
      return values.get(place).value(id);
    }
    return place == budgetPlace() ? budgets.value(id) : messagesIn(id);
  }

  /// Returns the id of `value` in a place, or [Interner#ABSENT] if it has none.
  public int find(int place, Object value) {
    if (place < values.size()) {
      return values.get(place).find(value);
    }
    return place == budgetPlace() ? budgets.find(value) : findContent((List<?>) value);
  }

  private int findContent(List<?> sent) {
    return contents.find(sent.stream().map(Objects::requireNonNull).map(messages::find).toList());
  }

  /// Like [#find], but assigns an id to a value that has none.
  @SuppressWarnings("unchecked")
  public // the caller passes the kind of value that `valueAt` returns
  int intern(int place, Object value) {
    if (place < values.size()) {
      return values.get(place).intern((N) value);
    }
    return place == budgetPlace()
        ? budgets.intern((List<Integer>) value)
        : contents.intern(((List<M>) value).stream().map(messages::intern).toList());
  }

  /// Returns the heap usage of these tables, with that of [TransitionCache#nodeValues].
  public List<Footprint> footprints(List<? extends Interner<?>> nodeValues) {
    long count = nodeValues.stream().mapToLong(Interner::size).sum();
    return List.of(
        new Footprint("node values", count, nodeValues.stream().mapToLong(Interner::bytes).sum()),
        new Footprint("messages", messages.size(), messages.bytes()),
        new Footprint("contents of links", contents.size(), contents.bytes()),
        new Footprint("events", events.size(), events.bytes()));
  }
}
