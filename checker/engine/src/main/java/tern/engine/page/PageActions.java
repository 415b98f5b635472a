package tern.engine.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.StableText;
import tern.engine.page.PageState.Action;
import tern.engine.page.PageState.Caption;
import tern.engine.page.PageState.InFlightMessage;
import tern.engine.page.PageState.Kind;
import tern.engine.report.Happening;
import tern.engine.report.Happening.Fate;
import tern.engine.report.Happening.Received;
import tern.engine.report.ValueFormat;
import tern.engine.trace.ChosenValues;
import tern.engine.trace.Differences;
import tern.engine.trace.Interpreter.Transition;
import tern.engine.trace.PageStep;
import tern.engine.trace.StateParts;
import tern.engine.trace.StepTitle;
import tern.harness.ActorEvent;
import tern.harness.Fault;
import tern.harness.Unreliable;

/// Describes the steps of a protocol as the [Action]s of the browser page.
final class PageActions<N, M, E> {
  private final NodeSystem<?, N, M, E> system;
  private final PageCards<N, M> cards;
  private final ChosenValues chosen;
  private final Map<Object, List<String>> changesByValues = new HashMap<>();

  PageActions(NodeSystem<?, N, M, E> system, PageCards<N, M> cards) {
    this.system = system;
    this.cards = cards;
    this.chosen = new ChosenValues(system);
  }

  /// Returns the caption of the step that sets up one of several initial states.
  Caption ofStart(String title, StateParts<N, M> start) {
    return Caption.ofStart(title).choosing(chosen.atStart(start.nodes(), start.links()));
  }

  /// Returns the action of a step that leads from `before` to `after`.
  Action of(PageStep<N, M, E> step, PageState before, PageState after) {
    var transition = step.transition();
    var event = unwrappedEvent(transition.move());
    var message = takenMessage(transition);
    var fate = fate(transition.move());
    boolean isAtSharedCard = cards.headers().get(transition.node()).shared();
    var caption =
        new Caption(
            step.title().text(),
            label(event, message, step.title()),
            chosen.inMove(step.before(), transition.move()).orElse(null),
            isAtSharedCard ? Caption.NO_NODE : transition.node(),
            kind(transition.move(), fate),
            isNetworkFault(event, Fault.REORDER) ? null : message, // a delayed one stays in flight
            fate);
    return before.to(after, caption, consumesMessage(transition)).withChanges(changes(step));
  }

  /// Lists the changes of the step's own node, and then those of the others, such as a history.
  @SuppressWarnings("ReferenceEquality") // a step leaves most values alone
  private List<String> changes(PageStep<N, M, E> step) {
    var before = step.from().nodes();
    var after = step.next().nodes();
    int own = step.transition().node();
    var lines = new ArrayList<>(changes(/* name= */ "", before.get(own), after.get(own)));
    for (int node = 0; node < before.size(); node++) {
      if (node != own && before.get(node) != after.get(node)) {
        lines.addAll(changes(system.name(node), before.get(node), after.get(node)));
      }
    }
    return lines;
  }

  private List<String> changes(String name, N before, N after) {
    // The value of a single node is a whole state, and so does not recur.
    var known = cards.headers().size() == 1 ? new HashMap<Object, List<String>>() : changesByValues;
    return known.computeIfAbsent(
        List.of(name, before, after),
        _ ->
            Differences.ofVariable(name, before, after).stream().map(NodeFields::limited).toList());
  }

  /// Returns the event of a move, without the wrapper that [Unreliable] gives a protocol's events.
  private Object unwrappedEvent(Move<N, M, E> move) {
    return move.event() instanceof Unreliable.OfProtocol<?> it ? it.event() : move.event();
  }

  private static boolean isNetworkFault(Object event, Fault fault) {
    return event instanceof Unreliable.OfNetwork<?> it && it.fault() == fault;
  }

