package tern.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tern.support.JavaLauncher;

/// Starts Tern in a separate JVM.
final class TernProcess {
  private TernProcess() {}

  /// Starts the process. It is killed after five minutes, so that reading its output cannot hang.
  ///
  /// @param options the options for the JVM
  /// @param words the arguments for Tern
  static Process start(List<String> options, List<String> words) throws IOException {
    return start(Path.of(""), options, words);
  }

  /// Starts the process in a working directory.
  static Process start(Path directory, List<String> options, List<String> words)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(JavaLauncher.PATH);
    command.addAll(options);
    command.addAll(
        List.of(
            "-Dtern.home=" + Path.of(System.getProperty("tern.home", "..")).toAbsolutePath(),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName()));
    command.addAll(words);
    var builder = new ProcessBuilder(command).directory(directory.toAbsolutePath().toFile());
    // Java would announce these options on standard error.
    builder.environment().keySet().removeIf(it -> it.matches(".*JAVA.*_OPTIONS"));
    var process = builder.start();
    CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES).execute(process::destroyForcibly);
    return process;
  }
}
