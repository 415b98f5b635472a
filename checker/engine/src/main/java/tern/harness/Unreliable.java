package tern.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.engine.Bounded;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.Internal;
import tern.engine.actors.ActorNodes;
import tern.engine.declare.DeclaredFairness;
import tern.engine.declare.PropertyLists;
import tern.engine.report.ValueFormat;
import tern.engine.system.Channels;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.system.Trusted;

/// Wraps a protocol in a faulty network that loses, duplicates or reorders messages, or resets
/// connections. The protocol needs no change and keeps its state type and properties, so the
/// wrapper can be used wherever the protocol can:
///
/// ```java
/// Check.of(Unreliable.of(new TwoPhaseCommit(3), 1, Fault.LOSS)).run();
/// ```
///
/// Each channel or inbox has at most one delayed message at a time, and a FIFO channel from one
/// sender at most one that is delayed or duplicated. A fault is omitted where the kind of channel
/// allows it anyway: a delay in a bag or set, and duplication in a set.
public final class Unreliable<S, N, M, E>
    implements NodeSystem<S, Unreliable.Host<N, M>, M, Unreliable.Act<E>>,
        Promises<S>,
        Assumes<S>,
        Trusted {
  /// The [#budgetName] of the budget of faults, which the browser page therefore leaves out.
  private static final String UNNAMED = "";

  /// The protocol as it was given, which may declare properties and fairness.
  private final NodeSystem<S, N, M, E> unguarded;

  /// The wrapped protocol, behind the [Guard] that checks each call of it.
  private final NodeSystem<S, N, M, E> protocol;

  private final List<Link> links;
  private final List<Fault> faults;
  private final int times;
  private final Predicate<Link> affected;

  /// Whether a message could not be delayed, because its inbox held that of another sender.
  private volatile boolean hasOmittedDelay;

  /// The local state of one node: its state in the wrapped protocol, and the delayed or duplicated
  /// messages that it has yet to receive.
  public record Host<N, M>(N node, List<Held<M>> held) {
    private Optional<Held<M>> heldOn(int link) {
      return held.stream().filter(it -> it.link == link).findFirst();
    }

    /// Returns this host with `next` as the held message of its channel, or with none if it has no
    /// copies.
    private Host<N, M> with(Held<M> next) {
      var all = Stream.concat(without(next.link).held.stream(), Stream.of(next));
      return new Host<>(
          node,
          all.filter(it -> it.copies > 0).sorted(Comparator.comparingInt(Held::link)).toList());
    }

    private Host<N, M> without(int link) {
      return new Host<>(node, held.stream().filter(it -> it.link != link).toList());
    }
  }

  /// A delayed or duplicated message that awaits delivery. It is stored in the local state of its
  /// receiver. When the global state is built for checking properties, the message appears at the
  /// head of its channel instead.
  public record Held<M>(int link, M message, int copies, Fault fault) {}

  /// An event of a protocol on an unreliable network: either a step of the protocol or a network
  /// fault.
  public sealed interface Act<E> {}

  /// An event of the wrapped protocol.
  ///
  /// @param overtakes whether the step consumes a message that was sent after a delayed one
  public record OfProtocol<E>(E event, boolean overtakes) implements Act<E> {
    @Override
    public String toString() {
      return ValueFormat.stored(event);
    }
  }

  /// A network fault on the channel from node `from` to node `to`.
  public record OfNetwork<E>(Fault fault, int from, int to) implements Act<E> {
    @Override
    public String toString() {
      return "%s(%s, %s)".formatted(fault.action(), from, to);
    }
  }

  /// A notification to a channel's receiver that the channel was emptied. The receiver then also
  /// drops any delayed or duplicated message from that channel.
  ///
  /// @param sender the node whose messages were discarded, or [Link#ANY]
  private record Emptied(int link, int sender) {}

  private Unreliable(
      NodeSystem<S, N, M, E> protocol, int times, List<Fault> faults, Predicate<Link> affected) {
    this.unguarded = protocol;
    this.protocol = Guard.of(protocol);
    this.links = List.copyOf(this.protocol.links());
    this.times = times;
    this.faults = faults;
    this.affected = affected;
  }

  /// Wraps a protocol so that each trace has at most `times` faults of the given kinds. Faults can
  /// occur on every channel, except those whose receiver may [skip][Link#skips] messages.
  ///
  /// @throws IllegalArgumentException if `times` is negative, if it is positive and no kind of
  ///   fault is given, or if the protocol has no channels
  public static <S, N, M, E> Unreliable<S, N, M, E> of(
      NodeSystem<S, N, M, E> protocol, int times, Fault... faults) {
    if (times < 0) {
      throw new IllegalArgumentException("times must be at least 0: " + times);
    }
    Mistakes.require(
        times == 0 || faults.length > 0,
        "Unreliable was given no Fault, so its network would be reliable",
        "name one, such as Fault.LOSS");
    ActorNodes.forget(unwrapped(protocol));
    if (unwrapped(protocol).links().isEmpty()) {
      throw new IllegalArgumentException(
          protocol.getClass().getSimpleName() + " has no channels, so network faults cannot apply");
    }
    return new Unreliable<>(
        protocol, times, Stream.of(faults).distinct().sorted().toList(), link -> !link.skips());
  }

  /// Returns a copy that injects faults only on the channels that satisfy `channels`. An inbox
  /// counts as one channel from each sender.
  public Unreliable<S, N, M, E> on(Predicate<Link> channels) {
    return new Unreliable<>(unguarded, times, faults, affected.and(channels));
  }

  /// Returns a sentence if the searches so far have had fewer faults than were asked for.
  @Internal
  public Optional<String> warning() {
    return hasOmittedDelay && times > 1 && faults.contains(Fault.REORDER)
        ? Optional.of(
            "Unreliable delays one message to an inbox at a time, even if it has several senders; an unordered network covers every order")
        : Optional.empty();
  }

  /// Returns the actions of the faults that may occur.
  @Internal
  public Stream<String> faultActions() {
    return faults.stream()
        .filter(fault ->
            times > 0
                && links.stream().anyMatch(it -> applies(fault, it.kind(), /* holding= */ false)))
        .map(Fault::action);
  }

  /// Returns the protocol that was given to [#of].
  @Internal
  public NodeSystem<S, N, M, E> wrapped() {
    return unguarded;
  }

  /// Returns the protocol inside any number of faulty networks.
  @Internal
  public static NodeSystem<?, ?, ?, ?> unwrapped(NodeSystem<?, ?, ?, ?> system) {
    return system instanceof Unreliable<?, ?, ?, ?> it ? unwrapped(it.wrapped()) : system;
  }

  @Override
  public List<Property<S>> properties() {
    return PropertyLists.all(unguarded, List.of());
  }

  @Override
  public List<Fairness<?>> fairness() {
    return DeclaredFairness.of(unguarded);
  }

  @Override
  public List<Predicate<S>> bounds() {
    return Bounded.of(protocol);
  }

  @Override
  public boolean runsUserCode() {
    return Guard.runsUserCode(protocol);
  }

  @Override
  public List<Host<N, M>> nodes() {
    return starts().getFirst();
  }

  @Override
  public List<List<Host<N, M>>> starts() {
    return protocol.starts().stream()
        .map(nodes -> nodes.stream().map(node -> new Host<N, M>(node, List.of())).toList())
        .toList();
  }

  @Override
  public List<Effect.Send<M>> inFlightAtStart(int start) {
    return protocol.inFlightAtStart(start);
  }

  @Override
  public List<Link> links() {
    return links;
  }

  /// Returns the protocol's budgets, followed by the budget of faults.
  @Override
  public List<Integer> purse() {
    return Stream.concat(protocol.purse().stream(), Stream.of(times)).toList();
  }

  /// Returns the index of the budget of faults.
  private int faultBudget() {
    return protocol.purse().size();
  }

  /// Returns the node's own moves, followed by the deliveries of its held messages.
  @Override
  public List<Move<Host<N, M>, M, Act<E>>> moves(int node, Host<N, M> host) {
    var moves = lifted(protocol.moves(node, host.node), host, /* overtakes= */ false);
    for (var held : host.held) {
      var rest = host.with(new Held<>(held.link, held.message, held.copies - 1, held.fault));
      // A held message suffers no further loss or duplication, even if the protocol has its own.
      var deliveries =
          protocol.receive(held.link, host.node, held.message, /* place= */ 1).stream()
              .filter(it -> !it.effects().contains(new Effect.Lose<M>()))
              .filter(it -> !it.effects().contains(new Effect.Duplicate<M>()));
      moves.addAll(lifted(deliveries.toList(), rest, /* overtakes= */ false));
    }
    return moves;
  }

  @Override
  public List<Move<Host<N, M>, M, Act<E>>> receive(
      int link, Host<N, M> host, M message, int place) {
    var held = host.heldOn(link);
    if (held.isPresent() && held.get().fault != Fault.REORDER) {
      return List.of(); // the copies of a duplicated message arrive first
    }
    // A link may be an inbox, which counts as one channel from each sender.
    var inbox = links.get(link);
    var channel = new Link(inbox.sender(message), inbox.to(), inbox.skips(), inbox.kind());
    boolean overtakes = held.filter(it -> inbox.sender(it.message) == channel.from()).isPresent();
    var moves = lifted(protocol.receive(link, host.node, message, place), host, overtakes);
    if (!overtakes && affected.test(channel)) {
      if (held.isPresent()) {
        hasOmittedDelay = true;
      }
      faults.stream()
          .filter(fault -> applies(fault, channel.kind(), held.isPresent()))
          .forEach(fault -> moves.add(faultMove(fault, link, channel, host, message)));
    }
    return moves;
  }

  /// Whether a fault can occur on a channel, and adds a behaviour that the channel lacks.
  ///
  /// @param holding whether the receiver already holds a message of the channel
  private static boolean applies(Fault fault, Link.Kind kind, boolean holding) {
    return switch (fault) {
      case LOSS, RESET -> true;
      case REORDER -> kind == Link.Kind.FIFO && !holding;
      case DUPLICATION -> kind != Link.Kind.SET;
    };
  }

  /// Returns the move in which a fault strikes a message.
  ///
  /// @param link the index of the message's channel or inbox
  /// @param channel that link, with the message's own sender
  private Move<Host<N, M>, M, Act<E>> faultMove(
      Fault fault, int link, Link channel, Host<N, M> host, M message) {
    var next = host;
    var effects = new ArrayList<Effect<M>>();
    switch (fault) {
      case LOSS -> effects.add(new Effect.Lose<>());
      case RESET -> {
        effects.add(new Effect.Lose<>());
        effects.addAll(resetEffects(link, channel));
      }
      case REORDER -> next = host.with(new Held<>(link, message, /* copies= */ 1, fault));
      case DUPLICATION -> {
        if (links.get(link).isQueue()) {
          next = host.with(new Held<>(link, message, /* copies= */ 2, fault));
        } else {
          effects.add(new Effect.Duplicate<>());
        }
      }
    }
    var event = new OfNetwork<E>(fault, channel.from(), channel.to());
    return new Move<>(event, next, withEmptiedNotes(effects), faultBudget(), /* owed= */ false);
  }

  /// Returns the effects that discard the messages between the two nodes of a channel, in both
  /// directions.
  private List<Effect<M>> resetEffects(int link, Link channel) {
    var effects = new ArrayList<Effect<M>>();
    for (int other = 0; other < links.size(); other++) {
      boolean leadsBack = links.get(other).to() == channel.from() && !links.get(other).skips();
      if (other == link) {
        discarding(other, channel.from()).ifPresent(effects::add);
      } else if (leadsBack) {
        discarding(other, channel.to()).ifPresent(effects::add);
      }
    }
    return effects;
  }

  /// Returns the effect that discards a sender's messages from a link, if it can have any.
  private Optional<Effect<M>> discarding(int link, int sender) {
    if (links.get(link).isInbox()) {
      return Optional.of(new Effect.Disconnect<>(link, sender));
    }
    return links.get(link).from() == sender
        ? Optional.of(new Effect.Empty<>(link))
        : Optional.empty();
  }

  /// Turns moves of the protocol into moves of a host that keeps its held messages.
  private List<Move<Host<N, M>, M, Act<E>>> lifted(
      List<Move<N, M, E>> moves, Host<N, M> host, boolean overtakes) {
    var lifted = new ArrayList<Move<Host<N, M>, M, Act<E>>>();
    for (var move : moves) {
      lifted.add(
          new Move<>(
              new OfProtocol<>(move.event(), overtakes),
              new Host<>(move.next(), host.held),
              withEmptiedNotes(move.effects()),
              move.cost(),
              move.owed()));
    }
    return lifted;
  }

  /// Returns the effects of a step, with an `Emptied` notification added for each effect that
  /// empties a channel. The notification makes the channel's receiver drop any delayed or
  /// duplicated message from that channel.
  private List<Effect<M>> withEmptiedNotes(List<Effect<M>> effects) {
    var all = new ArrayList<>(effects);
    for (var effect : effects) {
      if (effect instanceof Effect.Empty<M>(int link)) {
        all.add(new Effect.Tell<>(links.get(link).to(), new Emptied(link, Link.ANY)));
      } else if (effect instanceof Effect.Disconnect<M>(int link, int sender)) {
        all.add(new Effect.Tell<>(links.get(link).to(), new Emptied(link, sender)));
      }
    }
    return all;
  }

  @Override
  public Host<N, M> told(int node, Host<N, M> host, Object note) {
    if (note instanceof Emptied(int link, int sender)) {
      Predicate<Held<M>> isOfOtherSender =
          it -> sender != Link.ANY && links.get(link).sender(it.message) != sender;
      return host.heldOn(link).filter(isOfOtherSender).isPresent() ? host : host.without(link);
    }
    return new Host<>(protocol.told(node, host.node, note), host.held);
  }

  @Override
  public Optional<String> failure(Host<N, M> host) {
    return protocol.failure(host.node);
  }

  @Override
  public boolean isQuiet(Host<N, M> host) {
    return protocol.isQuiet(host.node) && host.held.stream().allMatch(it -> ignores(it.link, host));
  }

  @Override
  public boolean ignores(int link, Host<N, M> host) {
    return protocol.ignores(link, host.node);
  }

  @Override
  public boolean isDown(Host<N, M> host) {
    return protocol.isDown(host.node);
  }

  @Override
  public boolean isSettled(Host<N, M> host) {
    return protocol.isSettled(host.node);
  }

  @Override
  public boolean isHeldUp(Host<N, M> host) {
    return protocol.isHeldUp(host.node);
  }

  @Override
  public String name(int node) {
    return protocol.name(node);
  }

  @Override
  public boolean isHiddenInDiagrams(int node) {
    return protocol.isHiddenInDiagrams(node);
  }

  @Override
  public String budgetName(int budget) {
    return budget < faultBudget() ? protocol.budgetName(budget) : UNNAMED;
  }

  @Override
  public String action(Act<E> act) {
    return switch (act) {
      case OfProtocol<E> step -> protocol.action(step.event());
      case OfNetwork<E> step -> step.fault().action();
    };
  }

  @Override
  public S state(List<Host<N, M>> hosts, List<List<M>> contents, List<Integer> budgets) {
    var inFlight = new ArrayList<>(contents);
    var channels = new Channels<M>(message -> message);
    for (var host : hosts) {
      for (var held : host.held) {
        for (int copy = 0; copy < held.copies; copy++) {
          var channel = inFlight.get(held.link);
          inFlight.set(held.link, channels.putBack(links.get(held.link), channel, held.message));
        }
      }
    }
    var withoutFaultBudget = budgets.subList(0, budgets.size() - 1);
    return protocol.state(hosts.stream().map(Host::node).toList(), inFlight, withoutFaultBudget);
  }
}
