package tern.lab.report;

import static tools.jackson.core.json.JsonWriteFeature.ESCAPE_NON_ASCII;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Finding;
import tern.ceph.findings.RemedyResult;
import tern.ceph.findings.Unmodelled;
import tern.ceph.trace.describe.Phrases;
import tern.engine.report.Paper;
import tern.lab.crash.Crash;
import tern.lab.crash.CrashReport;
import tern.lab.crash.Diagnosis;
import tern.lab.plans.Remedies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Explains findings to an operator who has a crash or a symptom.
public final class Advice {
  private static final int SHOWN_FRAMES = 4;

  /// The number of columns before the text of an item.
  private static final int LABEL_WIDTH = 12;

  private Advice() {}

  /// Returns the text for several reports of one crash.
  public static List<String> text(List<CrashReport> reports, Diagnosis diagnosis) {
    var crash = reports.getFirst().crash();
    var more = reports.size() > 1 ? ", and %s more of this kind".formatted(reports.size() - 1) : "";
    var lines = new ArrayList<>(wrap("Crash at " + reports.getFirst().place() + more));
    lines.addAll(item("Process", all(reports, Crash::process)));
    lines.addAll(item("Ceph", all(reports, Crash::version)));
    lines.addAll(item("Function", crash.function()));
    lines.addAll(item("Failure", crash.line()));
    if (crash.function().isEmpty()) {
      var frames = crash.stack().stream().limit(SHOWN_FRAMES).toList();
      lines.addAll(item("Stack", String.join(", from ", frames)));
    }
    lines.addAll(item("Verdict", diagnosis.summary() + ". " + diagnosis.reason()));
    for (var finding : diagnosis.findings()) {
      lines.add("");
      lines.addAll(describe(finding, isMatch(diagnosis) ? remedy(finding) : pointer(finding)));
    }
    lines.add("");
    return lines;
  }

  /// Returns the sentence that takes the place of a mere candidate's remedy, if it has one.
  private static Optional<String> pointer(Bug finding) {
    return remedy(finding)
        .map(_ -> "If you can confirm this finding, see tern findings " + finding.name() + ".");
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
      lines.addAll(List.of("", heading(finding)));
      lines.addAll(item("Confirm", finding.production().confirmation()));
    }
    return lines;
  }

  /// Returns all that is known of a bug which has no trace.
  public static List<String> text(Unmodelled bug) {
    var lines = new ArrayList<>(describe(bug, remedy(bug)));
    bug.evidence().crashes().forEach(crash -> lines.addAll(item("Crash", crash)));
    lines.addAll(item("Plan", "tern ceph reproduce " + bug.name()));
    return lines;
  }

  private static String heading(Bug finding) {
    return "%s (%s)".formatted(finding.name(), finding.summary());
  }

  private static List<String> describe(Bug finding, Optional<String> remedy) {
    var releases = (finding.evidence().summary() + ". " + finding.upstream()).strip();
    var advice = remedy.or(() -> warning(finding)).orElse("None has been shown to work.");
    var lines = new ArrayList<>(List.of(heading(finding)));
    lines.addAll(item("Cause", finding.consequence()));
    lines.addAll(item("Needs", finding.production().circumstances()));
    lines.addAll(item("Confirm", finding.production().confirmation()));
    lines.addAll(item("Releases", releases));
    lines.addAll(item("Remedy", advice));
    return lines;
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
                    Remedies.of(finding.name()).advice(),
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

  /// Returns the lines of a labelled text, or none if the text is empty.
  private static List<String> item(String label, String text) {
    var lines = new ArrayList<String>();
    if (!text.isEmpty()) {
      for (var line : Paper.wrap(text, Paper.PLAIN.width() - LABEL_WIDTH, 0)) {
        var margin = lines.isEmpty() ? "  " + label + ":" : "";
        lines.add(margin + " ".repeat(LABEL_WIDTH - margin.length()) + line);
      }
    }
    return lines;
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
