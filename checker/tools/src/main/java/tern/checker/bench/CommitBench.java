package tern.checker.bench;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import tern.checker.bench.FuzzBench.Figure;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Strategy;
import tern.checker.tlc.TlcJar;
import tern.harness.Fuzz;
import tern.harness.FuzzResult;
import tern.tla.Cleanup;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// A benchmark that runs guided fuzzing, uniform fuzzing and TLC's simulator on the two-phase
/// commit example. It measures the speed of each, and whether each reaches the state in which all
/// participants have committed.
///
/// @param sources the source directory of the examples module. The benchmark compiles the example
///   at run time, because this module does not depend on that one
record CommitBench(Path sources, TlcJar tlc) {
  private static final int MANAGERS = 10;
  private static final int STEPS = 100;
  private static final int EVENTS = 200_000;
  private static final String NAME = "TwoPhaseCommit";

  void run(Consumer<Figure> report) {
    var directory = Cleanup.temporaryDirectory();
    try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      ToolProvider.getSystemJavaCompiler()
          .run(
              null,
              null,
              null,
              "-d",
              directory.toString(),
              sources.resolve("java/tern/examples/" + NAME + ".java").toString());
      var protocol =
          (NodeSystem<?, ?, ?, ?>)
              loader
                  .loadClass("tern.examples." + NAME)
                  .getConstructor(int.class)
                  .newInstance(MANAGERS);
      for (var strategy : List.of(Strategy.GUIDED, Strategy.UNIFORM)) {
        var results = new ArrayList<FuzzResult<?, ?>>();
        var figure =
            Figure.of(
                "",
                () -> {
                  results.add(
                      Fuzz.of(protocol)
                          .seed(1)
                          .events(EVENTS)
                          .steps(STEPS)
                          .strategy(strategy)
                          .run());
                  return EVENTS;
                });
        report.accept(
            figure(
                strategy.toString(), results.getFirst().unreached().isEmpty(), figure.seconds()));
      }
      report.accept(simulate(directory));
    } catch (IOException | ReflectiveOperationException e) {
      throw new UserError("cannot measure two-phase commit: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserError("interrupted", e);
    }
  }

  private static Figure figure(String who, boolean commits, double seconds) {
    return new Figure(
        "two-phase commit, %s: %s".formatted(who, commits ? "all commit" : "no commit"),
        EVENTS,
        seconds);
  }

  /// Runs TLC's simulator, and measures the processor time of its process. The spec never
  /// deadlocks, so each random walk has exactly `STEPS` steps.
  private Figure simulate(Path directory) throws IOException, InterruptedException {
    Files.copy(sources.resolve("tla/" + NAME + ".tla"), directory.resolve(NAME + ".tla"));
    Files.writeString(
        directory.resolve("MC.tla"),
        "---- MODULE MC ----\nEXTENDS %s, TLC\nGoal == AllCommitted => PrintT(\"all commit\")\n====\n"
            .formatted(NAME));
    Files.writeString(
        directory.resolve("MC.cfg"),
        "SPECIFICATION Spec\nCONSTANT managers = %d\nINVARIANTS Consistent Goal\n"
            .formatted(MANAGERS));
    var output = directory.resolve("output");
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var process =
        Cleanup.start(
            new ProcessBuilder(
                    java,
                    "-XX:+UseParallelGC",
                    TlcJar.withoutStatistics(directory),
                    "-cp",
                    tlc.path().toString(),
                    "tlc2.TLC",
                    "-simulate",
                    "num=" + EVENTS / STEPS,
                    "-depth",
                    String.valueOf(STEPS),
                    "-seed",
                    "1",
                    "MC")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile()));
    var time = Duration.ZERO;
    while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
      time = process.info().totalCpuDuration().orElse(time);
    }
    var text = TextFiles.peek(output);
    if (process.exitValue() != 0 || text.contains("Error")) {
      throw new UserError("TLC's simulator failed: " + text);
    }
    return figure("TLC -simulate", text.contains("all commit"), time.toNanos() / 1e9);
  }
}
