package tern.ceph.explain.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;

/// Checks how a chain follows made-up waits.
final class ChainTest {
  private static final Rank R0 = new Rank(0);
  private static final Activity ACTIVITY =
      new Activity(Activity.Kind.STOP, R0, 1, Dir.NONE, Rank.NONE, 0, "");

  private final Map<String, Blocker> blockers = new HashMap<>();

  private Wait named(String what) {
    return new Wait(
        ACTIVITY, what, () -> Optional.ofNullable(blockers.get(what)), what + " is lost");
  }

  private void behind(String what, String other) {
    blockers.put(what, new Blocker.Behind(named(other)));
  }

  @Test
  void aChainEndsAtAPendingStep() {
    var pending = new Blocker.Pending("b is in flight", new Event.JournalSafe(R0));
    behind("a", "b");
    blockers.put("b", pending);
    var chain = Chain.of(named("a"));
    assertEquals(Optional.of(pending), chain.pending());
    assertEquals(List.of("r0's stop waits for b", "b is in flight"), chain.explanation());
  }

  @Test
  void onlyTheExplanationGivesTheReasonOfTheLastWait() {
    behind("a", "b");
    var chain = Chain.of(named("a"));
    assertEquals(List.of("r0's stop waits for b"), chain.lines());
    assertEquals(List.of("r0's stop waits for b", "b is lost"), chain.explanation());
  }

  @Test
  void aCycleContainsOnlyTheWaitsThatDependOnEachOther() {
    behind("a", "b");
    behind("b", "c");
    behind("c", "b");
    var chain = Chain.of(named("a"));
    assertEquals(List.of("a", "b", "c"), chain.waits().stream().map(Wait::what).toList());
    assertEquals(List.of("b", "c"), chain.cycle().stream().map(Wait::what).toList());
    assertEquals(chain.lines(), chain.explanation());
  }
}
