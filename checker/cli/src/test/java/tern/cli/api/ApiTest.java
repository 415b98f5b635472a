package tern.cli.api;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the stable API against its pin in `api/current`. A type is stable only if the pin lists
/// it.
///
/// With `-Drewrite=true`, this test regenerates the members and the nested types of each listed
/// top-level type. To list another type, first add a line with its name.
final class ApiTest {
  private static final Pattern TYPE = Pattern.compile("\\btern(\\.[\\w$]+)+");

  static List<Path> pins() throws IOException {
    try (var files = Files.list(Path.of("src/test/resources/api/current"))) {
      return files.sorted().toList();
    }
  }

  /// Returns the top-level types that a pin lists, with their stable nested types.
  private static List<Class<?>> types(Path pin) throws IOException, ClassNotFoundException {
    var types = new ArrayList<Class<?>>();
    for (var line : new TreeSet<>(Files.readAllLines(pin))) {
      if (line.matches("[\\w.]+")) {
        types.addAll(Signatures.withNested(Class.forName(line)));
      }
    }
    return types;
  }

  private static String signatures(List<Class<?>> types) {
    return types.stream().map(Signatures::of).collect(joining());
  }

  /// Returns each line of a pin, preceded by the name of its type.
  private static Set<String> qualified(String pin) {
    var lines = new TreeSet<String>();
    var type = "";
    for (var line : pin.lines().toList()) {
      type = line.startsWith(" ") ? type : line;
      lines.add(line.startsWith(" ") ? type + ": " + line.strip() : type);
    }
    return lines;
  }

  @ParameterizedTest
  @MethodSource("pins")
  void theStableApiIsThePinnedOne(Path pin) throws IOException, ClassNotFoundException {
    var text = signatures(types(pin));
    if (Boolean.getBoolean("rewrite")) {
      Files.writeString(pin, text);
    }
    var pinned = qualified(Files.readString(pin));
    var current = qualified(text);
    var changes =
        Stream.concat(
            pinned.stream().filter(it -> !current.contains(it)).map(it -> "\n- " + it),
            current.stream().filter(it -> !pinned.contains(it)).map(it -> "\n+ " + it));
    assertEquals("", changes.collect(joining()), "the stable API differs from " + pin);
  }

  @Test
  void stableSignaturesNameOnlyStableTypes() throws IOException, ClassNotFoundException {
    var types = new ArrayList<Class<?>>();
    for (var pin : pins()) {
      types.addAll(types(pin));
    }
    var stable = types.stream().map(Class::getName).collect(toSet());
    assertEquals(
        "",
        qualified(signatures(types)).stream()
            .filter(
                line -> TYPE.matcher(line).results().anyMatch(it -> !stable.contains(it.group())))
            .map(line -> "\n" + line)
            .collect(joining()),
        "mark these members @Internal, or list the types that they name");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tern.harness", "tern.checker.engine"})
  void thePackagesThatUsersImportShowOnlyStableTypes(String name)
      throws IOException, ClassNotFoundException {
    var shown = new HashSet<Class<?>>();
    try (var files = Files.list(Path.of("../engine/src/main/java", name.split("\\.")))) {
      for (var file : files.map(it -> it.getFileName().toString()).toList()) {
        if (file.matches("[A-Z].*")) {
          shown.add(Class.forName(name + "." + file.replace(".java", "")));
        }
      }
    }
    shown.removeIf(it -> !Modifier.isPublic(it.getModifiers()));
    for (var pin : pins()) {
      types(pin).forEach(shown::remove);
    }
    assertEquals(Set.of(), shown);
  }
}
