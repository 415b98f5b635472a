package tern.engine.explore;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tern.checker.engine.Bounded;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.RandomSystem.Bit;
import tern.engine.explore.RandomSystem.Whole;
import tern.engine.reflect.HashMixer;

/// A [RandomSystem] with a bound and more fatal failures, one of whose methods sometimes throws.
record ErraticSystem(RandomSystem base, Shape shape, Method throwing)
    implements NodeSystem<Whole, Integer, Bit, Integer>, Bounded<Whole> {

  enum Shape {
    /// The nodes and channels of the random system.
    NETWORK,
    /// One node with the moves of all, which the engine takes for a state machine.
    MACHINE,
    /// A state machine with an unused budget, which keeps the engine on its general path.
    DISGUISED_MACHINE
  }

  enum Method {
    NONE,
    MOVES,
    RECEIVE,
    TOLD,
    BOUND
  }

  /// Whether the seed singles out a value for some purpose, as it does for one value in `rarity`.
  private boolean singlesOut(int value, String purpose, int rarity) {
    long hash = HashMixer.mix(HashMixer.mix(base.seed(), purpose.hashCode()), value);
    return value != 0 && Math.floorMod(hash, rarity) == 0;
  }

  private void mayThrow(Method method, int value) {
    if (method == throwing && (singlesOut(value, "exception", 8) || failure(value).isPresent())) {
      throw new IllegalStateException(method + " of " + value);
    }
  }

  @Override
  public List<Integer> nodes() {
    return starts().getFirst();
  }

  @Override
  public List<List<Integer>> starts() {
    return shape == Shape.NETWORK ? base.starts() : List.of(List.of(0), List.of(2));
  }

  @Override
  public List<Effect.Send<Bit>> inFlightAtStart(int start) {
    return shape == Shape.NETWORK ? base.inFlightAtStart(start) : List.of();
  }

  @Override
  public List<Link> links() {
    return shape == Shape.NETWORK ? base.links().stream().map(this::maySkip).toList() : List.of();
  }

  private Link maySkip(Link link) {
    return new Link(link.from(), link.to(), link.isQueue() && base.seed() % 2 == 0, link.kind());
  }

  @Override
  public List<Integer> purse() {
    return shape == Shape.MACHINE ? List.of() : base.purse();
  }

  @Override
  public List<Move<Integer, Bit, Integer>> moves(int node, Integer value) {
    mayThrow(Method.MOVES, value);
    if (singlesOut(value, "rest", 3)) {
      return List.of();
    }
    return shape == Shape.NETWORK
        ? base.moves(node, value)
        : IntStream.range(0, base.count())
            .mapToObj(each -> base.moves(each, value))
            .flatMap(List::stream)
            .map(ErraticSystem::local)
            .toList();
  }

  /// Returns a move without its cost and its messages, which notifies only its own node.
  private static Move<Integer, Bit, Integer> local(Move<Integer, Bit, Integer> move) {
    var notes =
        move.effects().stream()
            .<Effect<Bit>>mapMulti((effect, kept) -> {
              if (effect instanceof Effect.Tell<Bit> tell) {
                kept.accept(new Effect.Tell<>(0, tell.note()));
              }
            });
    return new Move<>(move.event(), move.next(), notes.toList(), Move.FREE, move.owed());
  }

  @Override
  public List<Move<Integer, Bit, Integer>> receive(
      int link, Integer value, Bit message, int place) {
    mayThrow(Method.RECEIVE, value);
    return base.receive(link, value, message, place);
  }

  @Override
  public Integer told(int node, Integer value, Object note) {
    mayThrow(Method.TOLD, value);
    return base.told(node, value, note);
  }

  @Override
  public Optional<String> failure(Integer value) {
    return singlesOut(value, "failure", 6) ? Optional.of("Halt" + value) : base.failure(value);
  }

  @Override
  public List<Predicate<Whole>> bounds() {
    return List.of(state -> {
      mayThrow(Method.BOUND, state.nodes().getLast());
      return !singlesOut(state.nodes().getFirst(), "bound", 6)
          && state.nodes().stream().mapToInt(Integer::bitCount).sum() < 3
          && state.links().stream().mapToInt(List::size).sum() < 3;
    });
  }

  @Override
  public String action(Integer event) {
    return base.action(event);
  }

  @Override
  public Whole state(List<Integer> nodes, List<List<Bit>> links, List<Integer> budget) {
    return base.state(nodes, links, shape == Shape.NETWORK ? budget : List.of());
  }
}
