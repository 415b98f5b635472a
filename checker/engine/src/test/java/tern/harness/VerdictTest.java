package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.run.JqwikSummary;
import tern.engine.text.Doubt;

/// Tests that a check passes only if it has decided all that was asked.
final class VerdictTest {
  private record Client() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.send(me.address("server"), "Ask");
      return false;
    }

    @Override
    public Boolean receive(Boolean isServed, Address from, String message, Context<String> me) {
      return true;
    }
  }

  /// Answers as many clients as it has seats.
  private record Server(int seats) implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      return seats;
    }

    @Override
    public Integer receive(Integer free, Address from, String message, Context<String> me) {
      if (free == 0) {
        return me.ignore();
      }
      me.send(from, "Grant");
      return free - 1;
    }
  }

  private static ActorSystem<String> desk(int seats, boolean withInvariant) {
    return system -> {
      system.add("server", new Server(seats));
      var clients = system.addSymmetric("client", 2, new Client());
      if (withInvariant) {
        system.always("Seated", world -> world.count(clients, true) <= seats);
      }
      system.eventually("AllServed", world -> world.count(clients, true) == 2);
    };
  }

  private static Machine<Integer> countingTo(int last) {
    return new Machine<>(0, n -> n < last ? Machine.go(n + 1) : List.of());
  }

  private static void assertNotDecided(String name, Executable test) {
    var message = String.valueOf(assertThrows(AssertionError.class, test).getMessage());
    var headline = message.lines().findFirst().orElseThrow();
    assertTrue(headline.startsWith("Not decided: "), message);
    assertTrue(headline.endsWith(".skip(\"" + name + "\")"), message);
  }

  /// Runs 50 tries of a jqwik property that reads every schedule.
  private static void sample(Fuzz<?, ?> fuzz) {
    var sampler = fuzz.sampler();
    var run = new JqwikSummary();
    for (int seed = 0; seed < 50; seed++) {
      run.draw(sampler, seed, 20).requireHolds();
    }
    run.requirePass();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReductionDoesNotNarrowTheQuestion(boolean bySymmetry) {
    var check = Check.of(desk(1, /* withInvariant= */ true));
    assertEquals(Verdict.VIOLATED, check.run().verdict());
    var reduced = bySymmetry ? check.symmetry() : check.dropStaleMessages();
    assertEquals(Verdict.NOT_DECIDED, reduced.run().verdict());
    assertFalse(reduced.run().holds());
    assertNotDecided("AllServed", reduced::requireHolds);

    var result = reduced.skip("AllServed").requireHolds();
    assertEquals(List.of(), result.undecided());
    assertTrue(result.toString().contains("Skipped: AllServed."), result::toString);
  }

  @Test
  void aSkippedPropertyIsNotEvaluated() {
    Property<Integer> broken = Property.always("Broken", n -> 1 / n >= 0);
    var family =
        Property.<Integer, Integer>leadsTo("Then", List.of(1, 2), Integer::equals, (n, i) -> false);
    var check = Check.of(countingTo(3), broken).check(family).always("Small", n -> n < 9);
    assertEquals(3, check.run().violations().size());
    assertEquals(1, check.skip("Broken").skip("Then(1)").run().violations().size());
    assertTrue(check.skip("Then").run().holds());

    var fuzz = Fuzz.of(countingTo(3)).check(broken).check(family).events(100);
    assertEquals(3, fuzz.run().violations().size());
    assertTrue(fuzz.skip("Broken").skip("Then").run().holds());
  }

  @Test
  void anUnknownNameIsRefused() {
    var protocol = desk(2, /* withInvariant= */ true);
    var calls =
        List.<Executable>of(
            Check.of(protocol).skip("Served")::run,
            Fuzz.of(protocol).skip("Served")::run,
            Fuzz.of(protocol).skip("Served")::sampler);
    for (var call : calls) {
      var error = assertThrows(InvalidProtocolException.class, call);
      assertTrue(
          error.toString().contains("cannot skip Served; name a property (AllServed, Seated)"),
          error::toString);
    }
  }

  @Test
  void aCheckThatSkipsEveryPropertyIsNotDecided() {
    assertNotDecided(
        "no-property",
        Check.of(countingTo(3)).always("True", n -> true).skip("True")::requireHolds);
  }

  @Test
  void aPropertyWithTheNameOfADoubtCannotBeSkipped() {
    var check = Check.of(countingTo(3)).always("timeouts", n -> n < 2).skip("timeouts");
    var error = assertThrows(InvalidProtocolException.class, check::run);
    assertTrue(error.toString().contains("rename the property"), error::toString);
  }

  @Test
  void theAdviceSkipsNoMoreThanTheDoubtNames() {
    var fuzz = Fuzz.of(countingTo(3)).always("Quorum", n -> n < 9).events(100);
    assertNotDecided("Quorum(full)", fuzz.sometimes("Quorum(full)", n -> n == 7)::requireHolds);
  }

  @Test
  void acceptingThatWalksCannotProveLivenessKeepsItsCheck() {
    Property<Integer> done = Property.inevitably("Done", n -> n == 3);
    var fuzz = Fuzz.of(countingTo(3)).check(done).events(100);
    assertNotDecided("only-liveness", fuzz::requireHolds);
    assertTrue(fuzz.skip("only-liveness").run().holds());
    var stuck = Fuzz.of(countingTo(2)).check(done).skip("only-liveness").events(100);
    assertEquals(Verdict.VIOLATED, stuck.run().verdict());
  }

  @Test
  void aReplayThatCreatesAThreadIsNotDecided() {
    var fuzz =
        Fuzz.simulate(
                simulator -> simulator.node("a").step("Go", () -> new Thread(() -> {}).start()))
            .always("True", _ -> true);
    assertFalse(fuzz.replay("Go at a").holds());
    assertNotDecided("threads", fuzz.replay("Go at a")::requireHolds);
    assertTrue(fuzz.skip("threads").replay("Go at a").holds());
  }

  @Test
  void aSkipHidesNoViolation() {
    var check = Check.of(countingTo(3)).always("Small", n -> n < 3);
    Stream.of(Doubt.values()).forEach(it -> check.skip(it.toString()));
    assertEquals(Verdict.VIOLATED, check.run().verdict());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWalkThatEndsRefutesLiveness(boolean withInvariant) {
    var fuzz = Fuzz.of(desk(1, withInvariant)).events(500);
    var schedule = fuzz.run().violations().get("AllServed");
    assertEquals(3, Objects.requireNonNull(schedule).steps().size());
    assertEquals(List.of("AllServed"), fuzz.replay(schedule.steps()).violated());
  }

  @Test
  void declaredLivenessFailsARandomSearchOnlyIfThereIsNothingElse() {
    Fuzz.of(desk(2, /* withInvariant= */ true)).events(500).requireHolds();
    assertNotDecided(
        "only-liveness", Fuzz.of(desk(2, /* withInvariant= */ false)).events(500)::requireHolds);
    sample(Fuzz.of(desk(2, /* withInvariant= */ false)));
  }

  @Test
  void aRunDemandsEveryGoalAndSchedulesOnlyTheAddedOnes() {
    ActorSystem<String> declaring =
        system -> {
          desk(2, /* withInvariant= */ true).define(system);
          system.sometimes("Never", world -> false);
        };
    assertNotDecided("Never", Fuzz.of(declaring).events(200)::requireHolds);
    sample(Fuzz.of(declaring));
    assertNotDecided("Added", () -> sample(Fuzz.of(declaring).sometimes("Added", world -> false)));
    Fuzz.of(declaring).replay().requireHolds();
  }

  @Test
  void theTestOfDeterminismIsMadeEvenAfterTheTimeLimit() {
    var walks = new AtomicInteger();
    var fuzz =
        Fuzz.simulate(sim -> {
          int walk = walks.incrementAndGet();
          var taken = new AtomicInteger();
          sim.node("a").step("Go", taken::incrementAndGet);
          sim.outline(() -> taken.get() < 3 ? "" : "walk " + walk);
          return taken;
        });
    assertNotDecided(
        "nondeterminism",
        fuzz.always("True", it -> true).time(Duration.ofMillis(300))::requireHolds);
  }
}
