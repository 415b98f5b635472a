package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.testing.TestSeed;

/// A protocol that keeps a value outside its states does not pass in silence.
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

  private static <S> void assertWarns(String expected, NodeSystem<S, ?, ?, ?> protocol) {
    var warnings = Check.of(protocol).always("Any", it -> true).threads(1).run().warnings();
    assertTrue(warnings.stream().anyMatch(it -> it.startsWith(expected)), warnings::toString);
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
  void aMachineThatChangesItsOwnFieldGetsAWarning() {
    assertWarns("Remembering has changed a field", new Remembering());
    var liveness = Check.of(new Remembering()).only(it -> it.kind().isLiveness());
    assertEquals(1, liveness.run().warnings().size());
    var fuzzed =
        Fuzz.of(new Remembering()).seed(TestSeed.VALUE).events(100).threads(1).run().warnings();
    assertTrue(fuzzed.toString().contains("Remembering has changed a field"), fuzzed::toString);
    assertEquals(List.of(), Check.of(new Counter()).always("Any", it -> true).run().warnings());
  }

  @Test
  void aHandlerThatChangesACapturedSetGetsAWarning() {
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
    assertWarns("the actor server has changed a field or a captured variable", protocol);
  }

  @Test
  void anInitialStateThatIsLeftOutGetsAWarning() {
    assertWarns(
        "initial() is ignored",
        new Counter() {
          @Override
          public List<Integer> initialStates() {
            return List.of(1, 2);
          }
        });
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
