package tern.checker.tools.docs;

import static java.util.stream.Collectors.joining;
import static tern.checker.ceph.model.Manifest.Protocol.SEED;
import static tern.checker.ceph.model.Manifest.Protocol.SOUND;

import java.util.Comparator;
import java.util.Objects;
import tern.checker.binding.report.Units;
import tern.checker.ceph.correction.Correction;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Expected;
import tern.checker.ceph.model.RecordedTimes;

/// Generates the manual's tables of models and of corrections.
final class ModelTables {
  /// Orders models by name, except that `NAME-all` directly follows `NAME`.
  private static final Comparator<Manifest.Entry> BY_THEME =
      Comparator.comparing((Manifest.Entry model) -> model.name().replaceFirst("-all$", ""))
          .thenComparing(Manifest.Entry::name);

  private ModelTables() {}

  /// Returns a table of all models. Each row gives the model's purpose, its number of states
  /// without and with repairs, the violations in the unrepaired protocol, and the time that a check
  /// takes.
  static String models(Manifest manifest, RecordedTimes seconds) {
    var table =
        new MarkdownTable(
            "model",
            "scenario",
            "set",
            "states",
            "states, repaired",
            "depth",
            "violations",
            "seconds");
    for (var model : manifest.models().stream().sorted(BY_THEME).toList()) {
      var expected = Objects.requireNonNull(model.protocols().get(SEED), model.name());
      var repaired = model.protocols().get(SOUND);
      table.add(
          "[%s](spec/models/%s.cfg)".formatted(model.name(), model.name()),
          model.purpose(),
          model.size(),
          Units.number(expected.distinct()),
          repaired == null ? "" : Units.number(repaired.distinct()),
          expected.depth(),
          violations(expected),
          Units.number(seconds.of(model.name())));
    }
    return table + "\n" + seconds.how() + "\n";
  }

  /// Returns a table of the corrections of the model.
  static String corrections() {
    var table = new MarkdownTable("correction", "revision", "the corrected model");
    for (var it : Correction.values()) {
      table.add("`" + it + "`", it.revision(), it.sentence());
    }
    return table.toString();
  }

  private static String violations(Expected expected) {
    return expected.violations().stream()
        .map(violation -> "`%s` (%s steps)".formatted(violation.property(), violation.steps()))
        .collect(joining(", "));
  }
}
