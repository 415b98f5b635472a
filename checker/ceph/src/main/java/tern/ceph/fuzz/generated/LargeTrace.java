package tern.ceph.fuzz.generated;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tern.binding.Detail;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.findings.Finding;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Diagram;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.report.Paper;
import tern.engine.shrink.Cut;
import tern.engine.text.Text;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;

/// A walk of a large cluster that ends in a violation. It can be reduced and drawn as a diagram.
public final class LargeTrace {
  /// The maximum number of steps that a reduction may replay in total.
  private static final long MAX_WORK = 300_000;

  /// The cost of evaluating an invariant, per directory of the cluster. The unit is the cost of
  /// replaying one step.
  private static final double INVARIANT_COST = 0.1;

  private static final int MAX_DIAGRAM_STEPS = 1_000;

  private static final int SHORTEST_SUFFIX = 64;

  /// The events that a replay has taken, and whether they reproduce this trace's violation.
  private record Replay(List<Event> taken, boolean reproduces) {}

  private final Model model;
  private final Cluster initial;
  private final KernelViolation violation;
  private List<Event> events;

  /// The work of the reduction so far, in replayed steps.
  private long work;

  public LargeTrace(Model model, Cluster initial, String name, List<Event> events) {
    this.model = model;
    this.initial = initial;
    this.violation = KernelViolation.named(name).orElseThrow();
    this.events = events;
  }

  public List<Event> events() {
    return events;
  }

  /// Shortens the trace, in three stages. First looks for a shorter trace with [SmallReproducer].
  /// Then tries increasingly long suffixes of the walk; the workload moves between directories, so
  /// early steps rarely matter. Finally removes increasingly short runs of steps.
  public void reduce() {
    trySmallModel();
    trySuffixes();
    tryCuts();
  }

  /// Tries a small model in which one directory migrates, and then one with nested migrations.
  private void trySmallModel() {
    int walked = events.size();
    for (var migrations : SmallReproducer.Migrations.values()) {
      if (events.size() == walked) { // no shorter trace has been found yet
        SmallReproducer.find(model, violation.name(), migrations)
            .filter(it -> it.size() < walked)
            .ifPresent(this::attempt);
      }
    }
  }

  private void trySuffixes() {
    for (int length = SHORTEST_SUFFIX;
        length < events.size() && work < MAX_WORK;
        length += length / 2) {
      attempt(events.subList(events.size() - length, events.size()));
    }
  }

  /// Removes runs of steps, until a whole pass removes none.
  private void tryCuts() {
    for (int before = Integer.MAX_VALUE; events.size() < before; ) {
      before = events.size();
      Cut.offer(
          before / 2,
          () -> events.size(),
          cut -> {
            if (work < MAX_WORK) {
              attempt(cut.apply(events));
            }
          });
    }
  }

  /// Replays `fewer`, and adopts its enabled events as the trace if they reproduce the violation.
  private void attempt(List<Event> fewer) {
    work += fewer.size() + costOfCheck();
    var replay = replay(model, fewer);
    if (replay.reproduces()) {
      events = replay.taken();
    }
  }

  private long costOfCheck() {
    return violation instanceof KernelViolation.Death
        ? 0
        : (long) (INVARIANT_COST * model.shape().parent().size());
  }

  private Replay replay(Model variant, List<Event> candidates) {
    return observedReplay(variant, candidates, /* observer= */ _ -> {});
  }

  /// Takes those of `candidates` that are enabled, up to the first that fails an assertion.
  ///
  /// @param observer receives each step with its state, which the result does not keep
  private Replay observedReplay(
      Model variant, List<Event> candidates, Consumer<Step<Cluster, Event>> observer) {
    var taken = new ArrayList<Event>();
    var before = initial;
    var cluster = initial;
    for (var event : candidates) {
      if (cluster.applyAlive(variant, event) instanceof Cluster.Outcome.Happened(var next)) {
        taken.add(event);
        observer.accept(new Step<>(event, next));
        before = cluster;
        cluster = next;
        if (next.assertionAt(event) != null) {
          break;
        }
      }
    }
    return new Replay(taken, violation.isIn(variant, before, cluster));
  }

  /// Returns the name of a repair that removes this violation, if there is one. Only the repairs of
  /// the known bugs in `findings` are tried.
  public Optional<String> repair(List<Finding> findings) {
    return findings.stream()
        .filter(it -> it.property().equals(violation.name()))
        .map(Finding::repair)
        .filter(it -> !replay(repairedBy(it), events).reproduces())
        .findFirst()
        .map(Repair::toString);
  }

  private Model repairedBy(Repair repair) {
    var rules = model.rules().withRepairs(model.repairs().add(repair));
    return new Model(model.shape(), model.bounds(), rules);
  }

  /// Draws a sequence diagram, limited to the participants that act and the directories that
  /// change.
  public String diagram(TraceConclusions.Repairs repairs, Paper paper, Detail detail) {
    if (events.size() > MAX_DIAGRAM_STEPS) {
      return Text.format(
          "%s: %,d steps are too many for a diagram.\n", violation.name(), events.size());
    }
    var steps = new ArrayList<Step<Cluster, Event>>();
    observedReplay(model, events, steps::add);
    var ranks = new HashSet<Rank>();
    var clients = new HashSet<Client>();
    var dirs = new HashSet<Dir>();
    for (var step : steps) {
      if (step.event() instanceof Event.AtRank at) {
        ranks.add(at.r());
        dirs.addAll(
            Slice.changed(initial.mds().get(at.r()).get(), step.next().mds().get(at.r()).get()));
      } else if (step.event() instanceof Event.AtClient at) {
        clients.add(at.c());
      }
    }
    var slice = Slice.of(model.rules().tree(), dirs);
    var restrictedSteps =
        steps.stream()
            .map(it -> new Step<>(it.event(), restrict(it.next(), ranks, clients, slice)))
            .toList();
    var path = new Path<>(restrict(initial, ranks, clients, slice), restrictedSteps);
    var behaviour = new KernelMachine(model).behaviour(path);
    var description = TraceDescription.of(behaviour);
    var ending = TraceConclusions.at(behaviour.last(), List.of(violation), repairs);
    return Diagram.of(description, List.of(), ending, paper, detail);
  }

  private static Cluster restrict(
      Cluster cluster, Set<Rank> ranks, Set<Client> clients, Slice slice) {
    return new Cluster(
        cluster.mds().filterKeys(ranks::contains).mapValues(slice::cut),
        cluster.net().filterKeys(ranks::contains),
        cluster.maps().filterKeys(ranks::contains),
        cluster.monitor(),
        cluster.clients().filterKeys(clients::contains),
        cluster.calls().filterKeys(clients::contains),
        cluster.budget());
  }
}
