package tern.checker.tools.docs;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.checker.ceph.liveness.LivenessProperties;
import tern.checker.ceph.model.PropertySentence;
import tern.kernel.invariant.Guarantee;
import tern.kernel.invariant.Invariants;

/// Generates the manual's descriptions of the checked properties and of the reachability goals.
final class PropertyTable {
  private PropertyTable() {}

  /// Returns a table of the invariants and action properties in the spec's order, followed by the
  /// liveness properties.
  static String mustHold() {
    var text =
        new StringBuilder(
            Tables.head(List.of("property", "checks", "meaning", "consequence of a violation")));
    for (var it : Invariants.mustHold()) {
      text.append(row(it.name(), Guarantee.describe(it.name()), it.sentence(), it.withoutIt()));
    }
    for (var property : LivenessProperties.Property.values()) {
      text.append(
          row(
              property.toString(),
              Guarantee.NO_HANG.toString(),
              property.sentence(),
              property.withoutIt()));
    }
    return text.toString();
  }

  private static String row(String name, String checks, String sentence, String withoutIt) {
    return Tables.row(List.of("`" + name + "`", checks, sentence, withoutIt));
  }

  /// Returns a list of the reachability goals. Each goal is a condition that at least one model
  /// must reach.
  static String goals() {
    return Invariants.mustBeFound()
        .toJavaStream()
        .map(goal -> "- `%s`: %s".formatted(goal.name(), PropertySentence.of(goal)))
        .collect(joining("\n", "", "\n"));
  }
}
