package tern.lab.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tern.binding.Installation;
import tern.ceph.findings.Finding;
import tern.ceph.findings.ReplayedFinding;
import tern.lab.plans.Plans;
import tern.tla.trace.NdjsonTrace;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Formats one finding as text and as JSON.
public final class FindingsText {

  private FindingsText() {}

  /// Returns the evidence on real Ceph, which is printed above a finding's trace.
  public static List<String> evidence(Finding finding) {
    var name = finding.name();
    var evidence = finding.evidence();
    var lines =
        new ArrayList<>(List.of("Evidence for %s: %s.".formatted(name, evidence.summary())));
    lines.addAll(evidence.observations());
    evidence.crashes().forEach(crash -> lines.add("  " + crash));
    remedy(finding).ifPresent(lines::add);
    Plans.allOf(name)
        .forEach(plan ->
            lines.add("Plan (tern ceph reproduce %s): %s".formatted(plan.finding(), plan.order())));
    Plans.otherMeans(name)
        .ifPresent(means -> lines.add("The plan uses other means than the trace below. " + means));
    Plans.whyNoPlan(name).ifPresent(reason -> lines.add("No plan for real Ceph. " + reason));
    return lines;
  }

  /// Returns the few lines that accompany a finding's trace by default.
  public static List<String> summary(Finding finding) {
    var name = finding.name();
    var lines = new ArrayList<>(List.of(finding.consequence()));
    lines.add(repairLine(finding));
    var means = Plans.otherMeans(name).map(_ -> " The plan uses other means than this trace.");
    lines.add("Evidence: %s.%s".formatted(finding.evidence().summary(), means.orElse("")));
    remedy(finding).ifPresent(lines::add);
    Plans.of(name)
        .ifPresent(_ ->
            lines.add(
                "To run it on real Ceph: " + Installation.COMMAND + " ceph reproduce " + name));
    return lines;
  }

  private static String repairLine(Finding finding) {
    return "Repair %s: %s".formatted(finding.repair(), finding.repairSentence());
  }

  private static Optional<String> remedy(Finding finding) {
    return Advice.remedy(finding).or(() -> Advice.warning(finding)).map(it -> "Remedy: " + it);
  }

  /// Returns the notes that are printed with a finding's trace under `--verbose`.
  public static List<String> notes(Finding finding) {
    var production = finding.production();
    var source = finding.source();
    return Stream.of(
            finding.together().isEmpty() ? "" : repairLine(finding),
            "Finding %s: %s".formatted(finding.name(), finding.consequence()),
            "Evidence: " + finding.evidence().summary() + ".",
            "An operator would see: " + finding.seen(),
            "Likelihood in production (model-labelled): %s. %s"
                .formatted(production.likelihood(), production.circumstances()),
            "Component: %s (%s)".formatted(source.component(), source.component().sentence()),
            "Nautilus source: " + finding.seedLines(),
            finding.upstream())
        .filter(it -> !it.isEmpty())
        .toList();
  }

  /// Returns a finding and its trace as one line of JSON.
  public static String json(ReplayedFinding replayed) {
    var finding = replayed.finding();
    var json = JsonNodeFactory.instance.objectNode().put("name", finding.name());
    putEvidence(finding, json);
    json.put("consequence", finding.consequence())
        .put("property", finding.property())
        .put("handler", replayed.handler())
        .put("phases", replayed.phases())
        .put("takes", replayed.requiredEvents())
        .put("steps", replayed.length())
        .put("model", finding.model())
        .put("protocol", finding.protocol().toString())
        .put("repair", finding.repair().toString())
        .put("seedLines", finding.seedLines())
        .put("likelihood", finding.production().likelihood().toString())
        .put("circumstances", finding.production().circumstances())
        .put("effect", finding.production().effect().toString())
        .put("seen", finding.seen())
        .put("component", finding.source().component().toString())
        .put("function", finding.source().function())
        .put("today", finding.today().toString())
        .put("later", finding.source().later().toString())
        .put("upstream", finding.source().upstream());
    var together = json.putArray("together");
    finding.together().forEach(it -> together.add(it.toString()));
    finding.head().repairs().forEach(json.putArray("repairsInForce")::add);
    json.putArray("trace").addAll(NdjsonTrace.steps(replayed.behaviour()));
    return json.toString();
  }

  private static void putEvidence(Finding finding, ObjectNode json) {
    var evidence = json.putObject("evidence");
    for (var result : finding.evidence().results()) {
      evidence
          .putObject(result.release().toString())
          .put("verdict", result.verdict().toString())
          .put("seen", result.seen())
          .put("function", result.function())
          .put("crash", result.crash())
          .put("caller", result.caller())
          .put("remedy", Objects.toString(result.remedy(), ""));
    }
    json.put("confirmation", finding.production().confirmation());
    json.put("remedy", Advice.remedy(finding).orElse(null));
    json.put("otherMeans", Plans.otherMeans(finding.name()).orElse(null));
    json.put("noPlan", Plans.whyNoPlan(finding.name()).orElse(null));
  }
}
