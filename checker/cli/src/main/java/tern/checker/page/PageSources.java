package tern.checker.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the sources that the build of the page makes.
public final class PageSources {
  private static final String PACKAGE = "tern.page.instead";

  private PageSources() {}

  /// Writes them to the directory that is the only argument.
  public static void main(String[] args) throws IOException {
    var directory = Path.of(args[0], PACKAGE.split("\\."));
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("Anatomy.java"), AnatomySource.in(PACKAGE));
  }
}
