package tern.lab.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.binding.Installation;
import tern.ceph.findings.Build;
import tern.ceph.findings.Evidence.Verdict;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Release;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.trace.describe.Actions;
import tern.lab.plans.Plans;

final class EvidenceTest {
  private static final Path SPEC = Installation.spec();
  private static final Findings FINDINGS = Findings.of(SPEC);

  private static String report(Finding finding) {
    var witness =
        ReplayedFinding.read(
            SPEC.resolve("findings"), finding, ReplayedFinding.model(SPEC, finding));
    return BugReport.of(SPEC, FINDINGS, witness);
  }

  private static void assertHas(String text, String... parts) {
    for (var part : parts) {
      assertTrue(text.contains(part), part + " is not in:\n" + text);
    }
  }

  @Test
  void aFindingHasTheVerdictOfARunOnEachReleaseIfAndOnlyIfItHasAPlan() {
    var ofARun = List.of(Verdict.REPRODUCED, Verdict.FIXED, Verdict.NOT_REPRODUCED);
    for (var finding : FINDINGS.bugs()) {
      for (var release : Release.values()) {
        assertEquals(
            Plans.of(finding.name()).isPresent(),
            ofARun.contains(finding.evidence().on(release)),
            finding.name() + " on " + release);
      }
    }
  }

  @Test
  void theListHasALineForEachFindingWhichMarksOtherMeans() {
    var lines = FindingsList.of(FINDINGS);
    for (var finding : FINDINGS.all()) {
      var mark = Plans.otherMeans(finding.name()).isPresent() ? "*" : " ";
      var start = "  " + mark + " " + finding.name() + " ";
      assertEquals(1, lines.stream().filter(line -> line.startsWith(start)).count(), start);
    }
    assertEquals(List.of(), lines.stream().filter(line -> line.length() > 80).toList());
  }

  @Test
  void theListBeginsWithTheLossOfDataAndSaysWhyAFindingHasNoPlan() {
    var lines = FindingsList.of(FINDINGS);
    assertHas(
        String.join("\n", lines.subList(0, lines.indexOf("") + 5)), "Loses data", " no-owner ");
    assertHas(
        String.join(" ", lines),
        "lost-flush has no plan. " + Plans.whyNoPlan("lost-flush").orElseThrow());
  }

  @Test
  void aRemedyIsNamedOnlyIfItHasWorked() {
    for (var finding : FINDINGS.all()) {
      boolean worked =
          finding.evidence().results().stream()
              .anyMatch(run -> String.valueOf(run.remedy()).startsWith("worked"));
      assertEquals(worked, Advice.remedy(finding).isPresent(), finding.name());
    }
    assertEquals(Optional.empty(), Advice.remedy(FINDINGS.named("alone-in-doubt")));
    assertHas(
        Advice.remedy(FINDINGS.named("served-early")).orElseThrow(),
        "Let a standby take over",
        "Reef",
        "evicted a client");
  }

  @Test
  void aRemedyThatOnlyPreventsACrashSaysThatItIsTooLateAfterOne() {
    assertHas(
        Advice.remedy(FINDINGS.named("late-notify")).orElseThrow(),
        "Once a rank has aborted in rejoin, no remedy is known",
        "do not flush the journal");
  }

  @Test
  void aBugReportContainsTheSymptomCrashAndVersions() {
    assertHas(
        report(FINDINGS.named("alone-in-doubt")),
        "# mds: the file system is offline (MDCache::rejoin_send_rejoins)\n",
        "\nAn operator would see: A rank aborts at every start",
        "\n18.2.7: MDCache.cc: 4061: FAILED ceph_assert(rejoins.count(dir->authority().first))\n",
        "Pacific 16.2.15, Reef 18.2.7, Tentacle 20.2.4 | reproduced | Three standbys in a row",
        "\ntern ceph reproduce alone-in-doubt --release tentacle --output logs\n",
        "`import_logged_start`: ",
        "In `MDSRank::replay_done`: A rank that recovers as the only rank",
        "The order of events was forced.");
  }

  @Test
  void aReportSaysHowItsRepairFaredInCeph() {
    assertEquals(
        FINDINGS.all().stream().map(Finding::repair).distinct().sorted().toList(),
        FINDINGS.builds().stream().map(Build::repair).toList());
    assertHas(report(FINDINGS.named("unknown-cancel")), "With this change alone", "Method: ");
    assertHas(
        report(FINDINGS.named("late-discover")), "needed: `IgnoreUnknownCancel`. An importer");
    var untried = report(FINDINGS.named("late-cap"));
    assertHas(untried, "has not been built into Ceph", "Wire format: **changes**");
    assertFalse(untried.contains("Method: "), untried);
  }

  @Test
  @Tag("exhaustive")
  void theReportOnTheLostOwnerHasBothPlansAndTheCause() {
    assertHas(
        report(FINDINGS.named("no-owner")),
        "tern ceph reproduce no-owner stale-owner --release tentacle",
        "## Cause",
        "import /a: ambiguous; EImportFinish /a, failed is lost;");
  }

  @Test
  void aBugThatIsNotModelledHasAReportWithoutARepair() {
    var report = BugReport.of(FINDINGS, FINDINGS.unmodelled().getFirst());
    assertHas(report, "Migrator::import_logged_start", "--release tentacle", "is not modelled");
    assertFalse(report.contains("Proposed change"), report);
  }

  @Test
  void eachCommandOfARemedyNamesTheFileSystem() {
    var command = Pattern.compile("ceph (mds fail|tell|fs set) \\S+");
    var commands =
        FINDINGS.all().stream()
            .flatMap(it -> Advice.remedy(it).stream())
            .flatMap(it -> command.matcher(it).results().map(MatchResult::group));
    assertEquals(
        List.of("ceph fs set FS", "ceph mds fail FS:RANK,", "ceph tell mds.FS:RANK"),
        commands.distinct().sorted().toList());
    assertHas(Advice.remedy(FINDINGS.named("warned-stopped")).orElseThrow(), "MDS_TRIM");
  }

  @Test
  void aReportReproducesAFixedBugOnAReleaseThatHasIt() {
    assertHas(report(FINDINGS.named("answered-early")), "answered-early --release nautilus");
  }

  @Test
  void aBugReportSaysIfNoRunOfCephShowsTheBug() {
    var report = report(FINDINGS.named("lost-flush"));
    assertHas(report, "No recorded run of Ceph shows this bug", "Tern has no plan");
    assertFalse(report.contains("tern ceph reproduce"), report);
  }

  @Test
  @Tag("exhaustive")
  void theStepsOfEachReportAreInCephsTerms() {
    var names = Actions.all().stream().map(Actions.Action::name).toList();
    var ofTheModel = Pattern.compile("\\b([rct]\\d|\\w+Inv|" + String.join("|", names) + ")\\b");
    for (var finding : FINDINGS.all()) {
      var report = report(finding);
      var steps = report.substring(report.indexOf("## Steps"), report.indexOf("## Proposed"));
      assertEquals(
          List.of(),
          ofTheModel.matcher(steps).results().map(it -> it.group()).toList(),
          finding.name());
      Plans.otherMeans(finding.name()).ifPresent(means -> assertHas(report, means));
    }
  }
}
