package tern.lab.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;

/// Finds and runs the programs of this machine.
///
/// @param directories the directories to search, in order
public record Programs(List<Path> directories) {
  /// The exit code of a program, and its standard output and standard error together.
  public record Result(int status, List<String> lines) {
    public boolean failed() {
      return status != 0;
    }

    /// Returns the line that most probably says why the program failed.
    public String complaint() {
      return Stream.concat(lines.stream().filter(line -> line.startsWith("E: ")), lines.stream())
          .filter(line -> !line.isBlank())
          .findFirst()
          .orElse("exit code " + status);
    }

    public boolean mentions(String text) {
      return lines.stream().anyMatch(line -> line.contains(text));
    }
  }

  /// Returns the programs in `PATH` and in the system's `sbin` directories.
  public static Programs onPath() {
    var path = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
    return new Programs(
        Stream.of(path.split(":")).filter(it -> it.startsWith("/")).map(Path::of).toList());
  }

  public Optional<Path> find(String name) {
    return directories.stream().map(it -> it.resolve(name)).filter(Files::isExecutable).findFirst();
  }

  /// Returns the path of a program, or throws a [UserError] that ends in `advice`.
  public String require(String name, String advice) {
    return find(name).orElseThrow(() -> new UserError(name + " is missing: " + advice)).toString();
  }

  public static Result run(List<String> command) {
    return run(command, _ -> {});
  }

  /// Runs a command to its end, and passes each line of its output to `listener` at once.
  public static Result run(List<String> command, Consumer<String> listener) {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    try {
      var process = Cleanup.start(builder);
      process.getOutputStream().close();
      var lines = new ArrayList<String>();
      try (var output = process.inputReader(UTF_8)) {
        for (var line = output.readLine(); line != null; line = output.readLine()) {
          listener.accept(line);
          lines.add(line);
        }
      }
      return new Result(process.onExit().join().exitValue(), lines);
    } catch (IOException e) {
      throw new UserError(
          "cannot run %s: %s".formatted(command.getFirst(), TextFiles.reason(e)), e);
    }
  }
}
