package tern.cli.fuzz;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tern.binding.FuzzTarget;
import tern.ceph.CephBinding;
import tern.ceph.fuzz.FaultyTarget;
import tern.ceph.trace.format.EnabledRepairs;
import tern.cli.command.FormatOptions;
import tern.cli.command.FuzzTask;
import tern.cli.command.StepsFile;
import tern.cli.command.Subcommand;
import tern.engine.shrink.Causes;
import tern.engine.shrink.Shrinker;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Subject;
import tern.harness.Fault;
import tern.support.UserError;

/// A run of `tern fuzz --replay`, which takes the steps of a [StepsFile] and prints their diagram.
final class FuzzReplay {
  private final Path file;
  private final StepsFile saved;
  private final List<Fault> faults;
  private final FuzzTarget target;
  private final Subject subject;
  private final Subcommand command;

  /// The remark that the protocol has gained repairs since the file was written.
  private final Optional<String> newerRepairs;

  /// A violated property, and the steps that lead to the violation.
  private record Violation(String property, List<String> schedule) {}

  FuzzReplay(Path file, StepsFile saved, FuzzTask task, Subcommand command) {
    this.file = file;
    this.saved = saved;
    this.faults = task.faults();
    this.target = task.newTarget();
    this.subject = target.fuzz().subject();
    this.command = command;
    this.newerRepairs =
        task.binding() instanceof CephBinding ceph
            ? EnabledRepairs.of(ceph.model()).newerThan(saved.head())
            : Optional.empty();
  }

  /// Whether every step can be taken.
  boolean isPossible() {
    return Shrinker.followStored(subject, saved.steps()).size() == saved.steps().size();
  }

  /// Returns whether the steps reach a violation. If the last state has none, the diagram ends in
  /// the first state that has.
  boolean run() {
    var schedule = saved.steps();
    subject.reset();
    Optional<Violation> first = Optional.empty();
    for (int i = 0; i < schedule.size(); i++) {
      if (first.isEmpty()) {
        first = violation(schedule.subList(0, i));
      }
      take(i);
    }
    var last = violation(schedule);
    var shown = last.isPresent() ? last : first;
    if (shown.isPresent()) {
      draw(shown.get().property(), shown.get().schedule());
      return true;
    }
    draw("no violation", schedule);
    return false;
  }

  /// Takes the saved step with this index, or throws a [UserError] that says why it is impossible.
  private void take(int index) {
    try {
      subject.take(subject.require(saved.steps(), index));
    } catch (IllegalArgumentException e) {
      var step = saved.steps().get(index);
      var taken = saved.steps().subList(0, index);
      var correction = target.correctionAt(step, taken, saved.head().revision());
      if (correction.isPresent()) {
        draw("the next step is impossible", taken);
        throw new UserError("%s: step %s: %s".formatted(file, index + 1, correction.get()), e);
      }
      throw new UserError("%s: %s; %s".formatted(file, e.getMessage(), advice(step)), e);
    }
  }

  private String advice(String impossibleStep) {
    return FaultyTarget.fault(List.of(impossibleStep))
        .filter(fault -> !faults.contains(fault))
        .map(fault -> "the step needs --network " + fault)
        .or(() -> newerRepairs)
        .orElse(saved.advice());
  }

  /// Returns a violation in the subject's current state, which the steps `taken` have led to.
  private Optional<Violation> violation(List<String> taken) {
    return subject.violated().stream()
        .filter(property -> !property.endsWith(CurrentViolations.GOAL))
        .findFirst()
        .map(property -> new Violation(property, taken));
  }

  private void draw(String outcome, List<String> schedule) {
    var trace = target.view(outcome, Causes.UNKNOWN, schedule);
    new FormatOptions().print(paper -> trace.diagram(paper, command.detail()), command.out());
  }
}
