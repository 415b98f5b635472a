package tern.ceph;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.binding.Installation;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.fuzz.RepairCauses;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.engine.Step;
import tern.kernel.Event;
import tern.kernel.cluster.Model;
import tern.tla.trace.ValuePath;

/// The repairs that `manifest.json` lists for the violations of a model.
///
/// @param name the model's name in the manifest
record ListedRepairs(Manifest manifest, String name, Model model) {
  /// Searches the expected violations of this model, and then those of all models. Ignores repairs
  /// that are already switched on, and gives an answer only if exactly one repair remains.
  private Optional<String> listed(String violated) {
    return soleRepair(violated, manifest.entry(name).stream())
        .or(() -> soleRepair(violated, manifest.models().stream()));
  }

  /// Returns the listed repairs, as far as they remove the violations of this behaviour. The
  /// manifest describes only the shortest violation of each property, and a longer one may have
  /// another cause.
  TraceConclusions.Repairs checkedOn(ValuePath behaviour) {
    return violated ->
        listed(violated)
            .flatMap(it ->
                RepairCauses.confirm(it, violated, events(behaviour), model, Installation.spec()));
  }

  private static List<Event> events(ValuePath behaviour) {
    return KernelMachine.path(behaviour).steps().stream().map(Step::event).toList();
  }

  private Optional<String> soleRepair(String violated, Stream<Manifest.Entry> entries) {
    var repairs =
        entries
            .flatMap(entry -> Stream.ofNullable(entry.protocols().get(Protocol.SEED)))
            .flatMap(seed -> seed.violations().stream())
            .filter(violation -> violation.property().equals(violated))
            .map(Manifest.Violation::repair)
            .filter(repair -> !repair.isEmpty())
            .distinct()
            .filter(repair -> !model.repairs().exists(r -> r.toString().equals(repair)))
            .toList();
    return repairs.size() == 1 ? Optional.of(repairs.getFirst()) : Optional.empty();
  }
}
