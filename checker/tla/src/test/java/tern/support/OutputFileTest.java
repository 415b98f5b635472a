package tern.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class OutputFileTest {
  @TempDir private Path directory = Path.of("");

  private List<Path> files() throws Exception {
    try (var files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private static void assertRefused(String reason, Path file) {
    assertEquals(
        "cannot write " + file + ": " + reason,
        assertThrows(UserError.class, () -> OutputFile.write(file, "new")).getMessage());
  }

  @Test
  void aFileIsReplacedAndNothingElseIsLeft() throws Exception {
    var file = Files.writeString(directory.resolve("x"), "a longer text");
    OutputFile.write(file, "short");
    assertEquals("short", Files.readString(file));
    assertEquals(List.of(file), files());
  }

  @Test
  void aLinkStaysALink() throws Exception {
    var file = Files.writeString(directory.resolve("x"), "");
    var link = Files.createSymbolicLink(directory.resolve("y"), file);
    OutputFile.write(link, "text");
    assertEquals("text", Files.readString(file));
    assertEquals(List.of(file, link), files());
    assertEquals(file, Files.readSymbolicLink(link));
  }

  @Test
  void aDanglingLinkStaysALink() throws Exception {
    var link = Files.createSymbolicLink(directory.resolve("y"), Path.of("x"));
    OutputFile.write(link, "text");
    assertEquals("text", Files.readString(directory.resolve("x")));
    assertTrue(Files.isSymbolicLink(link));
    Files.delete(directory.resolve("x"));
    Files.createSymbolicLink(directory.resolve("x"), Path.of("y"));
    assertRefused("too many levels of symbolic links", link);
  }

  @Test
  void aFileKeepsItsPermissions() throws Exception {
    var file = Files.writeString(directory.resolve("x"), "secret");
    var permissions = PosixFilePermissions.fromString("rw-------");
    Files.setPosixFilePermissions(file, permissions);
    OutputFile.write(file, "new");
    assertEquals(permissions, Files.getPosixFilePermissions(file));
  }

  @Test
  void noFileIsWrittenIfOneOfSeveralIsUnwritable() throws Exception {
    var file = Files.writeString(directory.resolve("x"), "old");
    var texts = new LinkedHashMap<Path, String>();
    texts.put(file, "new");
    texts.put(directory, "new");
    assertThrows(UserError.class, () -> OutputFile.write(texts));
    assertEquals("old", Files.readString(file));
    assertEquals(List.of(file), files());
  }

  @Test
  void anUnpairedSurrogateIsReplaced() throws Exception {
    var file = directory.resolve("x");
    OutputFile.write(file, "a\uD800b");
    assertEquals("a?b", Files.readString(file));
  }

  @Test
  void onlyRootMayReplaceAWriteProtectedFile() throws Exception {
    var file = Files.writeString(directory.resolve("x"), "old");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));
    if (Files.isWritable(file)) { // the tests run as root
      OutputFile.write(file, "new");
      assertEquals("new", Files.readString(file));
    } else {
      assertRefused("it is write-protected", file);
      assertEquals("old", Files.readString(file));
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDeviceIsReported() {
    assertRefused("No space left on device", Path.of("/dev/full"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void writesToStandardOutputKeepTheirOrder() throws Exception {
    var file = directory.resolve("x");
    var run =
        new ProcessBuilder(
                JavaLauncher.PATH,
                "-cp",
                System.getProperty("java.class.path"),
                ToOutput.class.getName())
            .redirectOutput(file.toFile())
            .start();
    assertEquals(0, run.waitFor());
    assertEquals("one two three", Files.readString(file));
  }

  static final class ToOutput {
    public static void main(String[] args) {
      System.out.print("one ");
      System.out.flush();
      OutputFile.write(Path.of("/dev/stdout"), "two ");
      System.out.print("three");
      System.out.flush();
    }
  }

  /// A process that keeps rewriting one file.
  static final class Busy {
    public static void main(String[] args) {
      Cleanup.install();
      for (int i = 0; ; i++) {
        OutputFile.write(Path.of(args[0]), "text ".repeat(1_000_000));
        if (i == 1) {
          System.out.println();
        }
      }
    }
  }

  @RepeatedTest(3)
  @Tag("exhaustive")
  void aSignalLeavesAWholeFileAndNothingElse() throws Exception {
    var file = directory.resolve("x");
    var run =
        new ProcessBuilder(
                JavaLauncher.PATH,
                "-cp",
                System.getProperty("java.class.path"),
                Busy.class.getName(),
                file.toString())
            .start();
    try (var out = run.inputReader()) {
      assertEquals("", out.readLine());
      assertTrue(run.toHandle().destroy());
      run.waitFor();
    }
    assertEquals(List.of(file), files());
    assertEquals(5_000_000, Files.size(file));
  }

  @Test
  void aDirectoryAndAFileInAMissingDirectoryAreRefused() {
    assertEquals(
        "cannot write " + directory + ": it is a directory",
        assertThrows(UserError.class, () -> OutputFile.write(directory, "")).getMessage());
    var file = directory.resolve("no").resolve("x");
    assertEquals(
        "cannot write " + file + ": there is no such directory",
        assertThrows(UserError.class, () -> OutputFile.write(file, "")).getMessage());
    assertFalse(Files.exists(file.getParent()));
  }
}
