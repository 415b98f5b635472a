package tern.lab.servers;

import io.vavr.collection.Vector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.runtime.Answer;
import tern.runtime.ExitCause;
import tern.runtime.Operation;
import tern.runtime.daemon.ControlCommand;
import tern.runtime.daemon.Daemon;
import tern.runtime.daemon.ProcessStatus;
import tern.runtime.daemon.Setup;
import tern.runtime.local.Caller;
import tern.runtime.local.Disk;
import tern.runtime.local.Site;
import tern.runtime.wire.Wire;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;

/// Manages the processes of a run: starts them, kills them, and sends them requests. A run has a
/// single thread, so it must do all its waiting in this class, which polls the sockets meanwhile.
final class ProcessGroup implements AutoCloseable {
  /// The number of ticks that a wait may last, on a disk that is not slowed down.
  private static final int MAX_TICKS = 450;

  /// The number of lines of the JVM's own output that an error message quotes.
  private static final int MAX_QUOTED_LINES = 4;

  private static final int RETRY_MILLIS = 3;

  private final Path home;
  private final Function<String, Jvm> jvms;
  private final StallTimeout timeout;
  private final Caller caller;
  private final Map<String, Process> processes = new LinkedHashMap<>();

  /// The processes that have been started, but have not replied to any request yet.
  private final Set<String> starting = new HashSet<>();

  private Runnable waitingTask = () -> {};

  /// Writes the cluster's configuration to `home`, but starts no process.
  ProcessGroup(Setup setup, Path home, Function<String, Jvm> jvms) throws IOException {
    this.home = home;
    this.jvms = jvms;
    timeout = new StallTimeout(MAX_TICKS + setup.slowDisk(), () -> System.nanoTime() / 1_000_000);
    setup.write(home);
    // Killed processes leave truncated messages, which cause warnings.
    Consumer<String> ignoreWarning = _ -> {};
    var anyFreePort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    caller = new Site(setup.model(), home, anyFreePort, Disk.PLAIN, ignoreWarning).caller();
  }

  Caller caller() {
    return caller;
  }

  /// Sets a task to run repeatedly whenever a method of this class is waiting.
  void whileWaiting(Runnable task) {
    waitingTask = task;
  }

  void start(String name) {
    try {
      processes.put(
          name,
          Cleanup.start(
              jvms.apply(name)
                  .command(Daemon.class, home.toString(), name)
                  .redirectErrorStream(true)
                  .redirectOutput(outputFile(name).toFile())));
      starting.add(name);
    } catch (IOException e) {
      throw new UserError("cannot start " + name + ": " + TextFiles.reason(e), e);
    }
  }

  /// Starts the successor of a rank that has exited because the monitor gave it up.
  void replace(String name) {
    timeout.givenUp(name);
    start(name);
  }

  private Path outputFile(String name) {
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
    starting.remove(name);
    caller.poll(0);
  }

  /// Shuts a process down cleanly by closing its standard input.
  void shutDown(String name) throws IOException {
    process(name).getOutputStream().close();
    process(name).onExit().join();
    processes.remove(name);
  }

  /// Sends a signal, such as `STOP` or `CONT`, to a process.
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

  ExitCause exitCause(String name) {
    return ExitCause.of(process(name).exitValue()).orElse(ExitCause.OTHER);
  }

  /// Returns one line that says why a process has exited.
  String whyEnded(String name) {
    return whyEnded(name, process(name).exitValue(), TextFiles.peek(outputFile(name)));
  }

  /// Returns one line that says why a process has exited, given its exit code and output. A process
  /// that stops itself prints such a line last. Any other output is from the JVM.
  static String whyEnded(String name, int code, String output) {
    var lines =
        Vector.ofAll(output.lines())
            .reject(
                line -> line.isBlank() || line.startsWith("\t") || line.startsWith(Daemon.WARNING));
    if (ExitCause.of(code).isPresent() && !lines.isEmpty()) {
      return lines.last();
    }
    var exit = "%s exited with code %s".formatted(name, code);
    return lines.isEmpty()
        ? exit + " and no error message"
        : exit + ": " + lines.take(MAX_QUOTED_LINES).mkString("; ");
  }

  /// Polls the sockets until `done` is true, or the [StallTimeout] ends the wait.
  ///
  /// @param what the awaited event, for the error message
  void await(String what, BooleanSupplier done) {
    int start = timeout.now();
    while (!done.getAsBoolean()) {
      starting.forEach(timeout::starting);
      timeout.check(start, what);
      caller.poll(1);
      waitingTask.run();
    }
  }

  void sleep(double millis) {
    long start = System.nanoTime();
    await("time to pass", () -> System.nanoTime() - start >= millis * 1e6);
  }

  /// Sends a request without waiting for the answer. A late answer is a sign of a slow machine.
  void send(String to, Operation operation, Consumer<Answer> then) {
    int asked = timeout.now();
    caller.ask(
        to,
        operation,
        answer -> {
          if (answer instanceof Answer.Done) {
            starting.remove(to);
            timeout.replied(to, asked);
          }
          then.accept(answer);
        });
  }

  /// Sends a request, and waits for the answer.
  Answer ask(String to, Operation operation) {
    var answers = new ArrayList<Answer>();
    send(to, operation, answers::add);
    await("a reply from " + to, () -> !answers.isEmpty());
    return answers.getFirst();
  }

  /// Sends a command to a process repeatedly, until the process has carried it out.
  ProcessStatus retryUntilDone(String to, ControlCommand command, String what) {
    return retryUntil(to, command, what, _ -> true);
  }

  /// Sends a command to a process repeatedly, until the process has carried it out and reports a
  /// status that satisfies `wanted`.
  ProcessStatus retryUntil(
      String to, ControlCommand command, String what, Predicate<ProcessStatus> wanted) {
    var found = new ArrayList<ProcessStatus>();
    await(
        what,
        () -> {
          status(ask(to, command.operation()))
              .filter(wanted)
              .ifPresentOrElse(found::add, () -> sleep(RETRY_MILLIS));
          return !found.isEmpty();
        });
    return found.getFirst();
  }

  /// Returns the status in the answer to a [ControlCommand], or empty if it was not carried out.
  static Optional<ProcessStatus> status(Answer answer) {
    return answer instanceof Answer.Done(var result)
        ? Optional.of(Wire.read(ProcessStatus.class, result))
        : Optional.empty();
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    caller.close();
  }
}
