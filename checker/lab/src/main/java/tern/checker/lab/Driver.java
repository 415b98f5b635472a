package tern.checker.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import tern.checker.check.Units;
import tern.checker.engine.Text;
import tern.checker.lab.cluster.Blocked;
import tern.checker.lab.cluster.Cluster;
import tern.checker.lab.cluster.Sandbox;
import tern.checker.lab.host.CephRoot;
import tern.checker.lab.host.Programs;
import tern.checker.lab.plans.Plan;
import tern.checker.lab.plans.Plans;
import tern.checker.lab.plans.Remedy;
import tern.checker.lab.plans.Scenarios;
import tern.tla.TextFiles;
import tern.tla.UserError;
import tools.jackson.databind.json.JsonMapper;

/// The first process in a cluster's namespaces. It runs one plan, and prints a line of JSON for
/// each `step`, and then one for the `run` or an `error`.
final class Driver {
  static final String CONTROL = "control";
  static final String REMEDY = "remedy";

  private final long begin = System.nanoTime();

  private Driver() {}

  /// Takes the root, the name of the plan, `run`, [#CONTROL] or [#REMEDY], and any directory for
  /// the logs.
  static void main(String[] args) {
    Thread.ofPlatform().daemon().start(Driver::haltWithParent);
    try {
      var output = args.length > 3 ? Optional.of(Path.of(args[3])) : Optional.<Path>empty();
      var sandbox = Sandbox.enter(new CephRoot(Path.of(args[0])), Programs.onPath());
      try {
        var plan = Plans.of(args[1]).orElseGet(() -> Scenarios.named(args[1]));
        report("run", new Driver().run(sandbox, plan, args[2]));
      } finally {
        output.ifPresent(Driver::keepLogs);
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

  private Run run(Sandbox sandbox, Plan plan, String mode) throws IOException {
    boolean control = mode.equals(CONTROL);
    try (var log = new PrintWriter(Sandbox.OUT.resolve("steps.txt").toFile(), UTF_8)) {
      var cluster =
          new Cluster(
              sandbox,
              control,
              step -> {
                log.println(timed(step));
                report("step", timed(step));
              },
              delivery -> log.println(timed("    " + delivery)));
      cluster.triesRemedy(mode.equals(REMEDY));
      Optional<String> symptom = Optional.empty();
      Optional<String> blockage = Optional.empty();
      try {
        symptom = plan.script().run(cluster);
        // A process that is dying now must count as a crash.
        cluster.pass(1);
        if (symptom.isPresent() && !control) {
          plan.requireDelays(cluster.delayed());
        }
      } catch (Blocked e) {
        blockage = Optional.ofNullable(e.getMessage());
        cluster.pass(1);
      }
      var judgement = Run.judge(symptom, blockage, cluster.otherCrashes());
      var crashes = cluster.crashes();
      var remedy =
          cluster.triesRemedy() && judgement.verdict() == Verdict.CONFIRMED
              ? Remedy.of(plan.finding()).attempt(cluster)
              : null;
      return new Run(
          cluster.version(),
          judgement.verdict(),
          judgement.detail(),
          crashes,
          Units.rounded(seconds()),
          remedy);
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
