package tern.ceph.fuzz;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.trace.shrink.KernelViolation;
import tern.engine.shrink.Causes;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Finds the repair that removes a violation, by replaying the violation's events with each repair
/// switched on. A repair may add or disable steps. The replay therefore skips disabled events, and
/// finishes by taking the weakly fair steps that are still enabled.
public final class RepairCauses implements Causes {
  private static final int MAX_FAIR_STEPS = 60;

  private final Model model;
  private final Cluster initial;
  private final List<Finding> findings;
  private final Function<List<String>, List<Event>> events;
  private final Map<Repair, Model> repaired = new EnumMap<>(Repair.class);

  public RepairCauses(
      Model model, List<Finding> findings, Function<List<String>, List<Event>> events) {
    this.model = model;
    this.initial = Cluster.initial(model);
    this.findings = findings;
    this.events = events;
  }

  /// Returns `listed` if that repair removes the violation `name` in which `trace` ends, or else
  /// another repair that does. Returns empty if the trace survives `listed` and no other is found.
  ///
  /// @param spec the directory of the findings
  public static Optional<String> confirm(
      String listed, String name, List<Event> trace, Model model, Path spec) {
    var unranked = new RepairCauses(model, List.of(), _ -> trace);
    if (KernelViolation.named(name).isEmpty() || unranked.removes(listed, name, List.of())) {
      return Optional.of(listed);
    }
    var cause = new RepairCauses(model, Findings.of(spec).all(), _ -> trace).of(name, List.of());
    if (!cause.equals(UNKNOWN)) {
      return Optional.of(cause);
    }
    return Optional.of(listed).filter(_ -> !unranked.survives(listed, name, trace));
  }

  /// Whether a repair allows every step of a trace, and leaves the violation at its end.
  private boolean survives(String repair, String name, List<Event> trace) {
    var other = repairedBy(Repair.valueOf(repair));
    var before = initial;
    var cluster = initial;
    for (var event : trace) {
      if (!(cluster.apply(other, event) instanceof Cluster.Outcome.Happened(var next))) {
        return false;
      }
      before = cluster;
      cluster = next;
    }
    return KernelViolation.named(name).orElseThrow().isIn(other, before, cluster);
  }

  /// Returns the name of the repair that removes a violation. If several repairs do, prefers those
  /// that are documented as fixing this property. Among the remaining candidates, picks the repair
  /// that leaves the longest prefix of the trace unchanged.
  @Override
  public String of(String name, List<String> schedule) {
    return best(repair -> isKnown(repair, name), name, schedule)
        .or(() -> best(repair -> !isKnown(repair, name), name, schedule))
        .map(Repair::name)
        .orElse(UNKNOWN);
  }

  /// Returns the candidate that removes the violation, and leaves the longest prefix unchanged.
  private Optional<Repair> best(Predicate<Repair> candidates, String name, List<String> schedule) {
    return Arrays.stream(Repair.values())
        .filter(repair -> candidates.test(repair) && !model.repairs().contains(repair))
        .filter(repair -> removes(repair.name(), name, schedule))
        .max(Comparator.comparingInt(repair -> unchangedSteps(repair, schedule)));
  }

  private boolean isKnown(Repair repair, String name) {
    return findings.stream().anyMatch(it -> it.repair() == repair && it.property().equals(name));
  }

  /// Counts the steps at the start of `schedule` that have the same result with and without
  /// `repair`.
  private int unchangedSteps(Repair repair, List<String> schedule) {
    var cluster = initial;
    int steps = 0;
    for (var event : events.apply(schedule)) {
      var outcome = cluster.apply(model, event);
      if (!(outcome instanceof Cluster.Outcome.Happened(var next))
          || !outcome.equals(cluster.apply(repairedBy(repair), event))) {
        break;
      }
      cluster = next;
      steps++;
    }
    return steps;
  }

  private Model repairedBy(Repair repair) {
    return repaired.computeIfAbsent(repair, _ -> model.repairedBy(model.repairs().add(repair)));
  }

  @Override
  public boolean removes(String change, String name, List<String> schedule) {
    var other = repairedBy(Repair.valueOf(change));
    var violation = KernelViolation.named(name).orElse(null);
    if (violation == null) {
      return false;
    }
    var before = initial;
    var cluster = initial;
    for (var event : events.apply(schedule)) {
      if (cluster.apply(other, event) instanceof Cluster.Outcome.Happened(var next)) {
        before = cluster;
        cluster = next;
      }
    }
    for (int i = 0; !violation.isIn(other, before, cluster); i++) {
      var last = cluster;
      var fair = last.steps(other).find(step -> last.isOwed(step.event()));
      if (fair.isEmpty() || i == MAX_FAIR_STEPS) {
        return true;
      }
      before = cluster;
      cluster = fair.get().next();
    }
    return false;
  }
}
