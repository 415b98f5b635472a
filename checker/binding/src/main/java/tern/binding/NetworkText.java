package tern.binding;

import static java.util.stream.Collectors.joining;

import java.util.stream.IntStream;
import tern.checker.engine.NodeSystem;
import tern.engine.text.Plain;
import tern.harness.ActorSystem;

/// States the network and the faults under which the properties of actors hold.
final class NetworkText {
  private NetworkText() {}

  /// Returns one line; nothing for any other protocol, whose own steps define its faults.
  static String of(NodeSystem<?, ?, ?, ?> system) {
    if (!(system instanceof ActorSystem<?>) || system.links().isEmpty()) {
      return "";
    }
    var network =
        switch (system.links().getFirst().kind()) {
          case FIFO -> "keeps each sender's order";
          case BAG -> "reorders messages";
          case SET -> "reorders and repeats messages";
        };
    var sizes = system.purse();
    var budgets =
        IntStream.range(0, sizes.size())
            .mapToObj(i -> system.budgetName(i) + "=" + sizes.get(i))
            .collect(joining(", "));
    var declared = budgets.isEmpty() ? "No budget is declared" : "Budgets: " + Plain.of(budgets);
    return "The network %s. %s. Tern adds no other fault.\n".formatted(network, declared);
  }
}
