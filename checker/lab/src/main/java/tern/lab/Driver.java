package tern.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.binding.report.Units;
import tern.ceph.findings.RemedyResult;
import tern.engine.text.Text;
import tern.lab.cluster.ClusterSetup;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;
import tern.lab.cluster.Sandbox;
import tern.lab.host.Programs;
import tern.lab.plans.Plan;
import tern.lab.plans.Plans;
import tern.lab.plans.Remedies;
import tern.lab.plans.Scenarios;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.databind.json.JsonMapper;

/// The first process in a cluster's namespaces. It runs one plan, and prints a [DriverOutput].
final class Driver {
  /// The driver's only argument, as JSON.
  ///
  /// @param plan the name of a plan or a scenario
  /// @param output the directory for the logs; null to discard them
  record Job(ClusterSetup setup, String plan, boolean control, @Nullable Path output) {}

  private final long begin = System.nanoTime();

  private Driver() {}

  static void main(String[] args) {
    Thread.ofPlatform().daemon().start(Driver::haltWithParent);
    try {
      var job = JsonMapper.shared().readValue(args[0], Job.class);
      var sandbox = Sandbox.enter(job.setup(), Programs.onPath());
      try {
        DriverOutput.printResult(new Driver().run(sandbox, job));
      } finally {
        Optional.ofNullable(job.output()).ifPresent(Driver::keepLogs);
      }
    } catch (UserError e) {
      DriverOutput.printError(e);
    } catch (IOException | RuntimeException e) {
      e.printStackTrace(System.err);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  /// Waits for the end of the standard input, which comes however the parent dies. The end of this
  /// process then ends all others in its namespace.
  private static void haltWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // A broken pipe also means that the parent has gone.
    }
    Runtime.getRuntime().halt(1);
  }

  private PlanResult run(Sandbox sandbox, Job job) throws IOException {
    var plan = Plans.of(job.plan()).orElseGet(() -> Scenarios.named(job.plan()));
    try (var log = new PrintWriter(Sandbox.OUT.resolve("steps.txt").toFile(), UTF_8)) {
      var cluster =
          new LabCluster(
              sandbox,
              job.control(),
              step -> {
                log.println(timed(step));
                DriverOutput.printStep(timed(step));
              },
              delivery -> log.println(timed("    " + delivery)));
      return conclude(cluster, plan, perform(cluster, plan));
    }
  }

  /// The end of a plan's script.
  ///
  /// @param blockage the reason why the script did not reach its end
  private record Ending(Optional<String> symptom, Optional<String> blockage) {}

  private static Ending perform(LabCluster cluster, Plan plan) {
    Optional<String> symptom = Optional.empty();
    try {
      symptom = plan.script().run(cluster);
      // A process that is dying now must count as a crash.
      cluster.pass(1);
      if (symptom.isPresent() && !cluster.isControl()) {
        plan.requireDelays(cluster.delayed());
      }
      return new Ending(symptom, Optional.empty());
    } catch (PlanBlockedException e) {
      cluster.pass(1);
      return new Ending(symptom, Optional.ofNullable(e.getMessage()));
    }
  }

  /// Judges a run. If it shows the symptom, tries any remedy. If a finding's plan does not show it,
  /// tests the cluster's health.
  private PlanResult conclude(LabCluster cluster, Plan plan, Ending ending) {
    var judgement = PlanResult.judge(ending.symptom(), ending.blockage(), cluster.otherCrashes());
    var verdict = judgement.verdict();
    var crashes = cluster.crashes();
    var remedy = Remedies.of(plan.finding());
    boolean isScenario = Plans.of(plan.finding()).isEmpty();
    RemedyResult remedyResult = null;
    Aftermath health = null;
    if (verdict == PlanVerdict.CONFIRMED) {
      remedyResult = cluster.triesRemedy() ? remedy.attempt(cluster) : null;
    } else if (!cluster.isControl() && !isScenario) {
      boolean healthy =
          verdict != PlanVerdict.ANOTHER_CRASH
              && remedy.isUnnecessary(cluster, /* complete= */ ending.blockage().isEmpty());
      health = Aftermath.of(verdict, healthy);
      crashes = cluster.crashes();
    }
    double seconds = Units.rounded(seconds());
    return new PlanResult(
        cluster.version(), verdict, judgement.detail(), crashes, seconds, remedyResult, health);
  }

  private double seconds() {
    return (System.nanoTime() - begin) / 1e9;
  }

  private String timed(String text) {
    return Text.format("%5.1f s  %s", seconds(), text);
  }

  private static void keepLogs(Path directory) {
    try (var files = Files.walk(Sandbox.OUT)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var copy = directory.resolve(Sandbox.OUT.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    } catch (IOException e) {
      throw new UserError(
          "cannot write the logs to %s (%s): free some space, or name another directory"
              .formatted(directory, TextFiles.reason(e)),
          e);
    }
  }
}
