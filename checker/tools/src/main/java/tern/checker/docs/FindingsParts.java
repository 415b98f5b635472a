package tern.checker.docs;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.List;
import tern.checker.findings.Component;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.checker.findings.Likelihood;
import tern.checker.findings.Today;
import tern.checker.findings.Witness;

/// Generates the manual's tables and sections on findings, the defects that Tern has found in its
/// model of Ceph.
final class FindingsParts {
  private static final String PAGE = "docs/reference/findings.md";

  private FindingsParts() {}

  /// Returns a table that counts the findings (defects found in the model) by how likely they are
  /// to occur.
  static String scale(Findings findings) {
    return Tables.head(List.of("likelihood", "what the trace needs", "findings"))
        + Arrays.stream(Likelihood.values())
            .map(it -> Tables.row(List.of(it.toString(), it.sentence(), "" + count(findings, it))))
            .collect(joining());
  }

  private static long count(Findings findings, Likelihood likelihood) {
    return findings.all().stream()
        .filter(finding -> finding.production().likelihood() == likelihood)
        .count();
  }

  /// Returns a table with one row for each finding (a defect found in the model). The findings that
  /// are likeliest to occur come first.
  static String table(Findings findings) {
    return Tables.head(
            List.of("finding", "what an operator sees", "component", "likelihood", "later Ceph"))
        + Arrays.stream(Likelihood.values())
            .flatMap(likelihood ->
                findings.all().stream()
                    .filter(finding -> finding.production().likelihood() == likelihood))
            .map(FindingsParts::row)
            .collect(joining());
  }

  private static String row(Finding finding) {
    return Tables.row(
        List.of(
            "[%s](%s#%s)".formatted(finding.name(), PAGE, finding.name()),
            finding.summary().replaceFirst("^abort: (.*)", "abort: `$1`"),
            finding.source().component().toString(),
            finding.production().likelihood().toString(),
            status(finding.source().today())));
  }

  private static String status(Today today) {
    return switch (today) {
      case THERE -> "still present";
      case MOVED -> "fails elsewhere";
      case FIXED -> "fixed";
      case UNREAD -> "not compared";
    };
  }

  /// Returns a sentence for the manual that lists newer versions of Ceph. The source code of these
  /// versions was inspected for the defects found in the model.
  static String compared(Findings findings) {
    return "The later sources are " + findings.compared() + ".\n";
  }

  /// Returns a list of the Ceph components in which at least one defect was found.
  static String components(Findings findings) {
    return Arrays.stream(Component.values())
        .filter(it -> findings.all().stream().anyMatch(f -> f.source().component() == it))
        .map(it -> "- *%s*: %s%n".formatted(it, it.sentence()))
        .collect(joining());
  }

  /// Returns a Markdown section for each finding (a defect found in the model), in the order of
  /// `witnesses`.
  static String sections(List<Witness> witnesses) {
    return witnesses.stream().map(FindingsParts::section).collect(joining("\n"));
  }

  private static String section(Witness witness) {
    var finding = witness.finding();
    var production = finding.production();
    return """
    ### %s

    %s

    - An operator sees: %s
    - Likelihood (model-labelled): *%s*. %s
    - Component: %s. Place in Nautilus: %s
    - Later Ceph: %s
    - %s: [%d steps](spec/findings/%s.ndjson) in the model `%s`%s, with %s. To see it, run `tern findings %s`.
    - Violation: the %s `%s` fails in the action `%s`. Phases at that moment: %s.
    - Repair: `%s`
    """
        .formatted(
            finding.name(),
            finding.consequence(),
            finding.seen(),
            production.likelihood(),
            production.circumstances(),
            finding.source().component(),
            finding.seedLines(),
            finding.today(),
            finding.changes().isEmpty() ? "Shortest trace" : "Trace (not proven shortest)",
            witness.length(),
            finding.name(),
            finding.model(),
            conditions(finding),
            witness.requiredEvents(),
            finding.name(),
            finding.situation().endsWith("fails") ? "property" : "assertion",
            finding.property(),
            witness.handler(),
            witness.phases(),
            finding.repair());
  }

  private static String conditions(Finding finding) {
    var changes = finding.changes().stream().map(change -> ", `" + change + "`").toList();
    return String.join("", changes)
        + (finding.head().repairs().isEmpty() ? "" : " and all other repairs");
  }
}
