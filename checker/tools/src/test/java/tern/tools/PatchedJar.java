package tern.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import tern.tla.child.patch.TlcPatches;

/// Writes the jar with the repaired classes as a TLC process gets it, so that `.ci/run` can archive
/// them.
public final class PatchedJar {
  private PatchedJar() {}

  /// Takes the path of TLC's jar, and that of the jar to write.
  public static void main(String[] args) throws IOException {
    var jar = Files.write(Path.of(args[1]), TlcPatches.apply(Path.of(args[0])));
    Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
  }
}
