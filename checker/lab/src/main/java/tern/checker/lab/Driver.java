package tern.checker.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.report.Units;
import tern.checker.ceph.findings.RemedyResult;
import tern.checker.engine.Text;
import tern.checker.lab.cluster.ClusterSetup;
import tern.checker.lab.cluster.LabCluster;
import tern.checker.lab.cluster.PlanBlockedException;
import tern.checker.lab.cluster.Sandbox;
import tern.checker.lab.host.Programs;
import tern.checker.lab.plans.Plans;
import tern.checker.lab.plans.Remedy;
import tern.checker.lab.plans.Scenarios;
import tern.tla.UserError;
import tern.tla.support.TextFiles;
import tools.jackson.databind.json.JsonMapper;

/// The first process in a cluster's namespaces. It runs one plan, and prints a line of JSON for
/// each `step`, and then one for the `run` or an `error`.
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
        report("run", new Driver().run(sandbox, job));
      } finally {
        Optional.ofNullable(job.output()).ifPresent(Driver::keepLogs);
      }
    } catch (UserError e) {
      report("error", String.valueOf(e.getMessage()));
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

  private static void report(String field, Object value) {
    System.out.println(JsonMapper.shared().writeValueAsString(Map.of(field, value)));
  }

  private PlanResult run(Sandbox sandbox, Job job) throws IOException {
    var plan = Plans.of(job.plan()).orElseGet(() -> Scenarios.named(job.plan()));
    boolean control = job.control();
    try (var log = new PrintWriter(Sandbox.OUT.resolve("steps.txt").toFile(), UTF_8)) {
      var cluster =
          new LabCluster(
              sandbox,
              control,
              step -> {
                log.println(timed(step));
                report("step", timed(step));
              },
              delivery -> log.println(timed("    " + delivery)));
      Optional<String> symptom = Optional.empty();
      Optional<String> blockage = Optional.empty();
      try {
        symptom = plan.script().run(cluster);
        // A process that is dying now must count as a crash.
        cluster.pass(1);
        if (symptom.isPresent() && !control) {
          plan.requireDelays(cluster.delayed());
        }
      } catch (PlanBlockedException e) {
        blockage = Optional.ofNullable(e.getMessage());
        cluster.pass(1);
      }
      var judgement = PlanResult.judge(symptom, blockage, cluster.otherCrashes());
      var crashes = cluster.crashes();
      var remedy = Remedy.of(plan.finding());
      RemedyResult result = null;
      Aftermath health = null;
      if (judgement.verdict() == PlanVerdict.CONFIRMED) {
        result = cluster.triesRemedy() ? remedy.attempt(cluster) : null;
      } else if (!control && Plans.of(job.plan()).isPresent()) {
        boolean healthy =
            judgement.verdict() != PlanVerdict.ANOTHER_CRASH
                && remedy.isUnnecessary(cluster, blockage.isEmpty());
        health = Aftermath.of(judgement.verdict(), healthy);
        crashes = cluster.crashes();
      }
      return new PlanResult(
          cluster.version(),
          judgement.verdict(),
          judgement.detail(),
          crashes,
          Units.rounded(seconds()),
          result,
          health);
    }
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
