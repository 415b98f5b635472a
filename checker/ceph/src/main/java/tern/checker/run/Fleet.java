package tern.checker.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.runtime.Answer;
import tern.runtime.Operation;
import tern.runtime.daemon.Daemon;
import tern.runtime.daemon.Order;
import tern.runtime.daemon.Setup;
import tern.runtime.daemon.Status;
import tern.runtime.local.Caller;
import tern.runtime.local.Disk;
import tern.runtime.local.Site;
import tern.runtime.wire.Wire;
import tern.tla.Cleanup;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// Manages the processes of a run: starts them, kills them, and sends them requests. A run has a
/// single thread, so it must do all its waiting in this class, which polls the sockets meanwhile.
final class Fleet implements AutoCloseable {
  private final Path home;
  private final Function<String, Jvm> jvms;
  private final Duration timeout;
  private final Caller caller;
  private final Map<String, Process> processes = new LinkedHashMap<>();
  private Runnable whileWaiting = () -> {};

  /// Writes the cluster's configuration to `home`, but starts no process.
  Fleet(Setup setup, Path home, Function<String, Jvm> jvms) throws IOException {
    this.home = home;
    this.jvms = jvms;
    timeout = Duration.ofSeconds(45).plusMillis(100L * setup.slowDisk());
    setup.write(home);
    // Ignore warnings, because killed processes leave truncated messages.
    caller =
        new Site(
                setup.model(),
                home,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Disk.PLAIN,
                _ -> {})
            .caller();
  }

  Caller caller() {
    return caller;
  }

  /// Sets a task to run repeatedly whenever a method of this class is waiting.
  void whileWaiting(Runnable task) {
    whileWaiting = task;
  }

  void start(String name) {
    try {
      processes.put(
          name,
          Cleanup.start(
              jvms.apply(name)
                  .command(Daemon.class, home.toString(), name)
                  .redirectError(errors(name).toFile())));
    } catch (IOException e) {
      throw new UserError("cannot start " + name + ": " + TextFiles.reason(e), e);
    }
  }

  private Path errors(String name) {
    return home.resolve(name + ".err");
  }

  private Process process(String name) {
    return Objects.requireNonNull(processes.get(name));
  }

  long pid(String name) {
    return process(name).pid();
  }

  /// Kills a process with `kill -9`, and waits for it to exit.
  void kill(String name) {
    process(name).destroyForcibly().onExit().join();
    processes.remove(name);
    caller.poll(0);
  }

  /// Shuts a process down cleanly by closing its standard input.
  void shutDown(String name) throws IOException {
    process(name).getOutputStream().close();
    process(name).onExit().join();
    processes.remove(name);
  }

  void signal(String name, String signal) {
    try {
      new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid(name)).start().onExit().join();
    } catch (IOException e) {
      throw new UserError("cannot pause " + name + ": " + TextFiles.reason(e), e);
    }
  }

  /// Returns the names of the processes that have exited without being killed.
  List<String> ended() {
    return processes.keySet().stream().filter(name -> !process(name).isAlive()).toList();
  }

  /// Returns the last line of an exited process's error output, ignoring stack frames and warnings
  /// about refused messages.
  String lastErrorLine(String name) {
    return TextFiles.peek(errors(name))
        .lines()
        .filter(line -> !line.startsWith("\t") && !line.contains(" refuses a message "))
        .reduce((_, last) -> last)
        .orElse(
            "%s exited with code %d and no error message"
                .formatted(name, process(name).exitValue()));
  }

  void await(String what, BooleanSupplier done) {
    long start = System.nanoTime();
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw new RunFailure("stuck: waited %d s for %s".formatted(timeout.toSeconds(), what));
      }
      caller.poll(1);
      whileWaiting.run();
    }
  }

  void sleep(double millis) {
    long start = System.nanoTime();
    await("time to pass", () -> System.nanoTime() - start >= millis * 1e6);
  }

  Answer ask(String to, Operation operation) {
    var answers = new ArrayList<Answer>();
    caller.ask(to, operation, answers::add);
    await("a reply from " + to, () -> !answers.isEmpty());
    return answers.getFirst();
  }

  /// Sends a command (`order`) to a process repeatedly, until the process has carried it out and
  /// reports a status that satisfies `wanted`.
  Status retryUntil(String to, Order order, String what, Predicate<Status> wanted) {
    var found = new ArrayList<Status>();
    await(
        what,
        () -> {
          status(ask(to, order.operation()))
              .filter(wanted)
              .ifPresentOrElse(found::add, () -> sleep(3));
          return !found.isEmpty();
        });
    return found.getFirst();
  }

  static Optional<Status> status(Answer answer) {
    return answer instanceof Answer.Done(var result)
        ? Optional.of(Wire.read(Status.class, result))
        : Optional.empty();
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    caller.close();
  }
}
