package tern.engine.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.moves.Expander;
import tern.engine.moves.IdleMessages;
import tern.engine.moves.MovePacker.Cause;
import tern.engine.moves.PackedMoves.PackedMove;
import tern.engine.moves.PropertyEvaluator;
import tern.engine.moves.TransitionCache;
import tern.engine.moves.Trigger;
import tern.engine.system.Thrown;

/// Replays the paths of a `Round` on the unreduced protocol, with its stale messages and without
/// the renamings of a symmetry. It keeps the first path for each violation, with its exception if
/// it has one, so that a later round reports the same ones. Not thread-safe.
final class UnreducedPaths<S, E> {
  private final TransitionCache<S, ?, ?, E> cache;
  private final PropertyEvaluator<S, ?> evaluator;
  private final IdleMessages<?, ?, ?> idle;
  private final Map<String, Path<S, E>> byName = new HashMap<>();
  private final Map<String, Thrown> exceptions = new HashMap<>();

  /// A step, with the vector of the state that it leads to.
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Transition(Cause cause, PackedMove move, int[] next) {}

  /// Creates an empty collection of paths. `cache` has no `Round`.
  UnreducedPaths(
      TransitionCache<S, ?, ?, E> cache,
      PropertyEvaluator<S, ?> evaluator,
      IdleMessages<?, ?, ?> idle) {
    this.cache = cache;
    this.evaluator = evaluator;
    this.idle = idle;
  }

  /// Returns a view of the paths so far; see [StaleReport#path].
  Map<String, Path<S, E>> byName() {
    return Collections.unmodifiableMap(byName);
  }

  /// Returns a view of the exceptions at the ends of the paths so far, by [Thrown#key].
  Map<String, Thrown> exceptions() {
    return Collections.unmodifiableMap(exceptions);
  }

  /// Whether the unreduced protocol has every violation and reaches every goal of a round's graph.
  boolean replayAll(TransitionCache<S, ?, ?, E> ofRound, StateGraph<S, E> graph) {
    var wanted = new HashMap<String, Predicate<Replay>>();
    graph.failures().forEach((name, state) -> wanted.put(name, it -> it.reach(state)));
    for (var caught : graph.caught()) {
      wanted.put(caught.thrown().key(), it -> it.reach(caught.state()) && it.enableAll());
    }
    var verdicts = graph.verdicts();
    for (int i = 0; i < verdicts.size(); i++) {
      int question = i;
      boolean ofStates = graph.questions().get(i).isOfStates();
      verdicts
          .get(i)
          .witness()
          .ifPresent(state ->
              wanted.put(
                  verdicts.get(question).name(),
                  it -> it.reach(state) && (ofStates || it.violate(question))));
    }
    wanted.keySet().removeAll(byName.keySet());
    wanted.forEach((name, succeeds) -> {
      var replay = new Replay(ofRound, graph);
      if (succeeds.test(replay)) {
        byName.put(name, new Path<>(cache.state(replay.start), replay.steps));
      }
    });
    graph.caught().stream()
        .map(StateGraph.Caught::thrown)
        .filter(it -> byName.containsKey(it.key()))
        .forEach(it -> exceptions.putIfAbsent(it.key(), it));
    return byName.keySet().containsAll(wanted.keySet());
  }

  /// Three states that move in step. Each method returns false if the last of them cannot follow.
  private final class Replay {
    private final StateGraph<S, E> graph;
    private final Expander<S, ?, ?, E> reducing;
    private final Expander<S, ?, ?, E> plain = new Expander<>(cache);
    private final List<Step<S, E>> steps = new ArrayList<>();
    private int[] start = {};

    /// The current state as the graph stores it.
    private int[] stored = {};

    /// The stored state, renamed so that the actors have their names of the initial state.
    private int[] named = {};

    /// The state of the unreduced protocol: `named` with its stale messages.
    private int[] real = {};

    /// The renaming that turns `stored` into `named`.
    private int[] toNamed = IntStream.range(0, cache.tree.places).toArray();

    Replay(TransitionCache<S, ?, ?, E> ofRound, StateGraph<S, E> graph) {
      this.graph = graph;
      this.reducing = new Expander<>(ofRound);
    }

