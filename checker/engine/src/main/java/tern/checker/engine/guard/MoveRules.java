package tern.checker.engine.guard;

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
/// @param foreignSends whether a node may send in the name of another
record MoveRules<M>(String name, int nodes, List<Link> links, int budgets, boolean foreignSends) {
  /// A message that a move receives, with its channel.
  record Received(int link, Object message) {}

  /// Creates the exception for a mistake in a given step or initial state.
  private interface Mistakes {
    InvalidProtocolException of(String what, String remedy);
  }

  /// Tests a move of `node`.
  void check(int node, Move<?, M, ?> move, @Nullable Received received) {
    if (move.event() == null) {
      throw mistake("has a step whose event is null", "");
    }
    if (move.next() == null) {
      throw mistake(move, "has null as its next state", "");
    }
    if (move.cost() != Move.FREE && !isIndex(move.cost(), budgets)) {
      throw mistake(
          move,
          "costs budget " + move.cost() + outside(budgets, "purse()"),
          "a move that uses no budget costs Move.FREE");
    }
    Mistakes mistakes = (what, remedy) -> mistake(move, what, remedy);
    int fates = 0;
    for (var effect : move.effects()) {
      check(effect, mistakes);
      if (effect instanceof Effect.Send<M>(int link, M message)
          && !foreignSends
          && !new Received(link, message).equals(received)) {
        requireSender(node, link, links.get(link).sender(message), mistakes);
      }
      fates += effect instanceof Effect.Lose || effect instanceof Effect.Duplicate ? 1 : 0;
    }
    if (fates > (received == null ? 0 : 1)) {
      throw mistakes.of(
          "loses or duplicates a message that it does not receive",
          "use one Effect.Lose or Effect.Duplicate in a move from receive()");
    }
  }

  /// Tests a message of an initial state.
  void checkInitial(Effect.Send<M> sent) {
    check(sent, (what, remedy) -> mistake("initially " + what, remedy));
  }

  void check(Link link) {
    if (!link.isInbox()) {
      check(this::mistake, "has a link from node", link.from(), nodes, "nodes()");
    }
    check(this::mistake, "has a link to node", link.to(), nodes, "nodes()");
  }

  private void requireSender(int node, int link, int sender, Mistakes mistakes) {
    if (sender != node) {
      throw links.get(link).isInbox()
          ? mistakes.of(
              "of node %s sends a message whose sender() is %s".formatted(node, sender), "")
          : mistakes.of(
              "of node %s sends on link %s, which begins at node %s".formatted(node, link, sender),
              "send on a link that begins at the node");
    }
  }

  private void check(Effect<M> effect, Mistakes mistakes) {
    switch (effect) {
      case Effect.Send<M>(int link, M message) -> {
        check(mistakes, "sends on link", link, links.size(), "links()");
        if (message == null) {
          throw mistakes.of("sends null", "");
        }
        if (links.get(link).isInbox() && !(message instanceof Mail)) {
          throw mistakes.of(
              "sends %s to the inbox %s".formatted(message, link),
              "a message in an inbox must implement Mail");
        }
        check(mistakes, "sends from node", links.get(link).sender(message), nodes, "nodes()");
      }
      case Effect.Empty<M>(int link) ->
          check(mistakes, "empties link", link, links.size(), "links()");
      case Effect.Tell<M>(int other, Object note) -> {
        check(mistakes, "tells node", other, nodes, "nodes()");
        if (note == null) {
          throw mistakes.of("tells null", "");
        }
      }
      case Effect.Disconnect<M>(int link, int sender) -> {
        check(mistakes, "disconnects link", link, links.size(), "links()");
        check(mistakes, "disconnects node", sender, nodes, "nodes()");
      }
      case Effect.Lose<M>() -> {}
      case Effect.Duplicate<M>() -> {}
    }
  }

  private static void check(Mistakes mistakes, String what, int index, int size, String list) {
    if (!isIndex(index, size)) {
      throw mistakes.of(what + " " + index + outside(size, list), "");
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

  private InvalidProtocolException mistake(Move<?, M, ?> move, String what, String remedy) {
    return new InvalidProtocolException(
        "in %s, the step %s %s".formatted(name, move.event(), what), remedy);
  }

  private InvalidProtocolException mistake(String what, String remedy) {
    return new InvalidProtocolException(name + " " + what, remedy);
  }
}
