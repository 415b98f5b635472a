package tern.support;

import java.nio.file.Path;

/// Locates the program that starts another JVM like this one.
public final class JavaLauncher {
  /// The path of this JDK's `java` command.
  public static final String PATH =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private JavaLauncher() {}
}