    /// Follows the graph's path from its beginning to a state.
    boolean reach(int state) {
      var numbers = new ArrayList<Integer>();
      int first = state;
      for (; first >= graph.starts(); first = graph.parent(first)) {
        numbers.add(first);
      }
      start = cache.realInitial(first);
      named = start;
      real = start;
      store(start);
      for (int number : numbers.reversed()) {
        int[] target = places(graph.vector(number));
        if (!follow(next -> Arrays.equals(representative(next), target))) {
          return false;
        }
      }
      return true;
    }

    /// Takes a step that a property of steps forbids.
    boolean violate(int question) {
      return follow(next -> {
        var falses = new BitSet();
        evaluator.checkStep(stored, next, reducing, falses);
        return falses.get(question);
      });
    }

    /// Enables every delivery that the graph's state offers, as one of them may throw.
    boolean enableAll() {
      if (transitions(plain, real).isEmpty() && plain.isOutside()) {
        return true;
      }
      for (int link = 0; link < cache.links().size(); link++) {
        for (int deliverable : offered(named, link)) {
          if (!enable(new Cause(link, link, deliverable))) {
            return false;
          }
        }
      }
      return true;
    }

    /// Takes the first step from `stored` whose successor is `wanted`.
    private boolean follow(Predicate<int[]> wanted) {
      int[] next = find(reducing, stored, it -> wanted.test(it.next)).orElseThrow().next;
      int[] namedNext = cache.renamings == null ? next : cache.renamings.rename(next, toNamed);
      var step = find(reducing, named, it -> Arrays.equals(it.next, namedNext)).orElse(null);
      if (step == null || !enable(step.cause) || !take(it -> it.move.equals(step.move))) {
        return false;
      }
      named = namedNext;
      store(next);
      return true;
    }

    /// Delivers the dropped messages that are ahead of a message in its queue.
    private boolean enable(Cause cause) {
      int link = cause.link();
      while (link != Trigger.NO_LINK
          && IntStream.of(offered(real, link)).noneMatch(it -> it == cause.deliverable())) {
        if (!take(it -> removesIdleMessage(it, link, cache.sender(link, cause.deliverable())))) {
          return false;
        }
      }
      return true;
    }

    private boolean removesIdleMessage(Transition step, int link, int sender) {
      int deliverable = step.cause.deliverable();
      return step.cause.link() == link
          && cache.sender(link, deliverable) == sender
          && step.next[cache.budgetPlace()] == real[cache.budgetPlace()]
          && step.next[cache.linkPlace(link)] != real[cache.linkPlace(link)]
          && idle.isIdle(link, real[link], cache.ids.contents.message(deliverable));
    }

    /// Takes the first `wanted` step from `real`.
    private boolean take(Predicate<Transition> wanted) {
      var step = find(plain, real, wanted);
      step.ifPresent(it -> {
        real = it.next;
        steps.add(new Step<>(cache.event(it.move.event()), cache.state(real)));
      });
      return step.isPresent();
    }

    /// Makes the representative of a state the stored one, as the search does.
    private void store(int[] state) {
      stored = representative(state);
      if (cache.renamings != null) {
        int[] targets = cache.renamings.toRepresentative(state);
        int[] before = toNamed.clone();
        for (int place = 0; place < targets.length; place++) {
          toNamed[targets[place]] = before[place];
        }
      }
    }
  }

  private Optional<Transition> find(
      Expander<S, ?, ?, E> expander, int[] from, Predicate<Transition> wanted) {
    return transitions(expander, from).stream().filter(wanted).findFirst();
  }

  private List<Transition> transitions(Expander<S, ?, ?, E> expander, int[] from) {
    var all = new ArrayList<Transition>();
    expander.loadVector(from);
    expander.forEachStep((event, fair, next, changed) ->
        all.add(new Transition(expander.cause(), expander.move(), places(next))));
    return all;
  }

  private int[] offered(int[] state, int link) {
    return cache.inbox(link, state[cache.linkPlace(link)]).deliverables();
  }

  private int[] representative(int[] state) {
    return cache.renamings == null ? state : cache.renamings.representative(state);
  }

  /// Returns a copy of a vector without its inner cells.
  private int[] places(int[] cells) {
    return Arrays.copyOf(cells, cache.tree.places);
  }
}
