package tern.tla.tlc;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.support.Cleanup;
import tern.support.JavaLauncher;
import tern.support.UserError;
import tern.tla.child.ChildMain;
import tern.tla.wire.Fault;
import tern.tla.wire.FrameStream;

/// A child JVM that runs TLC, with its temporary working directory. The child is killed and the
/// directory deleted on [#close], or when this JVM exits.
final class ChildProcess implements AutoCloseable {
  private static final String PATCHED_FILE = "patched.jar";

  private final TlcJar jar;
  private final Process process;
  private final Path directory;
  private final FrameStream frames;
  private final ErrorOutput errors = new ErrorOutput();
  private final Thread stderrReader;
  private boolean closed;

  private ChildProcess(TlcJar jar, Process process, Path directory) {
    this.jar = jar;
    this.process = process;
    this.directory = directory;
    this.frames =
        new FrameStream(
            new BufferedInputStream(process.getInputStream(), 1 << 16),
            new BufferedOutputStream(process.getOutputStream(), 1 << 16));
    this.stderrReader = Thread.ofVirtual().unstarted(() -> errors.read(process.errorReader()));
  }

  /// Starts a child JVM for a spec, after writing its configuration to its working directory.
  static ChildProcess start(TlcJar jar, TlcSpec spec, JvmOptions options) {
    Path directory = Cleanup.temporaryDirectory();
    try {
      configure(directory, spec.config());
      Process process =
          Cleanup.start(
              new ProcessBuilder(command(jar, spec, directory, options))
                  .directory(directory.toFile()));
      ChildProcess child = new ChildProcess(jar, process, directory);
      child.stderrReader.start();
      return child;
    } catch (IOException failure) {
      Cleanup.delete(directory);
      throw new UserError("cannot start Java for TLC: " + failure.getMessage(), failure);
    } catch (UserError failure) {
      Cleanup.delete(directory);
      throw failure;
    }
  }

  /// Replaces the TLC configuration, for the child's next job.
  void configure(String config) {
    configure(directory, config);
  }

  private static void configure(Path directory, String config) {
    write(directory, TlcSpec.CONFIG_NAME + ".cfg", config);
  }

  /// Writes one of TLC's working files.
  static void write(Path directory, String name, String text) {
    try {
      Path file = directory.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (IOException failure) {
      throw new UserError(
          "cannot write TLC's working files to %s: %s"
              .formatted(directory.getParent(), failure.getMessage()),
          failure);
    }
  }

  private static List<String> command(TlcJar jar, TlcSpec spec, Path directory, JvmOptions options)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(JavaLauncher.PATH);
    command.addAll(options.arguments());
    command.add("-Djava.io.tmpdir=" + directory);
    command.add(TlcJar.withoutStatistics(directory));
    command.add("-cp");
    List<String> classPath = new ArrayList<>();
    if (jar.isBundledVersion()) {
      // With a fixed name and time, the jar can be part of an archive of classes.
      Path patched = Files.write(directory.resolve(PATCHED_FILE), jar.patchedClasses());
      Files.setLastModifiedTime(patched, FileTime.fromMillis(0));
      classPath.add(PATCHED_FILE);
    }
    Stream.concat(jar.childClassPath().stream(), spec.jars().stream())
        .forEach(it -> classPath.add(it.toString()));
    command.add(String.join(File.pathSeparator, classPath));
    command.add(ChildMain.class.getName());
    return command;
  }

  TlcJar jar() {
    return jar;
  }

  FrameStream frames() {
    return frames;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /// Waits for the child to exit, and returns a fault that says why it did.
  Fault exitFault() {
    try {
      process.waitFor();
      stderrReader.join();
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
    return new Fault(Fault.Kind.SYSTEM, errors.explain(process.exitValue()), List.of());
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    process.destroyForcibly();
    boolean interrupted = false;
    while (process.isAlive()) {
      try {
        process.waitFor();
      } catch (InterruptedException ignored) {
        interrupted = true;
      }
    }
    Cleanup.delete(directory);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
