package tern.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Subject.Choice.Kind;
import tern.harness.Happening.Fate;
import tern.harness.Simulator.Budget;

/// The network of a [Simulator]. It may delay any message for any time, and has no other fault
/// unless that is [allowed][#allow]. Messages are not copied, so the sender must not change them.
///
/// @param <M> a message
public final class SimulatedNetwork<M> {
  private final Simulator simulator;
  private final boolean ordered;
  private final Map<Long, List<Packet<M>>> channels = new TreeMap<>();
  private final Map<SimulatedNode, BiConsumer<SimulatedNode, ? super M>> listeners =
      new HashMap<>();
  private final Map<Fault, Budget> faults = new EnumMap<>(Fault.class);
  private Function<? super M, String> kinds = SimulatedNetwork::kindOf;
  private Function<? super M, String> texts = StableText::labelled;

  /// A message in flight.
  ///
  /// @param due the time at which it arrives in the calm phase
  /// @param shown its description for the diagram; empty while the fuzzer searches
  private record Packet<M>(
      SimulatedNode from,
      SimulatedNode to,
      M message,
      String kind,
      Duration due,
      List<Happening.Received> shown) {}

  SimulatedNetwork(Simulator simulator, boolean ordered) {
    this.simulator = simulator;
    this.ordered = ordered;
  }

  /// Allows a fault for as long as a budget lasts. [Fault#REORDER] moves the first message of a
  /// channel behind the others, and adds nothing to an unordered network.
  public SimulatedNetwork<M> allow(Fault fault, Budget budget) {
    simulator.noteReplaced(faults.put(fault, Objects.requireNonNull(budget, "budget")), "allow()");
    return this;
  }

  /// Sets the function that gives a message's kind, for the names of steps and for coverage
  /// (default: the name of its class or enum constant, or the first word of a string).
  public SimulatedNetwork<M> kinds(Function<? super M, String> kinds) {
    this.kinds = Objects.requireNonNull(kinds, "kinds");
    return this;
  }

  /// Sets the function that gives a message's text in diagrams (default: a record's components, or
  /// else `toString`).
  public SimulatedNetwork<M> texts(Function<? super M, String> texts) {
    this.texts = Objects.requireNonNull(texts, "texts");
    return this;
  }

  /// Sets or replaces the handler that receives a node's messages, each with its sender.
  public void listen(SimulatedNode node, BiConsumer<SimulatedNode, ? super M> handler) {
    var former = listeners.put(own(node), Objects.requireNonNull(handler, "handler"));
    simulator.noteReplaced(former, "listen()");
  }

  /// Sends a message. A node may send to itself. A node that is down sends nothing.
  public void send(SimulatedNode from, SimulatedNode to, M message) {
    Objects.requireNonNull(message, "message");
    simulator.checkThread();
    var channel = channel(own(from), own(to));
    if (from.isUp()) {
      var recorder = simulator.recorder;
      var kind = kinds.apply(message);
      var due = simulator.now().plus(Simulator.LATENCY);
      List<Happening.Received> shown =
          recorder == null
              ? List.of()
              : List.of(recorder.sent(from, to, () -> texts.apply(message)));
      channel.add(new Packet<>(from, to, message, kind, due, shown));
      simulator.timelines.sent(kind);
    }
  }

  /// Returns the messages in flight, by sender and receiver.
  public List<M> inFlight() {
    return channels.values().stream().flatMap(List::stream).map(Packet::message).toList();
  }

  private SimulatedNode own(SimulatedNode node) {
    if (!node.belongsTo(simulator)) {
      throw new InvalidProtocolException(
          "the node " + OneLine.name(node.name()) + " belongs to another walk",
          "keep nothing of a simulation in a static field");
    }
    return node;
  }

  private List<Packet<M>> channel(SimulatedNode from, SimulatedNode to) {
    return channels.computeIfAbsent(
        (long) from.index << Integer.SIZE | to.index, unused -> new ArrayList<>());
  }

  private static String kindOf(Object message) {
    return switch (message) {
      case Enum<?> constant -> constant.name();
      case String text -> text.split("\\P{L}", 2)[0];
      default -> message.getClass().isHidden() ? "" : message.getClass().getSimpleName();
    };
  }

  void addSteps(List<EnabledStep> steps) {
    for (var channel : channels.values()) {
      if (ordered && !channel.isEmpty()) {
        addSteps(steps, channel, 0, 0);
      } else if (!channel.isEmpty()) {
        var seen = new HashMap<String, Integer>();
        for (int at = 0; at < channel.size(); at++) {
          addSteps(steps, channel, at, seen.merge(channel.get(at).kind, 1, Integer::sum) - 1);
        }
      }
    }
  }

  private void addSteps(List<EnabledStep> steps, List<Packet<M>> channel, int at, int twins) {
    var it = channel.get(at);
    var arrival = new SimulatedStep.Deliver(it.from.name(), it.to.name(), it.message);
    Runnable deliver = () -> deliver(channel.remove(at));
    steps.add(
        new EnabledStep(
            arrival, it.to, it.from, it.kind, twins, null, Kind.PLAIN, it.due, deliver));
    faults.forEach((fault, budget) -> {
      boolean applies =
          switch (fault) {
            case REORDER -> ordered && channel.size() > 1;
            case RESET -> at == 0;
            case LOSS, DUPLICATION -> true;
          };
      if (applies && budget.left() > 0 && !simulator.isCalm()) {
        var event = new SimulatedStep.NetworkFault(fault, it.from.name(), it.to.name(), it.message);
        var label = fault == Fault.RESET ? "" : it.kind;
        Runnable strike = () -> strike(fault, channel, at);
        steps.add(
            new EnabledStep(event, it.to, it.from, label, twins, budget, Kind.FAULT, null, strike));
      }
    });
  }

  private void deliver(Packet<M> packet) {
    if (!packet.to.isUp()) {
      show(packet, Fate.LOST);
      return;
    }
    var listener = listeners.get(packet.to);
    if (listener == null) {
      throw new InvalidProtocolException(
          "a message arrives at " + OneLine.name(packet.to.name()) + ", which has no handler",
          "set one with listen()");
    }
    show(packet, Fate.DELIVERED);
    listener.accept(packet.from, packet.message);
  }

  private void strike(Fault fault, List<Packet<M>> channel, int at) {
    var packet = channel.get(at);
    switch (fault) {
      case LOSS -> show(channel.remove(at), Fate.LOST);
      case DUPLICATION -> {
        show(packet, Fate.DUPLICATED);
        channel.add(at, packet);
      }
      case REORDER -> {
        note(packet, false);
        channel.add(channel.remove(at));
      }
      case RESET -> {
        for (var broken : List.of(channel, channel(packet.to, packet.from))) {
          broken.forEach(it -> note(it, true));
          broken.clear();
        }
      }
    }
  }

  private void show(Packet<M> packet, Fate fate) {
    if (simulator.recorder != null) {
      simulator.recorder.received(packet.shown.getFirst(), fate);
    }
  }

  private void note(Packet<M> packet, boolean lost) {
    if (simulator.recorder != null) {
      var shown = packet.shown.getFirst();
      simulator.recorder.note(
          "%s %s from %s".formatted(lost ? "loses" : "delays", shown.message(), packet.from));
      if (lost) {
        simulator.recorder.lost(shown, packet.to);
      }
    }
  }
}
