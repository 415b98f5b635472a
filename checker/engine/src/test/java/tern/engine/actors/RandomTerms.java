package tern.engine.actors;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import tern.checker.engine.Link;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Copy;
import tern.harness.World;

/// A random system of actors that mostly ignore the messages of earlier terms. The seed decides the
/// handlers, the network, the faults, the bound and the properties. A restart may lower the term,
/// so that an ignored message matters again.
public record RandomTerms(long seed) implements ActorSystem<RandomTerms.Note> {
  private static final String GO = "go";
  private static final String EXTRA = "extra";
  private static final String TIMER = "t";

  private static final List<List<Integer>> RENAMINGS =
      List.of(
          List.of(0, 1, 2),
          List.of(0, 2, 1),
          List.of(1, 0, 2),
          List.of(1, 2, 0),
          List.of(2, 0, 1),
          List.of(2, 1, 0));

  public record Note(int kind, int term) {}

  /// The state of an actor, which remembers one sender as `last`.
  record State(int term, int phase, Address last) {}

  /// Returns a number below `sides`, which depends only on the seed and the arguments.
  private int roll(int sides, String purpose, long... facts) {
    long hash = mix(seed + purpose.hashCode());
    for (long fact : facts) {
      hash = mix(hash * 31 + fact);
    }
    return Math.floorMod(hash, sides);
  }

  private static long mix(long number) {
    long hash = (number ^ (number >>> 31)) * 0x9E3779B97F4A7C15L;
    hash = (hash ^ (hash >>> 29)) * 0xD6E8FEB86659FD93L;
    return hash ^ (hash >>> 32);
  }

  private boolean oneIn(int sides, String purpose, long... facts) {
    return roll(sides, purpose, facts) == 0;
  }

  public boolean isSymmetric() {
    return oneIn(3, "symmetric");
  }

  public Link.Kind network() {
    return List.of(Link.Kind.values()).get(roll(3, "network"));
  }

  public boolean restartsWithLowerTerm() {
    return oneIn(3, "restarts") && !oneIn(3, "keeps its term");
  }

  private int size() {
    return 2 + roll(2, "size");
  }

  private record Node(RandomTerms dice) implements Actor<State, Note> {
    /// Returns the part of an actor's name on which its handlers depend.
    private int role(Directory me) {
      return dice.isSymmetric() ? 0 : me.self().node();
    }

    @Override
    public State start(Context<Note> me) {
      if (dice.oneIn(10, "greets", role(me))) {
        me.broadcast(me.peers(), new Note(2, 0));
      }
      // Even symmetric actors may start in different states.
      int phase = dice.oneIn(4, "first phase", me.self().node()) ? 1 : 0;
      return new State(0, phase, me.self());
    }

    @Override
    public void steps(State state, Steps<State, Note> steps) {
      int role = role(steps);
      if (state.phase == 0 || dice.oneIn(2, "goes", role, state.phase)) {
        steps.add(
            "Go",
            me -> {
              me.spend(GO);
              me.broadcast(me.peers(), new Note(0, state.term + 1));
              return new State(
                  state.term + 1, dice.roll(3, "goes to", role, state.phase), me.self());
            });
      }
      if (state.phase == 1 && dice.oneIn(2, "moves", role)) {
        steps.add("Move", me -> new State(state.term, me.choose(List.of(0, 2)), state.last));
      }
    }

    @Override
    public State timeout(State state, String timer, Context<Note> me) {
      return new State(state.term, (state.phase + 1) % 3, state.last);
    }

    @Override
    public State restart(State state, Context<Note> me) {
      return new State(dice.restartsWithLowerTerm() ? 0 : state.term, 0, me.self());
    }

    @Override
    public State receive(State state, Address from, Note note, Context<Note> me) {
      int age = Integer.signum(note.term - state.term);
      long[] facts = {role(me), state.phase, note.kind, age, from.equals(state.last) ? 1 : 0};
      if (age < 0 && !dice.oneIn(8, "heeds an old term", facts)) {
        return me.ignore();
      }
      if (dice.oneIn(150, "throws", facts)) {
        throw new IllegalStateException("unexpected");
      }
      return switch (dice.roll(12, "reaction", facts)) {
        case 0, 1, 2 -> me.ignore();
        case 3 ->
            me.choose(List.of(true, false)) ? me.ignore() : react(state, from, note, me, facts);
        case 4 -> me.later();
        case 5 -> state;
        default -> react(state, from, note, me, facts);
      };
    }

