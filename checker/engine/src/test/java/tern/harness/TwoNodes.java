package tern.harness;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// Two nodes that begin at 0, and whose moves come from functions.
///
/// @param own gives a node's moves for its index and value
/// @param received gives the moves for a message
public record TwoNodes(
    List<Link> links,
    List<Integer> purse,
    BiFunction<Integer, Integer, List<Move<Integer, Object, String>>> own,
    Function<Object, List<Move<Integer, Object, String>>> received)
    implements NodeSystem<List<Integer>, Integer, Object, String> {
  public static final List<Link> BOTH_WAYS = List.of(new Link(0, 1), new Link(1, 0));

  @Override
  public List<Integer> nodes() {
    return List.of(0, 0);
  }

  @Override
  public List<Move<Integer, Object, String>> moves(int node, Integer value) {
    return own.apply(node, value);
  }

  @Override
  public List<Move<Integer, Object, String>> receive(
      int link, Integer value, Object message, int place) {
    return received.apply(message);
  }

  @Override
  public Integer told(int node, Integer value, Object note) {
    return (Integer) note;
  }

  @Override
  public String action(String event) {
    return event;
  }

  @Override
  public List<Integer> state(List<Integer> nodes, List<List<Object>> links, List<Integer> purse) {
    return List.copyOf(nodes);
  }
}
