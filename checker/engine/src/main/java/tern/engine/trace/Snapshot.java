package tern.engine.trace;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import tern.checker.engine.NodeSystem;
import tern.engine.report.Happening;

/// The state of a `Walk` by its parts. Each message in flight remembers the step that sent it.
///
/// @param nodes the value of each node
/// @param links the messages in each channel
/// @param budgets the units that are left of each budget
public record Snapshot<N, M>(List<N> nodes, List<List<Sent<M>>> links, List<Integer> budgets) {
  /// A message in flight, with the number of the step that sent it.
  public record Sent<M>(M message, int step) {}

  /// Returns a snapshot in which every message counts as sent at the start.
  public static <N, M> Snapshot<N, M> of(
      List<N> nodes, List<List<M>> links, List<Integer> budgets) {
    return new Snapshot<>(
        List.copyOf(nodes),
        links.stream().map(Snapshot::sentAtStart).toList(),
        List.copyOf(budgets));
  }

  private static <M> List<Sent<M>> sentAtStart(List<M> messages) {
    return messages.stream().map(it -> new Sent<>(it, Happening.AT_START)).toList();
  }

  /// Returns the messages in each channel, without the steps that sent them.
  public List<List<M>> messages() {
    return links.stream().map(link -> link.stream().map(Sent::message).toList()).toList();
  }

  /// Returns the protocol's global state.
  public <S> S state(NodeSystem<S, N, M, ?> system) {
    return system.state(nodes, messages(), budgets);
  }

  Snapshot<N, M> withNode(int node, N value) {
    return new Snapshot<>(replaced(nodes, node, value), links, budgets);
  }

  Snapshot<N, M> withLink(int link, List<Sent<M>> messages) {
    return new Snapshot<>(nodes, replaced(links, link, messages), budgets);
  }

  /// Returns this snapshot with one unit less of a budget.
  Snapshot<N, M> spending(int budget) {
    return new Snapshot<>(nodes, links, replaced(budgets, budget, budgets.get(budget) - 1));
  }

  private static <T> List<T> replaced(List<T> list, int index, T value) {
    var copy = new ArrayList<>(list);
    copy.set(index, requireNonNull(value));
    return List.copyOf(copy);
  }
}
