package tern.tla.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.value.Value;

/// Tests the sets that TLC prints as expressions, without listing their elements.
final class UnexpandedSetTest {
  private static Value read(String set) {
    var text = "State 1: <Initial predicate>\n/\\ s = %s\n/\\ x = 0\n\n".formatted(set);
    var trace = TraceReader.parse("t", text, new TraceSpec(Map.of(), it -> true));
    return ValuePath.of(trace).initial();
  }

  @Test
  void aPowerSetIsExpanded() {
    var expected = ValueReader.parse("[s |-> {{}, {1}, {2}, {1, 2}}, x |-> 0]");
    assertEquals(expected, read("SUBSET {1, 2}"));
    assertEquals(expected, read("SUBSET (1..2)"));
    assertEquals(expected, read("SUBSET 1..2"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{1} -> {2}]",
        "[a: {1}]",
        "({1} \\X {2})",
        "{1} \\X {2}",
        "{1}\n  \\cup {2}",
        "Seq({1})",
        "UNION({{1}})",
        "SUBSET Nat",
        "SUBSET (1..20)",
        "SUBSET (1..64)",
      })
  void aSetExpressionOtherThanAPowerSetIsRefused(String set) {
    var message =
        String.valueOf(assertThrows(TraceFormatException.class, () -> read(set)).getMessage());
    assertTrue(message.matches("t:[23]: in the value of s: .*"), message);
  }
}
