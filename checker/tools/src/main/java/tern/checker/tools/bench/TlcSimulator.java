package tern.checker.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import tern.checker.tlc.TlcJar;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tern.tla.support.JavaLauncher;
import tern.tla.support.TextFiles;

/// Runs TLC's simulator on the spec of two-phase commit, with one worker. The spec never deadlocks,
/// so each random walk has exactly `depth` steps.
record TlcSimulator(TlcJar tlc, Path module, int managers, int depth) {

  /// The processor time of TLC's process, and whether all managers have committed in some walk.
  record Run(double seconds, boolean commits) {}

  Run run(int steps) {
    try {
      return run(steps, Cleanup.temporaryDirectory());
    } catch (IOException e) {
      throw new UserError("cannot run TLC's simulator: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserError("interrupted", e);
    }
  }

  private Run run(int steps, Path directory) throws IOException, InterruptedException {
    Files.copy(module, directory.resolve("TwoPhaseCommit.tla"));
    Files.writeString(
        directory.resolve("MC.tla"),
        """
        ---- MODULE MC ----
        EXTENDS TwoPhaseCommit, TLC
        Goal == AllCommitted => PrintT("all commit")
        ====
        """);
    Files.writeString(
        directory.resolve("MC.cfg"),
        "SPECIFICATION Spec\nCONSTANT managers = " + managers + "\nINVARIANTS Consistent Goal\n");
    var output = directory.resolve("output");
    var process =
        Cleanup.start(
            new ProcessBuilder(
                    JavaLauncher.PATH,
                    "-XX:+UseParallelGC",
                    TlcJar.withoutStatistics(directory),
                    "-cp",
                    tlc.path().toString(),
                    "tlc2.TLC",
                    "-simulate",
                    "num=" + steps / depth,
                    "-depth",
                    String.valueOf(depth),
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
    return new Run(time.toNanos() / 1e9, text.contains("all commit"));
  }
}
