package org.example;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tern.checker.engine.Step;
import tern.harness.SpecMapping;
import tern.harness.StateMachine;

/// An unbounded queue of requests and replies. Its spec has other names, tuples and tags.
public record Relay()
    implements StateMachine<List<Relay.Message>, String>, SpecMapping<List<Relay.Message>, String> {
  public record Stamp(int round, boolean urgent) {}

  public sealed interface Message {}

  public record Request(Stamp stamp) implements Message {}

  public record Reply() implements Message {}

  @Override
  public List<Message> initial() {
    return List.of();
  }

  @Override
  public List<Step<List<Message>, String>> steps(List<Message> queue) {
    var longer = new ArrayList<>(queue);
    boolean asks = queue.size() % 2 == 0;
    longer.add(asks ? new Request(new Stamp(queue.size() / 2, false)) : new Reply());
    return List.of(new Step<>(asks ? "asks" : "answers", List.copyOf(longer)));
  }

  @Override
  public Object specVariables(List<Message> queue) {
    return Map.of("wire", queue);
  }
}
