package tern.harness;

import java.util.Collections;
import java.util.List;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Mail;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;

/// A test system whose last node records up to `most` messages from its inbox, which is full from
/// the start. The global state is that record.
public record Mailboxes(int count, Link.Kind kind, int most, List<Letter> letters)
    implements NodeSystem<String, String, Mailboxes.Letter, String> {
  public record Letter(int sender, Object content) implements Mail {}

  /// Node 0 has sent `b` and then `a`, and node 1 has sent `x`.
  static Mailboxes of(Link.Kind kind, int most) {
    return new Mailboxes(
        3, kind, most, List.of(new Letter(1, "x"), new Letter(0, "b"), new Letter(0, "a")));
  }

  @Override
  public List<String> nodes() {
    return Collections.nCopies(count, "");
  }

  @Override
  public List<Link> links() {
    return List.of(Link.inbox(count - 1, kind));
  }

  @Override
  public List<Effect.Send<Letter>> inFlightAtStart(int start) {
    return letters.stream().map(it -> new Effect.Send<>(0, it)).toList();
  }

  @Override
  public List<Integer> purse() {
    return List.of();
  }

  @Override
  public List<Move<String, Letter, String>> moves(int node, String value) {
    return List.of();
  }

  @Override
  public List<Move<String, Letter, String>> receive(
      int link, String noted, Letter letter, int place) {
    return noted.length() >= most
        ? List.of()
        : List.of(Move.owed("Note", noted + letter.content(), List.of()));
  }

  @Override
  public String name(int node) {
    return node == count - 1 ? "receiver" : "correspondent" + node;
  }

  @Override
  public boolean isHiddenInDiagrams(int node) {
    return node == 2 && count == 4;
  }

  @Override
  public String action(String event) {
    return event;
  }

  @Override
  public String state(List<String> nodes, List<List<Letter>> links, List<Integer> purse) {
    return nodes.getLast();
  }
}
