package tern.tools;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.support.TextFiles;
import tern.tools.coverage.AllModels;

/// Checks that an import names its module, as `architecture.md` says.
final class ModuleRootsTest {
  private static final Path CHECKER = AllModels.HOME.resolve("checker");

  /// The packages outside their module's root. All but `tern.support` have stable types.
  private static final Map<String, Set<String>> EXCEPTIONS =
      Map.of(
          "engine", Set.of("tern.harness", "tern.checker.engine"),
          "tla",
              Set.of(
                  "tern.support",
                  "tern.spec",
                  "tern.checker.conform",
                  "tern.checker.tlc",
                  "tern.checker.value"),
          "ceph", Set.of("tern.checker.explore", "tern.checker.scenario"));

  private static final Pattern PACKAGE = Pattern.compile("`(tern\\.[a-z.]+|\\.[a-z]+)`");

  @Test
  void eachPackageIsUnderTheRootOfItsModule() throws IOException {
    try (var modules = Files.list(CHECKER)) {
      for (var module : modules.map(it -> it.getFileName().toString()).toList()) {
        var outside = packages(module);
        outside.removeIf(it -> (it + ".").startsWith("tern." + module + "."));
        assertEquals(EXCEPTIONS.getOrDefault(module, Set.of()), outside, module);
      }
    }
  }

  /// Maven then keeps the runtime off the class path of `ceph`, since none of these has it.
  @ParameterizedTest
  @ValueSource(strings = {"ceph", "binding", "tla", "jqwik", "engine", "../kernel", ".."})
  void cephDoesNotDependOnTheRuntime(String module) {
    var pom = TextFiles.read(CHECKER.resolve(module).resolve("pom.xml"));
    assertFalse(pom.contains("<artifactId>runtime</artifactId>"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tla", "binding", "ceph", "cli"})
  void theManualNamesEachFolderOfTheRoot(String module) throws IOException {
    var root = "tern." + module;
    var folders =
        packages(module).stream()
            .filter(it -> it.startsWith(root + "."))
            .map(it -> String.join(".", List.of(it.split("\\.")).subList(0, 3)))
            .collect(toCollection(TreeSet::new));
    var named = packagesInTheManual();
    named.removeIf(it -> !it.startsWith(root + "."));
    assertEquals(folders, named);
  }

  /// Reads the table of packages, in which `.report` stands under the root of the name before it.
  private static Set<String> packagesInTheManual() {
    var page = TextFiles.read(AllModels.HOME.resolve("docs/architecture.md"));
    var table = page.split("\n\\| module \\| package ", 2)[1].split("\n\n", 2)[0];
    var names = new TreeSet<String>();
    var root = "";
    for (var name : PACKAGE.matcher(table).results().map(it -> it.group(1)).toList()) {
      if (!name.startsWith(".")) {
        root = "tern." + name.split("\\.", 3)[1];
        names.add(name);
      } else {
        names.add(root + name);
      }
    }
    return names;
  }

  private static Set<String> packages(String module) throws IOException {
    var sources = CHECKER.resolve(module).resolve("src/main/java");
    if (!Files.isDirectory(sources)) {
      return new TreeSet<>();
    }
    try (var files = Files.walk(sources)) {
      return files
          .filter(it -> it.toString().endsWith(".java"))
          .map(it -> sources.relativize(it.getParent()).toString().replace('/', '.'))
          .collect(toCollection(TreeSet::new));
    }
  }
}
