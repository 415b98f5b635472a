package tern.spark;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tern.cli.Main;
import tern.cli.command.ExitCodes;
import tern.support.ClassOrigin;
import tern.support.Cleanup;

/// The main class of the jar. It is compiled for Java 17, so that it can refuse an old Java.
public final class Launch {
  private static final List<String> COMMANDS = List.of("explore", "fuzz", "help", "--help", "-h");

  private Launch() {}

  public static void main(String[] args) {
    int java = Runtime.version().feature();
    if (java < SparkConnection.JAVA) {
      fail(
          "the driver runs Java "
              + java
              + "; set JAVA_HOME to a JDK "
              + SparkConnection.JAVA
              + " or later");
    }
    if (List.of(args).stream().noneMatch(COMMANDS::contains)) {
      fail("only explore and fuzz run on Spark; to divide a check, use tern check --shard K/N");
    }
    System.setProperty(SparkConnection.DEBUG, String.valueOf(List.of(args).contains("--debug")));
    if (System.getProperty("tern.home") == null) {
      try {
        System.setProperty("tern.home", unpackSpec().toString());
      } catch (IOException | RuntimeException e) {
        fail("cannot unpack the models: " + e.getMessage());
      }
    }
    Main.main(args);
  }

  /// Copies the directory `spec` from this jar to a temporary directory, which it returns.
  private static Path unpackSpec() throws IOException {
    var home = Cleanup.temporaryDirectory();
    try (var zip = FileSystems.newFileSystem(ClassOrigin.of(Launch.class));
        var files = Files.walk(zip.getPath("spec"))) {
      for (var file : files.toList()) {
        Files.copy(file, home.resolve(file.toString()));
      }
    }
    return home;
  }

  private static void fail(String message) {
    System.err.println("tern: " + message);
    System.exit(ExitCodes.NOT_DECIDED);
  }
}
