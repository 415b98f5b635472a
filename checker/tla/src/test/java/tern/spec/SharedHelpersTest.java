package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.tlc.ActionCall;
import tern.tla.trace.Fields;

/// Tests drivers on a queue whose actions share their helpers.
@SuppressWarnings("unused") // the drivers' methods are found by reflection
final class SharedHelpersTest {
  private static final String QUEUE =
      """
      VARIABLE items
      Init == items = <<>>
      Refuse(r, how) == r = how /\\ UNCHANGED items
      TakeHead(r) == r = Head(items) /\\ items' = Tail(items)
      Add(x) == Len(items) < 2 /\\ items' = Append(items, x)
      Offer(x) == Add(x)
      Poll(r) == IF items = <<>> THEN Refuse(r, "none") ELSE TakeHead(r)
      Remove(r) == IF items = <<>> THEN Refuse(r, "NoSuchElementException") ELSE TakeHead(r)
      Next == \\/ \\E x \\in {"a", "b"} : Add(x) \\/ Offer(x)
              \\/ \\E r \\in {"a", "b", "none", "NoSuchElementException"} : Poll(r) \\/ Remove(r)
              \\/ UNCHANGED items
      """;

  @SuppressWarnings("NullAway.Init") // set before the first test
  private static Spec spec;

  @SuppressWarnings("NullAway.Init") // keeps one TLC running for all tests
  private static TraceSeries series;

  record Seen(List<String> items) {}

  static class Items {
    final ArrayDeque<String> items = new ArrayDeque<>();

    void add(String x) {
      items.add(x);
    }

    Seen observe() {
      return new Seen(List.copyOf(items));
    }
  }

  static class Queue extends Items {
    void offer(String x) {
      items.add(x);
    }

    String poll() {
      return items.isEmpty() ? "none" : items.poll();
    }

    String remove() {
      return items.removeFirst();
    }
  }

  static class WrongEnd extends Queue {
    @Override
    String remove() {
      return items.removeLast();
    }
  }

  static class ByHelpers extends Items {
    String takeHead() {
      return items.removeFirst();
    }

    void refuse(String result, String how) {}
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    spec = SmallSpecs.of(directory, QUEUE);
    series = spec.series();
  }

  @AfterAll
  static void stop() {
    series.close();
  }

  private static String failure(Supplier<?> drivers) {
    return String.valueOf(
        assertThrows(AssertionError.class, () -> spec.cover(drivers, 1)).getMessage());
  }

  @Test
  void eachActionHasItsOwnEdgesAndStutteringNeedsNoMethod() {
    // Three states allow four additions, and all seven allow two removals.
    assertEquals(3 * 4 + 7 * 2, spec.cover(Queue::new, 1).requireComplete().edges());
  }

  @Test
  void aFaultInEitherOfTwoActionsWithOneHelperIsFound() {
    class BrokenAlias extends Queue {
      @Override
      void offer(String x) {}
    }
    assertTrue(failure(BrokenAlias::new).contains("1  Offer("));
    assertTrue(
        failure(WrongEnd::new).contains(", Remove\").replayOn(new SharedHelpersTest.WrongEnd());"));
  }

  @Test
  void aReplayLineMayNameTheActionOrItsHelper() {
    var line = "Add(\"a\"), Offer(\"b\"), Remove";
    assertEquals(line + "(\"a\")", spec.behaviour(line).toString());
    assertThrows(AssertionError.class, () -> spec.behaviour(line).replayOn(new WrongEnd()));
    spec.behaviour("Add(\"a\"), Next, TakeHead, Refuse").replayOn(new Queue());
  }

  @Test
  void methodsThatAreNamedAfterHelpersStillRunButDoNotCoverEachAction() {
    var coverage = spec.cover(ByHelpers::new, 1);
    assertTrue(
        coverage
            .toString()
            .contains("\nWarning: ByHelpers performs Poll and Remove in the same way"),
        coverage::toString);
    assertThrows(AssertionError.class, coverage::requireComplete);
  }

  @Test
  @Tag("exhaustive")
  void aBehaviourThatWasDrawnWithoutHelpersRunsOnADriverThatNeedsThem(@TempDir Path directory)
      throws IOException {
    try (var fresh = SmallSpecs.of(directory, QUEUE).series()) {
      var behaviour = fresh.draw(1, 100);
      assertTrue(behaviour.toString().contains("Poll"));
      behaviour.replayOn(new ByHelpers());
      assertEquals(100, fresh.coverage().steps());
    }
  }

  @Test
  void performReceivesTheActionsAndNotTheirHelpers() {
    class Current extends Items {
      void perform(ActionCall call) {
        switch (call.name()) {
          case "Offer" -> items.add(Fields.text(call.parameters().getFirst()));
          case "Poll", "Remove" -> items.poll();
          default -> throw new IllegalArgumentException(call.name());
        }
      }
    }
    assertTrue(spec.cover(Current::new, 1).isComplete());
  }
}
