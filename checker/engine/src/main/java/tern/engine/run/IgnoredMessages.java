package tern.engine.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.engine.actors.ActorDeclarations;
import tern.engine.actors.ActorState;
import tern.engine.actors.ActorWorld;
import tern.engine.actors.HandlerChoices;
import tern.engine.actors.HandlerContext;
import tern.engine.actors.HistoryNode;
import tern.engine.system.CurrentViolations;
import tern.engine.usercode.Watchdog;
import tern.harness.Address;
import tern.harness.Envelope;

/// Counts the messages that their receivers would ignore. A message that waits is not among them,
/// whether for later, for a restart, or behind another one in its queue.
final class IgnoredMessages {
  private final Map<Delivery, Boolean> answers = new HashMap<>();

  private record Delivery(ActorState receiver, Envelope<?> mail) {}

  private IgnoredMessages() {}

  /// Returns the mean number of such messages in some states, which is 0 unless they are worlds.
  static double meanIn(List<?> states) {
    var counter = new IgnoredMessages();
    return states.stream()
        .mapToInt(it -> it instanceof ActorWorld<?> world ? counter.countIn(world) : 0)
        .average()
        .orElse(0);
  }

  private <M> int countIn(ActorWorld<M> world) {
    boolean isOrdered = world.actors().network() == Link.Kind.FIFO;
    var blockedQueues = new HashSet<List<Address>>();
    int count = 0;
    for (var mail : world.messages()) {
      var queue = List.of(mail.from(), mail.to());
      if (!blockedQueues.contains(queue) && isIgnored(world, mail)) {
        count++;
      } else if (isOrdered) {
        blockedQueues.add(queue);
      }
    }
    return count;
  }

  private <M> boolean isIgnored(ActorWorld<M> world, Envelope<M> mail) {
    var receiver = world.node(mail.to());
    if (receiver.status() != ActorState.Status.UP) {
      return receiver.status() == ActorState.Status.CRASHED;
    }
    return answers.computeIfAbsent(
        new Delivery(receiver, mail),
        _ ->
            CurrentViolations.outcome(() -> changesNothing(world.actors(), receiver, mail))
                .equals(true));
  }

  /// Whether the handler takes a message, and does nothing with it.
  private static <M> boolean changesNothing(
      ActorDeclarations<M> actors, ActorState before, Envelope<M> mail) {
    Watchdog.atStart();
    var self = mail.to();
    var actor = actors.roster().behaviour(self);
    var outcomes =
        HandlerContext.outcomes(
            actors,
            self,
            before,
            new HandlerChoices(self),
            me -> actor.receive(before.state(), mail.from(), mail.message(), me));
    boolean isRecorded = !actors.histories().notifying(new HistoryNode.Received(mail)).isEmpty();
    return !outcomes.isEmpty()
        && outcomes.stream().allMatch(it -> it.ignored() || !isRecorded)
        && outcomes.stream()
            .allMatch(
                it -> it.next().equals(before) && it.effects().isEmpty() && it.cost() == Move.FREE);
  }
}
