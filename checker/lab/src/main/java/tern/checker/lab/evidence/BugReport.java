package tern.checker.lab.evidence;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tern.checker.findings.Component;
import tern.checker.findings.Evidence;
import tern.checker.findings.Finding;
import tern.checker.findings.Findings;
import tern.checker.findings.Release;
import tern.checker.findings.Witness;
import tern.checker.lab.plans.Plan;
import tern.checker.lab.plans.Plans;
import tern.checker.model.Manifest.Protocol;
import tern.checker.model.SpecActions;

/// A bug report about one finding, in Markdown, for a Ceph developer who does not know Tern.
public final class BugReport {
  private final Finding finding;
  private final Evidence evidence;
  private final List<String> blocks = new ArrayList<>();

  private BugReport(Finding finding) {
    this.finding = finding;
    this.evidence = finding.evidence();
  }

  /// Returns the text of the report.
  ///
  /// @param spec the directory of the spec, whose comments name Ceph's function for each action
  public static String of(Path spec, Findings findings, Witness witness) {
    var report = new BugReport(witness.finding());
    report.symptom();
    report.releases(findings.compared());
    report.reproduction();
    report.section("Steps");
    report.blocks.addAll(ReportSteps.of(witness, SpecActions.read(spec)));
    report.change();
    report.limits();
    return String.join("\n\n", report.blocks) + "\n";
  }

  private void symptom() {
    var source = finding.source();
    add(
        "# %s: %s (%s)",
        source.component() == Component.Client ? "client" : "mds",
        finding.production().effect().summary(),
        source.function());
    add("Evidence: **%s.**", evidence.summary());
    section("Symptom");
    blocks.add(finding.consequence());
    add("An operator would see: %s", finding.seen());
    add("Preconditions: %s", finding.production().circumstances());
    if (!evidence.crashes().isEmpty()) {
      blocks.add("Ceph's own crash line, by version:");
      code("text", evidence.crashes());
    }
  }

  private void releases(String compared) {
    section("Releases");
    blocks.add(
        evidence.results().stream()
            .map(BugReport::row)
            .collect(joining("\n", "| release | evidence | seen |\n|---|---|---|\n", "")));
    add("Sources after Reef: %s", finding.later());
    if (finding.source().isCompared()) {
      add("Those sources were read, not run. They are %s.", compared);
    }
  }

  private static String row(Evidence.Result result) {
    var release = result.release();
    var version = result.seen().isEmpty() ? "" : " " + release.version();
    return "| %s%s | %s | %s |"
        .formatted(release.title(), version, result.verdict(), result.seen());
  }

  private void reproduction() {
    section("How to reproduce");
    Plans.of(finding.name()).ifPresent(this::commands);
    Plans.whyNoPlan(finding.name())
        .ifPresent(
            reason -> add("Tern has no plan that makes this happen on real Ceph. %s", reason));
    add("`tern findings %s` shows the bug in Tern's model of Ceph, step by step.", finding.name());
  }

  private void commands(Plan plan) {
    var reproduced = evidence.reproducedOn();
    var release = reproduced.isEmpty() ? Release.NAUTILUS : reproduced.getLast();
    blocks.add(
        "Tern is a model checker for subtree migration; in a clone of it, `tern` is `checker/tern`."
            + " These commands unpack Debian's Ceph packages without installing them, start a"
            + " throw-away cluster, and force the order of events with a relay that delays"
            + " messages. They keep the daemons' logs and crash reports in `logs`.");
    code(
        "sh",
        List.of(
            "tern ceph install " + release,
            "tern ceph reproduce %s --release %s --output logs"
                .formatted(finding.name(), release)));
    add("- Forced order: %s\n- Control run: %s", plan.order(), plan.control());
    blocks.add(
        "To test another build, such as one with a fix, replace `--release` with `--ceph-root DIR`,"
            + " a root file system that contains the build.");
  }

  private void change() {
    var repair = finding.repair();
    section("Proposed change");
    add("In `%s`: %s", repair.ceph().replace(", ", "`, `"), repair.sentence());
    var lines = finding.seedLines();
    add(
        "The place in Nautilus: %s.%s",
        lines,
        lines.matches(".*\\bL\\d.*") ? " L numbers are lines of `Migrator.cc` in 14.2.9." : "");
  }

  private void limits() {
    var limits = new ArrayList<String>();
    limits.add(
        evidence.reproducedOn().isEmpty()
            ? "No recorded run of Ceph shows this bug, so it may be an error in Tern's model."
            : "The order of events was forced. The runs show that the bug exists, not how often it"
                + " occurs.");
    limits.add(
        "A language model rates the bug's likelihood in production as \"%s\"; nothing was measured."
            .formatted(finding.production().likelihood()));
    Plans.otherMeans(finding.name())
        .ifPresent(means -> limits.add("The run uses other means than the steps above. " + means));
    if (finding.protocol() == Protocol.SOUND) {
      limits.add(
          "The steps above come from a model that has Tern's changes for all other bugs, so"
              + " unmodified Ceph may depart from them.");
    }
    limits.add(
        ("The proposed change was checked only in Tern's model, where it is the repair `%s`, on"
                + " clusters of up to four ranks. It has not been built into Ceph.")
            .formatted(finding.repair()));
    section("Limits");
    blocks.add("- " + String.join("\n- ", limits));
  }

  private void section(String title) {
    blocks.add("## " + title);
  }

  private void code(String language, List<String> lines) {
    add("```%s\n%s\n```", language, String.join("\n", lines));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation's library is no dependency
  private void add(String format, Object... arguments) {
    blocks.add(format.formatted(arguments));
  }
}
