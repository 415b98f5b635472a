package tern.lab.crash;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Component;
import tern.ceph.findings.Findings;
import tern.kernel.KillPoint;
import tern.kernel.KillPoint.Role;

/// The findings whose runs on real Ceph ended in a given crash. Line numbers play no part.
///
/// @param reason sentences that say what the verdict rests on
/// @param findings in the order of [Bug#BY_IMPORTANCE]
public record Diagnosis(Verdict verdict, String reason, List<Bug> findings) {
  private static final Pattern KILL_OPTION =
      Pattern.compile("(?<option>mds_kill_\\w+)(?:\\W*!=(?<value>\\d+))?");
  private static final String NO_FINDING = "No finding has crashed in this way.";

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
    var option = KILL_OPTION.matcher(crash.condition());
    if (crash.isOfOtherDaemon()) {
      return unknown("The process is neither a metadata server nor a client.");
    } else if (option.find()) {
      var value = Objects.toString(option.group("value"), "this point");
      return killPoint(killPointReason(option.group("option"), value));
    } else if (crash.condition().isEmpty() && crash.stackBeginsWith(List.of(Crash.PLAIN_ASSERT))) {
      return plainAssertion(crash.assertingFunction());
    }
    return byEvidence(crash, findings);
  }

  /// Diagnoses a crash by the findings whose runs have died in the same way.
  private static Diagnosis byEvidence(Crash crash, Findings findings) {
    var evidence = new CrashEvidence(crash);
    boolean mayBeOfClient = !crash.isOfMds();
    var alike =
        findings.bugs().stream()
            .filter(it -> mayBeOfClient || it.source().component() != Component.Client)
            .filter(evidence::resembles)
            .sorted(Bug.BY_IMPORTANCE)
            .toList();
    var incompleteness = evidence.incompleteness();
    var unfixed = alike.stream().filter(it -> !it.evidence().isFixedIn(crash.version())).toList();
    var present =
        unfixed.stream().filter(it -> !it.evidence().isAbsentFrom(crash.version())).toList();
    if (alike.isEmpty()) {
      return unknown(NO_FINDING);
    } else if (unfixed.isEmpty()) {
      return unknown(
          "The finding %s crashes in this way, but Ceph %s has its fix."
              .formatted(alike.getFirst().name(), crash.version()));
    } else if (incompleteness.isPresent()) {
      return candidate(
          "The input has " + incompleteness.get(), present.isEmpty() ? unfixed : present);
    } else if (present.isEmpty()) {
      return candidate("The finding was not reproduced on this release", unfixed);
    } else if (present.stream().allMatch(evidence::hasOtherCallerThan)) {
      return candidate("In Tern's runs, the function had another caller", present);
    }
    return new Diagnosis(
        Verdict.MATCH,
        "Function and condition are the same, but a cause outside Tern's model can fail the same assertion.",
        present);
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
    if (points.isEmpty()) {
      return unknown(NO_FINDING);
    }
    var option =
        points.getFirst().role() == Role.EXPORTER ? "mds_kill_export_at" : "mds_kill_import_at";
    var numbers = points.stream().map(it -> String.valueOf(it.number())).toList();
    return killPoint(
        killPointReason(option, String.join(" or ", numbers))
            + " Only the stack shows this: if the option was not set, the crash is unknown.");
  }

  private static String killPointReason(String option, String value) {
    return "The daemon aborted on purpose, because the test option %s was set to %s."
            .formatted(option, value)
        + " The option's default is 0.";
  }

  private static Diagnosis killPoint(String reason) {
    return new Diagnosis(Verdict.KILL_POINT, reason, List.of());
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
