package tern.engine.trace;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.reflect.Details;
import tern.engine.report.Happening;
import tern.engine.system.Channels;
import tern.engine.system.PropertyGuard;
import tern.engine.trace.Snapshot.Sent;

/// Lists and applies the transitions of a protocol on [Snapshot]s. It is far slower than the
/// explorer, but keeps the details that a diagram needs.
public final class Interpreter<S, N, M, E> {
  private final NodeSystem<S, N, M, E> system;
  private final Channels<Sent<M>> channels = new Channels<>(Sent::message);

  /// The protocol's moves by the arguments of its calls, or null if they are not cached.
  private final @Nullable Map<Object, List<Move<N, M, E>>> cache;

  /// A message that its receiver may take next.
  ///
  /// @param index the message's index in the channel `link`
  public record Delivery<M>(int link, int index, Sent<M> sent) {}

  /// A move of one node, with the message that it takes, if any.
  public record Transition<N, M, E>(int node, @Nullable Delivery<M> delivery, Move<N, M, E> move) {}

  /// The result of a transition.
  ///
  /// @param effects the effects of the move, in order
  public record Outcome<N, M>(Snapshot<N, M> next, List<AppliedEffect<N, M>> effects) {}

  /// An effect of a move, with the states just before and just after it.
  record AppliedEffect<N, M>(Effect<M> effect, Snapshot<N, M> before, Snapshot<N, M> after) {}

  private Interpreter(
      NodeSystem<S, N, M, E> system, @Nullable Map<Object, List<Move<N, M, E>>> cache) {
    this.system = system;
    this.cache = cache;
  }

  /// Creates an interpreter that calls a guarded protocol for every move.
  public static <S, N, M, E> Interpreter<S, N, M, E> of(NodeSystem<S, N, M, E> system) {
    return new Interpreter<>(system, null);
  }

  /// Creates an interpreter that keeps the moves of a guarded protocol in `cache`.
  public static <S, N, M, E> Interpreter<S, N, M, E> caching(
      NodeSystem<S, N, M, E> system, Map<Object, List<Move<N, M, E>>> cache) {
    return new Interpreter<>(system, cache);
  }

  NodeSystem<S, N, M, E> system() {
    return system;
  }

  public boolean isWithinBound(Snapshot<N, M> at) {
    var bounds = Bounded.of(system);
    return bounds.isEmpty() || !PropertyGuard.excludes(bounds, at.state(system));
  }

  /// Whether a state is within the bounds and has no fatal failure, so that it may have steps.
  public boolean mayContinue(Snapshot<N, M> at, OnThrow onThrow) {
    return onThrow.result(() -> isWithinBound(at) && !hasFailure(at)).orElse(false);
  }

  private boolean hasFailure(Snapshot<N, M> at) {
    return at.nodes().stream().anyMatch(node -> system.failure(node).isPresent());
  }

  /// Returns the enabled transitions: first the nodes' own moves, then the deliveries.
  public List<Transition<N, M, E>> enabled(Snapshot<N, M> at, OnThrow onThrow) {
    if (!mayContinue(at, onThrow)) {
      return List.of();
    }
    var transitions = new ArrayList<Transition<N, M, E>>();
    for (int node = 0; node < at.nodes().size(); node++) {
      int mover = node;
      for (var move : onThrow.results(() -> ownMoves(at, mover))) {
        transitions.add(new Transition<>(node, null, move));
      }
    }
    for (var delivery : deliveries(at)) {
      for (var move : onThrow.results(() -> receivingMoves(at, delivery))) {
        transitions.add(new Transition<>(receiver(delivery), delivery, move));
      }
    }
    return transitions.stream().filter(it -> isWithinBudget(at, it.move())).toList();
  }

  private static boolean isWithinBudget(Snapshot<?, ?> at, Move<?, ?, ?> move) {
    return move.cost() == Move.FREE || at.budgets().get(move.cost()) > 0;
  }

