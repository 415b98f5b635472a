package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Tests the meaning of names and of repeated assignments in a `.cfg` file. In the tables, a
/// semicolon separates the assignments, which begin in line 2.
final class ConstantNamesTest {
  private static final String DIAL =
      """
      ---- MODULE Dial ----
      EXTENDS Integers
      CONSTANTS N, Range
      Top == 3
      Twice(i) == 2 * i
      VARIABLE x
      Init == x = 0
      Next == x' = x
      Idle == \\E i \\in Range : x' = i
      ====
      """;

  private static final String REMEDY =
      "define an operator with that value, and write Range <- Operator";

  @TempDir private Path directory;
  private Path module;

  @BeforeEach
  void writeModule() throws IOException {
    module = Files.writeString(directory.resolve("Dial.tla"), DIAL);
  }

  private SpecEvaluator spec(String next, String assignments) throws IOException {
    var text = "INIT Init NEXT " + next + " CONSTANTS\n" + assignments.replace(';', '\n');
    Files.writeString(directory.resolve("Dial.cfg"), text);
    return SpecEvaluator.of(module, null, List.of(), TlcJar.bundled());
  }

  private SpecEvaluator spec(String assignments) throws IOException {
    return spec("Next", assignments);
  }

  private static String valueOf(String name, SpecEvaluator spec) {
    try (spec) {
      return spec.service().values(List.of(name), spec.starts().getFirst()).getFirst().toString();
    }
  }

  /// Returns the warnings other than those that say only that TLC cannot read a value.
  private static List<String> warnings(SpecEvaluator spec) {
    return spec.constantDoubts().stream().filter(it -> !it.contains("TLC itself")).toList();
  }

  @Test
  void anEscapeInAStringMeansWhatItDoesInAModule() throws IOException {
    var escaped = "\"C:\\\\a\\tb\"";
    assertEquals(escaped, valueOf("Range", spec("N = 3; Range = " + escaped)));
  }

  @Test
  void theLastValueCountsWhateverItsForm() throws IOException {
    assertEquals("{2}", valueOf("Range", spec("N = 3; Range = {-1}; Range = {2}")));
  }

  @Tag("exhaustive")
  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          N = 3; Range = {-1, N}                   @ {-1, 3}
          N = 3; Range = {-1, Top}                 @ {-1, "Top"}
          N = 3; Range = {9, N}                    @ {9, "N"}
          N = 2; Range = -N..0                     @ {-2, -1, 0}
          N = -1; Range = 0..-N                    @ {0, 1}
          N = 3; Range = <<IN, OUT>>               @ <<"IN", "OUT">>
          N = 3; r1 = r1; Range = <<r1, r2>>       @ <<"r1", "r2">>
          N <- Top; Range = <<N>>                  @ <<3>>
          N = 1; Top = 2; Range = N..Top           @ {1, 2}
          N = 3; Range = {N-1, -1}                 @ {-1, 2}
          N = 3; Range = {[N |-> -N], [N |-> 1]}   @ {[N |-> -3], [N |-> 1]}
          N = 3; N = 1; Range = 0..N               @ {0, 1}
          N = 1; Range = 7; Range = 0..N           @ {0, 1}
          N = 1; Range <- Top; Range = 7           @ 3
          N = 1; Range = 0; Top = 0..Undefined     @ 0
          """)
  void aValueMeans(String assignments, String range) throws IOException {
    assertEquals(range, valueOf("Range", spec(assignments)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          N = 3; Range = {-1, Top} @ Top
          N = 3; Range = {9, N}    @ N
          N = 3; Range = Top       @ Top
          N = 3; Range = Nat       @ Nat
          N = 3; Range = BOOLEAN   @ BOOLEAN
          """)
  void aNameOfTheSpecThatBecomesAModelValueGetsAWarning(String assignments, String name)
      throws IOException {
    assertEquals(
        List.of(
            "Dial.cfg:3: in the value of Range, %s is a model value, and not the spec's %1$s: rename it, or %s"
                .formatted(name, REMEDY)),
        warnings(spec(assignments)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          N = 3; Range = {-1, N}
          N = N; Range = {N, r1}
          N = 3; Top = Top; Range = {Top}
          N <- Top; Range = {Twice}
          N = 3; Range = {[Top |-> -1]}
          N = 3; Top <- [Dial] N; Top = 1; Range = 0
          """)
  void anIntendedNameGetsNoWarning(String assignments) throws IOException {
    assertEquals(List.of(), warnings(spec(assignments)));
  }

  @Test
  void aRepeatedAssignmentGetsAWarningWithBothLines() throws IOException {
    assertEquals(
        List.of(
            "Dial.cfg:4: Range is assigned twice, in lines 2 and 4; as in TLC, the last value counts: remove the other"),
        spec("Range = {-1}; N = 3; Range = {2}").constantDoubts());
    assertEquals(
        List.of(
            "Dial.cfg:3: N is assigned twice, in lines 2 and 3; as in TLC, the one with <- counts: remove the other"),
        spec("N <- Top; N = 4; Range = 0").constantDoubts());
  }

  @Test
  void anOptionReplacesEveryAssignment() throws IOException {
    var changed = spec("N = 3; Range = 1; Range = 2").with(Map.of("Range", "{Top}"));
    assertEquals(
        List.of(
            "Dial.cfg:4 with Range={Top}: in the value of Range, Top is a model value, and not the spec's Top: rename it, or "
                + REMEDY),
        changed.constantDoubts());
    assertEquals("{\"Top\"}", valueOf("Range", changed));
  }

  @Tag("exhaustive")
  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      emptyValue = "",
      textBlock =
          """
          N = 4; Range = 0..N-1         @ ''
          N = 4; Range = <<N-1>>        @ , since , or >> must precede -1
          N = 3; Range = 0..Top         @ , since this file assigns no number to Top
          N = "a"; Range = -N           @ , since this file assigns no number to N
          N = <<Range>>; Range = 0..Top @ , since this file assigns no number to Top
          N = 3; Range = <<Range>>      @ , since it depends on itself
          N = 3; Range = {-1, "a"}      @ , since TLC cannot compare the elements of a set
          N = 3; Range = -9999999999    @ , since a number does not fit in 32 bits
          N = 3; Range = 9999999999     @ , since a number does not fit in 32 bits
          N = -3; Range = {1 2}         @ , since TLC expects }
          N = -3; Range = 1..2..3       @ ''
          N = 3; Range = 0..; Top = 1   @ ''
          """)
  void anErrorNamesTheConstantAndItsLine(String assignments, String reason) {
    assertEquals(
        "Dial.cfg:3: cannot read the value of Range" + reason + ": " + REMEDY,
        assertThrows(RuntimeException.class, () -> valueOf("Range", spec(assignments)))
            .getMessage());
  }

  @Test
  @Tag("exhaustive")
  void aReplacedDefinitionFailsWhereItIsEvaluated() throws IOException {
    var spec = spec("N = 3; Range = 0; Top = 0..Undefined");
    var message = assertThrows(RuntimeException.class, () -> valueOf("Top", spec)).toString();
    assertTrue(message.contains("Dial.cfg:4: cannot read the value of Top, since"), message);
  }

  @Test
  @Tag("exhaustive")
  void aWarningNamesTheUsersModule() throws IOException {
    try (var spec = spec("Idle", "N = 3; Range = 1..0")) {
      var text = spec.remarks().all().getFirst().text();
      assertTrue(text.startsWith("Dial.tla: the constants leave no action"), text);
    }
  }
}
