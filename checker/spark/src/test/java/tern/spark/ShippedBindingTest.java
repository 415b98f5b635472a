package tern.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.ceph.model.file.ModelFile;
import tern.cli.command.ModelOptions;

/// Tests that models and users' classes reach the executors.
final class ShippedBindingTest {
  private static final String SOURCE =
      """
      package org.example;

      import java.util.List;
      import tern.checker.engine.Step;
      import tern.harness.Property;
      import tern.harness.StateMachine;

      public record Counter(int most) implements StateMachine<Integer, String> {
        public Integer initial() {
          return 0;
        }

        public List<Step<Integer, String>> steps(Integer n) {
          return n < 20 ? List.of(new Step<>("Add", Sum.next(n))) : List.of();
        }

        public List<Property<Integer>> properties() {
          return List.of(Property.always("Small", n -> n <= most));
        }
      }

      class Sum {
        static int next(int n) {
          return n + 1;
        }
      }
      """;

  @TempDir private static Path directory = Path.of("");

  private static Path classes() {
    return directory.resolve("my classes");
  }

  @BeforeAll
  static void compile() throws IOException {
    var source = Files.writeString(directory.resolve("Counter.java"), SOURCE);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", "" + classes(), "" + source));
  }

  private static Cli fuzz(String classPath) {
    return Cli.run(
        "fuzz",
        "org.example.Counter",
        "--class-path",
        classPath,
        "--set",
        "most=4",
        "--events",
        "200",
        "--spark",
        "local[2]");
  }

  /// Returns a jar with only the class `Counter`. Its manifest names the directory of the others.
  private static String jar() throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "my%20classes/");
    var jar = directory.resolve("counter.jar");
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.putNextEntry(new ZipEntry("org/example/Counter.class"));
      Files.copy(classes().resolve("org/example/Counter.class"), out);
    }
    return jar.toString();
  }

  @Test
  void directoriesAndJarsAreShipped() throws IOException {
    var result = fuzz(jar() + File.pathSeparator + classes());
    assertEquals(1, result.status(), result.err());
    assertTrue(result.out().contains("✗ Small: 5 steps"), result.out());
  }

  @Test
  void aClassThatOnlyTheDriverHasIsNamed() throws IOException {
    var result = fuzz(jar());
    assertEquals(2, result.status());
    assertEquals(1, result.err().lines().count(), result.err());
    assertTrue(result.err().matches("(?s)tern: .*executor.*org.example.Sum.*"), result.err());
  }

  @Test
  void everyModelIsRebuiltWithoutItsFile() {
    var context = SparkConnection.of("local[2]").context();
    for (var file : ModelFile.all(Installation.models())) {
      var binding = ModelOptions.with(file.name(), new TreeMap<>(Map.of("MaxPins", "2")));
      var rebuilt = (CephBinding) ShippedBinding.of(binding, context).get();
      assertEquals(binding.model(), rebuilt.model(), file.name());
      assertEquals(binding.head(), rebuilt.head());
      assertTrue(rebuilt.expected().isEmpty());
    }
  }
}
