package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests what the manual says about [Fuzz#replay]: its message after a fix, and how steps are
/// spelled.
class ReplayAfterFixTest {
  /// A server that forgets the id of a request, unless it is fixed, and so applies a copy again.
  private static final class Forgetful {
    private final Set<Integer> seen = new HashSet<>();
    private int applied;

    Forgetful(Simulator sim, boolean fixed) {
      var client = sim.node("client");
      var server = sim.node("server");
      var network = sim.<Integer>orderedNetwork();
      client.step("Send", () -> network.send(client, server, 1)).costs(sim.budget("sends", 2));
      network.listen(
          server,
          (from, id) -> {
            if (seen.add(id)) {
              applied++;
              if (!fixed) {
                server.schedule("forget", Duration.ofMillis(4_300), () -> seen.remove(id));
              }
            }
          });
    }

    static Fuzz<Forgetful, SimulatedStep> fuzz(boolean fixed) {
      return Fuzz.simulate(sim -> new Forgetful(sim, fixed)).always("Once", it -> it.applied <= 1);
    }
  }

  record Slip(int number) {}

  /// A voter that sends a slip to one of two boxes. The second box must get none.
  record Ballot() implements Actor<Integer, Slip>, ActorSystem<Slip> {
    @Override
    public void define(Actors<Slip> system) {
      system.add("voter", this);
      var boxes = system.add("box", 2, this);
      system.always(
          "SecondIsEmpty",
          world ->
              world.states(boxes).entrySet().stream()
                  .allMatch(it -> it.getKey().index() == 1 || it.getValue() == 0));
    }

    @Override
    public Integer start(Context<Slip> me) {
      return 0;
    }

    @Override
    public void steps(Integer sent, Steps<Integer, Slip> steps) {
      if (sent == 0 && steps.self().node() == 0) {
        steps.add(
            "Cast",
            me -> {
              me.send(me.choose(me.group("box")), new Slip(1));
              return 1;
            });
      }
    }

    @Override
    public Integer receive(Integer count, Address from, Slip slip, Context<Slip> me) {
      return count + 1;
    }
  }

  @Test
  void aStepThatAFixHasRemovedIsCalledNormal() {
    var found = Forgetful.fuzz(false).seed(1).untilFirst().run().violations().firstEntry();
    var steps = found.getValue().steps();
    var failure =
        assertThrows(IllegalArgumentException.class, () -> Forgetful.fuzz(true).replay(steps));
    var message = failure.toString();
    assertEquals(IllegalArgumentException.class, failure.getClass());
    assertTrue(message.contains(": Timeout(server, forget) is not enabled; enabled: ["), message);
    assertTrue(message.contains("That is normal after a fix"), message);
  }

  @Test
  void anExceptionOfTheCodeIsNotCalledNormal() {
    var fuzz =
        Fuzz.<Forgetful>simulate(sim -> {
          throw new IllegalArgumentException("no such port");
        });
    var failure = assertThrows(RuntimeException.class, () -> fuzz.replay("Send").requireHolds());
    assertFalse(failure.toString().contains("normal"), failure::toString);
    assertTrue(failure.toString().contains("has a violation: "), failure::toString);
  }

  @Test
  void aStepIsSpelledWithoutTheNamesOfComponentsAndWithItsOutcome() {
    var fuzz = Fuzz.of(new Ballot());
    assertEquals(
        List.of("SecondIsEmpty"),
        fuzz.replay("voter: Cast #2", "box2 receives Slip(1) from voter").violated());
    var message =
        assertThrows(IllegalArgumentException.class, () -> fuzz.replay("voter: Cast~1")).toString();
    assertTrue(message.contains("[voter: Cast [outcome 1], voter: Cast [outcome 2]]"), message);
    assertTrue(message.endsWith("spell the step as in this list"), message);
  }
}
