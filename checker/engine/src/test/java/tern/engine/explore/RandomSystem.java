package tern.engine.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Mail;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.RandomSystem.Bit;
import tern.engine.explore.RandomSystem.Whole;

/// A small random system generated from a seed. Each node is a bit set, and moves set one bit at a
/// time, so that many moves commute and some do not. Some moves send, use budget, notify other
/// nodes, empty channels or fail. Some events have two outcomes, at least in some states. Only the
/// last bit is ever cleared, so the system is finite.
///
/// @param varied whether the system has all kinds of channel, messages in its initial states, loss
///   and duplication
public record RandomSystem(long seed, int count, List<Link> links, boolean varied)
    implements NodeSystem<Whole, Integer, Bit, Integer> {
  private static final int MOVES = 4;
  private static final int LAST = 1 << 4;
  private static final int FAILED = 1 << 5;

  public record Whole(List<Integer> nodes, List<List<Bit>> links, List<Integer> budget) {}

  public record Bit(int sender, Integer content) implements Mail {}

  public static RandomSystem of(long seed) {
    var random = new Random(0x9E3779B97F4A7C15L * seed);
    int count = 2 + random.nextInt(2);
    var links = new ArrayList<Link>();
    for (int from = 0; from < count; from++) {
      for (int to = 0; to < count; to++) {
        if (from != to && random.nextInt(2) == 0) {
          links.add(new Link(from, to, random.nextInt(5) == 0));
        }
      }
    }
    return new RandomSystem(seed, count, List.copyOf(links), false);
  }

  public static RandomSystem varied(long seed) {
    var random = new Random(0x9E3779B97F4A7C15L * seed);
    int count = 2 + random.nextInt(2);
    var links = new ArrayList<Link>();
    for (int to = 0; to < count; to++) {
      var kind = List.of(Link.Kind.values()).get(random.nextInt(3));
      switch (random.nextInt(5)) {
        case 0 -> links.add(new Link(random.nextInt(count), to, kind));
        case 1 -> links.addAll(List.of(Link.inbox(to, kind), new Link((to + 1) % count, to)));
        default -> links.add(Link.inbox(to, kind));
      }
    }
    return new RandomSystem(seed, count, List.copyOf(links), true);
  }

  @Override
  public List<List<Integer>> starts() {
    return varied ? List.of(nodes(), nodes(), nodes()) : List.of(nodes());
  }

  @Override
  public List<Effect.Send<Bit>> inFlightAtStart(int start) {
    var random = random(2000, start);
    var sent = new ArrayList<Effect.Send<Bit>>();
    for (int i = varied ? random.nextInt(3) : 0; i > 0; i--) {
      sent.add(send(random.nextInt(count), random.nextInt(links.size()), random));
    }
    return sent;
  }

  private Effect.Send<Bit> send(int node, int link, Random random) {
    return new Effect.Send<>(
        link, new Bit(links.get(link).isInbox() ? node : 0, random.nextInt(2)));
  }

  private Random random(Integer... about) {
    var random = new Random(seed + 0x9E3779B97F4A7C15L * List.of(about).hashCode());
    random.nextLong();
    return random;
  }

  @Override
  public List<Integer> nodes() {
    return IntStream.range(0, count).mapToObj(_ -> 0).toList();
  }

  @Override
  public List<Integer> purse() {
    return List.of(1, 2);
  }

  @Override
  public List<Move<Integer, Bit, Integer>> moves(int node, Integer value) {
    var moves = new ArrayList<Move<Integer, Bit, Integer>>();
    for (int move = varied ? 1 : 0; move < MOVES; move++) {
      var random = random(node, move);
      int guard = random.nextInt(3) > 0 ? 0 : 1 << random.nextInt(MOVES);
      boolean toggles = move == MOVES - 1;
      boolean enabled = (value & guard) == guard && (toggles || (value & 1 << move) == 0);
      if (enabled) {
        int next = toggles ? value ^ LAST : value | 1 << move;
        moves.add(move(node, move, value, next, !toggles, random));
      }
    }
    return moves;
  }

  private Move<Integer, Bit, Integer> move(
      int node, int move, int value, int next, boolean sends, Random random) {
    boolean minds = random.nextInt(5) == 0;
    int after = minds && (value & LAST) != 0 ? next | 1 << random.nextInt(MOVES) : next;
    int event = 100 * node + (random.nextInt(8) == 0 ? move & ~1 : move);
    int cost = random.nextInt(4) == 0 ? random.nextInt(2) : Move.FREE;
    boolean fair = random.nextInt(3) > 0;
    boolean fails = random.nextInt(40) == 0;
    return new Move<>(
        event, fails ? after | FAILED : after, effects(node, sends, random), cost, fair);
  }

  private List<Effect<Bit>> effects(int node, boolean sends, Random random) {
    var effects = new ArrayList<Effect<Bit>>();
    var out =
        random.nextInt(20) == 0 && !varied
            ? linksOf((node + 1) % count, true)
            : linksOf(node, true);
    if (sends && !out.isEmpty() && random.nextInt(2) == 0) {
      effects.add(send(node, out.get(random.nextInt(out.size())), random));
    }
    var in = linksOf(node, random.nextInt(4) == 0);
    if (!in.isEmpty() && random.nextInt(8) == 0) {
      int link = in.get(random.nextInt(in.size()));
      effects.add(
          links.get(link).isInbox() && random.nextBoolean()
              ? new Effect.Disconnect<>(link, random.nextInt(count))
              : new Effect.Empty<>(link));
    }
    if (random.nextInt(8) == 0) {
      int other = (node + 1 + random.nextInt(count - 1)) % count;
      effects.add(new Effect.Tell<>(other, random.nextInt(MOVES)));
    }
    return effects;
  }

  private List<Integer> linksOf(int node, boolean out) {
    return IntStream.range(0, links.size())
        .filter(link ->
            out
                ? links.get(link).from() == node || links.get(link).isInbox()
                : links.get(link).to() == node)
        .boxed()
        .toList();
  }

  @Override
  public List<Move<Integer, Bit, Integer>> receive(
      int link, Integer value, Bit message, int place) {
    var moves = new ArrayList<Move<Integer, Bit, Integer>>();
    var random = random(1000 + link, message.content + 2 * message.sender);
    int node = links.get(link).to();
    int ways = random.nextInt(4) == 0 ? 2 : 1;
    boolean alike = random.nextInt(2) == 0 && (value & LAST) == 0;
    for (int way = 0; way < ways; way++) {
      int bit = 1 << random.nextInt(MOVES);
      int next = random.nextInt(3) == 0 ? value : value | bit;
      boolean waits = random.nextInt(6) == 0 && (value & LAST) == 0;
      if (!waits) {
        moves.add(
            move(node, 10 + 2 * link + (alike ? 0 : way), value, next, next != value, random));
      }
    }
    if (varied && random.nextInt(3) == 0) {
      Effect<Bit> fault = random.nextInt(3) > 0 ? new Effect.Lose<>() : new Effect.Duplicate<>();
      moves.add(new Move<>(90 + link, value, List.of(fault), 0, false));
    }
    return moves;
  }

  @Override
  public Integer told(int node, Integer value, Object note) {
    return value | 1 << (Integer) note;
  }

  @Override
  public Optional<String> failure(Integer value) {
    return (value & FAILED) == 0 ? Optional.empty() : Optional.of("Failed" + value);
  }

  @Override
  public String action(Integer event) {
    return "Action" + event;
  }

  @Override
  public Whole state(List<Integer> nodes, List<List<Bit>> links, List<Integer> budget) {
    return new Whole(List.copyOf(nodes), List.copyOf(links), List.copyOf(budget));
  }
}
