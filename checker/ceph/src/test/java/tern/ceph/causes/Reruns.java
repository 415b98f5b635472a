package tern.ceph.causes;

import static tern.kernel.MdsMap.State.RECONNECT;
import static tern.kernel.MdsMap.State.REJOIN;
import static tern.kernel.MdsMap.State.REPLAY;
import static tern.kernel.MdsMap.State.RESOLVE;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Kernel;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Transition;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;

/// Records walks of one model. Then reruns stretches of one rank's inputs, with [ExtraMessages] and
/// steps of the rank's own mixed in. Every step of both must satisfy [Frame] and [Waits], or abort,
/// since the proof allows a crash at any time.
final class Reruns {
  private static final List<Frame.Rule> RULES =
      Stream.concat(Frame.RULES.stream(), Waits.RULES.stream()).toList();

  /// The most attempts at a step in one rerun.
  private static final int STRETCH = 24;

  /// The most types that are tried for one step of the rank's own.
  private static final int OWN_DRAWS = 8;

  private static final Budget ONE_OF_EACH =
      Vector.of(Budget.Kind.values()).foldLeft(Budget.NONE, (all, kind) -> all.with(kind, 1));

  private final Model model;
  private final SplittableRandom random;
  private final ExtraMessages extra;

  /// The recorded stretches, by the rank's state and subtree map at their start. Each of these is
  /// drawn equally often.
  private final Map<String, List<Stretch>> stretches = new LinkedHashMap<>();

  private long checked;

  private record Turn(Mds mds, Event.AtRank event, Input input) {}

  /// The turns of one rank in one walk, from the index `start` on.
  private record Stretch(List<Turn> turns, int start) {}

  Reruns(Walks.Sample sample, SplittableRandom random) {
    this.model = sample.model();
    this.random = random;
    this.extra = new ExtraMessages(model, random);
    sample.walks().forEach(this::record);
  }

  /// Returns the number of steps so far that were taken without an abort, and checked.
  long checked() {
    return checked;
  }

  private void record(List<Walks.Move> walk) {
    var byRank = new HashMap<Rank, List<Turn>>();
    for (var move : walk) {
      if (move.event() instanceof Event.AtRank event) {
        var cluster = move.before();
        var turn = new Turn(cluster.mds().get(event.r()).get(), event, cluster.input(event));
        var turns = byRank.computeIfAbsent(event.r(), _ -> new ArrayList<>());
        if (!turn.mds.halted()) {
          stretches
              .computeIfAbsent(describe(turn.mds), _ -> new ArrayList<>())
              .add(new Stretch(turns, turns.size()));
        }
        turns.add(turn);
        if (step(turn) instanceof Transition.Taken taken) {
          check(List.of(turn), taken);
          remember(event.r(), taken);
        }
      }
    }
  }

  private void remember(Rank from, Transition.Taken taken) {
    for (var effect : taken.effects()) {
      if (effect instanceof Effect.Send(var to, var message)) {
        extra.remember(from, to, message);
      }
    }
  }

