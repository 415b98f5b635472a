package tern.harness;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.MutationFingerprint;
import tern.harness.Happening.Fate;
import tern.harness.Simulator.Budget;

/// The network of a [Simulator]. It may delay any message for any time, and has no other fault
/// unless that is [allowed][#allow]. Messages are not copied, so nobody may change one that is in
/// flight, as a duplicate still is. In a sample of the walks, Tern looks for such changes, and
/// refuses them. It reads only the first 500 fields and elements of a message, and does not look
/// inside a part that has no `equals`, such as a callback.
///
/// @param <M> a message
public final class SimulatedNetwork<M> {
  private final Simulator simulator;
  private final boolean ordered;
  private final boolean comparesMessages;

  /// The messages in flight, by the [key][#channelKey] of their channel.
  private final Map<Long, List<Packet<M>>> channels = new TreeMap<>();

  private final Map<SimulatedNode, BiConsumer<SimulatedNode, ? super M>> listeners =
      new HashMap<>();
  private final Map<Fault, Budget> faults = new EnumMap<>(Fault.class);
  private Function<? super M, String> kinds = SimulatedNetwork::kindOf;
  private Function<? super M, String> texts = StableText::labelled;

  SimulatedNetwork(Simulator simulator, boolean ordered) {
    this.simulator = simulator;
    this.ordered = ordered;
    this.comparesMessages = simulator.context.samplesNextNetwork();
  }

  /// Allows a fault for as long as a budget lasts. [Fault#REORDER] moves the first message of a
  /// channel behind the others, and adds nothing to an unordered network.
  public SimulatedNetwork<M> allow(Fault fault, Budget budget) {
    simulator.refuseReplaced(faults.put(fault, requireNonNull(budget, "budget")), "allow()");
    budget.attach(/* toDelays= */ false);
    if (ordered || fault != Fault.REORDER) {
      simulator.declared.noteOffered(fault.action());
    }
    return this;
  }

  /// Sets the function that gives a message's kind, for the names of steps and for coverage
  /// (default: the name of its class or enum constant, or the first word of a string).
  public SimulatedNetwork<M> kinds(Function<? super M, String> kinds) {
    this.kinds = requireNonNull(kinds, "kinds");
    return this;
  }

  /// Sets the function that gives a message's text in diagrams (default: a record's components, or
  /// else `toString`).
  public SimulatedNetwork<M> texts(Function<? super M, String> texts) {
    this.texts = requireNonNull(texts, "texts");
    return this;
  }

  /// Sets the handler that receives a node's messages, each with its sender. Only a step, such as a
  /// restart, may replace it.
  public void listen(SimulatedNode node, BiConsumer<SimulatedNode, ? super M> handler) {
    var former = listeners.put(requireOwn(node), requireNonNull(handler, "handler"));
    simulator.refuseReplaced(former, "listen()");
  }

  /// Sends a message. A node may send to itself. A node that is down sends nothing.
  public void send(SimulatedNode from, SimulatedNode to, M message) {
    requireNonNull(message, "message");
    simulator.checkThread();
    var channel = channel(requireOwn(from), requireOwn(to));
    if (from.isUp()) {
      var recorder = simulator.recorder;
      var kind = kinds.apply(message);
      var due = simulator.time.now().plus(SimulatedTime.LATENCY);
      var description =
          recorder == null ? null : recorder.sent(from, to, () -> texts.apply(message));
      channel.add(new Packet<>(from, to, message, kind, fingerprint(message), due, description));
      simulator.declared.noteSent(message);
      simulator.timelines.sent(kind);
    }
  }

  private long fingerprint(M message) {
    return comparesMessages ? MutationFingerprint.ofMessage(message) : MutationFingerprint.CONSTANT;
  }

  boolean isOrdered() {
    return ordered;
  }

  /// Returns the messages in flight, by sender and receiver.
  public List<M> inFlight() {
    return channels.values().stream().flatMap(List::stream).map(Packet::message).toList();
  }

  private SimulatedNode requireOwn(SimulatedNode node) {
    if (!node.belongsTo(simulator)) {
      throw new InvalidProtocolException(
          "the node " + OneLine.name(node.name()) + " belongs to another walk",
          "keep nothing of a simulation in a static field");
    }
    return node;
  }

  private List<Packet<M>> channel(SimulatedNode from, SimulatedNode to) {
    return channels.computeIfAbsent(channelKey(from, to), unused -> new ArrayList<>());
  }

