package tern.checker.ceph.verdict;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tern.checker.ceph.format.EnabledRepairs;
import tern.checker.ceph.verdict.PropertyStatus.Status;
import tern.kernel.invariant.Guarantee;

/// Says in sentences what the results of `tern check` mean, for a reader who does not know Tern.
final class GuaranteeText {
  /// The width of the column in which the [#statuses] name the guarantees.
  static final int NAME_WIDTH = 16;

  private GuaranteeText() {}

  /// Returns a sentence for each outcome that the comparison of spec and kernel has in some run.
  static List<String> comparison(List<Established> runs) {
    var lines = new ArrayList<String>();
    for (var sides : Sides.values()) {
      long count = runs.stream().filter(it -> it.sides() == sides).count();
      var scope = count == runs.size() ? "" : " in %s of %s cases".formatted(count, runs.size());
      if (count > 0) {
        lines.add(sentence(sides).formatted(scope));
      }
    }
    return lines;
  }

  private static String sentence(Sides sides) {
    return switch (sides) {
      case EQUAL -> "The TLA+ spec and the Java code agree%s: they have the same states and steps.";
      case DIFFERENT -> "The TLA+ spec and the Java code differ%s, in a step or in a property.";
      case UNFINISHED -> "Time ran out before the TLA+ spec and the Java code were compared%s.";
      case KERNEL -> "Only the Java code was checked%s, and not the TLA+ spec.";
      case TOO_LARGE ->
          "Only the Java code was checked%s, and not the TLA+ spec: the manifest marks the model as large, so that needs --large.";
    };
  }

  /// Returns the sentences that introduce the [#statuses].
  static String heading(List<List<Established>> byProtocol) {
    return byProtocol.stream()
            .map(runs -> runs.getFirst().protocol())
            .map(it -> "\"%s\" is %s. ".formatted(it.word(), subject(it)))
            .collect(joining())
        + "Properties test each guarantee indirectly. Within these bounds:";
  }

  /// Returns a line for each guarantee with its status under each protocol, and then a line for
  /// each protocol that violates other properties.
  static List<String> statuses(List<List<Established>> byProtocol) {
    var lines = new ArrayList<String>();
    for (var guarantee : Guarantee.values()) {
      var name = guarantee.toString();
      lines.add(
          byProtocol.stream()
              .map(runs -> protocol(runs) + ": " + status(guarantee, runs))
              .collect(joining("; ", name + " ".repeat(NAME_WIDTH - name.length()), "")));
    }
    for (var runs : byProtocol) {
      var others = String.join(", ", otherViolations(runs));
      if (!others.isEmpty()) {
        lines.add("other properties that fail under %s: %s".formatted(protocol(runs), others));
      }
    }
    return lines;
  }

  private static String protocol(List<Established> runs) {
    return runs.getFirst().protocol().word();
  }

  /// Returns the status of a guarantee in some runs of one protocol.
  private static String status(Guarantee guarantee, List<Established> runs) {
    var scope = runs.stream().anyMatch(Established::aborts) ? " (not checked after an abort)" : "";
    return switch (weakest(guarantee, runs)) {
      case HOLDS -> "holds" + scope;
      case EXEMPTED -> "holds with exemptions" + scope;
      case VIOLATED -> failure(guarantee, runs);
      case SAMPLED, LEFT_OUT -> "not established" + doubt(guarantee, runs);
    };
  }

  private static String subject(EnabledRepairs protocol) {
    var release = "the model of Ceph " + (protocol.reef() ? "18 (Reef)" : "14 (Nautilus)");
    if (protocol.repairs().isEmpty()) {
      return release + ", with its bugs";
    }
    return release + (protocol.isAll() ? " with all" : " with some") + " of Tern's repairs";
  }

  private static Status weakest(Guarantee guarantee, List<Established> runs) {
    return runs.stream()
        .map(it -> it.status(guarantee))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /// Names the violated properties of a guarantee.
  private static String failure(Guarantee guarantee, List<Established> runs) {
    var violated =
        runs.stream()
            .flatMap(it -> it.checking(guarantee))
            .filter(it -> it.status() == Status.VIOLATED)
            .toList();
    var names = violated.stream().map(PropertyStatus::name).distinct().toList();
    boolean isSpecOnly = violated.stream().allMatch(it -> it.note().equals(Established.SPEC_ONLY));
    var side = isSpecOnly ? " (" + Established.SPEC_ONLY + ")" : "";
    return String.join(", ", names) + (names.size() == 1 ? " fails" : " fail") + side;
  }

  /// Names the violations that speak against a guarantee, in brackets; empty if there are none.
  private static String doubt(Guarantee guarantee, List<Established> runs) {
    var names =
        runs.stream()
            .flatMap(it -> it.against(guarantee))
            .map(PropertyStatus::name)
            .distinct()
            .collect(joining(", "));
    return names.isEmpty() ? "" : " (because of " + names + ")";
  }

  /// Returns the violated properties that check no guarantee.
  private static List<String> otherViolations(List<Established> runs) {
    return runs.stream()
        .flatMap(it -> it.properties().stream())
        .filter(it -> it.status() == Status.VIOLATED && Guarantee.of(it.name()).isEmpty())
        .map(PropertyStatus::name)
        .distinct()
        .toList();
  }
}
