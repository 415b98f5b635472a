package tern.ceph.explain.waiting;

import io.vavr.collection.Vector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Decides whether a wait can end, by a forward search over the steps that must eventually happen
/// ([Cluster#isOwed]). A wait can end if such steps lead, without an assertion failure, to a state
/// in which the rank is no longer waiting for that thing.
///
/// In each new state, the search first tries the step that the wait ultimately depends on, which is
/// the end of its [Chain]. Such steps usually end the wait directly, so few states are visited even
/// in a large cluster. The order affects only speed and the choice of path: the search tries every
/// step before it calls a wait stuck.
///
/// One instance caches states and transitions for all the waits that it decides.
final class WaitSearch {
  /// The number of states that a report's search visits for one wait before it gives up.
  static final int MAX_STATES = 5_000;

  /// The number of states that a search visits breadth first before it switches to depth first.
  /// Breadth first finds short paths. Depth first is better when many steps are enabled and the
  /// wait ends only after a long path.
  private static final int BREADTH_FIRST_STATES = 300;

  /// The verdict of a search.
  enum Answer {
    /// The wait can end. The result's path leads to a state in which the wait has ended.
    ENDS,
    /// The wait cannot end. The result's path leads to a state that shows the reason.
    STUCK,
    /// The wait cannot end, and the steps that must eventually happen lead to a failed assertion.
    /// The result's path leads to a state that shows why the wait is stuck.
    ABORTS,
    /// The wait cannot end, and the cluster keeps taking steps forever. The result's path is empty.
    LOOPS,
    /// The search reached its state limit. The result's path is empty.
    UNDECIDED
  }

  /// The result of a search.
  ///
  /// @param path the evidence for the answer, from the state in which the search began
  /// @param aborted a reachable state with an assertion failure; present only for [Answer#ABORTS]
  record Result(Answer answer, Path<Cluster, Event> path, Optional<Cluster> aborted) {}

  /// A state, with the transitions and waits that have been computed for it. Equal states share one
  /// vertex.
  private final class Vertex {
    private final ClusterView view;
    private final Map<Event, Optional<Vertex>> successors = new HashMap<>();
    private final Map<Rank, List<Wait>> waits = new HashMap<>();
    private @Nullable List<Event> candidates;

    private Vertex(Cluster state) {
      this.view = ClusterView.of(model, state);
    }

    private List<Event> candidates() {
      if (candidates == null) {
        candidates = view.candidates();
      }
      return candidates;
    }

    private Optional<Vertex> after(Event event) {
      return successors.computeIfAbsent(event, _ -> view.after(event).map(WaitSearch.this::vertex));
    }

    private boolean isAlive() {
      return view.cluster().isAlive();
    }

    private Optional<Wait> findWait(Wait.Key key) {
      return waits
          .computeIfAbsent(key.activity().at(), r -> PendingActivities.waits(view, r))
          .stream()
          .filter(it -> it.key().equals(key))
          .findFirst();
    }
  }

  /// A state with its precomputed hash code.
  private record Hashed(Cluster state, int hash) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Hashed it && hash == it.hash && state.equals(it.state);
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /// A state of the cluster, with the steps by which the search for one wait has reached it.
  private record Visit(Vertex vertex, Vector<Step<Cluster, Event>> steps) {
    Optional<Visit> after(Event event) {
      return vertex
          .after(event)
          .map(next -> new Visit(next, steps.append(new Step<>(event, next.view.cluster()))));
    }
  }

  /// A visited state in which the wait has not ended, with the steps that are left to try from that
  /// state.
  private record StillWaiting(Visit visit, Chain chain, Iterator<Event> untried) {}

  private final Model model;
  private final int limit;
  private final Map<Hashed, Vertex> vertices = new HashMap<>();

  /// A cache of the hash codes of rank states. A step changes at most one rank, and in a large
  /// cluster, hashing all the unchanged ranks again would take most of the search's time.
  private final IdentityHashMap<Mds, Integer> hashes = new IdentityHashMap<>();

  WaitSearch(Model model, int limit) {
    this.model = model;
    this.limit = limit;
  }

  /// Returns the number of states that the search visits for one wait before it gives up.
  int limit() {
    return limit;
  }

  /// Returns the vertex of a state, and creates it if the state is new. For speed, the hash code
  /// covers only a part of the state.
  private Vertex vertex(Cluster state) {
    var mapsInFlight = state.maps().values().map(Vector::size);
    int hash = List.of(state.net(), mapsInFlight, state.monitor(), state.calls()).hashCode();
    for (var m : state.mds().values()) {
      hash = 31 * hash + hashes.computeIfAbsent(m, Mds::hashCode);
    }
    return vertices.computeIfAbsent(new Hashed(state, hash), _ -> new Vertex(state));
  }

  /// Decides whether the wait identified by `key` can end, starting from `state`. No assertion may
  /// have failed in that state.
  Result decide(Cluster state, Wait.Key key) {
    return new Run(vertex(state), key).decide();
  }

