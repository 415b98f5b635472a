package tern.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Release;
import tern.lab.crash.Diagnosis;
import tern.lab.plans.Plan;
import tern.lab.plans.Plans;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The outcome of a plan and of its control.
public record Reproduction(Plan plan, PlanResult run, PlanResult control) {
  /// The exit code by which `git bisect run` skips a commit.
  public static final int NO_VERDICT = 125;

  /// Whether the plan shows the symptom, and the control runs to its end without symptom or crash.
  public boolean isConfirmed() {
    return run.verdict() == PlanVerdict.CONFIRMED && control.verdict() == PlanVerdict.NO_SYMPTOM;
  }

  /// Returns the verdict on the finding. A control that is not clean overrides the plan's verdict.
  public String verdict() {
    return control.verdict() == PlanVerdict.NO_SYMPTOM
        ? run.verdict().toString()
        : "control failed";
  }

  /// Whether `tern ceph crash` matches each crash of the symptom to this finding. That is expected
  /// only of the versions on which the evidence was recorded.
  public boolean isMatched(Findings findings) {
    return run.verdict() != PlanVerdict.CONFIRMED
        || Stream.of(Release.values()).noneMatch(it -> it.version().equals(run.ceph()))
        || run.crashes().stream()
            .allMatch(
                it -> Diagnosis.of(it, findings).names().contains(Plans.findingOf(plan.finding())));
  }

  /// Returns the exit code for `git bisect run`: 0 if the run has passed, 1 if the build has the
  /// bug or is still broken, and [#NO_VERDICT] if the control has failed or the order was
  /// prevented.
  public int bisectStatus() {
    if (control.verdict() != PlanVerdict.NO_SYMPTOM || run.health() == Aftermath.ORDER_PREVENTED) {
      return NO_VERDICT;
    }
    return run.health() == Aftermath.PASSED ? 0 : 1;
  }

  /// Returns the verdict, Ceph's own crash lines, and the results of the control and the remedy.
  public List<String> text(Findings findings) {
    var lines = new ArrayList<String>();
    lines.add("%s on Ceph %s: %s".formatted(plan.finding(), run.ceph(), verdict()));
    lines.addAll(describe("plan", run));
    run.crashes().stream()
        .map(crash -> "  crash:   " + Diagnosis.of(crash, findings).summary())
        .distinct()
        .forEach(lines::add);
    if (!isMatched(findings)) {
      lines.add("    the evidence in spec/findings.json lacks this crash");
    }
    if (run.remedy() != null) {
      lines.add("  remedy:  " + run.remedy());
    }
    if (run.health() != null) {
      lines.add("  health:  " + run.health());
    }
    lines.addAll(describe("control", control));
    return lines;
  }

  private static List<String> describe(String label, PlanResult run) {
    var result =
        switch (run.verdict()) {
          case CONFIRMED -> run.detail();
          case NO_SYMPTOM -> run.verdict().toString();
          case BLOCKED, ANOTHER_CRASH -> run.verdict() + ": " + run.detail();
        };
    var lines = new ArrayList<String>();
    lines.add("  %-8s %s".formatted(label + ":", result));
    run.crashes().forEach(crash -> lines.add("    " + crash.process() + ": " + crash.line()));
    return lines;
  }

  /// Returns the JSON for a finding that was not tried because it has no plan.
  public static ObjectNode withoutPlan(String finding) {
    return JsonMapper.shared()
        .createObjectNode()
        .put("finding", finding)
        .put("verdict", "no plan")
        .put("reason", Plans.whyNoPlan(finding).orElse(null));
  }

  /// Returns the outcome as JSON: `delays` are the steps of the trace that the plan delays,
  /// `matched` is [#isMatched], and `plan` and `control` are each a [PlanResult].
  public ObjectNode json(Findings findings) {
    var mapper = JsonMapper.shared();
    var json = mapper.createObjectNode().put("finding", plan.finding()).put("verdict", verdict());
    plan.delays().stream().map(Object::toString).forEach(json.putArray("delays")::add);
    json.put("otherMeans", plan.otherMeans().isEmpty() ? null : plan.otherMeans());
    json.put("matched", isMatched(findings));
    json.set("plan", mapper.valueToTree(run));
    json.set("control", mapper.valueToTree(control));
    return json;
  }
}
