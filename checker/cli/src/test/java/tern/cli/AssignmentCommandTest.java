package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the command `assignment`. The module `assignments` tests the templates.
final class AssignmentCommandTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void listsTheAssignments() {
    var names = MainTest.tern("assignment").out().lines().map(it -> it.split(" ", 2)[0]);
    assertEquals(List.of("raft", "rpc"), names.toList());
    var unknown = MainTest.tern("assignment", "rfat", directory.toString());
    assertEquals(2, unknown.status());
    assertTrue(unknown.err().contains("no such assignment: rfat"), unknown.err());
  }

  @Test
  void writesAProjectWithTheEngine() throws IOException {
    var project = directory.resolve("my rpc");
    assertEquals(0, MainTest.tern("assignment", "rpc", project.toString()).status());
    assertTrue(Files.exists(project.resolve("src/test/java/rpc/RpcTest.java")));
    assertTrue(Files.exists(project.resolve(".gitignore")));
    assertTrue(Files.exists(project.resolve("src/test/resources/tern-viewer.html")));
    assertFalse(Files.readString(project.resolve("pom.xml")).contains("@"));
    try (var jar = new JarFile(project.resolve("lib/tern-engine.jar").toFile())) {
      assertNotNull(jar.getEntry("tern/harness/Stage.class"));
    }
  }

  @Test
  void writesNothingIfAFileIsInTheWay() throws IOException {
    for (var name : List.of("pom.xml", "src")) {
      var project = Files.createDirectory(directory.resolve("with " + name));
      var mine = Files.writeString(project.resolve(name), "mine");
      var result = MainTest.tern("assignment", "raft", project.toString());
      assertEquals(2, result.status());
      assertTrue(result.err().contains(mine + " exists"), result.err());
      assertEquals("mine", Files.readString(mine));
      assertFalse(Files.exists(project.resolve("README.md")));
    }
  }
}