  /// Reruns `count` random stretches.
  void rerun(int count) {
    var kinds = List.copyOf(stretches.values());
    for (int i = 0; i < count && !kinds.isEmpty(); i++) {
      rerun(any(any(kinds)));
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /// Reruns a stretch. Skips the turns that are disabled or abort.
  private void rerun(Stretch stretch) {
    var recorded = stretch.turns.listIterator(stretch.start);
    var m = stretch.turns.get(stretch.start).mds;
    var story = new ArrayList<Turn>();
    for (int i = 0; i < STRETCH && recorded.hasNext() && !m.halted(); i++) {
      Optional<Turn> next;
      if (m.draining()) {
        next = Optional.of(new Turn(m, Enabled.run(m.rank(), m.contexts().head()), Input.NOTHING));
      } else if (story.isEmpty() || random.nextBoolean()) {
        next = random.nextInt(3) == 0 ? ownTurn(m) : extraTurn(m);
      } else {
        var turn = recorded.next();
        next = Optional.of(new Turn(m, turn.event, turn.input)).filter(Reruns::isGranted);
      }
      m = next.isPresent() ? take(story, next.get()) : m;
    }
  }

  /// Excludes a recorded map that the monitor would not publish after the rerun so far. A rank
  /// leaves `RESOLVE` only when it has every resolve, and no rank sends one during an import.
  private static boolean isGranted(Turn turn) {
    if (!(turn.input instanceof Input.Published(var map))) {
      return true;
    }
    var m = turn.mds;
    boolean othersResolved =
        map.state().remove(m.rank()).values().exists(Set.of(RECONNECT, REJOIN)::contains);
    return (Waits.missing(m).isEmpty() || Set.of(REPLAY, RESOLVE).contains(map.stateOf(m.rank())))
        && (m.imports().isEmpty() || !othersResolved);
  }

  /// Draws a step that needs no input and that changes the rank, whatever the model's budgets are.
  /// Each type of step is tried equally often.
  private Optional<Turn> ownTurn(Mds m) {
    var events = Enabled.tasks(m).appendAll(Enabled.environment(model.rules(), m, ONE_OF_EACH));
    var byType = events.groupBy(Object::getClass).values().toJavaList();
    return Stream.generate(() -> any(byType))
        .limit(OWN_DRAWS)
        .flatMap(ofType -> ofType.rotateLeft(random.nextInt(ofType.size())).toJavaStream())
        .map(event -> new Turn(m, event, Input.NOTHING))
        .filter(turn -> step(turn) instanceof Transition.Taken taken && !taken.next().equals(m))
        .findFirst();
  }

  private Optional<Turn> extraTurn(Mds m) {
    return extra
        .draw(m)
        .map(it ->
            new Turn(
                m,
                Enabled.deliveries(m.rank(), it.from(), it.message()).head(),
                new Input.Mail(it.message())));
  }

  /// Takes and checks a turn, and returns the rank's next state. Skips a message whose replicas
  /// leave a gap in a path, since `CacheTreeInv` shows that no rank sends one.
  private Mds take(List<Turn> story, Turn turn) {
    if (!(step(turn) instanceof Transition.Taken taken)
        || !Frame.isTree(model.rules().tree(), taken.next())) {
      return turn.mds;
    }
    story.add(turn);
    check(story, taken);
    if (taken.next().equals(turn.mds)) {
      story.removeLast();
    }
    return taken.next();
  }

  /// Returns the outcome of a turn. An exception ends a daemon just as an assertion does.
  private Transition step(Turn turn) {
    try {
      return Kernel.step(model.rules(), turn.mds, turn.event, turn.input);
    } catch (RuntimeException e) {
      return new Transition.Disabled(String.valueOf(e.getMessage()));
    }
  }

  /// Checks the last turn of a story.
  private void check(List<Turn> story, Transition.Taken taken) {
    var turn = story.getLast();
    var next = taken.next();
    if (next.halted()) {
      return;
    }
    checked++;
    var tree = model.rules().tree();
    var step =
        new RankStep(
            tree,
            turn.mds,
            turn.event,
            turn.input,
            next,
            taken.effects(),
            Stake.all(tree, turn.mds),
            Stake.all(tree, next));
    for (var rule : RULES) {
      if (!rule.holds().test(step)) {
        var turns = story.stream().map(Reruns::describe).collect(Collectors.joining("\n"));
        throw new AssertionError(
            "The last step breaks the rule %s%n%s%n%s"
                .formatted(rule.name(), turns, describe(next)));
      }
    }
  }

  private static String describe(Turn turn) {
    var input = turn.input instanceof Input.Nothing ? "" : " " + turn.input;
    return describe(turn.mds) + "\n  " + turn.event + input;
  }

  /// Returns a rank's state and subtree map. An asterisk marks the auth bit.
  static String describe(Mds m) {
    var dirs = new ArrayList<String>();
    m.cache()
        .forEach((d, f) -> {
          var second = f.dirAuth().isAmbiguous() ? "," + f.dirAuth().second() : "";
          var pair = f.isSubtreeRoot() ? "<" + f.dirAuth().first() + second + ">" : "";
          dirs.add(d + (f.auth() ? "*" : "") + pair);
        });
    return "r%s %s: %s".formatted(m.rank(), m.state(), String.join(" ", dirs));
  }
}