  /// Returns each weakly fair step that would by itself end the wait identified by `key`.
  List<Event> endingSteps(Cluster state, Wait.Key key) {
    var start = vertex(state);
    return start.candidates().stream()
        .filter(event -> !(event instanceof Event.AtRank at) || at.r().equals(key.activity().at()))
        .filter(event ->
            start
                .after(event)
                .filter(next -> next.isAlive() && next.findWait(key).isEmpty())
                .isPresent())
        .toList();
  }

  /// A single search, which decides whether one wait can end.
  private final class Run {
    private final Visit start;
    private final Wait.Key key;

    /// All states that this search has reached, including those with a failed assertion.
    private final Set<Vertex> seen = new HashSet<>();

    private final List<StillWaiting> stillWaiting = new ArrayList<>();

    /// The elements of [#stillWaiting] that may have steps left to try.
    private final Deque<StillWaiting> frontier = new ArrayDeque<>();

    private Run(Vertex start, Wait.Key key) {
      this.start = new Visit(start, Vector.empty());
      this.key = key;
    }

    private Result decide() {
      var end = followChain(start);
      while (end.isEmpty() && !frontier.isEmpty() && seen.size() < limit) {
        boolean breadthFirst = seen.size() < BREADTH_FIRST_STATES;
        var waiting = breadthFirst ? frontier.getFirst() : frontier.getLast();
        if (waiting.untried().hasNext()) {
          end = waiting.visit().after(waiting.untried().next()).flatMap(this::followChain);
        } else if (breadthFirst) {
          frontier.removeFirst();
        } else {
          frontier.removeLast();
        }
      }
      if (end.isPresent()) {
        return result(Answer.ENDS, end.get());
      }
      return frontier.isEmpty() ? classifyEndless() : result(Answer.UNDECIDED, start);
    }

    /// Tries to end the wait greedily, starting from the state `first`. In each state, takes the
    /// step at the end of the wait's [Chain] of dependencies. Returns the state in which the wait
    /// has ended, or empty if these steps do not end it. Adds each new state in which the wait
    /// persists to [#stillWaiting] and to the frontier.
    private Optional<Visit> followChain(Visit first) {
      var next = Optional.of(first);
      while (next.isPresent() && seen.size() < limit && seen.add(next.get().vertex())) {
        var visit = next.get();
        if (!visit.vertex().isAlive()) {
          break; // a failed assertion does not end a wait
        }
        var chain = visit.vertex().findWait(key).map(Chain::of);
        if (chain.isEmpty()) {
          return next;
        }
        var waiting = new StillWaiting(visit, chain.get(), visit.vertex().candidates().iterator());
        stillWaiting.add(waiting);
        frontier.add(waiting);
        next = chain.get().pending().flatMap(pending -> visit.after(pending.event()));
      }
      return Optional.empty();
    }

    /// Classifies a wait that cannot end as `STUCK`, `ABORTS` or `LOOPS`. The search must already
    /// have found that the wait persists in every reachable state.
    private Result classifyEndless() {
      var atRest =
          stillWaiting.stream().filter(it -> successors(it).findAny().isEmpty()).findFirst();
      if (atRest.isPresent()) {
        return result(Answer.STUCK, nearestLike(atRest.get()));
      }
      for (var waiting : stillWaiting) {
        if (successors(waiting).noneMatch(Vertex::isAlive)) {
          var aborted = successors(waiting).findFirst().map(next -> next.view.cluster());
          return new Result(Answer.ABORTS, path(nearestLike(waiting)), aborted);
        }
      }
      return result(Answer.LOOPS, start);
    }

    private Stream<Vertex> successors(StillWaiting waiting) {
      var vertex = waiting.visit().vertex();
      return vertex.candidates().stream()
          .map(vertex::after)
          .filter(Optional::isPresent)
          .map(Optional::get);
    }

    /// Chooses the state that the report uses to explain a stuck wait.
    ///
    /// The true reason is certain to show only in a state in which the cluster can make no more
    /// progress; `last` is such a state. A shorter path is easier to read, so this method returns
    /// the visited state that is nearest to the start and gives the same explanation as `last`.
    private Visit nearestLike(StillWaiting last) {
      var explanation = last.chain().explanation();
      return stillWaiting.stream()
          .filter(waiting -> waiting.chain().pending().equals(last.chain().pending()))
          .filter(waiting -> waiting.chain().explanation().equals(explanation))
          .map(StillWaiting::visit)
          .min(Comparator.comparingInt(visit -> visit.steps().size()))
          .orElseThrow();
    }

    private Result result(Answer answer, Visit visit) {
      return new Result(answer, path(visit), Optional.empty());
    }

    private Path<Cluster, Event> path(Visit visit) {
      return new Path<>(start.vertex().view.cluster(), visit.steps().toJavaList());
    }
  }
}
