package tern.checker.userclass;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.tla.UserError;

class PredicateParserTest {
  private record Client(boolean asking, int left) {}

  private record State(
      Map<Integer, String> phase, Set<Integer> granted, Client client, List<Integer> queue) {}

  private static final State STATE =
      new State(Map.of(1, "HELD", 2, "FREE"), Set.of(1, 3), new Client(true, 2), List.of(2, 1));

  private static boolean test(String text) {
    return PredicateParser.parse(
            text,
            Set.of("phase", "granted", "client", "queue"),
            Map.of("Small", state -> ((State) state).granted().size() < 2))
        .test(new StateView(STATE));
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
        "Small fails and not Small holds",
        "queue[1] = 1 and queue[7] = 1 or TRUE",
      })
  void isTrue(String text) {
    assertTrue(test(text));
  }

  private static String refusal(String text) {
    return String.valueOf(assertThrows(UserError.class, () -> test(text)).getMessage());
  }

  @Test
  void anInvalidPredicateIsRejectedWithAnExplanation() {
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
    assertEquals(
        "no key, index or field 3 in <<\"HELD\", \"FREE\">>", refusal("phase[3] = \"HELD\""));
    assertEquals("2 is not a boolean: compare it with a value", refusal("client.left"));
  }

  @Test
  void aStateWithoutVariablesIsReportedAsSuch() {
    var error =
        assertThrows(UserError.class, () -> PredicateParser.parse("x = 1", Set.of(), Map.of()));
    assertEquals(
        "no variable x: the state is not a record, so a predicate can only be PROPERTY holds or PROPERTY fails",
        error.getMessage());
  }
}
