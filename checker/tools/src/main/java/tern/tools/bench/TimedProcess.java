package tern.tools.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;

/// A process that has ended, with its standard output and error, and the seconds that it took.
///
/// @param processor the processor time of the process and of all that it started
record TimedProcess(int exitCode, String output, String errors, double wall, double processor) {
  /// The processor time of an ended process is unknown, so it is read at this interval.
  private static final Duration INTERVAL = Duration.ofMillis(50);

  /// Runs a command to its end.
  static TimedProcess run(ProcessBuilder command) {
    Path directory = Cleanup.temporaryDirectory();
    Path output = directory.resolve("output");
    Path errors = directory.resolve("errors");
    command.redirectOutput(output.toFile()).redirectError(errors.toFile());
    try {
      long begin = System.nanoTime();
      var process = Cleanup.start(command);
      double processor = await(process);
      double wall = (System.nanoTime() - begin) / 1e9;
      return new TimedProcess(
          process.exitValue(), TextFiles.read(output), TextFiles.read(errors), wall, processor);
    } catch (IOException e) {
      throw new UserError(
          "cannot start " + command.command().getFirst() + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserError("interrupted", e);
    } finally {
      Cleanup.delete(directory);
    }
  }

  /// Runs a command in a directory, and requires that it succeeds.
  static TimedProcess succeed(Path directory, List<String> command) {
    var ended = run(new ProcessBuilder(command).directory(directory.toFile()));
    if (ended.exitCode != 0) {
      throw ended.failure(command.getFirst());
    }
    return ended;
  }

  /// Returns the error that reports this process as failed, with all that it has printed.
  UserError failure(String command) {
    return new UserError(
        "%s failed with exit code %s: %s".formatted(command, exitCode, (errors + output).strip()));
  }

  /// Waits for a process, and returns its processor seconds.
  private static double await(Process process) throws InterruptedException {
    var times = new HashMap<Long, Duration>();
    while (!process.waitFor(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
      family(process.toHandle())
          .forEach(it -> it.info().totalCpuDuration().ifPresent(time -> times.put(it.pid(), time)));
    }
    return times.values().stream().mapToLong(Duration::toNanos).sum() / 1e9;
  }

  /// Returns the processor seconds of this JVM and of its running children.
  static double processorOfThisJvm() {
    return family(ProcessHandle.current())
            .flatMap(it -> it.info().totalCpuDuration().stream())
            .mapToLong(Duration::toNanos)
            .sum()
        / 1e9;
  }

  private static Stream<ProcessHandle> family(ProcessHandle process) {
    return Stream.concat(Stream.of(process), process.descendants());
  }
}
