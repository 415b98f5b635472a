package tern.tla.translate;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.support.UserError;

/// Checks the configuration that a protocol's components and a `.cfg` file give together.
final class ConstantsTest {
  @TempDir private Path directory;
  private final List<String> notes = new ArrayList<>();

  record Holder(Object most) {}

  enum Town {
    east,
    west
  }

  /// Returns the entries of the configuration, without `SPECIFICATION Spec`.
  private String config(String declarations, @Nullable String file, Object protocol)
      throws IOException {
    var module = directory.resolve("Top.tla");
    Files.writeString(module, "CONSTANT old\n---- MODULE Top ----\n" + declarations + "\n====");
    if (file != null) {
      Files.writeString(directory.resolve("Top.cfg"), "SPECIFICATION Spec\n" + file);
    }
    var config = Constants.config(module, null, List.of(), protocol, notes::add);
    assertEquals(List.of(), config.refusedByTlc());
    return config.entries().stream().skip(1).map(String::valueOf).collect(joining("; "));
  }

  @Test
  void constantsComeFromTheExtendedModulesAndNotFromNotes() throws IOException {
    record Three(int most, int a, int b) {}
    Files.writeString(directory.resolve("Base.tla"), "---- MODULE Base ----\nCONSTANT most\n====");
    for (var body : List.of("Two == 2", "Two ≜ 2")) { // only a newer TLC reads the second
      assertEquals(
          "CONSTANT most = 3; CONSTANT a = 1; CONSTANT b = 2",
          config("EXTENDS Base\n" + body + "\nCONSTANTS a, b", null, new Three(3, 1, 2)));
    }
  }

  @Test
  void aValueThatIsItsOwnNameIsAModelValueUnlessTheSpecHasThatString() throws IOException {
    record Named(Town east, String nil, String idle, String other) {}
    assertEquals(
        "CONSTANT east = east; CONSTANT nil = nil; CONSTANT idle = \"idle\"; CONSTANT other = \"text\"; CONSTANT defaultInitValue = defaultInitValue",
        config(
            "CONSTANTS east, nil, idle, other, defaultInitValue\nRests == \"idle\" \\* not \"nil\"",
            null,
            new Named(Town.east, "nil", "idle", "text")));
  }

  @Test
  void aComponentReplacesTheValueOfTheFile() throws IOException {
    assertEquals(
        "CONSTANTS other <- Op none = none most = 3; VIEW V",
        config(
            "CONSTANT most",
            "CONSTANTS other <- Op (* most = 3 *) none = none most = 2\nVIEW V",
            new Holder(3)));
    assertEquals(
        List.of("Top.cfg:2: most is 2 in this file but 3 in Holder, whose value counts"), notes);
  }

  @Test
  void aFileNeedNotRepeatAComponent() throws IOException {
    assertEquals(
        "INVARIANT I; CONSTANT most = 3", config("CONSTANT most", "INVARIANT I", new Holder(3)));
    assertEquals(List.of(), notes);
  }

  @Test
  void modelValuesStayModelValues() throws IOException {
    var both = new Holder(Set.of(Town.values()));
    assertEquals(
        "CONSTANT most = { east , west }", config("CONSTANT most", "CONSTANT most = {east}", both));
    assertEquals(
        "CONSTANT most = { \"east\" , \"west\" }",
        config("CONSTANT most", "CONSTANT most = {\"east\"}", both));
  }

  @Test
  void aSubstitutionAndAComponentWithoutAValueAreLeftAlone() throws IOException {
    assertEquals(
        "CONSTANT most <- Op", config("CONSTANT most", "CONSTANT most <- Op", new Holder(3)));
    assertEquals(
        "CONSTANT most = 2", config("CONSTANT most", "CONSTANT most = 2", new Holder(0.5)));
  }

  @Test
  void aNegativeNumberAndASequenceNeedNoFile() throws IOException {
    assertEquals(
        "CONSTANT most = << -1 , 2 >>", config("CONSTANT most", null, new Holder(List.of(-1, 2))));
  }

  @Test
  void aValueThatTlcWouldMisreadIsRefused() {
    assertEquals(
        "Top.tla: TLC cannot read \"a\\\"b\" in a configuration: define an operator with the value of most, and write CONSTANT most <- ItsName in the .cfg file",
        assertThrows(UserError.class, () -> config("CONSTANT most", null, new Holder("a\"b")))
            .getMessage());
    assertThrows(UserError.class, () -> config("CONSTANT most", null, new Holder(Map.of("a", 1))));
  }

  @Test
  void aComponentOfAnotherTypeIsRefused() {
    assertEquals(
        "Top.cfg:2: most is {\"a\"} in this file but 3 in Holder: give both the same type, or rename one",
        assertThrows(
                UserError.class,
                () -> config("CONSTANT most", "CONSTANT most = {a}", new Holder(3)))
            .getMessage());
  }
}
