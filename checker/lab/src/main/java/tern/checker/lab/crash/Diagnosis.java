package tern.checker.lab.crash;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.checker.ceph.findings.Bug;
import tern.checker.ceph.findings.Component;
import tern.checker.ceph.findings.Evidence.Result;
import tern.checker.ceph.findings.Findings;
import tern.kernel.KillPoint;
import tern.kernel.KillPoint.Role;

/// The findings whose runs on real Ceph ended in a given crash. Line numbers play no part.
///
/// @param reason sentences that say what the verdict rests on
/// @param findings in the order of [Bug#BY_IMPORTANCE]
public record Diagnosis(Verdict verdict, String reason, List<Bug> findings) {
  private static final Pattern KILL_OPTION = Pattern.compile("(mds_kill_\\w+)(?:\\W*!=(\\d+))?");

  /// A match has the function and the condition of a finding. A candidate lacks one of them, has
  /// another caller, or comes from a release on which the finding was not reproduced.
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
    if (crash.isOfOtherDaemon()) {
      return unknown("The process is neither a metadata server nor a client.");
    } else if (option.find()) {
      return killPoint("", option.group(1), Objects.toString(option.group(2), "this point"));
    } else if (condition.isEmpty() && crash.stackBeginsWith(List.of(Crash.PLAIN_ASSERT))) {
      return plainAssertion(function);
    } else if (condition.isEmpty() && function.isEmpty()) {
      return select(
          crash,
          findings,
          crash.stack().isEmpty() ? "no stack, only the exception" : "no assertion, only the stack",
          (_, run) -> run.function().isEmpty() && diesAlike(crash, run));
    }
    var lacks = function.isEmpty() ? "function" : condition.isEmpty() ? "condition" : "";
    return select(
        crash,
        findings,
        lacks.isEmpty() ? "" : "an assertion without its " + lacks,
        (finding, run) -> {
          var other = finding.production().otherCrash().split(": ", 2);
          return (!run.function().isEmpty()
                  && (crash.stack().isEmpty() || crash.stack().containsAll(run.stack()))
                  && assertsAlike(crash, run.function(), run.crash()))
              || (other.length == 2 && assertsAlike(crash, other[0], other[1]));
        });
  }

  /// Whether the parts that a crash has of its assertion agree with a recorded one.
  private static boolean assertsAlike(Crash crash, String function, String line) {
    var file = crash.line().matches("\\w+\\.\\w+:.*") ? crash.line().split(":", 2)[0] : "";
    return (crash.asserting().isEmpty()
            ? line.startsWith(file)
            : crash.asserting().equals(function))
        && List.of("", Crash.condition(line)).contains(Crash.condition(crash.line()));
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

  /// Diagnoses a crash by the findings that have a run which passes `test`.
  ///
  /// @param partial a description of the input if it is not a whole assertion; otherwise empty
  private static Diagnosis select(
      Crash crash, Findings findings, String partial, BiPredicate<Bug, Result> test) {
    var alike =
        findings.bugs().stream()
            .filter(it -> !crash.isOfMds() || it.source().component() != Component.Client)
            .filter(it -> it.evidence().results().stream().anyMatch(run -> test.test(it, run)))
            .sorted(Bug.BY_IMPORTANCE)
            .toList();
    var unfixed = alike.stream().filter(it -> !it.evidence().isFixedIn(crash.version())).toList();
    var present =
        unfixed.stream().filter(it -> !it.evidence().isAbsentFrom(crash.version())).toList();
    if (alike.isEmpty()) {
      return unknown();
    } else if (unfixed.isEmpty()) {
      return unknown(
          "The finding %s crashes in this way, but Ceph %s has its fix."
              .formatted(alike.getFirst().name(), crash.version()));
    } else if (!partial.isEmpty()) {
      return candidate("The input has " + partial, present.isEmpty() ? unfixed : present);
    } else if (present.isEmpty()) {
      return candidate("The finding was not reproduced on this release", unfixed);
    } else if (present.stream().allMatch(it -> hasOtherCaller(crash, it))) {
      return candidate("In Tern's runs, the function had another caller", present);
    }
    return new Diagnosis(
        Verdict.MATCH,
        "Function and condition are the same, but a cause outside Tern's model can fail the same assertion.",
        present);
  }

  /// Whether the stack has callers, but none that a run of the finding had.
  private static boolean hasOtherCaller(Crash crash, Bug finding) {
    var known =
        finding.evidence().results().stream()
            .filter(run -> run.function().equals(crash.asserting()) && !run.caller().isEmpty())
            .map(Result::caller)
            .toList();
    return !known.isEmpty()
        && !crash.callers().isEmpty()
        && Collections.disjoint(known, crash.callers());
  }

  private static Diagnosis candidate(String doubt, List<Bug> findings) {
    return new Diagnosis(Verdict.CANDIDATE, doubt + ", so the cause may be another.", findings);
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
    return unknown("No finding has crashed in this way.");
  }

  private static Diagnosis unknown(String reason) {
    return new Diagnosis(
        Verdict.UNKNOWN,
        reason
            + " Tern knows only bugs of subtree migration and recovery; search tracker.ceph.com for the function and the condition.",
        List.of());
  }

  /// Returns the verdict with the names of the findings, such as `match: unknown-cancel`.
  public String summary() {
    return verdict + (findings.isEmpty() ? "" : ": " + String.join(" or ", names()));
  }

  public List<String> names() {
    return findings.stream().map(Bug::name).toList();
  }
}
