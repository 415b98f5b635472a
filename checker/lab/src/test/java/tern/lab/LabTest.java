package tern.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.lab.FakePrograms.assertRefused;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.ceph.findings.Findings;
import tern.ceph.findings.RemedyResult;
import tern.lab.cluster.ClusterSetup;
import tern.lab.cluster.Sandbox;
import tern.lab.crash.Crash;
import tern.lab.host.CephRoot;
import tern.lab.host.Programs;
import tern.lab.plans.Plan;
import tern.lab.plans.Plans;
import tern.support.UserError;
import tools.jackson.databind.json.JsonMapper;

final class LabTest {
  private static final Plan PLAN = Plans.of("alone-in-doubt").orElseThrow();
  private static final Crash CRASH =
      new Crash("c", "Some::f", "Some.cc: 1: FAILED ceph_assert(x)", List.of(), "");
  private static final Findings FINDINGS = Findings.of(Installation.spec());
  private static final PlanResult CONFIRMED =
      new PlanResult(
          "1.2", PlanVerdict.CONFIRMED, CRASH.summary(), List.of(CRASH), 9.5, null, null);
  private static final PlanResult CLEAN =
      new PlanResult("1.2", PlanVerdict.NO_SYMPTOM, "", List.of(), 8, null, null);

  @TempDir private Path directory = Path.of("");
  private final List<String> events = new CopyOnWriteArrayList<>();

  private final PlanRunner.Listener listener =
      new PlanRunner.Listener() {
        @Override
        public void begin(Plan plan, boolean control) {
          events.add(control ? "control" : plan.finding());
        }

        @Override
        public void step(Plan plan, boolean control, String step) {
          events.add(step);
        }

        @Override
        public void end(Reproduction result) {
          events.add(result.verdict());
        }
      };

  @Test
  void anUnexpectedCrashOverridesASymptomAndABlockage() {
    var some = Optional.of("text");
    var none = Optional.<String>empty();
    assertEquals(PlanVerdict.CONFIRMED, PlanResult.judge(some, none, List.of()).verdict());
    assertEquals(PlanVerdict.NO_SYMPTOM, PlanResult.judge(none, none, List.of()).verdict());
    assertEquals(PlanVerdict.BLOCKED, PlanResult.judge(some, some, List.of()).verdict());
    assertEquals(PlanVerdict.ANOTHER_CRASH, PlanResult.judge(some, none, List.of(CRASH)).verdict());
    assertEquals(PlanVerdict.ANOTHER_CRASH, PlanResult.judge(none, some, List.of(CRASH)).verdict());
  }

  @Test
  void onlyACleanControlLetsAFindingCountAsConfirmed() {
    for (var verdict : PlanVerdict.values()) {
      var result =
          new Reproduction(
              PLAN, CONFIRMED, new PlanResult("1.2", verdict, "", List.of(), 1, null, null));
      assertEquals(verdict == PlanVerdict.NO_SYMPTOM, result.isConfirmed());
      assertEquals(result.isConfirmed() ? "confirmed" : "control failed", result.verdict());
    }
    assertFalse(new Reproduction(PLAN, CLEAN, CLEAN).isConfirmed());
  }

  @Test
  void bisectSkipsABuildWhoseControlFailsOrWhoseOrderIsPrevented() {
    assertEquals(1, new Reproduction(PLAN, CONFIRMED, CLEAN).bisectStatus());
    assertEquals(125, new Reproduction(PLAN, CONFIRMED, CONFIRMED).bisectStatus());
    assertEquals("passed 0", afterwards(PlanVerdict.NO_SYMPTOM, true));
    assertEquals("order prevented 125", afterwards(PlanVerdict.BLOCKED, true));
    assertEquals("still broken 1", afterwards(PlanVerdict.NO_SYMPTOM, false));
    assertEquals("still broken 1", afterwards(PlanVerdict.BLOCKED, false));
  }

  /// Returns the health that the JSON gives for a run, and the exit code for git bisect.
  private static String afterwards(PlanVerdict verdict, boolean healthy) {
    var run =
        new PlanResult("1.2", verdict, "", List.of(), 1, null, Aftermath.of(verdict, healthy));
    var result = new Reproduction(PLAN, run, CLEAN);
    var health = result.json(FINDINGS).at("/plan/health").asString();
    assertTrue(result.text(FINDINGS).contains("  health:  " + health));
    return health + " " + result.bisectStatus();
  }

  @Test
  void aSettingCannotAddLinesToTheConfiguration() {
    var root = new CephRoot(directory);
    assertRefused("--set a b:", () -> new ClusterSetup(root, null, Map.of("a b", "1"), false));
    assertRefused("--set a:", () -> new ClusterSetup(root, null, Map.of("a", "1\n[mon]"), false));
  }

  @Test
  void aJobReachesTheDriverUnchanged() {
    var odd = directory.resolve("a b%20\"#");
    var setup = new ClusterSetup(new CephRoot(odd), odd, Map.of("debug_ms", "1/5"), true);
    var job = new Driver.Job(setup, "no-owner", true, odd);
    var json = JsonMapper.shared();
    assertEquals(job, json.readValue(json.writeValueAsString(job), Driver.Job.class));
  }

