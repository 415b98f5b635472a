package tern.cli.html;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Generates the Java sources that the build of the browser page needs.
public final class PageSources {
  private static final String PACKAGE = "tern.page.substitutes";

  private PageSources() {}

  /// Writes the generated sources under the directory `args[0]`.
  public static void main(String[] args) throws IOException {
    var directory = Path.of(args[0], PACKAGE.split("\\."));
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve("KernelReflection.java"), KernelReflectionSource.in(PACKAGE));
  }
}
