package tern.engine.trace;

import java.util.ArrayList;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.HistoryNode;
import tern.engine.actors.StableText;
import tern.engine.report.EffectLines;
import tern.engine.report.Happening;
import tern.engine.report.Happening.Fate;
import tern.engine.report.ValueFormat;
import tern.engine.text.Text;
import tern.engine.trace.Interpreter.AppliedEffect;
import tern.engine.trace.Interpreter.Delivery;
import tern.engine.trace.Interpreter.Outcome;
import tern.engine.trace.Interpreter.Transition;

/// Describes the transitions of an [Interpreter] for a diagram.
public final class TransitionDescriber<N, M> {
  private final NodeSystem<?, N, M, ?> system;

  public TransitionDescriber(NodeSystem<?, N, M, ?> system) {
    this.system = system;
  }

  /// Describes a transition that has been applied to the state `from`.
  public Happening describe(
      Snapshot<N, M> from, Transition<N, M, ?> transition, Outcome<N, M> outcome) {
    var move = transition.move();
    var received = received(transition.delivery());
    var changes =
        new ArrayList<>(Differences.between(from.nodes().get(transition.node()), move.next()));
    budgetLine(move.cost(), outcome.next()).ifPresent(changes::add);
    var effects = new EffectLines();
    outcome.effects().forEach(it -> addEffect(it, effects));
    var event = StableText.labelled(move.event());
    return new Happening(event, transition.node(), received, changes, effects.toList(), fate(move));
  }

  /// Describes the message that a transition takes, or returns null if it takes none.
  Happening.@Nullable Received received(@Nullable Delivery<M> delivery) {
    if (delivery == null) {
      return null;
    }
    var sent = delivery.sent();
    int sender = system.links().get(delivery.link()).sender(sent.message());
    return new Happening.Received(sender, StateLines.message(sent.message()), sent.step());
  }

  private Fate fate(Move<N, M, ?> move) {
    if (move.effects().contains(new Effect.Duplicate<M>())) {
      return Fate.DUPLICATED;
    }
    return move.effects().contains(new Effect.Lose<M>()) ? Fate.LOST : Fate.DELIVERED;
  }

  /// Describes the use of a budget, unless the move is free or the budget has no name.
  private Optional<String> budgetLine(int budget, Snapshot<N, M> after) {
    if (budget == Move.FREE) {
      return Optional.empty();
    }
    var name = system.budgetName(budget);
    return name.isEmpty()
        ? Optional.empty()
        : Optional.of("uses one of the %s (%s left)".formatted(name, after.budgets().get(budget)));
  }

  /// Describes an effect, unless the step's [Fate] shows it.
  private void addEffect(AppliedEffect<N, M> applied, EffectLines lines) {
    switch (applied.effect()) {
      case Effect.Send<M>(int link, M message) ->
          lines.addSend(StateLines.message(message), receiverName(link));
      case Effect.Empty<M> it -> lines.add(discardLine(applied, it.link()));
      case Effect.Disconnect<M> it -> lines.add(discardLine(applied, it.link()));
      case Effect.Tell<M>(int node, Object note) ->
          noteLine(applied, node, note).ifPresent(lines::add);
      case Effect.Lose<M>() -> {}
      case Effect.Duplicate<M>() -> {}
    }
  }

  private String discardLine(AppliedEffect<N, M> applied, int link) {
    int lost = applied.before().links().get(link).size() - applied.after().links().get(link).size();
    return "loses %s to %s".formatted(Text.count(lost, "message"), receiverName(link));
  }

  /// Describes a note to a node. For a history variable, the line has the variable's changes.
  private Optional<String> noteLine(AppliedEffect<N, M> applied, int node, Object note) {
    if (note instanceof HistoryNode.Observation) {
      var changes =
          Differences.ofVariable(
              system.name(node),
              applied.before().nodes().get(node),
              applied.after().nodes().get(node));
      return changes.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", changes));
    }
    var addressee = system.isHiddenInDiagrams(node) ? "" : "tells " + system.name(node) + " ";
    return Optional.of(addressee + ValueFormat.labelled(note));
  }

  private String receiverName(int link) {
    return system.name(system.links().get(link).to());
  }
}
