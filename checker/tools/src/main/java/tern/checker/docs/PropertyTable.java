package tern.checker.docs;

import static java.util.stream.Collectors.joining;

import java.util.List;
import tern.checker.liveness.Migrations;
import tern.checker.model.PropertySentence;
import tern.kernel.invariant.Invariants;

/// What each property means.
final class PropertyTable {
  private PropertyTable() {}

  /// Invariants and action properties, in the order of the spec, then the liveness properties.
  static String mustHold() {
    var text =
        new StringBuilder(
            Tables.head(List.of("property", "what it means", "what goes wrong without it")));
    Invariants.mustHold().forEach(it -> text.append(row(it.name(), it.sentence(), it.withoutIt())));
    for (var property : Migrations.Property.values()) {
      text.append(row(property.toString(), property.sentence(), property.withoutIt()));
    }
    return text.toString();
  }

  private static String row(String name, String sentence, String withoutIt) {
    return Tables.row(List.of("`" + name + "`", sentence, withoutIt));
  }

  /// The situations that some model must reach.
  static String goals() {
    return Invariants.mustBeFound()
        .toJavaStream()
        .map(goal -> "- `%s`: %s".formatted(goal.name(), PropertySentence.of(goal)))
        .collect(joining("\n", "", "\n"));
  }
}
