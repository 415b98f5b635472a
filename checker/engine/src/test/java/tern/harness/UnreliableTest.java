package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tern.engine.report.Pipe;

class UnreliableTest {
  /// Returns every sequence that the receiver can have recorded in a terminal state.
  private static Set<String> ends(int times, Fault... faults) {
    var graph = Check.of(Unreliable.of(new Pipe(1), times, faults)).run().graph();
    var ends = new TreeSet<String>();
    for (int state = 0; state < graph.size(); state++) {
      var successors = new ArrayList<Integer>();
      graph.forEachStep(state, (event, next) -> successors.add(next));
      if (successors.isEmpty()) {
        ends.add(graph.state(state));
      }
    }
    return ends;
  }

  @Test
  void eachFaultBreaksExactlyOneChannelGuarantee() {
    assertEquals(Set.of("123"), ends(0, Fault.values()));
    assertEquals(Set.of("123", "23", "13", "12"), ends(1, Fault.LOSS));
    assertEquals(Set.of("123", "1123", "1223", "1233"), ends(1, Fault.DUPLICATION));
    assertEquals(Set.of("123", "213", "231", "132"), ends(1, Fault.REORDER));
    assertEquals(Set.of("123", "23", "13", "12", "3", "1", ""), ends(1, Fault.RESET));
  }

  @Test
  void theFuzzersTraceIsAsShortAsTheExplorers() {
    var inOrder = Property.<String>always("InOrder", "123"::startsWith);
    for (var fault : Fault.values()) {
      var system = Unreliable.of(new Pipe(2), 1, fault);
      var found =
          Fuzz.of(system)
              .check(inOrder)
              .seed(1)
              .untilFirst()
              .run()
              .violations()
              .firstEntry()
              .getValue();
      assertEquals(
          Check.of(system, inOrder).run().violations().getFirst().path().length(),
          found.steps().size());
      assertTrue(found.toString().contains(fault.action() + "(0, 1)"), found.toString());
    }
  }
}
