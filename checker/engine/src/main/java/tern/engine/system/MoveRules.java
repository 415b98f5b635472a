package tern.engine.system;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.Mail;
import tern.checker.engine.Move;

/// The tests by which a [Guard] makes sure that links, moves and effects refer only to nodes,
/// channels and budgets that exist and that they may use.
///
/// @param name the protocol's name in messages
/// @param budgets the number of budget counters
record MoveRules<M>(String name, int nodes, List<Link> links, int budgets, Sending sending) {
  /// The links on which a node may send.
  enum Sending {
    OWN_LINKS,
    /// A node may also send in the name of another.
    ANY_LINK
  }

  /// A message that a move receives, with its channel.
  record Received(int link, Object message) {}

  /// The part of the protocol that is being tested, as the subject of an error message.
  @FunctionalInterface
  private interface Culprit {
    String describe();

    default InvalidProtocolException mistake(String what) {
      return new InvalidProtocolException(describe() + " " + what);
    }

    default InvalidProtocolException mistake(String what, String remedy) {
      return new InvalidProtocolException(describe() + " " + what, remedy);
    }
  }

  /// Tests a move that `node` takes without receiving a message.
  void checkOwnMove(int node, Move<?, M, ?> move) {
    checkMove(node, move, /* received= */ null);
  }

  /// Tests a move that receives a message.
  void checkReceipt(Move<?, M, ?> move, Received received) {
    checkMove(links.get(received.link()).to(), move, received);
  }

  /// Tests a message of an initial state.
  void checkInitial(Effect.Send<M> sent) {
    checkEffect(sent, () -> name + " initially");
  }

  void checkLink(Link link) {
    if (!link.isInbox()) {
      requireNode(link.from(), this::name, "has a link from node");
    }
    requireNode(link.to(), this::name, "has a link to node");
  }

  private void checkMove(int node, Move<?, M, ?> move, @Nullable Received received) {
    if (move.event() == null) {
      throw new InvalidProtocolException(name + " has a step whose event is null");
    }
    Culprit step = () -> "in %s, the step %s".formatted(name, move.event());
    if (move.next() == null) {
      throw step.mistake("has null as its next state");
    }
    if (move.cost() != Move.FREE && !isIndex(move.cost(), budgets)) {
      throw step.mistake(
          "costs budget " + move.cost() + outside(budgets, "purse()"),
          "a move that uses no budget costs Move.FREE");
    }
    int lostOrDuplicated = 0;
    for (var effect : move.effects()) {
      checkEffect(effect, step);
      if (effect instanceof Effect.Send<M>(int link, M message)
          && sending == Sending.OWN_LINKS
          && !new Received(link, message).equals(received)) { // a move may put its message back
        requireSender(node, link, links.get(link).sender(message), step);
      }
      if (effect instanceof Effect.Lose || effect instanceof Effect.Duplicate) {
        lostOrDuplicated++;
      }
    }
    if (lostOrDuplicated > (received == null ? 0 : 1)) {
      throw step.mistake(
          "loses or duplicates a message that it does not receive",
          "use one Effect.Lose or Effect.Duplicate in a move from receive()");
    }
  }

  private void requireSender(int node, int link, int sender, Culprit step) {
    if (sender == node) {
      return;
    }
    if (links.get(link).isInbox()) {
      throw step.mistake("of node %s sends a message whose sender() is %s".formatted(node, sender));
    }
    throw step.mistake(
        "of node %s sends on link %s, which begins at node %s".formatted(node, link, sender),
        "send on a link that begins at the node");
  }

  private void checkEffect(Effect<M> effect, Culprit culprit) {
    switch (effect) {
      case Effect.Send<M>(int link, M message) -> {
        requireLink(link, culprit, "sends on link");
        if (message == null) {
          throw culprit.mistake("sends null");
        }
        if (links.get(link).isInbox() && !(message instanceof Mail)) {
          throw culprit.mistake(
              "sends %s to the inbox %s".formatted(message, link),
              "a message in an inbox must implement Mail");
        }
        requireNode(links.get(link).sender(message), culprit, "sends from node");
      }
      case Effect.Empty<M>(int link) -> requireLink(link, culprit, "empties link");
      case Effect.Tell<M>(int other, Object note) -> {
        requireNode(other, culprit, "tells node");
        if (note == null) {
          throw culprit.mistake("tells null");
        }
      }
      case Effect.Disconnect<M>(int link, int sender) -> {
        requireLink(link, culprit, "disconnects link");
        requireNode(sender, culprit, "disconnects node");
      }
      case Effect.Lose<M>() -> {}
      case Effect.Duplicate<M>() -> {}
    }
  }

  private void requireNode(int node, Culprit culprit, String what) {
    if (!isIndex(node, nodes)) {
      throw culprit.mistake(what + " " + node + outside(nodes, "nodes()"));
    }
  }

  private void requireLink(int link, Culprit culprit, String what) {
    if (!isIndex(link, links.size())) {
      throw culprit.mistake(what + " " + link + outside(links.size(), "links()"));
    }
  }

  private static boolean isIndex(int index, int size) {
    return index >= 0 && index < size;
  }

  private static String outside(int size, String list) {
    return size == 0
        ? ", but " + list + " is empty"
        : ", but the indices of %s are 0 to %s".formatted(list, size - 1);
  }
}
