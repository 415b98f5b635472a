package tern.checker.ceph.generated;

import io.vavr.collection.TreeMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tern.checker.binding.Detail;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.ceph.findings.Finding;
import tern.checker.ceph.format.Diagram;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.Text;
import tern.checker.engine.fuzz.Cut;
import tern.harness.Paper;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// A walk of a large cluster that ends in a violation. It can be reduced and drawn as a diagram.
public final class LargeTrace {
  /// The maximum number of steps that a reduction may replay in total.
  private static final long MAX_WORK = 300_000;

  /// The cost of evaluating an invariant, per directory of the cluster. The unit is the cost of
  /// replaying one step.
  private static final double INVARIANT_COST = 0.1;

  private static final int MAX_DIAGRAM_STEPS = 1_000;

  private static final int SHORTEST_SUFFIX = 64;

  private final Model model;
  private final Cluster initial;
  private final KernelViolation violation;
  private List<Event> events;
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
    for (boolean nested : List.of(false, true)) {
      if (events.size() == walked) {
        SmallReproducer.find(model, violation.name(), nested)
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
    work +=
        fewer.size()
            + (violation instanceof KernelViolation.Death
                ? 0
                : (long) (INVARIANT_COST * model.shape().parent().size()));
    var taken = new ArrayList<Event>();
    if (reproduces(model, fewer, step -> taken.add(step.event()))) {
      events = taken;
    }
  }

  /// Returns whether replaying the events in `some` reproduces this trace's violation. Events that
  /// are not enabled are skipped.
  ///
  /// @param taken receives each step that is taken
  private boolean reproduces(
      Model variant, List<Event> some, Consumer<Step<Cluster, Event>> taken) {
    var before = initial;
    var cluster = initial;
    for (var event : some) {
      if (cluster.applyAlive(variant, event) instanceof Cluster.Outcome.Happened(var next)) {
        taken.accept(new Step<>(event, next));
        before = cluster;
        cluster = next;
        if (next.assertionAt(event) != null) {
          break;
        }
      }
    }
    return violation.isIn(variant, before, cluster);
  }

  /// Returns the name of a repair that removes this violation, if there is one. Only the repairs of
  /// the known bugs in `findings` are tried.
  public Optional<String> repair(List<Finding> findings) {
    return findings.stream()
        .filter(it -> it.property().equals(violation.name()))
        .map(Finding::repair)
        .filter(it ->
            !reproduces(
                new Model(
                    model.shape(),
                    model.bounds(),
                    model.rules().withRepairs(model.repairs().add(it))),
                events,
                _ -> {}))
        .findFirst()
        .map(Repair::toString);
  }

  /// Draws a sequence diagram, limited to the participants that act and the directories that
  /// change.
  public String diagram(TraceConclusions.Repairs repairs, Paper paper, Detail detail) {
    if (events.size() > MAX_DIAGRAM_STEPS) {
      return Text.format(
          "%s: %,d steps are too many for a diagram.\n", violation.name(), events.size());
    }
    var steps = new ArrayList<Step<Cluster, Event>>();
    reproduces(model, events, steps::add);
    var participants = new HashSet<Object>();
    var dirs = new HashSet<Dir>();
    for (var step : steps) {
      if (step.event() instanceof Event.AtRank at) {
        participants.add(at.r());
        dirs.addAll(
            Slice.changed(initial.mds().get(at.r()).get(), step.next().mds().get(at.r()).get()));
      } else if (step.event() instanceof Event.AtClient at) {
        participants.add(at.c());
      }
    }
    var slice = Slice.of(model.rules().tree(), dirs);
    var behaviour =
        new KernelMachine(model)
            .behaviour(
                new Path<>(
                    cut(initial, participants, slice),
                    steps.stream()
                        .map(it -> new Step<>(it.event(), cut(it.next(), participants, slice)))
                        .toList()));
    var description = TraceDescription.of(behaviour);
    var ending = TraceConclusions.at(behaviour.last(), List.of(violation), repairs);
    return Diagram.of(description, List.of(), ending, paper, detail);
  }

  private static Cluster cut(Cluster cluster, Set<Object> participants, Slice slice) {
    return new Cluster(
        some(cluster.mds(), participants).mapValues(slice::cut),
        some(cluster.net(), participants),
        some(cluster.maps(), participants),
        cluster.monitor(),
        some(cluster.clients(), participants),
        some(cluster.calls(), participants),
        cluster.budget());
  }

  private static <K, V> TreeMap<K, V> some(TreeMap<K, V> all, Set<Object> participants) {
    return all.filterKeys(participants::contains);
  }
}
