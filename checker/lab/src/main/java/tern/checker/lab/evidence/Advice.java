package tern.checker.lab.evidence;

import static tools.jackson.core.json.JsonWriteFeature.ESCAPE_NON_ASCII;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.findings.Finding;
import tern.checker.findings.RemedyResult;
import tern.checker.lab.crash.Crash;
import tern.checker.lab.crash.Diagnosis;
import tern.checker.lab.crash.Report;
import tern.checker.lab.plans.Remedy;
import tern.harness.Paper;
import tern.words.story.Words;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Explains findings to an operator who has a crash or a symptom.
public final class Advice {
  private static final int SHOWN_FRAMES = 4;

  private Advice() {}

  /// Returns the text for several reports of one crash.
  public static List<String> text(List<Report> reports, Diagnosis diagnosis) {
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
    lines.addAll(findings(diagnosis.findings()));
    lines.add("");
    return lines;
  }

  private static String all(List<Report> reports, Function<Crash, String> field) {
    var values = reports.stream().map(Report::crash).map(field).filter(it -> !it.isEmpty());
    return String.join(", ", values.distinct().toList());
  }

  /// Returns the text for the findings that have a symptom.
  public static List<String> candidates(List<Finding> findings) {
    var lines =
        new ArrayList<>(
            wrap(
                "Candidates, the likeliest first (model-labelled): %s. A symptom alone proves nothing: most public reports have causes outside Tern's model, such as the kernel client. Confirm a candidate before you try its remedy, because a restart or an eviction can cost a client its mount."
                    .formatted(Words.and(findings.stream().map(Finding::name).toList()))));
    lines.addAll(findings(findings));
    return lines;
  }

  private static List<String> findings(List<Finding> findings) {
    var lines = new ArrayList<String>();
    for (var finding : findings) {
      lines.addAll(List.of("", "%s (%s)".formatted(finding.name(), finding.summary())));
      item(lines, "Cause", finding.consequence());
      item(lines, "Needs", finding.production().circumstances());
      item(lines, "Confirm", confirmation(finding));
      item(
          lines,
          "Releases",
          finding.evidence().summary() + ". Sources after Reef: " + finding.later());
      item(lines, "Remedy", remedy(finding).orElse("None has been shown to work."));
    }
    return lines;
  }

  /// Returns the evidence that would confirm a finding: its own text, or else its crash.
  private static String confirmation(Finding finding) {
    var text = finding.production().confirmation();
    var run = finding.evidence().results().getFirst();
    return text.isEmpty()
        ? "The crash is in %s, with %s."
            .formatted(run.function(), run.crash().replaceFirst(".*?\\d: ", ""))
        : text;
  }

  /// Returns a finding's remedy with the releases on which it has worked, if there are any.
  public static Optional<String> remedy(Finding finding) {
    var worked = releases(finding, RemedyResult.WORKED, RemedyResult.WORKED_WITH_EVICTION);
    var failed = releases(finding, RemedyResult.FAILED);
    var evicted = releases(finding, RemedyResult.WORKED_WITH_EVICTION);
    return Optional.of(
            "%s This restored a test cluster of %s%s%s."
                .formatted(
                    Remedy.of(finding.name()).advice(),
                    Words.and(worked),
                    failed.isEmpty() ? "" : ", but not of " + Words.and(failed),
                    evicted.isEmpty() ? "" : "; the recovering rank evicted a client"))
        .filter(_ -> !worked.isEmpty());
  }

  private static List<String> releases(Finding finding, RemedyResult... results) {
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
  public static String json(List<Report> reports, Diagnosis diagnosis) {
    ObjectNode json = JsonMapper.shared().valueToTree(reports.getFirst().crash());
    reports.stream().map(Report::place).forEach(json.putArray("places")::add);
    json.put("verdict", diagnosis.verdict().toString()).put("reason", diagnosis.reason());
    json.putArray("findings").addAll(diagnosis.findings().stream().map(Advice::json).toList());
    return JsonMapper.shared().writer().with(ESCAPE_NON_ASCII).writeValueAsString(json);
  }

  /// Returns the fields of a finding that an operator needs.
  public static ObjectNode json(Finding finding) {
    return JsonMapper.shared()
        .createObjectNode()
        .put("name", finding.name())
        .put("consequence", finding.consequence())
        .put("confirmation", confirmation(finding))
        .put("releases", finding.evidence().summary())
        .put("remedy", remedy(finding).orElse(null));
  }
}
