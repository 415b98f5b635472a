package tern.ceph.verify.check;

import static tern.ceph.model.claims.Established.NO_ASSERTION;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.binding.Detail;
import tern.binding.report.CaseVerdict;
import tern.binding.report.JUnitXml;
import tern.binding.report.JUnitXml.Suite;
import tern.binding.report.PropertyCase;
import tern.binding.report.PropertyCase.Outcome;
import tern.binding.report.PropertyReport;
import tern.ceph.model.claims.GuaranteeText;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.claims.Summary;
import tern.ceph.model.file.Manifest;
import tern.engine.text.Text;

/// Converts the reports of `tern check` to JUnit suites. Each combination of model and protocol
/// variant is a suite, with one test case for each property. A violation that is listed as expected
/// in `manifest.json` counts as passed. A final test case covers the other expected results, such
/// as the number of states.
public final class CaseSuites {
  /// The name of the test case that covers the report as a whole, that is, the checks that belong
  /// to no single property.
  private static final String WHOLE = "as the manifest says";

  private static final String NO_MESSAGE = "";

  private CaseSuites() {}

  /// Returns the XML with a suite for each report.
  public static String xml(List<CaseReport> reports) {
    return JUnitXml.of(reports.stream().map(CaseSuites::suite).toList());
  }

  private static Suite suite(CaseReport report) {
    var work = report.work();
    return new Suite(
        work.model() + " under " + work.protocol(),
        work.model() + "." + work.protocol(),
        report.seconds(),
        cases(report));
  }

  /// Returns the test cases of a report: one for each property, one for each assertion that failed
  /// or was expected to fail, and one for the report as a whole.
  static List<PropertyCase> cases(CaseReport report) {
    var cases = new ArrayList<PropertyCase>();
    for (var property : report.properties()) {
      if (!property.decided()) {
        cases.add(skipped(property.name(), whyUndecided(report, property)));
      } else if (property.isReach()) {
        cases.add(reachCase(report, property));
      } else {
        cases.add(safetyOrTemporalCase(report, property));
      }
    }
    for (var violation : report.violations()) {
      if (cases.stream().noneMatch(it -> it.name().equals(violation.property()))) {
        cases.add(violationCase(report, violation));
      }
    }
    cases.addAll(missingViolations(report));
    cases.add(wholeCase(report));
    return cases;
  }

  private static PropertyCase passed(String name, String message) {
    return new PropertyCase(name, Outcome.PASSED, message);
  }

  private static PropertyCase failure(String name, String message) {
    return new PropertyCase(name, Outcome.FAILURE, message);
  }

  private static PropertyCase skipped(String name, String message) {
    return new PropertyCase(name, Outcome.SKIPPED, message);
  }

  private static String whyUndecided(CaseReport report, PropertyReport property) {
    if (property.isReach()) {
      return "out of time; not found so far";
    }
    var established = report.established();
    if (established.status(property.name()) == Status.SAMPLED) {
      return "out of time; not violated so far";
    }
    return "not checked: "
        + (established.sides().includeSpec() ? "TLC did not finish" : "it needs TLC");
  }

  /// Returns the test case for a property that should be true in some reachable state. If no such
  /// state was found, the test case fails only if `manifest.json` requires this model to reach one.
  private static PropertyCase reachCase(CaseReport report, PropertyReport property) {
    if (property.holds()) {
      return passed(property.name(), NO_MESSAGE);
    }
    return report.work().reaches().contains(property.name())
        ? failure(property.name(), "not reached, but the manifest expects it")
        : skipped(property.name(), "not reached; the manifest does not require it in this model");
  }

  private static PropertyCase safetyOrTemporalCase(CaseReport report, PropertyReport property) {
    if (property.holds()) {
      return passed(property.name(), report.established().note(property.name()));
    }
    if (property.name().equals(NO_ASSERTION) && !isListed(NO_ASSERTION, report)) {
      // Each failed assertion has a test case of its own, which decides whether it is expected.
      return passed(NO_ASSERTION, "violated: see the test cases of the assertions that failed");
    }
    return report.violations().stream()
        .filter(violation -> violation.property().equals(property.name()))
        .findFirst()
        .map(violation -> violationCase(report, violation))
        .orElseGet(() -> failure(property.name(), "violated"));
  }

  private static boolean isListed(String property, CaseReport report) {
    return report.violations().stream().anyMatch(it -> it.property().equals(property));
  }

  private static PropertyCase violationCase(CaseReport report, Counterexample violation) {
    var how = "violated in " + Text.count(violation.steps(), "step");
    return report
        .known(violation)
        .map(known -> knownViolationCase(known, violation, how, report.repair(violation)))
        .orElseGet(() -> failure(violation.property(), how + ", which is not expected"));
  }

  private static PropertyCase knownViolationCase(
      Manifest.Violation known, Counterexample violation, String how, String repair) {
    var removal = repair.isEmpty() ? "" : "; repaired by " + repair;
    return known.steps() == violation.steps()
        ? passed(violation.property(), how + ", as expected" + removal)
        : failure(
            violation.property(), how + ", but the manifest expects %s".formatted(known.steps()));
  }

  /// Returns a test case for each violation that is expected in `manifest.json` but was not found.
  private static List<PropertyCase> missingViolations(CaseReport report) {
    var expected = report.work().expected();
    if (expected == null) {
      return List.of();
    }
    var violated = report.violations().stream().map(Counterexample::property);
    var undecided = report.properties().stream().filter(it -> !it.decided());
    var reported = Stream.concat(violated, undecided.map(PropertyReport::name)).toList();
    return expected.violations().stream()
        .filter(known -> !reported.contains(known.property()))
        .map(known -> missing(report, known))
        .toList();
  }

  private static PropertyCase missing(CaseReport report, Manifest.Violation known) {
    var but = ", but the manifest expects a violation in " + known.steps() + " steps";
    return report.verdict() == CaseVerdict.UNFINISHED
        ? skipped(known.property(), "out of time; not violated so far" + but)
        : failure(known.property(), "not violated" + but);
  }

  private static PropertyCase wholeCase(CaseReport report) {
    if (!report.judgement().doubts().isEmpty()) {
      return new PropertyCase(WHOLE, Outcome.ERROR, "out of time");
    }
    return report.differences().isEmpty()
        ? passed(
            WHOLE,
            Text.format(
                "%s%,d states, %,d steps, depth %d%s. %s",
                report.work().expected() == null ? "not in the manifest; " : "",
                report.kernel().distinct(),
                report.kernel().transitions(),
                report.kernel().depth(),
                report.cached() ? " (cached)" : "",
                summary(report)))
        : failure(WHOLE, String.join("; ", report.differences()));
  }

  /// Returns the summary that the command prints for this case, on one line.
  private static String summary(CaseReport report) {
    var runs = List.of(report.established());
    var lines = new ArrayList<>(GuaranteeText.comparison(runs, Integer.MAX_VALUE));
    lines.add(GuaranteeText.statuses(report.established()));
    lines.addAll(Summary.ofCheck(runs, Integer.MAX_VALUE, Detail.FULL));
    return lines.stream().map(String::strip).collect(Collectors.joining(" "));
  }
}
