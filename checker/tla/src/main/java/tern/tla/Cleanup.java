package tern.tla;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What must not outlive the run, however it ends: child processes, temporary directories and
/// files.
///
/// What makes one, and what ends them all, exclude each other, and nothing is made after the end.
public final class Cleanup {
  /// An environment variable: set where another Tern has started this one, and tells of a signal.
  public static final String CHILD = "TERN_CHILD";

  /// The exit code of a run that a signal has ended.
  private static final int INTERRUPTED = 2;

  private static final Set<Process> CHILDREN = ConcurrentHashMap.newKeySet();
  private static final Set<Path> TEMPORARY = ConcurrentHashMap.newKeySet();
  private static volatile boolean exiting;
  private static volatile boolean interrupted;

  /// Guarded by this class.
  private static boolean shutDown;

  private static volatile Supplier<String> interruptHandler = () -> "";

  private Cleanup() {}

  /// What is to be done first when a signal ends the run, as long as it is not called again. The
  /// words that it returns are added to the line that tells of the signal.
  public static void onInterrupt(Supplier<String> act) {
    interruptHandler = act;
  }

  /// Starts a child, to be killed with us.
  public static synchronized Process start(ProcessBuilder builder) throws IOException {
    requireRunning();
    var process = builder.start();
    CHILDREN.add(process);
    var _ = process.onExit().thenRun(() -> CHILDREN.remove(process));
    return process;
  }

  /// A new directory, to be deleted with all that is in it.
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

  /// What is done whole or not at all.
  @FunctionalInterface
  public interface IoAction {
    void run() throws IOException;
  }

  /// Does something that no signal comes between.
  public static synchronized void uninterrupted(IoAction action) throws IOException {
    action.run();
  }

  /// A new file in a directory, to be deleted if it is still there.
  public static synchronized Path temporaryFile(Path directory) throws IOException {
    requireRunning();
    // Not a file of the JDK's making, which nobody else may read.
    var file = Files.createFile(directory.resolve(".tern-" + UUID.randomUUID()));
    TEMPORARY.add(file);
    return file;
  }

  private static void requireRunning() {
    if (shutDown) {
      throw new IllegalStateException("the JVM is shutting down");
    }
  }

  /// Deletes such a directory or file before the end of the run.
  public static void delete(Path temporary) {
    try {
      deleteTree(temporary);
      TEMPORARY.remove(temporary);
    } catch (IOException _) {
      // The end of the run tries once more, and tells.
    }
  }

  /// Whether a signal is ending the run: what fails from now on is of no interest.
  public static boolean interrupted() {
    return interrupted;
  }

  public static void install() {
    Runtime.getRuntime().addShutdownHook(new Thread(Cleanup::run, "cleanup"));
  }

  /// The orderly end of the run; any other way out is an interrupt.
  public static void exit(int status) {
    exiting = true;
    System.exit(status);
  }

  private static void run() {
    if (!exiting) {
      interrupted = true;
      var more = interruptHandler.get();
      if (System.getenv(CHILD) == null) {
        System.err.println(Progress.CLEAR + "tern: interrupted" + more);
      }
    }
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

  /// Whoever was about to write into it may need a moment to see that it is gone.
  private static void deleteWithRetries(Path directory) {
    for (int left = 9; ; left--) {
      try {
        deleteTree(directory);
        return;
      } catch (IOException e) {
        if (left == 0) {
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
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// TLC, and the other who deletes when a signal comes in between, may be faster.
  private static void deleteTree(Path root) throws IOException {
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            return ignoreIfMissing(e);
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException e)
              throws IOException {
            Files.deleteIfExists(directory);
            return e == null ? FileVisitResult.CONTINUE : ignoreIfMissing(e);
          }

          private static FileVisitResult ignoreIfMissing(IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
  }
}
