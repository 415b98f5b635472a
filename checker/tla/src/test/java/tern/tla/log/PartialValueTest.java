package tern.tla.log;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;

/// Uses values so large that comparing each part with each would not end within a test's limit.
final class PartialValueTest {
  private static final List<Value> NUMBERS =
      IntStream.range(0, 60_000).mapToObj(Value::of).map(Value.class::cast).toList();

  private static List<Value> messages(Value receivers) {
    return NUMBERS.stream()
        .<Value>map(id -> Value.record(Map.of("id", id, "to", receivers)))
        .toList();
  }

  @Test
  @Tag("exhaustive")
  void aLargeSetOfRecordsWithSetsIsMatchedWithItsJson() {
    var actual = Value.set(messages(Value.set(Value.of(1))));
    assertTrue(PartialValue.isJsonOf(Value.tuple(messages(Value.tuple(Value.of(1)))), actual));
    assertFalse(PartialValue.isJsonOf(Value.tuple(messages(Value.tuple(Value.of(-1)))), actual));
  }

  @Test
  void aLargeFunctionOnIntegersIsMatchedWithItsJson() {
    var actual = NUMBERS.stream().collect(toMap(Function.identity(), Function.identity()));
    var recorded = NUMBERS.stream().collect(toMap(Object::toString, Function.identity()));
    assertTrue(PartialValue.isJsonOf(Value.record(recorded), Value.function(actual)));
  }
}
