package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.testing.TestSeed;

/// A protocol that keeps a value outside its states does not pass.
@Tag("seeded")
class HiddenStateTest {
  private static class Counter implements StateMachine<Integer, String> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer state) {
      return state < 50 ? List.of(new Step<>("Add", state + 1)) : List.of();
    }
  }

  private static void assertRefuses(String expected, Executable search) {
    var message = String.valueOf(assertThrows(InvalidProtocolException.class, search).getMessage());
    assertTrue(message.startsWith(expected), message);
  }

  private static final class Remembering extends Counter {
    private int highest;

    @Override
    public List<Step<Integer, String>> steps(Integer state) {
      highest = Math.max(highest, state);
      return super.steps(state);
    }
  }

  @Test
  void aMachineThatChangesItsOwnFieldIsRefused() {
    var expected = "Remembering has changed a field";
    assertRefuses(expected, () -> Check.of(new Remembering()).run());
    assertRefuses(
        expected, () -> Fuzz.of(new Remembering()).seed(TestSeed.VALUE).events(100).run());
    assertRefuses(expected, () -> Stage.of(new Remembering()).explore("all", event -> true));
    assertTrue(Check.of(new Counter()).always("Any", it -> true).run().holds());
  }

  @Test
  void aChangedFieldLosesNoViolation() {
    var result = Check.of(new Remembering()).always("Small", it -> it < 30).threads(1).run();
    assertEquals("Small", result.violations().getFirst().property());
    assertTrue(result.warnings().getFirst().startsWith("Remembering has changed a field"));
  }

  @Test
  void aHandlerThatChangesACapturedSetIsRefused() {
    ActorSystem<String> protocol =
        system -> {
          var seen = new HashSet<String>();
          system.add(
              "server",
              new Actor<String, String>() {
                @Override
                public String start(Context<String> me) {
                  me.send(me.self(), "ping");
                  return "";
                }

                @Override
                public String receive(
                    String state, Address from, String message, Context<String> me) {
                  seen.add(message);
                  assertFalse(seen.isEmpty());
                  return state;
                }
              });
        };
    assertRefuses(
        "the actor server has changed a field or a captured variable",
        () -> Check.of(protocol).threads(1).run());
  }

  @Test
  void anInitialStateThatIsLeftOutIsRefused() {
    var protocol =
        new Counter() {
          @Override
          public List<Integer> initialStates() {
            return List.of(1, 2);
          }
        };
    assertRefuses("initial() would be ignored", () -> Check.of(protocol));
  }

  private record Idle() implements Actor<String, String> {
    @Override
    public String start(Context<String> me) {
      return "";
    }

    @Override
    public String receive(String state, Address from, String message, Context<String> me) {
      return state;
    }
  }

  @Test
  void anUnreliableSystemIsDefinedAnewForEachCheck() {
    var size = new AtomicInteger(1);
    ActorSystem<String> protocol =
        system -> {
          int now = size.get();
          system.add("server", now, new Idle());
          system.always("Alone", it -> now == 1);
        };
    assertTrue(Check.of(Unreliable.of(protocol, 1, Fault.LOSS)).run().holds());
    size.set(2);
    assertFalse(Check.of(Unreliable.of(protocol, 1, Fault.LOSS)).run().holds());
  }
}
