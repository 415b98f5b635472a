package tern.engine.explore;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// A test system in which a switch flips a lamp by messages. The lamp may break once. Then the
/// messages in flight are lost, the switch is notified, and later messages are never received.
///
/// @param flips the number of times that the switch flips
record Lamp(int flips) implements NodeSystem<String, Lamp.Node, String, String> {
  private static final int SWITCH = 0;
  private static final int LAMP = 1;

  /// The state of a node. `count` is the switch's remaining flips, or the lamp's received flips.
  ///
  /// @param broken whether the node knows that the lamp is broken
  record Node(int count, boolean broken) {}

  @Override
  public List<Node> nodes() {
    return List.of(new Node(flips, false), new Node(0, false));
  }

  @Override
  public List<Link> links() {
    return List.of(new Link(SWITCH, LAMP));
  }

  @Override
  public List<Integer> purse() {
    return List.of(1);
  }

  @Override
  public List<Move<Node, String, String>> moves(int node, Node value) {
    var moves = new ArrayList<Move<Node, String, String>>();
    if (node == SWITCH && value.count > 0) {
      moves.add(
          Move.owed(
              "flip",
              new Node(value.count - 1, value.broken),
              List.of(new Effect.Send<>(0, "flipped"))));
    }
    if (node == LAMP && !value.broken) {
      moves.add(
          new Move<>(
              "break",
              new Node(value.count, true),
              List.of(new Effect.Empty<>(0), new Effect.Tell<>(SWITCH, "broken")),
              0,
              false));
    }
    return moves;
  }

  @Override
  public List<Move<Node, String, String>> receive(int link, Node lamp, String message, int place) {
    return lamp.broken
        ? List.of()
        : List.of(Move.owed("light", new Node(lamp.count + 1, false), List.of()));
  }

  @Override
  public Node told(int node, Node value, Object note) {
    return new Node(value.count, true);
  }

  @Override
  public boolean isQuiet(Node value) {
    return !value.broken;
  }

  @Override
  public boolean isDown(Node value) {
    return value.broken;
  }

  @Override
  public boolean isSettled(Node value) {
    return true;
  }

  @Override
  public String action(String event) {
    return event;
  }

  @Override
  public String state(List<Node> nodes, List<List<String>> links, List<Integer> budget) {
    var lamp = nodes.get(LAMP);
    return "%d left, %d on the way, lit %d times%s%s"
        .formatted(
            nodes.get(SWITCH).count,
            links.getFirst().size(),
            lamp.count,
            lamp.broken ? ", broken" : "",
            nodes.get(SWITCH).broken ? ", known" : "");
  }
}
