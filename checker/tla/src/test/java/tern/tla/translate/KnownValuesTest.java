package tern.tla.translate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.value.Value;
import tern.tla.trace.ValueReader;

/// Tests which objects a comparison translates only once.
final class KnownValuesTest {
  private final ByName<Object, Object> names = ByName.strictInferring();

  record Pair(int left, Object right) {}

  private Value translate(Object object, String... samples) {
    return names.value(object, () -> Stream.of(samples).map(ValueReader::parse));
  }

  @Test
  void anImmutableObjectIsTranslatedOnce() {
    var pairs = List.of(new Pair(1, "a"));
    var first = translate(pairs, "<<[left |-> 1, right |-> \"a\"]>>");
    assertSame(first, translate(pairs));
  }

  @Test
  void anObjectWithAMutablePartIsTranslatedAgain() {
    var reused = new ArrayList<>(List.of(1));
    var outer = List.of(reused);
    assertEquals("<<<<1>>>>", translate(outer).toString());
    reused.add(2);
    assertEquals("<<<<1, 2>>>>", translate(outer).toString());
  }

  @Test
  void aRecordIsTranslatedAgainUntilTheSpecHasShownItsLayout() {
    var pairs = List.of(new Pair(1, "a"));
    assertEquals("<<[left |-> 1, right |-> \"a\"]>>", translate(pairs).toString());
    assertEquals("<<<<1, \"a\">>>>", translate(pairs, "<<<<2, \"b\">>>>").toString());
  }
}
