package tern.engine.report;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// A test system in which a sender broadcasts 1, 2 and 3, and each receiver records what arrives.
/// The global state is the first receiver's record.
public record Pipe(int receivers) implements NodeSystem<String, String, Integer, String> {
  @Override
  public List<String> nodes() {
    return Collections.nCopies(1 + receivers, "");
  }

  @Override
  public List<Link> links() {
    return IntStream.rangeClosed(1, receivers).mapToObj(to -> new Link(0, to)).toList();
  }

  @Override
  public List<Integer> purse() {
    return List.of();
  }

  @Override
  public List<Move<String, Integer, String>> moves(int node, String sent) {
    int next = sent.length() + 1;
    return node > 0 || next > 3
        ? List.of()
        : List.of(
            Move.owed(
                "Send",
                sent + next,
                IntStream.range(0, receivers)
                    .<Effect<Integer>>mapToObj(link -> new Effect.Send<>(link, next))
                    .toList()));
  }

  @Override
  public List<Move<String, Integer, String>> receive(
      int link, String noted, Integer number, int place) {
    return List.of(Move.owed("Note(" + link + ")", noted + number, List.of()));
  }

  @Override
  public String action(String event) {
    return ValueFormat.ofAction(event);
  }

  @Override
  public String state(List<String> nodes, List<List<Integer>> links, List<Integer> purse) {
    return nodes.get(1);
  }
}
