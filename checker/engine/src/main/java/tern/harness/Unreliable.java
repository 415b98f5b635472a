package tern.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.engine.Effect;
import tern.checker.engine.Guard;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Trusted;

/// Wraps a protocol in a faulty network that loses, duplicates or reorders messages, or resets
/// connections. The protocol needs no change and keeps its state type and properties, so the
/// wrapper can be used wherever the protocol can:
///
/// ```java
/// Check.of(Unreliable.of(new TwoPhaseCommit(3), 1, Fault.LOSS)).run();
/// ```
///
/// Each channel has at most one delayed or duplicated message at a time.
public final class Unreliable<S, N, M, E>
    implements NodeSystem<S, Unreliable.Host<N, M>, M, Unreliable.Act<E>>, Promises<S>, Trusted {
  private final NodeSystem<S, N, M, E> unguarded;
  private final NodeSystem<S, N, M, E> protocol;
  private final List<Link> links;
  private final List<Fault> faults;
  private final int times;
  private final Predicate<Link> affected;

  /// The local state of one node: its state in the wrapped protocol, and the delayed or duplicated
  /// messages that it has yet to receive.
  public record Host<N, M>(N node, List<Held<M>> held) {
    private Optional<Held<M>> heldOn(int link) {
      return held.stream().filter(it -> it.link == link).findFirst();
    }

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
      return Names.stored(event);
    }
  }

  /// A network fault on the channel from node `from` to node `to`.
  public record OfNetwork<E>(Fault fault, int from, int to) implements Act<E> {
    @Override
    public String toString() {
      return "%s(%d, %d)".formatted(fault.action(), from, to);
    }
  }

  /// A notification to a channel's receiver that the channel was emptied. The receiver then also
  /// drops any delayed or duplicated message from that channel.
  private record Emptied(int link) {}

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
  /// @throws IllegalArgumentException if `times` is negative or the protocol has no channels
  public static <S, N, M, E> Unreliable<S, N, M, E> of(
      NodeSystem<S, N, M, E> protocol, int times, Fault... faults) {
    if (times < 0 || protocol.links().isEmpty()) {
      throw new IllegalArgumentException(
          times < 0
              ? "times must be at least 0: " + times
              : protocol.getClass().getSimpleName()
                  + " has no channels, so network faults cannot apply");
    }
    return new Unreliable<>(
        protocol, times, Stream.of(faults).distinct().sorted().toList(), link -> !link.skips());
  }

  /// Returns a copy that injects faults only on the channels that satisfy `channels`.
  public Unreliable<S, N, M, E> on(Predicate<Link> channels) {
    return new Unreliable<>(unguarded, times, faults, affected.and(channels));
  }

  @Override
  public List<Property<S>> properties() {
    return Check.all(unguarded, List.of());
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
  public List<Link> links() {
    return links;
  }

  @Override
  public List<Integer> purse() {
    return Stream.concat(protocol.purse().stream(), Stream.of(times)).toList();
  }

  @Override
  public List<Move<Host<N, M>, M, Act<E>>> moves(int node, Host<N, M> host) {
    var moves = lifted(protocol.moves(node, host.node), host, false);
    for (var held : host.held) {
      var rest = host.with(new Held<>(held.link, held.message, held.copies - 1, held.fault));
      moves.addAll(lifted(protocol.receive(held.link, host.node, held.message, 1), rest, false));
    }
    return moves;
  }

  @Override
  public List<Move<Host<N, M>, M, Act<E>>> receive(
      int link, Host<N, M> host, M message, int place) {
    var held = host.heldOn(link);
    if (held.isPresent() && held.get().fault != Fault.REORDER) {
      return List.of();
    }
    var moves = lifted(protocol.receive(link, host.node, message, place), host, held.isPresent());
    if (held.isEmpty() && affected.test(links.get(link))) {
      faults.forEach(fault -> moves.add(fault(fault, link, host, message)));
    }
    return moves;
  }

  private Move<Host<N, M>, M, Act<E>> fault(Fault fault, int link, Host<N, M> host, M message) {
    var channel = links.get(link);
    int copies =
        switch (fault) {
          case LOSS, RESET -> 0;
          case REORDER -> 1;
          case DUPLICATION -> 2;
        };
    var effects = new ArrayList<Effect<M>>();
    for (int other = 0; other < links.size() && fault == Fault.RESET; other++) {
      if (other == link || links.get(other).equals(new Link(channel.to(), channel.from()))) {
        effects.add(new Effect.Empty<>(other));
      }
    }
    return new Move<>(
        new OfNetwork<>(fault, channel.from(), channel.to()),
        host.with(new Held<>(link, message, copies, fault)),
        reachingHeld(effects),
        protocol.purse().size(),
        false);
  }

  private List<Move<Host<N, M>, M, Act<E>>> lifted(
      List<Move<N, M, E>> moves, Host<N, M> host, boolean overtakes) {
    var lifted = new ArrayList<Move<Host<N, M>, M, Act<E>>>();
    for (var move : moves) {
      lifted.add(
          new Move<>(
              new OfProtocol<>(move.event(), overtakes),
              new Host<>(move.next(), host.held),
              reachingHeld(move.effects()),
              move.cost(),
              move.owed()));
    }
    return lifted;
  }

  /// Returns the effects of a step, with an `Emptied` notification added for each effect that
  /// empties a channel. The notification makes the channel's receiver drop any delayed or
  /// duplicated message from that channel.
  private List<Effect<M>> reachingHeld(List<Effect<M>> effects) {
    var all = new ArrayList<>(effects);
    for (var effect : effects) {
      if (effect instanceof Effect.Empty<M>(int link)) {
        all.add(new Effect.Tell<>(links.get(link).to(), new Emptied(link)));
      }
    }
    return all;
  }

  @Override
  public Host<N, M> told(int node, Host<N, M> host, Object note) {
    return note instanceof Emptied(int link)
        ? host.without(link)
        : new Host<>(protocol.told(node, host.node, note), host.held);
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
  public String action(Act<E> act) {
    return switch (act) {
      case OfProtocol<E> step -> protocol.action(step.event());
      case OfNetwork<E> step -> step.fault().action();
    };
  }

  @Override
  public S state(List<Host<N, M>> hosts, List<List<M>> contents, List<Integer> purse) {
    var inFlight = new ArrayList<>(contents);
    for (var host : hosts) {
      for (var held : host.held) {
        var channel = new ArrayList<>(Collections.nCopies(held.copies, held.message));
        channel.addAll(contents.get(held.link));
        inFlight.set(held.link, channel);
      }
    }
    return protocol.state(
        hosts.stream().map(Host::node).toList(), inFlight, purse.subList(0, purse.size() - 1));
  }
}
