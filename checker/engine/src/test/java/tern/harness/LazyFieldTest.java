package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;

/// Tests that an immutable value may compute a field when `hashCode` first needs it.
final class LazyFieldTest {
  private static final class Group {
    private final int size;
    private @Nullable List<Integer> members;

    Group(int size) {
      this.size = size;
    }

    private List<Integer> members() {
      if (members == null) {
        members = IntStream.range(0, size).boxed().toList();
      }
      return members;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Group it && it.members().equals(members());
    }

    @Override
    public int hashCode() {
      return members().hashCode();
    }

    @Override
    public String toString() {
      return size + " members";
    }
  }

  private record Growing() implements StateMachine<Group, String> {
    @Override
    public Group initial() {
      return new Group(0);
    }

    @Override
    public List<Step<Group, String>> steps(Group group) {
      return group.size == 3 ? List.of() : List.of(new Step<>("Join", new Group(group.size + 1)));
    }
  }

  @Test
  void suchAStateIsAccepted() {
    var result = Check.of(new Growing()).always("Small", it -> it.size <= 3).requireHolds();
    assertEquals(4, result.graph().size());
    assertTrue(
        Fuzz.of(new Growing()).always("Small", it -> it.size <= 3).events(100).run().holds());
  }

  @Test
  void suchAMessageHasNotChangedInFlight() {
    var fuzz =
        Fuzz.simulate(sim -> {
          var node = sim.node("a");
          SimulatedNetwork<Group> network = sim.orderedNetwork();
          network.listen(node, (from, group) -> {});
          network.send(node, node, new Group(2));
          return sim;
        });
    assertEquals(List.of(), fuzz.always("True", _ -> true).events(100).run().warnings());
  }
}
