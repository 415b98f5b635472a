package tern.binding.user;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.predicate.PredicateParser;
import tern.binding.predicate.StateVariables;
import tern.support.UserError;

class PredicateParserTest {
  private record Client(boolean asking, int left) {}

  private record State(
      Map<Integer, String> phase, Set<Integer> granted, Client client, List<Integer> queue) {}

  private static final State STATE =
      new State(Map.of(1, "HELD", 2, "FREE"), Set.of(1, 3), new Client(true, 2), List.of(2, 1));

  private static boolean test(String text) {
    return PredicateParser.parse(
            text, Set.of("phase", "granted", "client", "queue"), Set.of("Small"))
        .test()
        .test(new StateVariables(STATE, null, _ -> STATE.granted().size() < 2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "phase[1] = \"HELD\"",
        "phase[1] # \"FREE\" and phase[2] = \"FREE\"",
        "phase = <<\"HELD\", \"FREE\">>",
        "granted = {3, 1}",
        "3 \\in granted /\\ 2 \\notin granted",
        "client.asking and not client.left < 2",
        "client = [asking |-> TRUE, left |-> 2]",
        "client.left \\in 1..2 and client.left >= 2 and client.left <= 2 and client.left > 1",
        "phase[queue[2]] = phase[1]",
        "1 = 2 or 1 = 1 and 2 = 2",
        "~(1 = 2 \\/ 2 = 3)",
        "not phase[3] = \"HELD\" and not phase[3] # \"HELD\" and not phase[phase[3]]",
        "Small fails and not Small holds",
        "queue[1] = 1 and queue[7] = 1 or TRUE",
      })
  void aTruePredicateIsAccepted(String text) {
    assertTrue(test(text));
  }

  private sealed interface Role {}

  private record Idle() implements Role {}

  private record Mixed(
      BigDecimal price,
      BigDecimal cost,
      float rate,
      long big,
      Set<Double> weights,
      Map<Double, Integer> counts,
      String version,
      Optional<Integer> owner,
      @Nullable String leader,
      Role role,
      List<Integer> queue) {}

  private static boolean testMixed(String text) {
    var state =
        new Mixed(
            new BigDecimal("1.50"),
            new BigDecimal("1.5"),
            1e10f,
            (1L << 53) + 1,
            Set.of(1.0, 0.0001),
            Map.of(0.0001, 3),
            "1.1",
            Optional.of(1),
            null,
            new Idle(),
            List.of(1));
    return PredicateParser.parse(text, UserSchemas.ofVariables(state).keySet(), Set.of())
        .test()
        .test(new StateVariables(state, null, _ -> true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "price = 1.5 and price = 1.500 and price = \"1.50\"",
        "price = cost",
        "price < 1.50000000000000000001",
        "rate = 10000000000 and rate = 1.0E10",
        "big = 9007199254740993.0 and big > 9007199254740992.5",
        "1 \\in weights and 0.0001 \\in weights and 2 \\notin weights",
        "weights = {1, \"1.0E-4\"}",
        "counts[0.00010] = 3",
        "version # \"1.10\" and version \\notin {\"1.10\"}",
        "leader # \"a\" and leader \\notin {1} and role # \"BUSY\"",
        "owner # {} and queue # <<>> and 2 \\notin {1, \"a\"}",
      })
  void numbersAreComparedByValueAndStringsByText(String text) {
    assertTrue(testMixed(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "owner = 1",
        "owner = {\"a\"}",
        "queue = {}",
        "queue # 1",
        "queue = <<TRUE>>",
        "\"a\" \\in owner",
        "role = \"Idle\"",
        "role \\in {\"Idle\"}",
      })
  void aTypeMismatchIsAnError(String text) {
    var error = assertThrows(UserError.class, () -> testMixed(text));
    assertTrue(String.valueOf(error.getMessage()).endsWith("cannot be compared"), text);
  }

  private static String refusal(String text) {
    return String.valueOf(assertThrows(UserError.class, () -> test(text)).getMessage());
  }

  @Test
  void anInvalidPredicateIsRejectedWithAnExplanation() {
    assertTrue(refusal("TRUE or queue.").endsWith("expected a field, found the end"));
    assertEquals(
        "no variable phse, did you mean phase? (for a string, write \"phse\")",
        refusal("phse = 1"));
    assertEquals("in the predicate, character 9: expected ], found = 1", refusal("phase[1 = 1"));
    assertEquals(
        "in the predicate, character 10: expected 'and', 'or' or the end, found x",
        refusal("1 = 1    x"));
    assertEquals(
        "in the predicate, character 7: expected 'fails' or 'holds', found the end",
        refusal("Small "));
    assertEquals("\"HELD\" and 1 cannot be compared", refusal("phase[1] = 1"));
    assertEquals("no key, index or field 3 in <<2, 1>>", refusal("queue[3] = 1"));
    assertEquals("2 is not a boolean: compare it with a value", refusal("client.left"));
  }

  @Test
  void aChainMayHaveAnyLength() {
    int many = 100_000;
    assertTrue(test("FALSE or ".repeat(many) + "TRUE /\\ ".repeat(many) + "TRUE"));
    assertTrue(test("~".repeat(many + 1) + "FALSE"));
    assertTrue(test("not phase[3]" + ".a".repeat(many)));
  }

  @Test
  void bracketsMayBeNestedAThousandLevelsDeep() {
    assertTrue(test("~(FALSE or TRUE and ".repeat(1_000) + "TRUE" + ")".repeat(1_000)));
    assertTrue(test("queue[".repeat(1_000) + "1" + "]".repeat(1_000) + " = 1"));
    var tooDeep = "in the predicate, character %s: nested more than 1,000 levels deep";
    assertEquals(tooDeep.formatted(1_002), refusal("(".repeat(100_000)));
    assertEquals(tooDeep.formatted(6_002), refusal("(" + "queue[".repeat(100_000)));
  }

  @Test
  void aVariableOfAStateThatIsNoRecordIsAnError() {
    var error =
        assertThrows(UserError.class, () -> PredicateParser.parse("x = 1", Set.of(), Set.of()));
    assertEquals(
        "no variable x: the state is not a record, so a predicate can only be PROPERTY holds or PROPERTY fails",
        error.getMessage());
  }

  private enum Mode {
    READ,
    WRITE
  }

  private record Holding(Mode type) implements Role {}

  private record Upgrade(String from, String to, Role role) {}

  private static boolean testUpgrade(String text) {
    return PredicateParser.parse(text, Set.of("from", "to", "role"), Set.of())
        .test()
        .test(
            new StateVariables(
                new Upgrade("1.1", "1.10", new Holding(Mode.READ)), null, _ -> true));
  }

  @Test
  void twoStringVariablesAreComparedByText() {
    assertTrue(testUpgrade("from # to"));
  }

  @Test
  void aTagDoesNotHideAComponentNamedType() {
    assertTrue(testUpgrade("role.type = \"READ\""));
  }

  @Test
  void anEnumConstantInTheWrongCaseIsAnError() {
    var error = assertThrows(UserError.class, () -> testUpgrade("role.type \\in {\"Write\"}"));
    assertEquals("Mode has no constant Write, did you mean WRITE?", error.getMessage());
  }

  @Test
  void aMisspeltEnumConstantIsAnError() {
    var error = assertThrows(UserError.class, () -> testUpgrade("role.type = \"WRTE\""));
    assertEquals("Mode has no constant WRTE, did you mean WRITE?", error.getMessage());
    assertFalse(testUpgrade("role.type = \"WRITE\""));
  }
}
