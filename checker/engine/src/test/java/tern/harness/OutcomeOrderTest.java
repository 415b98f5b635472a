package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;

/// The outcomes of an event are sorted only by the fields that `equals` reads.
class OutcomeOrderTest {
  private static final class Count {
    private String cachedText = "";
    private final int value;

    Count(int value) {
      this.value = value;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Count count && value == count.value;
    }

    @Override
    public int hashCode() {
      return value;
    }

    @Override
    public String toString() {
      cachedText = cachedText.isEmpty() ? "count " + value : cachedText;
      return cachedText;
    }
  }

  private record Peer(int id, List<Peer> neighbours) {
    static Peer inCycle(int id) {
      var peer = new Peer(id, new ArrayList<>());
      peer.neighbours.add(peer);
      return peer;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Peer peer && id == peer.id;
    }

    @Override
    public int hashCode() {
      return id;
    }

    @Override
    public String toString() {
      return "peer " + id;
    }
  }

  /// Returns the first outcome of an event that leads to one of two values.
  private static Object first(Object one, Object other) {
    var machine =
        new Machine<Object>(
            "start",
            now ->
                now.equals("start")
                    ? List.of(new Step<>("Pick", one), new Step<>("Pick", other))
                    : List.of());
    return Fuzz.of(machine).replay("Pick [outcome 1]").states().getLast();
  }

  @Test
  void aFilledCacheDoesNotChangeTheOutcomeThatAStepNameSelects() {
    var one = new Count(1);
    var two = new Count(2);
    two.cachedText = "a text that sorts first";
    assertEquals("count 1", one.toString());
    assertEquals(one, first(one, two));
  }

  @Test
  void outcomesMayBeRecordsThatFormACycle() {
    assertEquals(Peer.inCycle(1), first(Peer.inCycle(2), Peer.inCycle(1)));
  }
}
