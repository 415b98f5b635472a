package tern.ceph.fuzz;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.findings.Finding;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.EnabledRepairs;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.engine.shrink.Causes;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Question;
import tern.engine.system.Subject;
import tern.engine.walk.Census;
import tern.engine.walk.Walker;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// A fuzzing target with reliable channels, as in the spec.
public final class ClusterTarget implements Target {
  private final Model model;
  private final ClusterOutline names = new ClusterOutline();
  private final Walker<Cluster, Member, Input, Event> walker;

  public ClusterTarget(
      Model model, List<Question<Cluster, Member>> questions, @Nullable Census census) {
    this.model = model;
    this.walker = new Walker<>(new ClusterSystem(model), questions, names.outline(), census);
  }

  /// Creates a target that checks only the property with this name.
  public static ClusterTarget seeking(Model model, String name) {
    return new ClusterTarget(
        model, properties(model).stream().filter(it -> it.name().equals(name)).toList(), null);
  }

  /// Returns the properties that must hold, except `NoAssertionInv`: assertion failures are
  /// reported under their own names.
  public static List<Question<Cluster, Member>> properties(Model model) {
    return ClusterQuestions.all(model).stream()
        .filter(it -> it.kind() != Question.Kind.REACH && !it.name().equals("NoAssertionInv"))
        .toList();
  }

  @Override
  public int searchLimit() {
    return Shrinker.DEFAULT_STATES;
  }

  @Override
  public Subject subject() {
    return walker;
  }

  /// Returns a classifier that attributes each violation to a repair: one that is switched off, and
  /// would remove the violation.
  @Override
  public Causes causes(List<Finding> findings) {
    return EnabledRepairs.of(model.repairs()).isAll()
        ? Causes.NONE
        : new RepairCauses(model, findings, this::events);
  }

  public List<Event> events(List<String> schedule) {
    return names.events(schedule);
  }

  @Override
  public ValuePath behaviour(List<String> schedule) {
    return new KernelMachine(model).behaviour(walker.path(schedule));
  }
}
