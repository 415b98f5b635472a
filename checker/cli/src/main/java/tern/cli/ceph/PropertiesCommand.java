package tern.cli.ceph;

import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tern.binding.report.PropertyReport;
import tern.ceph.model.file.PropertySentence;
import tern.ceph.verify.liveness.LivenessProperties;
import tern.kernel.invariant.Guarantee;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.journal.Entry;

/// The command `tern properties`, which lists the spec's safety, liveness and reachability
/// properties.
@Command(
    name = "properties",
    description = {
      "Lists the safety and liveness properties and their meanings.",
      "A name that ends in 'Inv' is an invariant. A name that ends in 'Prop' is an action"
          + " property or a liveness property. A name that begins with 'Reach' is a condition "
          + "that must be reachable in at least one model.",
      "Exit code: 0.",
    },
    footer = "  tern properties")
public final class PropertiesCommand extends ListCommand {
  @Override
  Stream<Entry> entries() {
    return Stream.of(
            Invariants.mustHold().toJavaStream().map(PropertiesCommand::entry),
            Stream.of(LivenessProperties.Property.values()).map(PropertiesCommand::livenessEntry),
            Invariants.mustBeFound().toJavaStream().map(PropertiesCommand::entry))
        .flatMap(each -> each);
  }

  private static Entry livenessEntry(LivenessProperties.Property property) {
    return new Entry(
        property.toString(),
        property.sentence(),
        Map.of("kind", PropertyReport.TEMPORAL, "checks", Guarantee.NO_HANG.toString()));
  }

  private static Entry entry(Property property) {
    var kind =
        switch (property.kind()) {
          case INV -> PropertyReport.INVARIANT;
          case PROP -> PropertyReport.STEP;
          case REACH -> PropertyReport.REACH;
        };
    return new Entry(
        property.name(),
        PropertySentence.of(property),
        property.kind() == Property.Kind.REACH
            ? Map.of("kind", kind)
            : Map.of("kind", kind, "checks", Guarantee.describe(property.name())));
  }
}
