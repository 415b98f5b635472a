package tern.support;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Tracks the child processes and the temporary files and directories that must not outlive this
/// JVM, and removes them in a shutdown hook.
///
/// The hook and the methods that create these resources hold the same lock, and no resource is
/// created once the hook has run.
public final class Cleanup {
  /// The name of the environment variable that marks a process started by another Tern process.
  /// Such a child does not print `tern: interrupted` after a signal, because its parent does.
  public static final String CHILD = "TERN_CHILD";

  /// The exit code after an interrupt by a signal.
  private static final int INTERRUPTED = 2;

  private static final int MAX_DELETE_ATTEMPTS = 10;

  private static final Set<Process> CHILDREN = ConcurrentHashMap.newKeySet();
  private static final Set<Path> TEMPORARY = ConcurrentHashMap.newKeySet();
  private static final List<Runnable> ACTIONS = new CopyOnWriteArrayList<>();
  private static volatile boolean exiting;
  private static volatile boolean interrupted;

  /// Whether the final clean-up has begun. Guarded by this class's lock.
  private static boolean shutDown;

  private static volatile Supplier<String> interruptHandler = () -> "";

  private Cleanup() {}

  /// Sets the handler that runs first when a signal interrupts the process, replacing any earlier
  /// handler. The text that it returns is appended to the message `tern: interrupted`.
  public static void onInterrupt(Supplier<String> act) {
    interruptHandler = act;
  }

  /// Adds an action that runs when this JVM exits, before temporary files are deleted.
  public static void atExit(Runnable action) {
    ACTIONS.add(action);
  }

  /// Starts a child process that is killed when this JVM exits.
  public static synchronized Process start(ProcessBuilder builder) throws IOException {
    requireRunning();
    var process = builder.start();
    CHILDREN.add(process);
    var _ = process.onExit().thenRun(() -> CHILDREN.remove(process));
    return process;
  }

  /// Creates a temporary directory that is deleted, with its contents, when this JVM exits.
  public static synchronized Path temporaryDirectory() {
    requireRunning();
    try {
      var directory = Files.createTempDirectory("tern-");
      TEMPORARY.add(directory);
      return directory;
    } catch (IOException e) {
      throw new UserError(
          "cannot create a temporary directory in %s: %s"
              .formatted(System.getProperty("java.io.tmpdir"), TextFiles.reason(e)),
          e);
    }
  }

  /// Has a shell delete a temporary directory when this JVM ends, so that not even `kill -9` leaves
  /// it behind. The shell waits for the end of its input, which is a pipe from this JVM.
  public static void deleteEvenIfKilled(Path directory) {
    try {
      var _ =
          start(
              new ProcessBuilder(
                      "/bin/sh", "-c", "read -r _; rm -rf -- \"$0\"", directory.toString())
                  .redirectOutput(Redirect.DISCARD)
                  .redirectError(Redirect.DISCARD));
    } catch (IOException ignored) {
      // Without a shell, only the shutdown hook deletes the directory.
    }
  }

  /// An action that may throw an [IOException].
  @FunctionalInterface
  public interface IoAction {
    void run() throws IOException;
  }

  /// Runs `action` to completion even if a signal arrives meanwhile. The shutdown hook waits until
  /// the action has finished.
  public static synchronized void uninterrupted(IoAction action) throws IOException {
    action.run();
  }

  /// Creates a temporary file in `directory`. The file is deleted when this JVM exits, if it still
  /// exists.
  public static synchronized Path temporaryFile(Path directory) throws IOException {
    requireRunning();
    // Files.createTempFile would make the file readable only by its owner.
    var file = Files.createFile(directory.resolve(".tern-" + UUID.randomUUID()));
    TEMPORARY.add(file);
    return file;
  }

  private static void requireRunning() {
    if (shutDown) {
      throw new IllegalStateException("the JVM is shutting down");
    }
  }

  /// Deletes a temporary file or directory without waiting for this JVM to exit.
  public static void delete(Path temporary) {
    try {
      FileTrees.delete(temporary);
      TEMPORARY.remove(temporary);
    } catch (IOException ignored) {
      // The final clean-up tries again, and reports a failure.
    }
  }

  /// Whether this process is exiting because of a signal. If so, any further failure is a side
  /// effect of the shutdown, and need not be reported.
  public static boolean interrupted() {
    return interrupted;
  }

  public static void install() {
    Runtime.getRuntime().addShutdownHook(new Thread(Cleanup::run, "cleanup"));
  }

  /// Exits this JVM with the given status. If the JVM exits without a call to this method, the
  /// shutdown hook assumes that a signal has interrupted it.
  public static void exit(int status) {
    exiting = true;
    System.exit(status);
  }

  private static void run() {
    if (!exiting) {
      interrupted = true;
      var more = interruptHandler.get();
      if (System.getenv(CHILD) == null) {
        System.err.println(StatusLine.CLEAR + "tern: interrupted" + more);
      }
    }
    ACTIONS.forEach(Runnable::run);
    synchronized (Cleanup.class) {
      shutDown = true;
      CHILDREN.forEach(Cleanup::kill);
      TEMPORARY.forEach(Cleanup::deleteWithRetries);
      if (interrupted) {
        System.err.flush();
        Runtime.getRuntime().halt(INTERRUPTED);
      }
    }
  }

  /// Deletes a directory, with several attempts, since another thread or process may still be
  /// creating files in it.
  private static void deleteWithRetries(Path directory) {
    for (int attempt = 1; ; attempt++) {
      try {
        FileTrees.delete(directory);
        return;
      } catch (IOException e) {
        if (attempt == MAX_DELETE_ATTEMPTS) {
          System.err.println("tern: cannot delete " + directory + ": " + TextFiles.reason(e));
          return;
        }
      }
    }
  }

  private static void kill(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    try {
      var _ = process.waitFor(2, TimeUnit.SECONDS);
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
  }
}
