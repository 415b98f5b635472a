package tern.lab.report;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import tern.ceph.findings.Bug;
import tern.ceph.findings.Build;
import tern.ceph.findings.Component;
import tern.ceph.findings.Evidence;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Release;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.findings.Unmodelled;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.SpecActions;
import tern.lab.plans.Plan;
import tern.lab.plans.Plans;

/// A bug report about one finding or other bug, in Markdown, for a Ceph developer who does not know
/// Tern.
public final class BugReport {
  private static final String BUILD_METHOD =
      "Method: the change was written from its description, behind a switch, in a rebuilt `ceph-mds`"
          + " 18.2.7. The plan then ran, in most cases once and without its control. A cluster"
          + " counted as serving if a new client could list and write every directory. Ceph's own"
          + " tests were not run, and Tern has no patch to offer.";

  private final Bug finding;
  private final Evidence evidence;
  private final List<String> blocks = new ArrayList<>();
  private final List<String> limits = new ArrayList<>();

  /// Begins a report with the sections that every bug has.
  private BugReport(Bug finding, Findings findings) {
    this.finding = finding;
    this.evidence = finding.evidence();
    addSymptom();
    addReleases(findings.compared());
    if (!finding.source().analysis().isEmpty()) {
      addSection("Cause");
      blocks.addAll(finding.source().analysis());
    }
    addReproduction();
    limits.add(
        evidence.reproducedOn().isEmpty()
            ? "No recorded run of Ceph shows this bug, so it may be an error in Tern's model."
            : "The order of events was forced. The runs show that the bug exists, not how often it"
                + " occurs.");
    limits.add(
        "A language model rates the bug's likelihood in production as \"%s\"; nothing was measured."
            .formatted(finding.production().likelihood()));
  }

  /// Returns the text of the report on a finding.
  ///
  /// @param spec the directory of the spec, whose comments name Ceph's function for each action
  public static String of(Path spec, Findings findings, ReplayedFinding replayed) {
    var finding = replayed.finding();
    var report = new BugReport(finding, findings);
    report.add(
        "`tern findings %s` shows the bug in Tern's model of Ceph, step by step.", finding.name());
    report.addSection("Steps");
    report.blocks.addAll(ReportSteps.of(replayed, SpecActions.read(spec)));
    report.addChange(finding);
    report.addBuild(findings.build(finding.repair()));
    report.addLimitsOfModel(finding);
    return report.finish();
  }

  public static String of(Findings findings, Unmodelled bug) {
    var report = new BugReport(bug, findings);
    report.limits.add(
        "This bug was seen on Ceph and is not modelled, so Tern has checked no change for it.");
    return report.finish();
  }

  private String finish() {
    addSection("Limits");
    blocks.add("- " + String.join("\n- ", limits));
    return String.join("\n\n", blocks) + "\n";
  }

  private void addSymptom() {
    var source = finding.source();
    add(
        "# %s: %s (%s)",
        source.component() == Component.Client ? "client" : "mds",
        finding.production().effect().summary(),
        source.function());
    add("Evidence: **%s.**", evidence.summary());
    addSection("Symptom");
    blocks.add(finding.consequence());
    add("An operator would see: %s", finding.seen());
    add("Preconditions: %s", finding.production().circumstances());
    if (!evidence.crashes().isEmpty()) {
      blocks.add("Ceph's own crash line, by version:");
      addCode("text", evidence.crashes());
    }
  }

  private void addReleases(String compared) {
    addSection("Releases");
    blocks.add(releaseTable());
    if (!evidence.reproducedOn().isEmpty()) {
      blocks.add(
          "\"Reproduced\" means that Debian's unmodified daemons showed the symptom, and that a control run did not.");
    }
    if (!finding.upstream().isEmpty()) {
      blocks.add(finding.upstream());
    }
    if (finding.source().isCompared()) {
      add("Those sources were read, not run. They are %s.", compared);
    }
  }

  /// Returns a table with one row for all releases that have the same result.
  private String releaseTable() {
    record Observation(String verdict, String seen) {}
    var releases = new LinkedHashMap<Observation, List<String>>();
    for (var result : evidence.results()) {
      var observation = new Observation(result.verdict().toString(), result.seen());
      releases.computeIfAbsent(observation, _ -> new ArrayList<>()).add(title(result));
    }
    var rows = new ArrayList<String>();
    releases.forEach((it, titles) ->
        rows.add("| %s | %s | %s |".formatted(String.join(", ", titles), it.verdict(), it.seen())));
    return "| release | evidence | seen |\n|---|---|---|\n" + String.join("\n", rows);
  }

