package tern.lab.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tern.lab.crash.Crash;
import tern.support.TextFiles;
import tern.support.UserError;

/// The daemons and clients of a cluster, by name. A process that the plan kills is forgotten, so
/// any other dead process has crashed.
final class Processes {
  /// The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM, which Ceph never sends to itself.
  private static final List<Integer> KILLED = List.of(129, 130, 137, 143);

  private final Sandbox sandbox;
  private final Map<String, Process> byName = new LinkedHashMap<>();

  Processes(Sandbox sandbox) {
    this.sandbox = sandbox;
  }

  /// Starts a daemon, whose standard output is discarded.
  Process start(String name, String... command) {
    return start(name, Redirect.DISCARD, command);
  }

  synchronized Process start(String name, Redirect output, String... command) {
    var builder =
        sandbox
            .command(List.of(command))
            .redirectOutput(output)
            .redirectError(Redirect.appendTo(errorFile(name).toFile()));
    try {
      var process = builder.start();
      byName.put(name, process);
      return process;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void kill(String name) {
    var process = get(name);
    requireNoOutsideKill();
    if (process.isAlive()) {
      forget(name);
      process.destroyForcibly().onExit().join();
    }
  }

  synchronized void forget(String name) {
    byName.remove(name);
  }

  private synchronized Process get(String name) {
    return Objects.requireNonNull(byName.get(name), name);
  }

  /// Returns the process id of each living process.
  synchronized Map<String, Long> running() {
    var running = new LinkedHashMap<String, Long>();
    byName.forEach((name, process) -> {
      if (process.isAlive()) {
        running.put(name, process.pid());
      }
    });
    return running;
  }

  synchronized Optional<Crash> crash(String name) {
    return Optional.ofNullable(byName.get(name))
        .filter(process -> !process.isAlive())
        .map(process -> Crash.of(name, errors(name), process.exitValue()));
  }

  synchronized List<Crash> crashes() {
    return byName.keySet().stream().flatMap(name -> crash(name).stream()).toList();
  }

  /// Whether a process has ended with an error.
  synchronized boolean hasFailure() {
    return byName.values().stream().anyMatch(it -> !it.isAlive() && it.exitValue() != 0);
  }

  /// Throws a [UserError] if something outside the cluster has killed one of its processes.
  synchronized void requireNoOutsideKill() {
    byName.forEach((name, process) -> {
      if (!process.isAlive() && KILLED.contains(process.exitValue())) {
        throw new UserError(
            "Ceph's process %s was killed, perhaps for lack of memory: free some, or lower --jobs"
                .formatted(name));
      }
    });
  }

  /// Returns the standard error of a process.
  String errors(String name) {
    return TextFiles.peek(errorFile(name));
  }

  private static Path errorFile(String name) {
    return Sandbox.OUT.resolve(name + ".stderr");
  }
}
