package tern.checker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.cli.MainTest.Outcome;

/// Tests that `tern replay --as-test` writes are Java, and pass.
final class TestFileTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home", "..")).resolve("spec");

  @TempDir private Path directory = Path.of("");

  private static Outcome replay(Path test, List<Path> traces) {
    var words = new ArrayList<>(List.of("replay", "--as-test", test.toString()));
    traces.forEach(trace -> words.add(trace.toString()));
    return MainTest.tern(words.toArray(new String[0]));
  }

  /// Compiles a test and runs it; how many methods it has.
  private int run(Path file, String name) throws Exception {
    var messages = new ByteArrayOutputStream();
    var classes = directory.resolve("classes").toString();
    var options = List.of("-proc:none", "-Xlint:all", "-Werror", "-d", classes, file.toString());
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, options.toArray(new String[0]));
    assertEquals(0, status, messages.toString(StandardCharsets.UTF_8) + Files.readString(file));
    try (var loader = new URLClassLoader(new URL[] {Path.of(classes).toUri().toURL()})) {
      var constructor = loader.loadClass(name).getDeclaredConstructor();
      constructor.setAccessible(true);
      var test = constructor.newInstance();
      var methods = test.getClass().getDeclaredMethods();
      for (var method : methods) {
        method.setAccessible(true);
        method.invoke(test);
      }
      return methods.length;
    }
  }

  @Test
  void everyFindingIsATest() throws Exception {
    List<Path> traces;
    try (var files = Files.list(SPEC.resolve("findings"))) {
      traces = files.filter(file -> file.toString().endsWith(".ndjson")).sorted().toList();
    }
    var file = directory.resolve("FindingsTest.java");
    assertEquals(0, replay(file, traces).status());
    assertEquals(traces.size(), run(file, "FindingsTest"));
  }

  @Test
  void aTestIsJavaWhateverTheModelAndTheDirectoryAreCalled() throws Exception {
    var strange = Files.createDirectories(directory.resolve("a \\u000a \"b\" \n *"));
    var model = strange.resolve("x \\u000a } \\u0022 \\ \n \033[31m \u202E y.cfg");
    Files.copy(SPEC.resolve("models/cancel.cfg"), model);
    var trace = strange.resolve("t.ndjson");
    var found = MainTest.tern("find", model.toString(), "any died", "--trace", trace.toString());
    assertEquals(0, found.status(), found.toString());
    var file = strange.resolve("StrangeTest.java");
    assertEquals(0, replay(file, List.of(trace)).status());
    assertEquals(1, run(file, "StrangeTest"));
  }

  private void assertRefused(String name, String error) throws Exception {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    var outcome = replay(file, List.of(SPEC.resolve("findings/kept-pin.ndjson")));
    assertEquals(new Outcome(2, "", "tern: " + error.formatted(file) + "\n"), outcome);
    assertFalse(Files.exists(file));
  }

  @Test
  void aNameThatJavaDoesNotTakeIsRefused() throws Exception {
    for (var name : List.of("Test", "Event", "Scenario")) {
      assertRefused(
          name + ".java",
          "cannot write %%s: the test needs another class %s; choose another name".formatted(name));
    }
    assertRefused(
        "src/test/java/org/new/KeptTest.java",
        "cannot write %s: its directory makes it a class of the package org.new, which is no name in Java");
  }
}
