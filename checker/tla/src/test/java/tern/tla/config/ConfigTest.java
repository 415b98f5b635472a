package tern.tla.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.value.Value;
import tern.support.UserError;

final class ConfigTest {
  private static final String TEXT =
      """
      \\* One export (* of nothing *)
      SPECIFICATION Spec
      CONSTANTS (* two
        (* lines *) *) Shape = "one"
        MaxExports = 2  Debt = -1
      CONSTANT Repairs = {"A", "B"}, Lossy = FALSE
      """
              .replace(", Lossy", " Lossy")
          + """
          INVARIANT OneInv TwoInv
          PROPERTIES EndProp
          CHECK_DEADLOCK FALSE
          """;

  private static Config parse(String text) {
    return Config.parse("m.cfg", text);
  }

  private static String error(Runnable reading) {
    return String.valueOf(assertThrows(UserError.class, reading::run).getMessage());
  }

  @Test
  void everySupportedKindOfEntryIsParsed() {
    Config config = parse(TEXT);
    assertEquals(new Config.Behaviours.Specification("Spec"), config.behaviours());
    assertEquals(
        List.of("Shape", "MaxExports", "Debt", "Repairs", "Lossy"),
        List.copyOf(config.constants().keySet()));
    assertEquals(Value.of("one"), config.constant("Shape"));
    assertEquals(Value.of(-1), config.constant("Debt"));
    assertEquals(Value.set(Value.of("B"), Value.of("A")), config.constant("Repairs"));
    assertEquals(Value.of(false), config.constant("Lossy"));
    assertEquals(List.of("OneInv", "TwoInv"), config.invariants());
    assertEquals(List.of("EndProp"), config.properties());
    assertFalse(config.deadlocks());
  }

  @Test
  void aConfigurationSurvivesWritingAndParsing() {
    Config config = parse(TEXT);
    assertEquals(config, parse(config.text()));
    Config other = config.over(new Config.Behaviours.InitNext("Init", "Next"));
    assertEquals(other, parse(other.text()));
  }

  @Test
  void aConstantIsOverridden() {
    Config config = parse(TEXT).set("MaxExports=3").set("Shape = two").set("Repairs={}");
    assertEquals(Value.of(3), config.constant("MaxExports"));
    assertEquals(Value.of("two"), config.constant("Shape"));
    assertEquals(Value.set(), config.constant("Repairs"));
    assertEquals(Value.set(Value.of("C")), config.set("Repairs={\"C\"}").constant("Repairs"));
  }