  /// Returns the messages that the channels offer to their receivers.
  List<Delivery<M>> deliveries(Snapshot<N, M> at) {
    var deliveries = new ArrayList<Delivery<M>>();
    for (int link = 0; link < at.links().size(); link++) {
      var messages = at.links().get(link);
      for (int index : channels.offered(system.links().get(link), messages)) {
        deliveries.add(new Delivery<>(link, index, messages.get(index)));
      }
    }
    return deliveries;
  }

  int receiver(Delivery<M> delivery) {
    return system.links().get(delivery.link()).to();
  }

  /// Returns the moves of a node that take no message, whatever is left of the budgets.
  List<Move<N, M, E>> ownMoves(Snapshot<N, M> at, int node) {
    var value = at.nodes().get(node);
    return cached(List.of(node, value), () -> system.moves(node, value));
  }

  /// Returns the moves that take a message, whatever is left of the budgets.
  List<Move<N, M, E>> receivingMoves(Snapshot<N, M> at, Delivery<M> delivery) {
    int link = delivery.link();
    var value = at.nodes().get(receiver(delivery));
    var message = delivery.sent().message();
    int place = Channels.place(system.links().get(link), delivery.index());
    return cached(
        List.of(link, value, message, place), () -> system.receive(link, value, message, place));
  }

  private List<Move<N, M, E>> cached(List<?> arguments, Supplier<List<Move<N, M, E>>> call) {
    return cache == null
        ? call.get()
        : cache.computeIfAbsent(Details.key(arguments), _ -> call.get());
  }

  /// Returns the steps from a state. An exception from the protocol goes to the caller.
  public List<Step<S, E>> steps(Snapshot<N, M> from) {
    return enabled(from, OnThrow.PROPAGATE).stream()
        .map(it -> new Step<>(it.move().event(), next(from, it).state(system)))
        .toList();
  }

  /// Returns the state after a transition that is not part of a trace, and so has no number.
  Snapshot<N, M> next(Snapshot<N, M> from, Transition<N, M, E> transition) {
    return apply(from, transition, Happening.AT_START).next();
  }

  /// Applies a transition as the step with the given number.
  public Outcome<N, M> apply(Snapshot<N, M> from, Transition<N, M, E> transition, int number) {
    var move = transition.move();
    var delivery = transition.delivery();
    var at = from;
    if (delivery != null) {
      at =
          change(at, delivery.link(), (link, all) -> channels.deliver(link, all, delivery.index()));
    }
    at = at.withNode(transition.node(), move.next());
    if (move.cost() != Move.FREE) {
      at = at.spending(move.cost());
    }
    var effects = new ArrayList<AppliedEffect<N, M>>();
    for (var effect : move.effects()) {
      var after = applyEffect(at, effect, delivery, number);
      effects.add(new AppliedEffect<>(effect, at, after));
      at = after;
    }
    return new Outcome<>(at, effects);
  }

  private Snapshot<N, M> applyEffect(
      Snapshot<N, M> at, Effect<M> effect, @Nullable Delivery<M> delivery, int number) {
    return switch (effect) {
      case Effect.Send<M>(int on, M message) ->
          change(at, on, (link, all) -> channels.send(link, all, new Sent<>(message, number)));
      case Effect.Empty<M>(int on) -> at.withLink(on, List.of());
      case Effect.Disconnect<M>(int on, int sender) ->
          change(at, on, (link, all) -> channels.disconnect(link, all, sender));
      case Effect.Tell<M>(int node, Object note) ->
          at.withNode(node, system.told(node, at.nodes().get(node), note));
      case Effect.Lose<M>() -> {
        var taken = requireNonNull(delivery);
        yield change(at, taken.link(), (link, all) -> channels.lose(link, all, taken.sent()));
      }
      case Effect.Duplicate<M>() -> {
        var taken = requireNonNull(delivery);
        yield change(at, taken.link(), (link, all) -> channels.duplicate(link, all, taken.sent()));
      }
    };
  }

  /// Returns a state in which the messages of one channel are changed.
  private Snapshot<N, M> change(
      Snapshot<N, M> at, int link, BiFunction<Link, List<Sent<M>>, List<Sent<M>>> change) {
    return at.withLink(link, change.apply(system.links().get(link), at.links().get(link)));
  }
}
