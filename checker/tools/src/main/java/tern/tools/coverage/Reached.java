package tern.tools.coverage;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.ceph.model.phases.CoverageCell;
import tern.ceph.model.phases.Edge;
import tern.ceph.model.phases.MessageKind;
import tern.ceph.model.phases.PhaseMachine;
import tern.ceph.model.phases.Pinning;
import tern.ceph.model.phases.ReplicaCaps;
import tern.ceph.model.phases.Role;
import tern.ceph.model.phases.SessionPhases;
import tern.engine.explore.StateGraph;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.Rules;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;

/// The parts of the protocol that one model exercises.
///
/// @param states the number of states in the model's graph
/// @param cells the pairs of phase and received message that occur
/// @param edges the phase transitions that occur
public record Reached(int states, SortedSet<CoverageCell> cells, SortedSet<Edge> edges) {
  public Reached {
    cells = Collections.unmodifiableSortedSet(new TreeSet<>(cells));
    edges = Collections.unmodifiableSortedSet(new TreeSet<>(edges));
  }

  /// Returns the parts of the protocol that the steps of a state graph exercise.
  ///
  /// @param rules the constants of the graph's model
  public static Reached in(StateGraph<Cluster, Event> graph, Rules rules) {
    var cells = new TreeSet<CoverageCell>();
    var edges = new TreeSet<Edge>();
    var seen = new HashSet<LocalStep>();
    for (int number = 0; number < graph.expanded(); number++) {
      var before = graph.state(number);
      graph.forEachStep(
          number,
          (event, successor) -> {
            switch (event) {
              case Event.AtRank at -> {
                // Skip a step that the rank has already taken from the same local state.
                if (seen.add(new LocalStep(before.mds().get(at.r()).get(), at, before.input(at)))) {
                  addCells(cells, rules, before, at);
                  addEdges(edges, before, graph.state(successor), at);
                }
              }
              case Event.Listening at -> addCells(cells, before, at);
              default -> {}
            }
          });
    }
    return new Reached(graph.size(), cells, edges);
  }

  /// A step of one rank. The explorer interns equal states, so their references are compared.
  private record LocalStep(Mds before, Event event, Input input) {
    @Override
    @SuppressWarnings("ReferenceEquality") // interned values are compared by identity
    public boolean equals(@Nullable Object other) {
      return other instanceof LocalStep that
          && before == that.before
          && event.equals(that.event)
          && input.equals(that.input);
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(before) + event.hashCode();
    }
  }

  private static void addCells(
      Set<CoverageCell> cells, Rules rules, Cluster before, Event.AtRank event) {
    if (event instanceof Event.DropStale) {
      return; // a dropped message reaches no handler
    }
    var receiver = before.mds().get(event.r()).get();
    if (before.input(event) instanceof Input.Mail(var message)) {
      ReplicaCaps.at(rules, receiver, message).ifPresent(cells::add);
      if (event instanceof Event.Delivery delivery) {
        Pinning.at(rules, receiver, delivery.p(), message).ifPresent(cells::add);
      }
      MessageKind.of(message)
          .ifPresent(named -> {
            for (var role : Role.values()) {
              var phases = named.dir().map(dir -> Set.of(role.phase(receiver, dir)));
              for (var phase : phases.orElseGet(() -> role.allPhases(receiver))) {
                cells.add(new CoverageCell(role.machine(), phase, named.messageKind().toString()));
              }
            }
          });
    } else if (event instanceof Event.Hearing hearing
        && before.input(event) instanceof Input.Said(var call)) {
      cells.add(SessionPhases.atRank(receiver, hearing.c(), call));
    }
  }

  /// Adds to `cells` the pair of a client's phase and the message that the client receives in
  /// `event`. Messages that are lost, or sent to a dead client, do not count.
  private static void addCells(
      SortedSet<CoverageCell> cells, Cluster before, Event.Listening event) {
    boolean lost = event instanceof Event.DropCall || event instanceof Event.ResetSession;
    var call = Calls.line(before.calls(), event.c(), event.r()).heard();
    if (!lost && call != null) {
      cells.add(SessionPhases.atClient(before.clients().get(event.c()).get(), event.r(), call));
    }
  }

  private static void addEdges(
      SortedSet<Edge> edges, Cluster before, Cluster after, Event.AtRank event) {
    var was = before.mds().get(event.r()).get();
    var is = after.mds().get(event.r()).get();
    if (is.halted()) {
      return; // a crash can end any phase, so it is not an edge
    }
    for (var role : Role.values()) {
      addEdges(edges, role, was, is, event);
    }
  }

  private static void addEdges(
      SortedSet<Edge> edges, Role role, Mds was, Mds is, Event.AtRank event) {
    if (role.isAlike(was, is)) {
      return;
    }
    var dirs = new TreeSet<>(List.of(Dir.ROOT));
    dirs.addAll(role.dirs(was));
    dirs.addAll(role.dirs(is));
    for (var dir : dirs) {
      var from = role.phase(was, dir);
      var to = role.phase(is, dir);
      var name = event.getClass().getSimpleName();
      if (role.restartsExport(was, is, dir)) {
        edges.add(new Edge(role, from, PhaseMachine.NONE, name));
        edges.add(new Edge(role, PhaseMachine.NONE, to, name));
      } else if (!from.equals(to)) {
        edges.add(new Edge(role, from, to, name));
      }
    }
  }
}
