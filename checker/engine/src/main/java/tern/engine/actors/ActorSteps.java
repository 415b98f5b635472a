package tern.engine.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.checker.engine.Effect;
import tern.checker.engine.Move;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Copy;
import tern.harness.Envelope;
import tern.harness.World;

/// Takes single steps of an [ActorSystem] with an unordered network, for the tests of the
/// assignments. This is much faster than a `Stage`, since it checks no property, ignores the
/// budgets, and keeps the messages of each receiver in the order of sending.
public final class ActorSteps {
  private ActorSteps() {}

  /// Returns the state after an event, or nothing if the event is not enabled. An exception of a
  /// handler goes to the caller.
  public static <M> Optional<World<M>> after(
      ActorSystem<M> system, World<M> before, ActorEvent event) {
    var world = ActorWorld.of(before);
    int node = event.actor().node();
    var value = world.nodes.get(node);
    var mail = messageOf(event).flatMap(it -> find(world, it));
    var moves =
        mail.map(it -> system.receive(node, value, it, /* place= */ 1))
            .orElseGet(() -> system.moves(node, value));
    return moves.stream()
        .filter(move -> move.event().equals(event))
        .findFirst()
        .map(move -> apply(system, world, move, mail));
  }

  private static Optional<Envelope<?>> messageOf(ActorEvent event) {
    return switch (event) {
      case ActorEvent.Receive it ->
          Optional.of(new Envelope<>(it.from(), it.actor(), it.message()));
      case ActorEvent.Lose it -> Optional.of(new Envelope<>(it.from(), it.actor(), it.message()));
      case ActorEvent.Duplicate it ->
          Optional.of(new Envelope<>(it.from(), it.actor(), it.message()));
      default -> Optional.empty();
    };
  }

  private static <M> Optional<Envelope<M>> find(ActorWorld<M> world, Envelope<?> message) {
    return world.links.get(message.to().node()).stream().filter(message::equals).findFirst();
  }

  private static <M> World<M> apply(
      ActorSystem<M> system,
      ActorWorld<M> world,
      Move<ActorState, Envelope<M>, ActorEvent> move,
      Optional<Envelope<M>> mail) {
    int node = move.event().actor().node();
    var nodes = new ArrayList<>(world.nodes);
    var links = new ArrayList<>(world.links);
    nodes.set(node, move.next());
    mail.ifPresent(it -> links.set(node, inboxAfter(move.event(), links.get(node), it)));
    for (var effect : move.effects()) {
      if (effect instanceof Effect.Send<Envelope<M>>(int link, var message)) {
        links.set(link, Copy.with(links.get(link), message));
      } else if (effect instanceof Effect.Tell<Envelope<M>>(int other, Object note)) {
        nodes.set(other, system.told(other, nodes.get(other), note));
      }
    }
    return system.state(nodes, links, world.unspent);
  }

  private static <T> List<T> inboxAfter(ActorEvent event, List<T> inbox, T message) {
    if (event instanceof ActorEvent.Duplicate) {
      return Copy.with(inbox, message);
    }
    var rest = new ArrayList<>(inbox);
    rest.remove(message);
    return rest;
  }
}
