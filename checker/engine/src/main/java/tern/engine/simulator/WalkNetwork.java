package tern.engine.simulator;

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
import tern.engine.actors.StableText;
import tern.engine.report.Happening.Fate;
import tern.engine.system.MutationFingerprint;
import tern.engine.text.OneLine;
import tern.harness.Fault;
import tern.harness.SimulatedNetwork;
import tern.harness.SimulatedNode;
import tern.harness.Simulator;

/// The [SimulatedNetwork] of one walk, with the messages in flight.
final class WalkNetwork<M> implements SimulatedNetwork<M> {
  private final WalkSimulator simulator;
  private final boolean ordered;
  private final boolean comparesMessages;

  /// The messages in flight, by the [key][#channelKey] of their channel.
  private final Map<Long, List<Packet<M>>> channels = new TreeMap<>();

  private final Map<SimulatedNode, BiConsumer<SimulatedNode, ? super M>> listeners =
      new HashMap<>();
  private final Map<Fault, WalkBudget> faults = new EnumMap<>(Fault.class);
  private Function<? super M, String> kinds = WalkNetwork::kindOf;
  private Function<? super M, String> texts = StableText::labelled;

  WalkNetwork(WalkSimulator simulator, boolean ordered) {
    this.simulator = simulator;
    this.ordered = ordered;
    this.comparesMessages = simulator.context.samplesNextNetwork();
  }

  @Override
  public WalkNetwork<M> allow(Fault fault, Simulator.Budget budget) {
    var own = (WalkBudget) requireNonNull(budget, "budget");
    simulator.refuseReplaced(faults.put(fault, own), "allow()");
    own.attach(/* toDelays= */ false);
    if (ordered || fault != Fault.REORDER) {
      simulator.declared.noteOffered(fault.action());
    }
    return this;
  }

  @Override
  public WalkNetwork<M> kinds(Function<? super M, String> kinds) {
    this.kinds = requireNonNull(kinds, "kinds");
    return this;
  }

  @Override
  public WalkNetwork<M> texts(Function<? super M, String> texts) {
    this.texts = requireNonNull(texts, "texts");
    return this;
  }

  @Override
  public void listen(SimulatedNode node, BiConsumer<SimulatedNode, ? super M> handler) {
    var former = listeners.put(requireOwn(node), requireNonNull(handler, "handler"));
    simulator.refuseReplaced(former, "listen()");
  }

  @Override
  public void send(SimulatedNode sender, SimulatedNode receiver, M message) {
    requireNonNull(message, "message");
    simulator.checkThread();
    var from = requireOwn(sender);
    var to = requireOwn(receiver);
    var channel = channel(from, to);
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

  @Override
  public List<M> inFlight() {
    return channels.values().stream().flatMap(List::stream).map(Packet::message).toList();
  }

  private WalkNode requireOwn(SimulatedNode node) {
    var own = (WalkNode) node;
    if (!own.belongsTo(simulator)) {
      throw new InvalidProtocolException(
          "the node " + OneLine.name(node.name()) + " belongs to another walk",
          "keep nothing of a simulation in a static field");
    }
    return own;
  }

  private List<Packet<M>> channel(WalkNode from, WalkNode to) {
    return channels.computeIfAbsent(channelKey(from, to), _ -> new ArrayList<>());
  }

  /// Returns a number that sorts channels by sender, and then by receiver.
  private static long channelKey(WalkNode from, WalkNode to) {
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
          "send a copy, let the receiver change only a copy, and mark a field as transient if no step or property reads it");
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