  /// Returns a number that sorts channels by sender, and then by receiver.
  private static long channelKey(SimulatedNode from, SimulatedNode to) {
    return (long) from.index << Integer.SIZE | to.index;
  }

  /// Returns the default kind of a message. It is empty for a lambda, whose class has no stable
  /// name.
  private static String kindOf(Object message) {
    return switch (message) {
      case Enum<?> constant -> constant.name();
      case String text -> text.split("\\P{L}", 2)[0]; // the leading letters
      default -> message.getClass().isHidden() ? "" : message.getClass().getSimpleName();
    };
  }

  /// Adds the deliveries and faults that are enabled to `steps`.
  void addSteps(List<EnabledStep> steps) {
    for (var channel : channels.values()) {
      if (ordered && !channel.isEmpty()) {
        addStepsOfMessage(steps, channel, /* at= */ 0, /* earlier= */ 0);
      } else if (!channel.isEmpty()) {
        var countsByKind = new HashMap<String, Integer>();
        for (int at = 0; at < channel.size(); at++) {
          int earlier = countsByKind.merge(channel.get(at).kind(), 1, Integer::sum) - 1;
          addStepsOfMessage(steps, channel, at, earlier);
        }
      }
    }
  }

  /// Adds the delivery of the message at an index of a channel, and the faults that can strike it.
  ///
  /// @param earlier the number of messages of the same kind before that message
  private void addStepsOfMessage(
      List<EnabledStep> steps, List<Packet<M>> channel, int at, int earlier) {
    var packet = channel.get(at);
    steps.add(EnabledStep.delivery(packet, earlier, () -> deliver(channel.remove(at))));
    faults.forEach((fault, budget) -> {
      boolean applies =
          switch (fault) {
            case REORDER -> ordered && channel.size() > 1;
            case RESET -> at == 0;
            case LOSS, DUPLICATION -> true;
          };
      if (applies && budget.left() > 0 && !simulator.isCalm()) {
        Runnable strike = () -> strike(fault, channel, at);
        steps.add(EnabledStep.networkFault(fault, packet, earlier, budget, strike));
      }
    });
  }

  private void deliver(Packet<M> packet) {
    if (!packet.to().isUp()) {
      recordFate(packet, Fate.LOST);
      return;
    }
    var listener = listeners.get(packet.to());
    if (listener == null) {
      throw new InvalidProtocolException(
          "a message arrives at " + OneLine.name(packet.to().name()) + ", which has no handler",
          "set one with listen()");
    }
    if (fingerprint(packet.message()) != packet.fingerprint()) {
      throw new InvalidProtocolException(
          "a message of the kind %s changed in flight, which a real network would not show"
              .formatted(OneLine.name(packet.kind())),
          "send a copy, let the receiver change only a copy, and mark a cache as transient");
    }
    simulator.declared.noteReceived(packet.message());
    recordFate(packet, Fate.DELIVERED);
    listener.accept(packet.from(), packet.message());
  }

  private void strike(Fault fault, List<Packet<M>> channel, int at) {
    var packet = channel.get(at);
    switch (fault) {
      case LOSS -> recordFate(channel.remove(at), Fate.LOST);
      case DUPLICATION -> {
        recordFate(packet, Fate.DUPLICATED);
        channel.add(at, packet);
      }
      case REORDER -> {
        recordDelay(packet);
        channel.add(channel.remove(at));
      }
      case RESET -> {
        for (var broken : List.of(channel, channel(packet.to(), packet.from()))) {
          broken.forEach(this::recordLossByReset);
          broken.clear();
        }
      }
    }
  }

  private void recordFate(Packet<M> packet, Fate fate) {
    if (simulator.recorder != null) {
      simulator.recorder.received(requireNonNull(packet.description()), fate);
    }
  }

  private void recordDelay(Packet<M> packet) {
    if (simulator.recorder != null) {
      var text = requireNonNull(packet.description()).message();
      simulator.recorder.note("delays %s from %s".formatted(text, packet.from()));
    }
  }

  private void recordLossByReset(Packet<M> packet) {
    if (simulator.recorder != null) {
      var description = requireNonNull(packet.description());
      simulator.recorder.note("loses %s from %s".formatted(description.message(), packet.from()));
      simulator.recorder.lost(description, packet.to());
    }
  }
}
