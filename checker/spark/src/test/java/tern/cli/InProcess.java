package tern.cli;

import java.io.PrintWriter;
import java.io.Writer;

/// Gives this module's tests access to the command line.
public final class InProcess {
  private InProcess() {}

  /// Runs a command, and returns its exit code.
  public static int run(Writer out, Writer err, String... args) {
    var tern = Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    return Main.execute(tern, args);
  }
}
