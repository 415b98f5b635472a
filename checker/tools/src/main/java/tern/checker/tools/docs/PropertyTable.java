package tern.checker.tools.docs;

import static java.util.stream.Collectors.joining;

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
    var table = new MarkdownTable("property", "checks", "meaning", "consequence of a violation");
    for (var it : Invariants.mustHold()) {
      table.add(
          "`" + it.name() + "`", Guarantee.describe(it.name()), it.sentence(), it.withoutIt());
    }
    for (var it : LivenessProperties.Property.values()) {
      table.add("`" + it + "`", Guarantee.NO_HANG, it.sentence(), it.withoutIt());
    }
    return table.toString();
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
