package tern.engine.trace;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.ActorState;
import tern.engine.actors.StableText;
import tern.engine.report.ValueFormat;
import tern.engine.system.Channels;
import tern.engine.system.Guard;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Unreliable;

/// Describes the values that `Actor.Context.choose` has returned, for diagrams and the browser
/// page. A move does not keep these values, so its handler is run again. Not thread-safe.
public final class ChosenValues {
  /// The protocol without guards and faulty networks, or null if it has no actors.
  private final @Nullable ActorSystem<?> actors;

  private final Map<Call, Map<Move<?, ?, ?>, List<@Nullable Object>>> ofCalls = new HashMap<>();

  /// The index of each initial state; empty until one is asked for.
  private final Map<Channels.Start<?, ?>, Integer> starts = new HashMap<>();

  /// A call of an actor, whose `cause` is an event, or its address for all its own steps.
  private record Call(Object cause, ActorState before) {}

  public ChosenValues(NodeSystem<?, ?, ?, ?> system) {
    this.actors = unwrapped(system) instanceof ActorSystem<?> it ? it : null;
  }

  /// Returns a text such as `chooses s1, then true`, unless there are no values.
  static Optional<String> text(List<@Nullable Object> chosen) {
    var values = chosen.stream().map(it -> it == null ? "null" : StableText.labelled(it));
    try {
      return chosen.isEmpty()
          ? Optional.empty()
          : Optional.of(ValueFormat.brief("chooses " + values.collect(joining(", then "))));
    } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
      return Optional.empty(); // an option's toString must not hide a trace
    }
  }

  /// Describes the choices in a move of a node whose value was `before`.
  public Optional<String> inMove(Object before, Move<?, ?, ?> move) {
    if (actors == null || !(unwrapped(move.event()) instanceof ActorEvent event)) {
      return Optional.empty();
    }
    var nodes = ActorNodes.of(actors);
    var call =
        new Call(
            event instanceof ActorEvent.Own ? event.actor() : event,
            (ActorState) unwrapped(before));
    try {
      var chosen = ofCalls.computeIfAbsent(call, it -> nodes.chosenIn(event, it.before));
      var own = new Move<>(event, unwrapped(move.next()), move.effects(), move.cost(), move.owed());
      return text(chosen.getOrDefault(own, List.of()));
    } catch (RuntimeException e) {
      return Optional.empty(); // an impure handler must not hide a trace
    }
  }

  /// Returns a line for each actor that has made choices in an initial state.
  public List<String> atStart(List<?> nodes, List<? extends List<?>> links) {
    if (actors == null) {
      return List.of();
    }
    if (starts.isEmpty()) {
      int index = 0;
      for (var start : Channels.declaredStarts(actors)) {
        starts.putIfAbsent(start, index++);
      }
    }
    var values = nodes.stream().map(ChosenValues::unwrapped).toList();
    var index =
        starts.get(new Channels.Start<>(values, links.stream().map(List::<Object>copyOf).toList()));
    var lines = new ArrayList<String>();
    if (index != null) {
      var chosen = ActorNodes.of(actors).chosenAtStart(index);
      for (int node = 0; node < chosen.size(); node++) {
        var name = actors.name(node);
        text(chosen.get(node)).ifPresent(it -> lines.add(name + " " + it));
      }
    }
    return List.copyOf(lines);
  }

  /// Returns a protocol, an event or a node's value without the wrappers of [Guard] and
  /// [Unreliable].
  private static Object unwrapped(Object value) {
    return switch (value) {
      case Guard<?, ?, ?, ?> it -> unwrapped(it.guarded());
      case Unreliable<?, ?, ?, ?> it -> unwrapped(it.wrapped());
      case Unreliable.OfProtocol<?> it -> unwrapped(it.event());
      case Unreliable.Host<?, ?> it -> unwrapped(it.node());
      default -> value;
    };
  }
}