    private State react(State state, Address from, Note note, Context<Note> me, long[] facts) {
      switch (dice.roll(7, "effect", facts)) {
        case 0 -> me.setTimer(TIMER);
        case 1 -> me.record(note.term * 3 + state.phase);
        case 2 -> me.spend(EXTRA);
        default -> {}
      }
      if (note.kind < 2 && dice.oneIn(2, "replies", facts)) {
        me.send(from, new Note(note.kind + 1, note.term));
      }
      if (dice.oneIn(4, "stays", facts)) {
        return state;
      }
      return new State(
          Math.max(state.term, note.term),
          dice.roll(3, "next phase", facts),
          dice.oneIn(2, "remembers", facts) ? from : state.last);
    }
  }

  @Override
  public void define(Actors<Note> system) {
    if (isSymmetric()) {
      system.addSymmetric("n", size(), new Node(this));
    } else {
      system.add("n", size(), new Node(this));
    }
    switch (network()) {
      case BAG -> system.unordered();
      case FIFO -> system.ordered();
      case SET -> system.persistent();
    }
    system.budget(GO, (size() == 2 ? 2 : 1) + roll(2, "terms"));
    system.budget(EXTRA, 1).timeouts(TIMER, 1);
    system.restarts(oneIn(3, "restarts") ? 1 : 0).crashes(oneIn(6, "crashes") ? 1 : 0);
    system.loses(oneIn(4, "loses") ? 1 : 0);
    system.duplicates(oneIn(4, "duplicates") && network() != Link.Kind.SET ? 1 : 0);
    var log = system.history("log", Set.<Integer>of()).onRecord(Integer.class, Copy::with);
    if (oneIn(4, "observes receipts")) {
      log.onReceive(Note.class, (all, it) -> it.message().kind == 2 ? Copy.with(all, -1) : all);
    }
    if (oneIn(5, "is bounded")) {
      system.bound(it -> it.left(GO) > 0 || !oneIn(8, "is outside", visible(it)));
    }
    defineProperties(system);
  }

  /// Declares properties, each of which is false in a small share of the states or steps.
  private void defineProperties(Actors<Note> system) {
    if (oneIn(2, "is often violated")) {
      system.always("Usual", it -> !oneIn(60, "unusual", visible(it)));
    }
    system.always("Common", it -> !oneIn(600, "rare", visible(it)));
    system.sometimes("Lucky", it -> oneIn(15, "lucky", visible(it)));
    if (oneIn(2, "has a property of steps")) {
      system.everyStep(
          "Allowed",
          (before, after) -> {
            long from = visible(before);
            long to = visible(after);
            return from == to || !oneIn(200, "forbidden", from, to);
          });
    }
  }

  /// Encodes everything in a world but the network and the budgets of its faults. Under symmetry,
  /// all renamings of a world have the same number.
  public long visible(World<Note> world) {
    long number = Long.MAX_VALUE;
    for (var names : isSymmetric() ? RENAMINGS : RENAMINGS.subList(0, 1)) {
      if (size() == 3 || names.get(2) == 2) {
        number =
            Math.min(
                number, IntStream.range(0, size()).mapToLong(it -> code(world, it, names)).sum());
      }
    }
    for (var budget : List.of(GO, EXTRA, TIMER + " timeouts", "restarts", "crashes")) {
      number = number * 4 + world.left(budget);
    }
    var log = (Set<?>) ActorWorld.of(world).nodes.get(size()).state();
    return (number << 16) + log.stream().mapToLong(it -> 1L << ((Integer) it + 1)).sum();
  }

  /// Encodes one actor in ten bits, at the position of its new name.
  private static long code(World<Note> world, int node, List<Integer> names) {
    var actor = ActorWorld.of(world).nodes.get(node);
    var state = (State) actor.state();
    long code = (state.term * 4L + state.phase) * 4 + names.get(state.last.node());
    code =
        (code * 4 + List.of(ActorState.Status.values()).indexOf(actor.status())) * 2
            + actor.timers().size();
    return code << (10 * names.get(node));
  }
}
