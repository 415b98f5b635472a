package tern.checker.lab.crash;

import static java.util.Comparator.comparing;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.checker.findings.Evidence.Result;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.kernel.KillPoint;
import tern.kernel.KillPoint.Role;

/// The findings whose runs on real Ceph ended in a given crash. Line numbers play no part.
///
/// @param reason sentences that say what the verdict rests on
/// @param findings the likeliest first
public record Diagnosis(Verdict verdict, String reason, List<Finding> findings) {
  private static final Pattern KILL_OPTION = Pattern.compile("(mds_kill_\\w+)(?:\\W*!=(\\d+))?");

  /// A match has the function and the condition of a finding; a candidate lacks one of them.
  public enum Verdict {
    MATCH,
    CANDIDATE,
    KILL_POINT,
    UNKNOWN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public static Diagnosis of(Crash crash, Findings findings) {
    var condition = Crash.condition(crash.line());
    var function = crash.asserting();
    var option = KILL_OPTION.matcher(condition);
    if (option.find()) {
      return killPoint("", option.group(1), Objects.toString(option.group(2), "this point"));
    } else if (condition.isEmpty() && crash.stackBeginsWith(List.of(Crash.PLAIN_ASSERT))) {
      return plainAssertion(function);
    } else if (condition.isEmpty() && function.isEmpty()) {
      return select(
          findings,
          Verdict.CANDIDATE,
          crash.stack().isEmpty() ? "no stack, only the exception" : "no assertion, only the stack",
          (_, run) -> run.function().isEmpty() && diesAlike(crash, run));
    }
    var file = crash.line().matches("\\w+\\.\\w+:.*") ? crash.line().split(":", 2)[0] : "";
    var lacks = function.isEmpty() ? "function" : condition.isEmpty() ? "condition" : "";
    return select(
        findings,
        lacks.isEmpty() ? Verdict.MATCH : Verdict.CANDIDATE,
        "an assertion without its " + lacks,
        (finding, run) ->
            !run.function().isEmpty()
                && (crash.stack().isEmpty() || crash.stack().containsAll(run.stack()))
                && (function.isEmpty()
                    ? run.crash().startsWith(file)
                    : function.equals(run.function()))
                && Stream.of("", run.crash(), finding.production().otherCrash())
                    .anyMatch(it -> Crash.condition(it).equals(condition)));
  }

  private static boolean diesAlike(Crash crash, Result run) {
    // A report has no line, and a log lacks an exception's text, so only signals are compared.
    boolean line =
        crash.line().isEmpty()
            || !run.crash().startsWith("Caught")
            || crash.line().equals(run.crash());
    return run.stack().isEmpty()
        ? crash.stack().isEmpty() && !run.crash().isEmpty() && crash.line().equals(run.crash())
        : line && crash.stackBeginsWith(run.stack());
  }

  private static Diagnosis select(
      Findings findings, Verdict verdict, String input, BiPredicate<Finding, Result> test) {
    var found =
        findings.all().stream()
            .filter(it -> it.evidence().results().stream().anyMatch(run -> test.test(it, run)))
            .sorted(comparing(it -> it.production().likelihood()))
            .toList();
    if (found.isEmpty()) {
      return unknown();
    }
    var reason =
        verdict == Verdict.MATCH
            ? "Function and condition are the same, but a cause outside Tern's model can fail the same assertion."
            : "The input has %s, so the cause may be another.".formatted(input);
    return new Diagnosis(verdict, reason, found);
  }

  /// Diagnoses a failure of the C library's `assert`, whose condition reaches neither the log nor
  /// the crash report. In the functions that have kill points, only they use that `assert`.
  private static Diagnosis plainAssertion(String function) {
    var points =
        Stream.of(KillPoint.values())
            .filter(
                it -> List.of(it.ceph().split(", ")).contains(function.replace("Migrator::", "")))
            .toList();
    var numbers = String.join(" or ", points.stream().map(it -> "" + it.number()).toList());
    return points.isEmpty()
        ? unknown()
        : killPoint(
            " Only the stack shows this: if the option was not set, the crash is unknown.",
            points.getFirst().role() == Role.EXPORTER ? "mds_kill_export_at" : "mds_kill_import_at",
            numbers);
  }

  private static Diagnosis killPoint(String caveat, String option, String value) {
    return new Diagnosis(
        Verdict.KILL_POINT,
        "The daemon aborted on purpose, because the test option %s was set to %s. The option's default is 0.%s"
            .formatted(option, value, caveat),
        List.of());
  }

  private static Diagnosis unknown() {
    return new Diagnosis(
        Verdict.UNKNOWN,
        "No finding has crashed in this way. Tern knows only bugs of subtree migration and recovery; search tracker.ceph.com for the function and the condition.",
        List.of());
  }

  /// Returns the verdict with the names of the findings, such as `match: unknown-cancel`.
  public String summary() {
    return verdict + (findings.isEmpty() ? "" : ": " + String.join(" or ", names()));
  }

  public List<String> names() {
    return findings.stream().map(Finding::name).toList();
  }
}
