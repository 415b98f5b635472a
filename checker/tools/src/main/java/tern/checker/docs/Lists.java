package tern.checker.docs;

import static java.util.stream.Collectors.joining;
import static tern.checker.model.Manifest.Protocol.SEED;
import static tern.checker.model.Manifest.Protocol.SOUND;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import tern.checker.findings.Findings.Need;
import tern.checker.model.Manifest;
import tern.checker.model.Manifest.Expected;
import tern.checker.model.Seconds;
import tern.kernel.Repair;

/// The models and the repairs.
final class Lists {
  /// A theme's small model, then the one with all its budgets.
  private static final Comparator<Manifest.Entry> BY_THEME =
      Comparator.comparing((Manifest.Entry model) -> model.name().replaceFirst("-all$", ""))
          .thenComparing(Manifest.Entry::name);

  private Lists() {}

  /// What each model is for, its size under `seed` and `sound`, what `seed` violates in how many
  /// steps, and how long a check takes.
  static String models(Manifest manifest, Seconds seconds) {
    var text =
        new StringBuilder(
            Tables.head(
                List.of(
                    "model",
                    "what it shows",
                    "states",
                    "repaired",
                    "depth",
                    "violations",
                    "seconds")));
    for (var model : manifest.models().stream().sorted(BY_THEME).toList()) {
      var expected = Objects.requireNonNull(model.protocols().get(SEED), model.name());
      var repaired = model.protocols().get(SOUND);
      text.append(
          Tables.row(
              List.of(
                  "[%s](spec/models/%s.cfg)".formatted(model.name(), model.name()),
                  model.purpose(),
                  "%,d".formatted(expected.distinct()),
                  repaired == null ? "" : "%,d".formatted(repaired.distinct()),
                  "" + expected.depth(),
                  violations(expected),
                  "%,d".formatted(seconds.of(model.name())))));
    }
    return text.append('\n').append(seconds.how()).append('\n').toString();
  }

  private static String violations(Expected expected) {
    return expected.violations().stream()
        .map(violation -> "`%s` %d".formatted(violation.property(), violation.steps()))
        .collect(joining(", "));
  }

  /// What each repair changes, where, and what comes back without it.
  static String repairs(List<Need> needs) {
    var text =
        new StringBuilder(
            Tables.head(List.of("repair", "what it changes", "in", "without it alone")));
    for (var repair : Repair.values()) {
      text.append(
          Tables.row(
              List.of(
                  "`" + repair + "`",
                  repair.sentence(),
                  "`" + repair.ceph() + "`",
                  needs.stream()
                      .filter(need -> need.repair() == repair)
                      .map(Lists::violated)
                      .collect(joining(", ")))));
    }
    return text.toString();
  }

  private static String violated(Need need) {
    return "`%s` in `%s`, %d steps".formatted(need.property(), need.model(), need.steps());
  }
}
