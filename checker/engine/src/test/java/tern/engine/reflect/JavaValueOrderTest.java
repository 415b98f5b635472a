package tern.engine.reflect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.time.DayOfWeek;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JavaValueOrderTest {
  private record Vote(@Nullable Object value) {
    @Override
    public String toString() {
      return "a text that omits the value";
    }
  }

  @Test
  void valuesAreSortedByTypeAndThenPartByPart() {
    var ascending =
        List.of(
            List.of(),
            List.of(1, 3),
            List.of(2),
            Map.of(1, "b", 2, "a"),
            Map.of(1, "c"),
            2,
            10,
            2L,
            "2",
            BigInteger.ONE,
            BigInteger.TWO,
            DayOfWeek.MONDAY,
            DayOfWeek.FRIDAY,
            Optional.empty(),
            Optional.of(1),
            new Vote(null),
            new Vote(1),
            new Vote(new LinkedHashSet<>(List.of(9, 1))),
            new Vote(new LinkedHashSet<>(List.of(2, 3))),
            Set.of());
    for (int a = 0; a < ascending.size(); a++) {
      for (int b = 0; b < ascending.size(); b++) {
        int order = JavaValueOrder.compare(ascending.get(a), ascending.get(b));
        assertEquals(Integer.compare(a, b), Integer.signum(order), a + " and " + b);
      }
    }
  }
}
