package tern.engine.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.engine.system.Subject;
import tern.harness.Fuzz;
import tern.harness.StateMachine;

final class TriageTest {
  private record Point(int x, int y) {}

  private record Grid() implements StateMachine<Point, String> {
    @Override
    public Point initial() {
      return new Point(0, 0);
    }

    @Override
    public List<Step<Point, String>> steps(Point at) {
      return List.of(
          new Step<>("Right", new Point(at.x + 1, at.y)),
          new Step<>("Up", new Point(at.x, at.y + 1)));
    }
  }

  private static ShrunkViolation shrink(Subject subject, long maxWork) {
    var raw = new RawViolation("Near", Collections.nCopies(60, "Right"), 1, null);
    var triage = new Triage(subject, Causes.NONE, Shrinker.DEFAULT_STATES).within(maxWork);
    return triage.add(raw).orElseThrow();
  }

  @Test
  void theLimitOnWorkBoundsTheStatesThatShrinkingVisits() {
    var visited = new HashSet<Point>();
    var fuzz = Fuzz.of(new Grid()).always("Near", at -> at.x < 60);
    var subject = fuzz.always("Noted", at -> visited.add(at) || visited.contains(at)).subject();
    var limited = shrink(subject, 300);
    assertFalse(limited.shortest());
    assertTrue(visited.size() < 500, "visited: " + visited.size());
    assertTrue(shrink(subject, WorkLimit.NONE).shortest());
    assertTrue(visited.size() > 1_500, "visited: " + visited.size());
    assertEquals(limited, shrink(subject, 300), "the subject's cache makes no difference");
  }
}
