package tern.ceph.findings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tern.ceph.explain.FewestFaults;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.phases.Role;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.engine.Step;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.support.UserError;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// A finding with its counterexample, replayed on the kernel.
public record ReplayedFinding(
    Finding finding, ValuePath behaviour, List<Step<Cluster, Event>> steps) {

  /// Reads and replays the trace of every finding.
  public static List<ReplayedFinding> all(Path spec, Findings findings) {
    return findings.all().stream()
        .map(finding -> read(spec.resolve("findings"), finding, model(spec, finding)))
        .toList();
  }

  /// Returns the model of a finding, with the finding's bounds and protocol.
  public static Model model(Path spec, Finding finding) {
    return model(spec, finding, finding.head().repairs());
  }

  private static Model model(Path spec, Finding finding, List<String> repairs) {
    var file = ModelFile.find(spec.resolve("models"), finding.model());
    return file.model(file.changed(finding.changes(), repairs));
  }

  /// Returns the file that holds a finding's trace.
  public static Path trace(Path directory, Finding finding) {
    return directory.resolve(finding.name() + ".ndjson");
  }

  /// Returns the file that holds a finding's sequence diagram.
  public static Path text(Path directory, Finding finding) {
    return directory.resolve(finding.name() + ".txt");
  }

  /// Replays the trace of a finding. Throws a [UserError] if the kernel does not allow one of its
  /// steps, or if it does not end in the finding's violation.
  public static ReplayedFinding read(Path directory, Finding finding, Model model) {
    var file = trace(directory, finding);
    if (!Files.isRegularFile(file)) {
      throw new UserError(file + " is missing; generate it with tern findings --write");
    }
    try {
      return switch (TraceReplay.run(TraceFile.read(file), new KernelMachine(model))) {
        case TraceReplay.Agreement(var behaviour) -> of(finding, behaviour, model);
        case TraceReplay.Divergence(_, var line, var step, var what, _, _) ->
            throw new UserError("%s:%s: step %s: %s".formatted(file, line, step, what));
      };
    } catch (TraceFormatException e) {
      throw new UserError(String.valueOf(e.getMessage()), e);
    }
  }

  /// Pairs a finding with a behaviour; throws a [UserError] unless the behaviour ends in the
  /// finding's violation.
  public static ReplayedFinding of(Finding finding, ValuePath behaviour, Model model) {
    if (!violates(finding, behaviour, model)) {
      throw new UserError(
          "the trace of %s does not end in a violation of %s"
              .formatted(finding.name(), finding.property()));
    }
    return new ReplayedFinding(finding, behaviour, KernelMachine.path(behaviour).steps());
  }

  private static boolean violates(Finding finding, ValuePath behaviour, Model model) {
    return KernelViolation.at(model, KernelMachine.path(behaviour)).stream()
        .anyMatch(violation -> violation.name().equals(finding.property()));
  }

  /// Whether this trace proves `need`, the claim that a repair is necessary. To do so, the trace
  /// must end in the violation that `need` names, with its other repairs switched on.
  ///
  /// Only a finding that overrides its model's bounds qualifies. Such a model is too large to
  /// search, so the stored trace must serve as the proof.
  public boolean shows(Findings.Need need, Path spec) {
    if (need.repair() != finding.repair()
        || !need.property().equals(finding.property())
        || need.steps() != length()
        || finding.changes().isEmpty()) {
      return false;
    }
    var model = model(spec, finding, need.otherRepairs());
    return RepairedRun.violates(model, finding, steps.stream().map(Step::event).toList());
  }

  /// Returns the number of steps of the trace.
  public int length() {
    return steps.size();
  }

  /// Returns the name of the last action, which causes the violation.
  public String handler() {
    return steps.getLast().event().getClass().getSimpleName();
  }

  /// Describes the migrations and recoveries that are in progress at the end of the trace, each
  /// with its rank and phase.
  public String phases() {
    var phases = new ArrayList<String>();
    for (var mds : steps.getLast().next().mds().values()) {
      for (var role : Role.values()) {
        role.describe(mds).forEach(what -> phases.add("r" + mds.rank() + " " + what));
      }
    }
    return phases.isEmpty() ? "no migration" : String.join(", ", phases);
  }

  /// Returns the faults and external events that the trace needs, as text.
  public String requiredEvents() {
    return FewestFaults.needs(steps.stream().map(Step::event).toList());
  }
}
