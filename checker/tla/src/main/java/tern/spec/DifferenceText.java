package tern.spec;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.SetOf;
import tern.checker.value.Value;

/// Describes a [Difference] in the report of a failure.
final class DifferenceText {

  /// The largest number of pairs in which to look for two similar elements.
  private static final int MAX_PAIRS = 100;

  private DifferenceText() {}

  /// Describes a difference whose left side is the state before a step, such as `lent + {1}`.
  static String ofChange(Difference difference) {
    if (!difference.concernsSets()) {
      return difference.path()
          + (difference.right() == null ? " removed" : " = " + difference.right());
    }
    return difference.pathOfSets()
        + part(" - ", difference.left())
        + part(" + ", difference.right());
  }

  /// Describes a difference whose left side is the spec, and whose right side is the code.
  static String ofMismatch(Difference difference) {
    if (!difference.concernsSets()) {
      return "%s: %s in the spec, %s in the code"
          .formatted(
              difference.path(),
              Objects.toString(difference.left(), "absent"),
              Objects.toString(difference.right(), "absent"));
    }
    var sides =
        Stream.of(
                part("only the spec has ", difference.left()),
                part("only the code has ", difference.right()))
            .filter(side -> !side.isEmpty())
            .collect(joining("; "));
    return difference.pathOfSets() + ": " + sides + differingFields(difference);
  }

  /// Names the fields in which the most similar elements of two sets differ, if they are records. A
  /// reader would hardly find them in two long messages.
  private static String differingFields(Difference difference) {
    if (!(difference.left() instanceof SetOf spec && difference.right() instanceof SetOf code)) {
      return "";
    }
    return spec.elements().stream()
        .flatMap(left -> code.elements().stream().map(right -> Diff.between(left, right)))
        .limit(MAX_PAIRS)
        .filter(fields -> fields.getFirst().path().matches("\\w.*")) // begins with a field's name
        .min(Comparator.comparingInt(List::size))
        .map(fields -> fields.stream().map(DifferenceText::ofMismatch).collect(joining("; ")))
        .map(fields -> "\n    the most similar two differ in " + fields)
        .orElse("");
  }

  /// Returns a set after its label, or an empty string if the set is empty.
  private static String part(String label, @Nullable Value set) {
    return Value.set().equals(set) ? "" : label + set;
  }
}