  private static String title(Evidence.Result result) {
    return result.release().title()
        + (result.seen().isEmpty() ? "" : " " + result.release().version());
  }

  private void addReproduction() {
    addSection("How to reproduce");
    Plans.whyNoPlan(finding.name())
        .ifPresentOrElse(
            reason -> add("Tern has no plan that makes this happen on real Ceph. %s", reason),
            () -> addCommands(Plans.allOf(finding.name())));
  }

  private void addCommands(List<Plan> plans) {
    var reproduced = evidence.reproducedOn();
    var release = reproduced.isEmpty() ? Release.NAUTILUS : reproduced.getLast();
    blocks.add(
        "Tern is a model checker for subtree migration; in a clone of it, `tern` is `checker/tern`."
            + " These commands unpack Debian's Ceph packages without installing them, start a"
            + " throw-away cluster, and force the order of events with a relay that delays"
            + " messages, including journal writes to the OSD. Such a script is called a plan; it"
            + " starts exports with `export dir`, not the balancer. The commands need Debian, JDK 25"
            + " and Maven, and keep the daemons' logs and crash reports in `logs`.");
    addCode(
        "sh",
        List.of(
            "tern ceph install " + release,
            "tern ceph reproduce %s --release %s --output logs"
                .formatted(plans.stream().map(Plan::finding).collect(joining(" ")), release)));
    for (var plan : plans) {
      var name = plans.size() > 1 ? " in `" + plan.finding() + "`" : "";
      add("- Forced order%s: %s\n- Control run: %s", name, plan.order(), plan.control());
    }
    blocks.add(
        "To test a fix, add `--mds FILE` for a `ceph-mds` that was built against those packages, or"
            + " replace `--release` with `--ceph-root DIR` for a whole root file system. `--bisect`"
            + " gives the exit codes of `git bisect run`.");
  }

  private void addChange(Finding finding) {
    var repair = finding.repair();
    addSection("Proposed change");
    add("In `%s`: %s", repair.ceph().replace(", ", "`, `"), finding.repairSentence());
    var lines = finding.seedLines();
    add(
        "The place in Nautilus: %s.%s",
        lines,
        lines.matches(".*\\bL\\d.*") ? " L numbers are lines of `Migrator.cc` in 14.2.9." : "");
  }

  private void addBuild(Build build) {
    addSection("The change in real Ceph");
    boolean tried = build.outcome() != Build.Outcome.UNTRIED;
    blocks.add("**%s** %s".formatted(build.outcome().sentence(), build.remark()).strip());
    var needs = build.needs().stream().map(it -> "`%s`. %s".formatted(it, it.sentence()));
    var needsNothing =
        tried && build.outcome() != Build.Outcome.FAILS
            ? "none."
            : "not known. The model checks this change together with all of Tern's others.";
    var sameWire = tried ? "unchanged." : "no change is expected.";
    add(
        "- Other changes needed: %s\n- Wire format: %s",
        build.needs().isEmpty() ? needsNothing : needs.collect(joining(" ")),
        build.wire() ? "**changes**, in the MDS and in both clients." : sameWire);
    if (tried) {
      blocks.add(BUILD_METHOD);
    }
  }

  private void addLimitsOfModel(Finding finding) {
    Plans.otherMeans(finding.name())
        .ifPresent(means -> limits.add("The run uses other means than the steps above. " + means));
    if (finding.protocol() == Protocol.SOUND) {
      limits.add(
          "The steps above come from a model that has Tern's changes for all other bugs, so"
              + " unmodified Ceph may depart from them.");
    }
    limits.add(
        "In Tern's model, the proposed change is the repair `%s`, and was checked on clusters of up to four ranks."
            .formatted(finding.repair()));
  }

  private void addSection(String title) {
    blocks.add("## " + title);
  }

  private void addCode(String language, List<String> lines) {
    add("```%s\n%s\n```", language, String.join("\n", lines));
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation's library is no dependency
  private void add(String format, Object... arguments) {
    blocks.add(format.formatted(arguments));
  }
}
