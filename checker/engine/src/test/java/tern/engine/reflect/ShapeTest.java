package tern.engine.reflect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ShapeTest {
  private record Id(int number) {}

  private record Server(boolean leads, int term, Id vote, Set<Integer> log) {}

  private static final Server FIRST = new Server(false, 1, new Id(1), Set.of(1, 2));

  private static Shape shape(Server server) {
    return Shape.of(server, /* like= */ null);
  }

  /// Returns whether the exact, the fine and the coarse hash equal those of [#FIRST].
  private static List<Boolean> matches(Shape other) {
    var first = shape(FIRST);
    return List.of(
        first.exact() == other.exact(),
        first.fine() == other.fine(),
        first.coarse() == other.coarse());
  }

  @Test
  void theFineHashIgnoresCountersAndTheCoarseOneAlsoIds() {
    var log = FIRST.log();
    assertEquals(List.of(false, true, true), matches(shape(new Server(false, 2, new Id(1), log))));
    assertEquals(List.of(false, false, true), matches(shape(new Server(false, 1, new Id(2), log))));
    assertEquals(List.of(false, false, false), matches(shape(new Server(true, 1, new Id(1), log))));
  }

  @Test
  void noHashDependsOnTheOrderOfASetOrOnTheEarlierShape() {
    var equal = new Server(false, 1, FIRST.vote(), new TreeSet<>(FIRST.log()).descendingSet());
    var earlier = shape(new Server(true, 7, FIRST.vote(), Set.of(2, 3, 4)));
    assertEquals(List.of(true, true, true), matches(Shape.of(equal, earlier)));
  }

  @Test
  void aChangeIsKnownByItsFieldsRatherThanByTheirNumbers() {
    var first = shape(FIRST);
    long ofTerm = first.changeTo(shape(new Server(false, 2, new Id(1), FIRST.log())));
    assertEquals(ofTerm, first.changeTo(shape(new Server(false, 9, new Id(1), FIRST.log()))));
    assertNotEquals(ofTerm, first.changeTo(shape(new Server(false, 1, new Id(2), FIRST.log()))));
  }
}
