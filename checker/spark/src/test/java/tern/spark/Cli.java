package tern.spark;

import java.io.StringWriter;
import tern.cli.InProcess;

/// The exit code and the output of a command that has run in the test's JVM.
record Cli(int status, String out, String err) {
  static Cli run(String... args) {
    var out = new StringWriter();
    var err = new StringWriter();
    return new Cli(InProcess.run(out, err, args), out.toString(), err.toString());
  }
}
