package tern.lab.crash;

import java.util.Collections;
import java.util.Optional;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Evidence.Result;

/// Compares a crash with those of the recorded runs of the findings.
final class CrashEvidence {
  private final Crash crash;

  // The parts of the crash's assertion. Each is empty if the crash does not show it.
  private final String function;
  private final String condition;
  private final String file;

  CrashEvidence(Crash crash) {
    this.crash = crash;
    this.function = crash.assertingFunction();
    this.condition = crash.condition();
    this.file = crash.line().matches("\\w+\\.\\w+:.*") ? crash.line().split(":", 2)[0] : "";
  }

  /// Whether a run of a finding died in the same way, as far as the crash shows it.
  boolean resembles(Bug finding) {
    boolean isAssertion = !condition.isEmpty() || !function.isEmpty();
    var runs = finding.evidence().results();
    if (!isAssertion) {
      return runs.stream().anyMatch(this::diesAsIn);
    }
    return runs.stream().anyMatch(this::assertsAsIn)
        || (!runs.isEmpty() && assertsAsOtherCrash(finding));
  }

  /// Returns words for the input if it is not a whole assertion, with function and condition.
  Optional<String> incompleteness() {
    boolean hasFunction = !function.isEmpty();
    boolean hasCondition = !condition.isEmpty();
    if (hasFunction && hasCondition) {
      return Optional.empty();
    } else if (hasFunction || hasCondition) {
      return Optional.of("an assertion without its " + (hasFunction ? "condition" : "function"));
    }
    return Optional.of(
        crash.stack().isEmpty() ? "no stack, only the exception" : "no assertion, only the stack");
  }

  /// Whether the stack has callers, but none that a run of the finding had.
  boolean hasOtherCallerThan(Bug finding) {
    var known =
        finding.evidence().results().stream()
            .filter(run -> run.function().equals(function))
            .map(Result::caller)
            .filter(caller -> !caller.isEmpty())
            .toList();
    return !known.isEmpty()
        && !crash.callers().isEmpty()
        && Collections.disjoint(known, crash.callers());
  }

  private boolean assertsAsIn(Result run) {
    return !run.function().isEmpty()
        && (crash.stack().isEmpty() || crash.stack().containsAll(run.stack()))
        && assertsAlike(run.function(), run.crash());
  }

  /// Whether the crash is a finding's second one, which is recorded as `FUNCTION: LINE`.
  private boolean assertsAsOtherCrash(Bug finding) {
    var parts = finding.production().otherCrash().split(": ", 2);
    return parts.length == 2 && assertsAlike(parts[0], parts[1]);
  }

  /// Whether the parts that the crash has of its assertion agree with a recorded one. Without a
  /// function, any source file must agree.
  private boolean assertsAlike(String recordedFunction, String recordedLine) {
    return (function.isEmpty() ? recordedLine.startsWith(file) : function.equals(recordedFunction))
        && (condition.isEmpty() || condition.equals(Crash.conditionIn(recordedLine)));
  }

  /// Whether a run died of the same exception or signal.
  private boolean diesAsIn(Result run) {
    boolean hasSameLine = crash.line().equals(run.crash());
    if (!run.function().isEmpty()) {
      return false;
    } else if (run.stack().isEmpty()) {
      return crash.stack().isEmpty() && !run.crash().isEmpty() && hasSameLine;
    }
    // A report has no line, and a log lacks an exception's text, so only signals are compared.
    boolean comparesLines = !crash.line().isEmpty() && run.crash().startsWith("Caught");
    return (hasSameLine || !comparesLines) && crash.stackBeginsWith(run.stack());
  }
}
