package org.example;

import static tern.harness.Property.always;

import java.util.List;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.harness.Promises;
import tern.harness.Property;

/// Node 0 sends two parcels to node 1. The state shows only how many have arrived, so sending does
/// not change it.
///
/// @param lossy whether sending a parcel may also lose it
public record Courier(boolean lossy)
    implements NodeSystem<Courier.State, Integer, String, String>, Promises<Courier.State> {
  /// The number of parcels that have arrived.
  public record State(int arrived) {}

  @Override
  public List<Integer> nodes() {
    return List.of(0, 0);
  }

  @Override
  public List<Link> links() {
    return List.of(new Link(0, 1));
  }

  @Override
  public List<Integer> purse() {
    return List.of();
  }

  @Override
  public List<Move<Integer, String, String>> moves(int node, Integer sent) {
    if (node == 1 || sent == 2) {
      return List.of();
    }
    var send =
        Move.<Integer, String, String>owed(
            "Send", sent + 1, List.of(new Effect.Send<>(0, "parcel")));
    return lossy ? List.of(Move.owed("Send", sent + 1, List.of()), send) : List.of(send);
  }

  @Override
  public List<Move<Integer, String, String>> receive(
      int link, Integer arrived, String message, int place) {
    return List.of(Move.owed("Receive", arrived + 1, List.of()));
  }

  @Override
  public String action(String event) {
    return event;
  }

  @Override
  public State state(List<Integer> nodes, List<List<String>> links, List<Integer> purse) {
    return new State(nodes.getLast());
  }

  @Override
  public List<Property<State>> properties() {
    return List.of(always("AtMostOne", state -> state.arrived() <= 1));
  }
}
