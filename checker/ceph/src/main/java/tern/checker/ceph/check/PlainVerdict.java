package tern.checker.ceph.check;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import tern.checker.binding.report.PropertyReport;
import tern.checker.ceph.format.EnabledRepairs;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Guarantee;

/// Says in sentences what the results of `tern check` mean, for a reader who does not know Tern.
final class PlainVerdict {
  private enum Status {
    HOLDS("guarantees that hold"),
    VIOLATED("guarantees that are violated"),
    UNDECIDED("guarantees that are not decided");

    final String heading;

    Status(String heading) {
      this.heading = heading;
    }
  }

  private PlainVerdict() {}

  /// Returns a line on the comparison of spec and kernel, and lines on each protocol.
  static List<String> of(List<CaseReport> reports) {
    var lines = new ArrayList<String>();
    agreement(reports).ifPresent(lines::add);
    reports.stream()
        .collect(groupingBy(it -> it.work().protocol(), LinkedHashMap::new, toList()))
        .forEach((protocol, cases) -> {
          var subject = subject(cases.getFirst().work().kernel());
          lines.add("\"%s\" is %s. Within the bounds checked:".formatted(protocol, subject));
          lines.addAll(guarantees(cases));
        });
    return lines;
  }

  private static Optional<String> agreement(List<CaseReport> reports) {
    long equal = reports.stream().filter(CaseReport::equal).count();
    var scope =
        equal == reports.size() ? "" : " in %s of %s cases".formatted(equal, reports.size());
    var sentence =
        "The TLA+ spec and the Java code agree" + scope + ": they have the same states and steps.";
    return equal == 0 ? Optional.empty() : Optional.of(sentence);
  }

  private static String subject(Model model) {
    var release = model.reef() ? "Ceph 18 (Reef)" : "Ceph 14 (Nautilus)";
    if (model.repairs().isEmpty()) {
      return release + ", with its bugs";
    }
    return release
        + (EnabledRepairs.of(model).isAll() ? " with all" : " with some")
        + " of Tern's repairs";
  }

  /// Returns a line for each status that a guarantee has in these cases.
  private static List<String> guarantees(List<CaseReport> cases) {
    var lines = new ArrayList<String>();
    for (var status : Status.values()) {
      var names =
          Arrays.stream(Guarantee.values())
              .filter(it -> status(it, cases) == status)
              .map(it -> "\"" + it + "\"")
              .collect(joining(", "));
      if (!names.isEmpty()) {
        lines.add("  " + status.heading + ": " + names);
      }
    }
    return lines;
  }

  private static Status status(Guarantee guarantee, List<CaseReport> cases) {
    var own =
        cases.stream()
            .flatMap(it -> it.properties().stream())
            .filter(it -> guarantee.properties().contains(it.name()))
            .toList();
    if (own.stream().anyMatch(it -> it.decided() && !it.holds())) {
      return Status.VIOLATED;
    }
    return cases.stream().allMatch(it -> decides(it, guarantee)) ? Status.HOLDS : Status.UNDECIDED;
  }

  /// Whether a case has decided each property of a guarantee, with no dissent from the spec.
  private static boolean decides(CaseReport report, Guarantee guarantee) {
    var decided =
        report.properties().stream()
            .filter(PropertyReport::decided)
            .map(PropertyReport::name)
            .toList();
    return report.mismatch() == null && guarantee.properties().forAll(decided::contains);
  }
}
