package tern.spec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Helpers for tests that write a spec of their own.
final class SmallSpecs {
  private SmallSpecs() {}

  /// Returns the spec `Small`, whose definitions must include `Init` and `Next`.
  static Spec of(Path directory, String definitions) throws IOException {
    Files.writeString(directory.resolve("Small.cfg"), "INIT Init NEXT Next");
    var text = "---- MODULE Small ----\nEXTENDS Integers, Sequences\n" + definitions + "====\n";
    return Spec.of(Files.writeString(directory.resolve("Small.tla"), text));
  }

  /// Returns the lines that a test prints on standard error. The test's class must be isolated.
  static List<String> warnings(Runnable test) {
    var printed = new ByteArrayOutputStream();
    var standard = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      test.run();
    } finally {
      System.setErr(standard);
    }
    return printed.toString(UTF_8).lines().toList();
  }
}
