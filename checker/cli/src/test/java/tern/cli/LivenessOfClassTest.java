package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.StateMachine;

/// Tests `tern liveness` and `tern find` on a user's class.
final class LivenessOfClassTest {
  public static final class Remembering
      implements StateMachine<Integer, String>, Promises<Integer> {
    int highest;

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer now) {
      highest = Math.max(highest, now);
      return now < 1000 ? List.of(new Step<>("Up", now + 1)) : List.of();
    }

    @Override
    public List<Property<Integer>> properties() {
      return List.of(
          Property.eventually("Top", now -> now == 1000),
          Property.always("Small", now -> now <= 1000));
    }
  }

  @Test
  void aChangedFieldIsRefused() {
    var name = Remembering.class.getName();
    for (var outcome :
        List.of(MainTest.tern("liveness", name), MainTest.tern("find", name, "Small fails"))) {
      assertEquals(2, outcome.status(), outcome.toString());
      assertTrue(outcome.err().contains("has changed a field"), outcome.toString());
    }
  }
}