  @Test
  void theCheckedPropertiesCanBeReplaced() {
    Config config = parse(TEXT).checking(List.of("ReachOne"), List.of());
    assertEquals(List.of("ReachOne"), config.invariants());
    assertEquals(List.of(), parse(config.text()).properties());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MaxExport=3       | no constant MaxExport, did you mean MaxExports?
          Colour=3          | no constant Colour; valid names: Shape, MaxExports, Debt, Repairs, Lossy
          MaxExports="3"    | MaxExports must be a number, such as 2, not a string: "3"
          MaxExports=       | expected NAME=VALUE, such as MaxPins=2, not MaxExports=
          =3                | expected NAME=VALUE, such as MaxPins=2, not =3
          MaxExports=3 4    | MaxExports=3 4: expected nothing more, found '4'
          Repairs={1}       | Repairs must be a set containing a string, such as {"A", "B"}, not a set containing a number: {1}
          Lossy=yes         | Lossy=yes: expected a number, a string, TRUE, FALSE or a set of them, not yes; put a string in quotes
          Lossy             | expected NAME=VALUE, such as MaxPins=2, not Lossy
          """)
  void aBadOverrideIsReported(String assignment, String message) {
    assertEquals(message, error(() -> parse(TEXT).set(assignment).text()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CONSTANT A                   | m.cfg:2: expected = after A, not the end of the file
          CONSTANT A <- B              | m.cfg:2: cannot substitute an operator for A: write = and a value
          CONSTANT A = B               | m.cfg:2: expected a number, a string, TRUE, FALSE or a set of them, not B; put a string in quotes
          CONSTANT A = 99999999999     | m.cfg:2: not a 32-bit integer: 99999999999
          CONSTANT A = {1 2}           | m.cfg:2: expected }, found '2'
          CONSTANT A = {1              | m.cfg:2: expected }, not the end of the file
          CONSTANT A = {B}             | m.cfg:2: expected a number, a string, TRUE, FALSE or a set of them, not B; put a string in quotes
          CONSTANT A(1) = 2            | m.cfg:2: expected = after A, not (
          CONSTANT A = 1 A = 2         | m.cfg:2: A occurs twice
          CONSTANT A = "x              | m.cfg:2: unterminated string
          CONSTANT A = ?               | m.cfg:2: unexpected ?
          (* forever                   | m.cfg:2: unterminated comment
          INIT Init                    | m.cfg: expected either SPECIFICATION, or INIT and NEXT
          SPECIFICATION Other          | m.cfg:2: SPECIFICATION occurs twice
          SYMMETRY Perms               | m.cfg:2: SYMMETRY is not supported: remove it, since the spec has no model values to permute
          VIEW vars                    | m.cfg:2: VIEW is not supported: remove it, since Tern compares states by all their variables
          CONSTRAINT Few               | m.cfg:2: CONSTRAINT is not supported: remove it, and lower one of the Max... constants to limit the states
          POSTCONDITION Done           | m.cfg:2: POSTCONDITION is not supported: remove it, or run TLC directly
          _PERIODIC Done               | m.cfg:2: _PERIODIC is not supported: remove it, or run TLC directly
          INVARIANCE TypeInv           | m.cfg:2: expected a keyword such as CONSTANTS, not INVARIANCE, did you mean INVARIANT or INVARIANTS?
          constants A = 1              | m.cfg:2: expected a keyword such as CONSTANTS, not constants, did you mean CONSTANTS or CONSTANT?
          CONSTANT A = A               | m.cfg:2: A is a model value, which Tern does not support: remove the line
          CONSTANT A = 1, B = 2        | m.cfg:2: expected a keyword such as CONSTANTS, not ,
          CHECK_DEADLOCK TRUE CHECK_DEADLOCK TRUE | m.cfg:2: CHECK_DEADLOCK occurs twice
          CHECK_DEADLOCK maybe         | m.cfg:2: expected TRUE or FALSE, not maybe
          """)
  void aBadFileIsReportedWithItsLine(String line, String message) {
    assertEquals(message, error(() -> parse("SPECIFICATION Spec\n" + line + "\n").text()));
  }

  @Test
  void aSetMayEndWithAComma() {
    assertEquals(Value.set(Value.of(1)), parse("INIT I NEXT N CONSTANT A = {1,}").constant("A"));
  }

  @Test
  void aFileMayUseAllOfTlcsLanguage() {
    var text =
        """
        CONSTANTS f(1, a) = {INIT, {VIEW}} I!c = c Nat <- [Naturals]Few ++<-Plus \\o <- Join
        VIEW (* INVARIANT Old *) Seen INVARIANT Safe
        """;
    var file = new ConfigFile(line -> "", text);
    assertEquals(
        List.of("f", "I", "Nat", "++", "\\o"),
        file.assignments().stream().map(it -> it.name().text()).toList());
    assertEquals(
        text.lines().toList().getFirst() + "\n" + " ".repeat(30) + "INVARIANT Safe\n",
        file.without(ConfigFile.IGNORED).text());
  }

  @Test
  void anyLineEndAndBlankIsRead() {
    for (var end : List.of("\r\n", "\r")) {
      assertEquals(parse(TEXT), parse(TEXT.replace("\n", end)));
      assertEquals(
          "m.cfg:3: unexpected ?",
          error(() -> parse("SPECIFICATION Spec \\* one" + end + end + "?").text()));
    }
    assertEquals(parse(TEXT), parse(TEXT.replace(" ", "\t\u00a0")));
  }

  @Test
  void anOversizedValueIsRefusedInAShortLine() {
    assertEquals(
        "m.cfg:1: the value is nested too deeply",
        error(() -> parse("CONSTANT A = " + "{".repeat(100_000) + "}".repeat(100_000)).text()));
    for (var text : List.of("9".repeat(1000), "x".repeat(100_000), "A " + "y".repeat(1_000))) {
      var message = error(() -> parse("CONSTANT A = " + text).text());
      assertTrue(message.startsWith("m.cfg:1: ") && message.length() < 250, message);
    }
  }
}
