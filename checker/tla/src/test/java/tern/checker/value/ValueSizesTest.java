package tern.checker.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ValueSizesTest {
  private static final List<Value> MESSAGES =
      IntStream.range(1, 50).mapToObj(ValueSizesTest::message).toList();

  private static Value message(int number) {
    return Value.tuple(Value.of(number), Value.tuple(Value.of("payload")));
  }

  @Test
  void anElementThatHasOnlyMovedIsShared() {
    var more = new ArrayList<>(MESSAGES);
    var first = message(0);
    more.add(first);
    var numbers = Value.set(IntStream.range(0, more.size()).mapToObj(Value::of).toList());

    long size = ValueSizes.unshared(Value.set(more), Value.set(MESSAGES));

    assertEquals(ValueSizes.unshared(numbers, null) + ValueSizes.unshared(first, null), size);
    assertTrue(ValueSizes.unshared(Value.set(MESSAGES), Value.set(more)) < size);
  }

  @Test
  void anEqualCopyIsNotShared() {
    assertEquals(
        ValueSizes.unshared(message(1), null), ValueSizes.unshared(message(1), message(1)));
  }
}
