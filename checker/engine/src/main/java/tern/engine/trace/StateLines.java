package tern.engine.trace;

import static java.util.Collections.nCopies;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tern.checker.engine.Mail;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorState;
import tern.engine.actors.ActorState.Status;
import tern.engine.actors.StableText;
import tern.engine.history.HistoryValue;
import tern.engine.reflect.RecordType;
import tern.engine.reflect.ValueType;
import tern.engine.report.SelfDescribing;
import tern.engine.report.ValueFormat;
import tern.engine.text.Plain;
import tern.harness.Unreliable;

/// Describes a whole state in a diagram: a line for each message in flight, node and history
/// variable. The messages come first, so that the nodes stand next to the verdict. Most long lines
/// are cut short.
public final class StateLines {
  private StateLines() {}

  /// Describes a state under a title. A state machine gets a single line if that is enough.
  ///
  /// @param initial the state at the start
  /// @param shown the nodes that have a lifeline
  public static <N, M> List<String> of(
      String title,
      NodeSystem<?, N, M, ?> system,
      Snapshot<N, M> state,
      Object initial,
      List<Integer> shown) {
    var first = state.nodes().getFirst();
    if (first instanceof SelfDescribing it) {
      var lines = new ArrayList<>(List.of(title + ":"));
      it.fields().forEach((name, value) -> lines.add("• " + name + " = " + value));
      return lines;
    }
    if (state.nodes().size() == 1 && state.links().isEmpty() && !(first instanceof ActorState)) {
      return ofMachine(title, first, initial);
    }
    var lines = new ArrayList<String>();
    for (var value : state.nodes()) {
      for (var inner = (Object) value;
          inner instanceof Unreliable.Host<?, ?> host;
          inner = host.node()) {
        host.held()
            .forEach(it ->
                lines.addAll(
                    nCopies(
                        it.copies(), inFlight(system, it.link(), it.message()) + ", held back")));
      }
    }
    for (int link = 0; link < state.links().size(); link++) {
      for (var sent : state.links().get(link)) {
        lines.add(inFlight(system, link, sent.message()));
      }
    }
    shown.forEach(it -> lines.add(system.name(it) + ": " + node(state.nodes().get(it))));
    for (int node = 0; node < state.nodes().size(); node++) {
      if (system.isHiddenInDiagrams(node)
          && state.nodes().get(node) instanceof ActorState it
          && !(it.state() instanceof HistoryValue)) { // the operations get a drawing of their own
        lines.add(system.name(node) + ": " + node(it));
      }
    }
    return titled(title, lines);
  }

  /// Describes the state of a state machine. Only a value that has not changed is cut short.
  private static List<String> ofMachine(String title, Object state, Object initial) {
    var text = Plain.of(ValueFormat.components(state));
    var brief = ValueFormat.brief(text);
    if (brief.equals(text) || state.equals(initial)) {
      return List.of(title + ": " + brief);
    } else if (!ValueType.of(state).isPlainRecord()) {
      return List.of(title + ": " + text);
    }
    var before = initial instanceof Record it ? RecordType.components(it) : Map.of();
    var lines = new ArrayList<>(List.of(title + ":"));
    RecordType.components((Record) state)
        .forEach((name, value) -> {
          var line = name + ": " + ValueFormat.labelled(value);
          lines.add(
              "• "
                  + (Objects.equals(value, before.get(name))
                      ? ValueFormat.brief(line)
                      : Plain.of(line)));
        });
    return List.copyOf(lines);
  }

  private static String inFlight(NodeSystem<?, ?, ?, ?> system, int link, Object message) {
    var channel = system.links().get(link);
    return "in flight: %s from %s to %s"
        .formatted(
            Differences.brief(message(message)),
            system.name(channel.sender(message)),
            system.name(channel.to()));
  }

  /// Returns a title, followed by a line for each part of a state.
  public static List<String> titled(String title, List<String> parts) {
    return Stream.concat(
            Stream.of(title + ":"), parts.stream().map(it -> "• " + ValueFormat.brief(it)))
        .toList();
  }

  /// Returns a message's text in a diagram.
  static String message(Object message) {
    return StableText.labelled(message instanceof Mail mail ? mail.content() : message);
  }

  private static String node(Object value) {
    return switch (value) {
      case Unreliable.Host<?, ?> host -> node(host.node());
      case ActorState it -> actor(it);
      default -> ValueFormat.labelled(value);
    };
  }

  private static String actor(ActorState actor) {
    var text = new StringBuilder(node(actor.state()));
    if (!actor.timers().isEmpty()) {
      text.append(", timers ").append(ValueFormat.text(actor.timers()));
    }
    if (actor.status() != Status.UP) {
      text.append(", ").append(actor.status().name().toLowerCase(Locale.ROOT));
    }
    return text.toString();
  }
}