  @Test
  void aResultShowsCephsOwnCrashLine() {
    var result = new Reproduction(PLAN, CONFIRMED, CLEAN);
    assertEquals(
        List.of(
            "alone-in-doubt on Ceph 1.2: confirmed",
            "  plan:    c aborts in Some::f",
            "    c: Some.cc: 1: FAILED ceph_assert(x)",
            "  crash:   unknown",
            "  control: no symptom"),
        result.text(FINDINGS));
    assertEquals(CRASH.line(), result.json(FINDINGS).at("/plan/crashes/0/line").asString());
    assertEquals("no symptom", result.json(FINDINGS).at("/control/verdict").asString());
    assertEquals("HandleExportAck(1, 0)", result.json(FINDINGS).at("/delays/0").asString());
  }

  @Test
  void aCrashOfARecordedReleaseMustMatchItsFinding() {
    var evidence = FINDINGS.named(PLAN.finding()).evidence().results().getLast();
    var own = new Crash("c", evidence.function(), evidence.crash(), List.of(), "");
    var run =
        new PlanResult(
            "18.2.7", PlanVerdict.CONFIRMED, "", List.of(own), 1, RemedyResult.FAILED, null);
    var result = new Reproduction(PLAN, run, CLEAN);
    assertTrue(result.isMatched(FINDINGS));
    assertEquals(
        List.of("  crash:   match: alone-in-doubt or rejoins-twice", "  remedy:  failed"),
        result.text(FINDINGS).subList(3, 5));
    var json = JsonMapper.shared().writeValueAsString(Map.of("run", run));
    assertEquals(run, DriverOutput.read(Stream.of(json), _ -> {}));

    var two =
        new PlanResult("18.2.7", PlanVerdict.CONFIRMED, "", List.of(own, CRASH), 1, null, null);
    assertFalse(new Reproduction(PLAN, two, CLEAN).json(FINDINGS).path("matched").asBoolean());
    assertTrue(new Reproduction(PLAN, CONFIRMED, CLEAN).isMatched(FINDINGS));
  }

  @Test
  void aDriverReportsStepsAndThenARunOrAnError() {
    var run = JsonMapper.shared().writeValueAsString(Map.of("run", CONFIRMED));
    assertEquals(
        CONFIRMED,
        DriverOutput.read(Stream.of("a warning", "{\"step\":\"kill a\"}", run), events::add));
    assertEquals(List.of("kill a"), events);
    assertRefused("disk", () -> DriverOutput.read(Stream.of(run, "{\"error\":\"disk\"}"), _ -> {}));
    assertRefused("without a verdict", () -> DriverOutput.read(Stream.of("Killed"), _ -> {}));
  }

  @Test
  void oneJobRunsEachPlanAndThenItsControl() {
    var other = Plans.of("unknown-cancel").orElseThrow();
    PlanRunner.Runner runner =
        (plan, control, logs, steps) -> {
          steps.accept(directory.relativize(logs.orElseThrow()).toString());
          return control || plan.equals(other) ? CLEAN : CONFIRMED;
        };
    new PlanRunner(runner, 1, Optional.of(directory)).run(List.of(PLAN, other), listener);
    assertEquals(
        "alone-in-doubt, alone-in-doubt/plan, control, alone-in-doubt/control, confirmed, "
            + "unknown-cancel, unknown-cancel/plan, control, unknown-cancel/control, no symptom",
        String.join(", ", events));
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void twoJobsRunTwoClustersAtOnce() {
    var both = new Phaser(2);
    PlanRunner.Runner runner =
        (_, control, _, _) -> {
          both.arriveAndAwaitAdvance();
          return control ? CLEAN : CONFIRMED;
        };
    assertEquals(
        List.of(new Reproduction(PLAN, CONFIRMED, CLEAN)),
        new PlanRunner(runner, 2, Optional.empty()).run(List.of(PLAN), listener));
  }

  @Test
  void anErrorEndsTheBatchAndEarlierLogsAreNeverOverwritten() throws IOException {
    PlanRunner.Runner runner =
        (_, _, _, _) -> {
          throw new UserError("no start");
        };
    var batch = new PlanRunner(runner, 1, Optional.of(directory));
    assertRefused("no start", () -> batch.run(Plans.all(), listener));
    Files.createDirectory(directory.resolve(PLAN.finding()));
    assertRefused("already exists", () -> batch.run(Plans.all(), listener));
    assertEquals(1, events.size());
  }

  @Test
  void missingNamespacesOrNftAreReportedWithARemedy() throws IOException {
    var programs = new Programs(List.of(directory));
    var root = new ClusterSetup(new CephRoot(directory));
    assertRefused("needs Linux with util-linux", () -> new Lab(root, programs));
    FakePrograms.write(directory, "unshare", "true");
    FakePrograms.write(directory, "mount", "true");
    FakePrograms.write(directory, "prlimit", "echo 'unshare: Operation not permitted'; exit 1");
    assertRefused("allow unprivileged user namespaces", () -> new Lab(root, programs));
    FakePrograms.write(directory, "prlimit", "echo \"$*\" | grep -q -e --map-root-user");
    assertTrue(
        Sandbox.launcher(programs).containsAll(List.of("--net", "--pid", "--map-root-user")));
    assertRefused("nft is missing: install the package nftables", () -> new Lab(root, programs));
  }

  @Test
  void aClusterDoesNotStartOutsideNewNamespaces() {
    assertRefused(
        "only in new namespaces",
        () -> Sandbox.enter(new ClusterSetup(new CephRoot(directory)), new Programs(List.of())));
  }
}
