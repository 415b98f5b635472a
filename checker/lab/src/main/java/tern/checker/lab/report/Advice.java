package tern.checker.lab.report;

import static tools.jackson.core.json.JsonWriteFeature.ESCAPE_NON_ASCII;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.ceph.describe.Phrases;
import tern.checker.ceph.findings.Bug;
import tern.checker.ceph.findings.Finding;
import tern.checker.ceph.findings.RemedyResult;
import tern.checker.ceph.findings.Unmodelled;
import tern.checker.lab.crash.Crash;
import tern.checker.lab.crash.CrashReport;
import tern.checker.lab.crash.Diagnosis;
import tern.checker.lab.plans.Remedy;
import tern.harness.Paper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Explains findings to an operator who has a crash or a symptom.
public final class Advice {
  private static final int SHOWN_FRAMES = 4;

  private Advice() {}

  /// Returns the text for several reports of one crash.
  public static List<String> text(List<CrashReport> reports, Diagnosis diagnosis) {
    var crash = reports.getFirst().crash();
    var lines = new ArrayList<String>();
    var more = reports.size() > 1 ? ", and %s more of this kind".formatted(reports.size() - 1) : "";
    lines.addAll(wrap("Crash at " + reports.getFirst().place() + more));
    item(lines, "Process", all(reports, Crash::process));
    item(lines, "Ceph", all(reports, Crash::version));
    item(lines, "Function", crash.function());
    item(lines, "Failure", crash.line());
    var frames = crash.stack().stream().limit(crash.function().isEmpty() ? SHOWN_FRAMES : 0);
    item(lines, "Stack", String.join(", from ", frames.toList()));
    item(lines, "Verdict", diagnosis.summary() + ". " + diagnosis.reason());
    diagnosis.findings().forEach(it -> describe(lines, it, isMatch(diagnosis)));
    lines.add("");
    return lines;
  }

  private static String all(List<CrashReport> reports, Function<Crash, String> field) {
    var values = reports.stream().map(CrashReport::crash).map(field).filter(it -> !it.isEmpty());
    return String.join(", ", values.distinct().toList());
  }

  private static boolean isMatch(Diagnosis diagnosis) {
    return diagnosis.verdict() == Diagnosis.Verdict.MATCH;
  }

  /// Returns the findings that have a symptom, each with the evidence that would confirm it.
  public static List<String> candidates(List<Bug> findings) {
    var lines =
        new ArrayList<>(
            wrap(
                "Candidates, the likeliest first (model-labelled). A symptom alone proves nothing: most public reports have causes outside Tern's model, such as the kernel client. If you can confirm a candidate, tern findings NAME shows its cause and any remedy."));
    for (var finding : findings) {
      heading(lines, finding);
      item(lines, "Confirm", finding.production().confirmation());
    }
    return lines;
  }

  /// Returns all that is known of a bug which has no trace.
  public static List<String> text(Unmodelled bug) {
    var lines = new ArrayList<String>();
    describe(lines, bug, true);
    bug.evidence().crashes().forEach(crash -> item(lines, "Crash", crash));
    item(lines, "Plan", "tern ceph reproduce " + bug.name());
    return lines.subList(1, lines.size());
  }

  private static void heading(List<String> lines, Bug finding) {
    lines.addAll(List.of("", "%s (%s)".formatted(finding.name(), finding.summary())));
  }

  private static void describe(List<String> lines, Bug finding, boolean isMatch) {
    heading(lines, finding);
    item(lines, "Cause", finding.consequence());
    item(lines, "Needs", finding.production().circumstances());
    item(lines, "Confirm", finding.production().confirmation());
    item(lines, "Releases", (finding.evidence().summary() + ". " + finding.upstream()).strip());
    var later = "If you can confirm this finding, see tern findings " + finding.name() + ".";
    item(
        lines,
        "Remedy",
        remedy(finding)
            .map(it -> isMatch ? it : later)
            .or(() -> warning(finding))
            .orElse("None has been shown to work."));
  }

  /// Returns the advice for a finding after which a rank cannot start again.
  static Optional<String> warning(Bug finding) {
    return Optional.of(
            "None has been shown to work. Keep the journal: resetting or truncating it discards acknowledged updates. Ask Ceph's developers, with the output of tern findings %s --report."
                .formatted(finding.name()))
        .filter(_ -> finding.production().effect().keepsRankDown());
  }

  /// Returns a finding's remedy with the releases on which it has worked, if there are any.
  public static Optional<String> remedy(Bug finding) {
    var worked = releases(finding, RemedyResult.WORKED, RemedyResult.WORKED_WITH_EVICTION);
    var failed = releases(finding, RemedyResult.FAILED);
    var evicted = releases(finding, RemedyResult.WORKED_WITH_EVICTION);
    return Optional.of(
            "%s This restored a test cluster of %s%s%s."
                .formatted(
                    Remedy.of(finding.name()).advice(),
                    Phrases.and(worked),
                    failed.isEmpty() ? "" : ", but not of " + Phrases.and(failed),
                    evicted.isEmpty() ? "" : "; the recovering rank evicted a client"))
        .filter(_ -> !worked.isEmpty());
  }

  private static List<String> releases(Bug finding, RemedyResult... results) {
    return finding.evidence().results().stream()
        .filter(run -> Stream.of(results).anyMatch(it -> it == run.remedy()))
        .map(run -> run.release().title())
        .toList();
  }

  private static void item(List<String> lines, String label, String text) {
    if (!text.isEmpty()) {
      var wrapped = Paper.wrap(text, Paper.PLAIN.width() - 12, 0);
      for (int i = 0; i < wrapped.size(); i++) {
        lines.add("  %-9s %s".formatted(i == 0 ? label + ":" : "", wrapped.get(i)));
      }
    }
  }

  private static List<String> wrap(String text) {
    return Paper.wrap(text, Paper.PLAIN.width(), 0);
  }

  /// Returns several reports of one crash as a line of JSON.
  public static String json(List<CrashReport> reports, Diagnosis diagnosis) {
    ObjectNode json = JsonMapper.shared().valueToTree(reports.getFirst().crash());
    reports.stream().map(CrashReport::place).forEach(json.putArray("places")::add);
    json.put("verdict", diagnosis.verdict().toString()).put("reason", diagnosis.reason());
    var findings = json.putArray("findings");
    diagnosis.findings().forEach(it -> findings.add(json(it, isMatch(diagnosis))));
    return JsonMapper.shared().writer().with(ESCAPE_NON_ASCII).writeValueAsString(json);
  }

  /// Returns the fields of a finding that an operator needs. A mere candidate has no remedy.
  public static ObjectNode json(Bug finding, boolean isMatch) {
    return JsonMapper.shared()
        .createObjectNode()
        .put("name", finding.name())
        .put("modelled", finding instanceof Finding)
        .put("consequence", finding.consequence())
        .put("confirmation", finding.production().confirmation())
        .put("releases", finding.evidence().summary())
        .put("remedy", remedy(finding).filter(_ -> isMatch).orElse(null));
  }
}
