package tern.engine.explore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.RandomSystem.Bit;
import tern.engine.explore.RandomSystem.Whole;

/// A system in which the first and the last node each greet one other node of their choice, and the
/// last node's greeting is answered. Each node counts its steps.
public record Gossip(int count, List<Link> links)
    implements NodeSystem<Whole, Integer, Bit, String> {
  public static Gossip pairs(int count) {
    return new Gossip(
        count,
        IntStream.range(0, count * count).mapToObj(i -> new Link(i / count, i % count)).toList());
  }

  public static Gossip inboxes(int count) {
    return new Gossip(
        count, IntStream.range(0, count).mapToObj(to -> Link.inbox(to, Link.Kind.BAG)).toList());
  }

  @Override
  public List<Integer> nodes() {
    return Collections.nCopies(count, 0);
  }

  @Override
  public List<Integer> purse() {
    return List.of();
  }

  private List<Effect<Bit>> send(int from, int to, int content) {
    int link = links.size() == count ? to : from * count + to;
    return List.of(new Effect.Send<>(link, new Bit(from, content)));
  }

  @Override
  public List<Move<Integer, Bit, String>> moves(int node, Integer steps) {
    var moves = new ArrayList<Move<Integer, Bit, String>>();
    for (int to = 0; to < count && steps == 0; to++) {
      if (node == count - 1 || (node == 0 && to >= count - 2)) {
        moves.add(Move.owed("Greet " + to, 1, send(node, to, node == 0 ? 0 : 1)));
      }
    }
    return moves;
  }

  @Override
  public List<Move<Integer, Bit, String>> receive(int link, Integer steps, Bit bit, int place) {
    var answer = send(links.get(link).to(), bit.sender(), 0);
    return List.of(Move.owed("Read", steps + 1, bit.content() == 1 ? answer : List.of()));
  }

  @Override
  public String action(String event) {
    return event;
  }

  @Override
  public Whole state(List<Integer> nodes, List<List<Bit>> links, List<Integer> budget) {
    return new Whole(nodes, links, budget);
  }
}
