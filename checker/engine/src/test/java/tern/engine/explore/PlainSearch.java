package tern.engine.explore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// A naive breadth-first search, which serves as the reference for the [Explorer].
public final class PlainSearch<S, N, M, E> {
  private final NodeSystem<S, N, M, E> system;
  private final int most;

  /// Maps each state, in order of discovery, to its parent. An initial state maps to itself.
  public final Map<S, S> parents = new LinkedHashMap<>();

  public final Map<String, Long> actions = new TreeMap<>();
  public final TreeSet<String> failures = new TreeSet<>();
  public long transitions;

  private record Vector<N, M>(List<N> nodes, List<List<M>> links, List<Integer> budget) {}

  private final ArrayDeque<Vector<N, M>> queue = new ArrayDeque<>();

  /// @param most the search stops once it has found more states than this
  public PlainSearch(NodeSystem<S, N, M, E> system, int most) {
    this.system = system;
    this.most = most;
    for (int start = 0; start < system.starts().size(); start++) {
      var links = Collections.nCopies(system.links().size(), List.<M>of());
      for (var sent : system.inFlightAtStart(start)) {
        links = added(links, sent.link(), sent.message(), false);
      }
      var initial = new Vector<>(system.starts().get(start), links, system.purse());
      found(initial, whole(initial));
    }
    while (!queue.isEmpty() && isWithin()) {
      expand(queue.remove());
    }
  }

  public boolean isWithin() {
    return parents.size() <= most;
  }

  private S whole(Vector<N, M> state) {
    return system.state(state.nodes, state.links, state.budget);
  }

  private void found(Vector<N, M> state, S parent) {
    if (parents.putIfAbsent(whole(state), parent) == null) {
      queue.add(state);
    }
  }

  private void expand(Vector<N, M> state) {
    var failed = state.nodes.stream().flatMap(value -> system.failure(value).stream()).findFirst();
    failed.ifPresent(failures::add);
    if (failed.isPresent()) {
      return;
    }
    for (int node = 0; node < state.nodes.size(); node++) {
      var moves = system.moves(node, state.nodes.get(node));
      takeAll(state, node, moves, true, null);
      for (int link = 0; link < system.links().size(); link++) {
        if (system.links().get(link).to() == node) {
          receive(state, node, link);
        }
      }
      takeAll(state, node, moves, false, null);
    }
  }

  private void receive(Vector<N, M> state, int node, int link) {
    var content = state.links.get(link);
    var channel = system.links().get(link);
    var seen = new HashSet<Object>();
    for (int index = 0; index < content.size(); index++) {
      var message = content.get(index);
      if (channel.skips()
          || seen.add(channel.kind() == Link.Kind.FIFO ? channel.sender(message) : message)) {
        var rest = new ArrayList<>(content);
        if (channel.kind() != Link.Kind.SET) {
          rest.subList(channel.skips() ? 0 : index, index + 1).clear();
        }
        int place = channel.skips() ? index + 1 : 1;
        var moves = system.receive(link, state.nodes.get(node), message, place);
        var taken = new Taken<>(link, message, with(state.links, link, List.copyOf(rest)));
        takeAll(state, node, moves, true, taken);
        takeAll(state, node, moves, false, taken);
      }
    }
  }

  /// A message that a step receives, and the contents of all channels after its delivery.
  private record Taken<M>(int link, M message, List<List<M>> rest) {}

  /// Adds a message to a channel. Bags and sets are sorted by the text of their messages.
  private List<List<M>> added(List<List<M>> links, int link, M message, boolean first) {
    var channel = system.links().get(link);
    var longer = new ArrayList<>(links.get(link));
    longer.add(first ? 0 : longer.size(), message);
    longer.sort(
        Comparator.<M>comparingInt(channel::sender)
            .thenComparing(it -> channel.kind() == Link.Kind.FIFO ? "" : String.valueOf(it)));
    var all = longer.stream();
    return with(links, link, (channel.kind() == Link.Kind.SET ? all.distinct() : all).toList());
  }

  private List<List<M>> without(List<List<M>> links, int link, Predicate<M> gone) {
    return with(links, link, links.get(link).stream().filter(gone.negate()).toList());
  }

  private void takeAll(
      Vector<N, M> state,
      int node,
      List<Move<N, M, E>> moves,
      boolean fair,
      @Nullable Taken<M> taken) {
    for (var move : moves) {
      if (move.owed() == fair && (move.cost() == Move.FREE || state.budget.get(move.cost()) > 0)) {
        transitions++;
        actions.merge(system.action(move.event()), 1L, Long::sum);
        found(take(state, node, move, taken), whole(state));
      }
    }
  }

  private Vector<N, M> take(
      Vector<N, M> state, int node, Move<N, M, E> move, @Nullable Taken<M> taken) {
    var nodes = with(state.nodes, node, move.next());
    var links = taken == null ? state.links : taken.rest;
    for (var effect : move.effects()) {
      switch (effect) {
        case Effect.Send<M>(int link, M message) -> links = added(links, link, message, false);
        case Effect.Lose<M>() -> {
          var lost = Objects.requireNonNull(taken);
          boolean stays = system.links().get(lost.link).kind() == Link.Kind.SET;
          links = without(links, lost.link, it -> stays && lost.message.equals(it));
        }
        case Effect.Duplicate<M>() -> {
          var it = Objects.requireNonNull(taken);
          links = added(added(links, it.link, it.message, true), it.link, it.message, true);
        }
        case Effect.Disconnect<M>(int link, int sender) ->
            links = without(links, link, it -> system.links().get(link).sender(it) == sender);
        case Effect.Empty<M>(int link) -> links = with(links, link, List.of());
        case Effect.Tell<M>(int other, Object note) ->
            nodes = with(nodes, other, system.told(other, nodes.get(other), note));
      }
    }
    var budget =
        move.cost() == Move.FREE
            ? state.budget
            : with(state.budget, move.cost(), state.budget.get(move.cost()) - 1);
    return new Vector<>(nodes, links, budget);
  }

  private static <T> List<T> with(List<T> list, int place, T value) {
    var copy = new ArrayList<>(list);
    copy.set(place, value);
    return List.copyOf(copy);
  }
}
