package tern.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import picocli.CommandLine;

/// The result of a `tern` command that ran in the test's JVM.
///
/// @param output standard output and standard error, in the order in which they were written
public record InProcess(int exitCode, String output) {
  /// Runs `tern` with these arguments.
  public static InProcess run(List<String> arguments) {
    var output = new StringWriter();
    var tern = commandLine();
    tern.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
    int exitCode = Main.execute(tern, arguments.toArray(new String[0]));
    return new InProcess(exitCode, output.toString());
  }

  /// Returns the command line with all its commands, including the maintainers'.
  public static CommandLine commandLine() {
    return Main.commandLine();
  }
}