  /// Returns the message that a step receives, or that its fault strikes, if there is one.
  private @Nullable InFlightMessage takenMessage(Transition<N, M, E> transition) {
    var delivery = transition.delivery();
    if (delivery != null) {
      return cards.describeMessage(delivery.link(), delivery.sent().message());
    }
    // A message that an unreliable network has held back is no longer in a channel.
    if (unwrappedEvent(transition.move()) instanceof ActorEvent.Receive it) {
      var text = ValueFormat.brief(NodeFields.text(it.message()));
      return new InFlightMessage(it.from().node(), transition.node(), text);
    }
    return null;
  }

  private Fate fate(Move<N, M, E> move) {
    if (move.effects().contains(new Effect.Lose<M>())) {
      return Fate.LOST;
    }
    return duplicates(move) ? Fate.DUPLICATED : Fate.DELIVERED;
  }

  private boolean duplicates(Move<N, M, E> move) {
    return isNetworkFault(unwrappedEvent(move), Fault.DUPLICATION)
        || move.effects().contains(new Effect.Duplicate<M>());
  }

  private Kind kind(Move<N, M, E> move, Fate fate) {
    var event = unwrappedEvent(move);
    if (fate != Fate.DELIVERED
        || event instanceof Unreliable.OfNetwork
        || event instanceof ActorEvent.Crash) {
      return Kind.FAILURE;
    }
    boolean isFair = move.owed();
    return isFair && !(event instanceof ActorEvent.Timeout) ? Kind.PROTOCOL : Kind.WORLD;
  }

  /// Whether a step takes a message out of a channel. A set keeps its messages.
  private boolean consumesMessage(Transition<N, M, E> transition) {
    var delivery = transition.delivery();
    return delivery != null
        && !duplicates(transition.move())
        && system.links().get(delivery.link()).kind() != Link.Kind.SET;
  }

  /// Returns the text on a step's button. The steps of an actor that have one name are numbered.
  private static String label(Object event, @Nullable InFlightMessage message, StepTitle title) {
    var messageText = message == null ? "" : message.text();
    var label =
        ValueFormat.brief(
            switch (event) {
              case ActorEvent.Own it -> NodeFields.text(it.label());
              case ActorEvent.Timeout it -> "Timeout " + it.timer();
              case ActorEvent.Receive _ -> messageText;
              case ActorEvent it -> (it.action() + " " + messageText).strip();
              case Unreliable.OfNetwork<?> it -> it.fault().action() + " " + messageText;
              case Record _ -> StableText.labelled(event);
              default -> title.name();
            });
    boolean isNumbered = event instanceof ActorEvent && title.isRepeated();
    return isNumbered ? label + " (" + title.occurrence() + ")" : label;
  }

  /// Returns the action of a step that throws in the state `from`, and so changes nothing.
  Action ofThrowing(Happening step, StateParts<N, M> from) {
    var received = step.received();
    var message = received == null ? null : findInFlight(received, step.node(), from);
    var title = StepTitle.escaped(step.event());
    var label = message == null ? ValueFormat.brief(title) : message.text();
    var caption =
        new Caption(
            title, label, /* chosen= */ null, step.node(), Kind.THROWS, message, Fate.DELIVERED);
    var choices = step.changes().subList(0, step.changes().size() - 1); // the last is the exception
    return Action.withoutEffect(caption.choosing(choices));
  }

  /// Returns the message to `node` that a diagram describes as `received`, if it is in a channel.
  private @Nullable InFlightMessage findInFlight(
      Received received, int node, StateParts<N, M> state) {
    for (int link = 0; link < state.links().size(); link++) {
      var channel = system.links().get(link);
      for (var message : state.links().get(link)) {
        var text = StableText.labelled(PageCards.content(message));
        if (channel.to() == node
            && channel.sender(message) == received.from()
            && text.equals(received.message())) {
          return cards.describeMessage(link, message);
        }
      }
    }
    return null;
  }
}
