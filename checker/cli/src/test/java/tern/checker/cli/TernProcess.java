package tern.checker.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Starts Tern in a separate JVM.
final class TernProcess {
  private TernProcess() {}

  /// Starts the process.
  ///
  /// @param options the options for the JVM
  /// @param words the arguments for Tern
  static Process start(List<String> options, List<String> words) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(
        List.of(
            "-Dtern.home=" + System.getProperty("tern.home", ".."),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName()));
    command.addAll(words);
    return new ProcessBuilder(command).start();
  }
}
