package tern.checker.ceph;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.binding.Installation;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.ceph.findings.Findings;
import tern.checker.ceph.fuzz.RepairCauses;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.engine.Step;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// The repairs that `manifest.json` lists for the violations of a model.
///
/// @param name the model's name in the manifest
record ListedRepairs(Manifest manifest, String name, Model model)
    implements TraceConclusions.Repairs {
  /// Searches the expected violations of this model, and then those of all models. Ignores repairs
  /// that are already switched on, and gives an answer only if exactly one repair remains.
  @Override
  public Optional<String> apply(String violated) {
    return soleRepair(violated, manifest.entry(name).stream())
        .or(() -> soleRepair(violated, manifest.models().stream()));
  }

  /// Returns the listed repairs, except where the behaviour survives the listed repair and another
  /// repair stops it. The manifest describes only the shortest violation of each property, and a
  /// longer one may have another cause.
  TraceConclusions.Repairs checkedOn(ValuePath behaviour) {
    return violated ->
        apply(violated).map(listed -> confirmedOrReplaced(listed, violated, behaviour));
  }

  private String confirmedOrReplaced(String listed, String violated, ValuePath behaviour) {
    var events = KernelMachine.path(behaviour).steps().stream().map(Step::event).toList();
    if (new RepairCauses(model, List.of(), _ -> events).removes(listed, violated, List.of())) {
      return listed;
    }
    var findings = Findings.of(Installation.spec()).all();
    var cause = new RepairCauses(model, findings, _ -> events).of(violated, List.of());
    return cause.equals(RepairCauses.UNKNOWN) ? listed : cause;
  }

  private Optional<String> soleRepair(String violated, Stream<Manifest.Entry> entries) {
    var repairs =
        entries
            .flatMap(entry -> Stream.ofNullable(entry.protocols().get(Protocol.SEED)))
            .flatMap(seed -> seed.violations().stream())
            .filter(violation -> violation.property().equals(violated))
            .map(Manifest.Violation::repair)
            .distinct()
            .filter(repair -> !model.repairs().exists(r -> r.toString().equals(repair)))
            .toList();
    return repairs.size() == 1 ? Optional.of(repairs.getFirst()) : Optional.empty();
  }
}
