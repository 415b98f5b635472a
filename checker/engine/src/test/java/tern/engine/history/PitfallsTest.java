package tern.engine.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.report.Pipe;
import tern.harness.Actor;
import tern.harness.ActorEvent;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Fairness;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.Machine;
import tern.harness.Property;
import tern.harness.Register;
import tern.harness.Result;
import tern.harness.Stage;
import tern.harness.StateMachine;
import tern.harness.Unreliable;
import tern.harness.Verdict;
import tern.harness.Walk;
import tern.harness.World;
import tern.testing.TestSeed;

@Tag("seeded")
class PitfallsTest {
  /// An actor that tells the actor `counter` of its vote.
  private record Voter() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.send(me.address("counter"), "Yes");
      return false;
    }

    @Override
    public Boolean receive(Boolean state, Address from, String message, Context<String> me) {
      return state;
    }
  }

  /// An actor that notes whether it has received a message.
  private record Counter() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      return false;
    }

    @Override
    public Boolean receive(Boolean state, Address from, String message, Context<String> me) {
      return true;
    }
  }

  /// An actor whose timer spends a budget, which makes it optional.
  private record Retrier() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.setTimer("retry");
      return false;
    }

    @Override
    public Boolean timeout(Boolean state, String timer, Context<String> me) {
      me.spend("retries");
      return true;
    }

    @Override
    public Boolean receive(Boolean state, Address from, String message, Context<String> me) {
      return state;
    }
  }

  record Undeclared() implements StateMachine<Integer, Object> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, Object>> steps(Integer state) {
      return Machine.go(1);
    }

    List<Fairness<?>> fairness() {
      return List.of(Fairness.none());
    }
  }

  private static Check<World<String>, ActorEvent> actors(Consumer<Actors<String>> define) {
    ActorSystem<String> system = define::accept;
    return Check.of(system);
  }

  private static Check<Integer, Object> countingUpToABound() {
    return Check.of(new Machine<>(0, n -> Machine.go(n + 1))).bound(n -> n < 3);
  }

  private static void assertWarns(String text, Result<?, ?> result) {
    int ofNoStep = result.violations().isEmpty() && result.graph().transitions() == 0 ? 1 : 0;
    assertEquals(1 + ofNoStep, result.warnings().size(), result.toString());
    assertTrue(result.toString().contains("Warning: " + text), result.toString());
  }

  private static void assertRefuses(String text, Executable call) {
    var message = String.valueOf(assertThrows(InvalidProtocolException.class, call).getMessage());
    assertTrue(message.startsWith(text), message);
  }

  /// Asserts that every kind of search finds a deadlock with idle steps.
  private static void assertStuck(int steps, ActorSystem<String> system) {
    var reason = "only faults or steps without effect are enabled";
    for (var check : List.of(Check.of(system), Check.of(system).symmetry(world -> world))) {
      var violation = check.run().violations().getFirst();
      assertEquals(steps, violation.path().length());
      assertTrue(violation.toString().contains(reason), violation::toString);
      assertTrue(Walk.along(system, violation.path()).isDeadEnd());
    }
    assertEquals(steps > 0, !new Walk<>(system).isDeadEnd());
    var fuzzed = Fuzz.of(system).seed(TestSeed.VALUE).events(100).run();
    assertEquals(Set.of("NoDeadlock"), fuzzed.violations().keySet());
  }

  private static String standardError(Runnable action) {
    var printed = new ByteArrayOutputStream();
    var before = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      action.run();
    } finally {
      System.setErr(before);
    }
    return printed.toString(UTF_8);
  }

  @Test
  void livenessWithoutAFairBehaviourInsideTheBoundIsNotDecided() {
    assertDoubts("Never cannot fail", countingUpToABound().eventually("Never", n -> false).run());
  }

  private static void assertDoubts(String text, Result<?, ?> result) {
    assertEquals(Verdict.NOT_DECIDED, result.verdict());
    assertEquals(1, result.warnings().size(), result.toString());
    assertTrue(result.toString().contains("Not decided: " + text), result.toString());
  }

  @Test
  void aPremiseThatOnlyLeadsOutOfTheBoundIsNotDecided() {
    var fork =
        new Machine<Integer>(
            0,
            n ->
                n == 0
                    ? List.of(new Step<>("Go", 1), new Step<>("Go", -1))
                    : n > 0 ? Machine.go(n + 1) : List.of());

    var result =
        Check.of(fork)
            .bound(n -> n < 3)
            .leadsTo("Up", n -> n == 1, n -> false)
            .leadsTo("Down", n -> n == 0, n -> n != 0)
            .run();

    assertDoubts("Up cannot fail", result);
  }

  /// An actor that begins a read, and may complete it when a message arrives.
  private record Client(boolean completes) implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.invoke(new Register.Read<>());
      me.send(me.self(), "Reply");
      return false;
    }

    @Override
    public Boolean receive(Boolean state, Address from, String message, Context<String> me) {
      if (completes) {
        me.complete(0);
      }
      return true;
    }
  }

  private static ActorSystem<String> reader(boolean completes) {
    return s -> {
      s.add("client", new Client(completes));
      s.linearizable("Atomic", new Register<>(0));
    };
  }

  private static Result<?, ?> read(boolean completes) {
    return Check.of(reader(completes)).bound(world -> true).run();
  }

  @Test
  void theFuzzerWarnsOfAHistoryInWhichNoOperationCompletes() {
    assertEquals(
        List.of(HistoryWatch.NO_RESULT),
        Fuzz.of(reader(false)).seed(TestSeed.VALUE).events(50).run().warnings());
    assertEquals(List.of(), Fuzz.of(reader(true)).seed(TestSeed.VALUE).events(50).run().warnings());
  }

  @Test
  void aHistoryInWhichNoOperationEverCompletesWarns() {
    assertWarns("no operation completes", read(false));
    assertEquals(List.of(), read(true).warnings());
  }

  @Test
  void aRepeatedDeliveryDoesNotPreventADeadlock() {
    assertStuck(
        1,
        s -> {
          s.add("voter", new Voter());
          s.add("counter", new Counter());
          s.persistent().noDeadlock();
        });
  }

  /// An actor that waits for a message. Meanwhile its timer only sets itself again, and its own
  /// step does nothing.
  private record Poller() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.setTimer("poll");
      return false;
    }

    @Override
    public void steps(Boolean state, Steps<Boolean, String> steps) {
      steps.add("Look", _ -> state);
    }

    @Override
    public Boolean timeout(Boolean state, String timer, Context<String> me) {
      me.setTimer("poll");
      return state;
    }

    @Override
    public Boolean receive(Boolean state, Address from, String message, Context<String> me) {
      return true;
    }
  }

  @Test
  void aTimerOrAnOwnStepWithoutEffectDoesNotPreventADeadlock() {
    assertStuck(
        0,
        s -> {
          s.add("a", new Poller());
          s.add("b", new Poller());
          s.noDeadlock();
        });
  }

  /// An actor that turns from one server to the other forever.
  private record Turner() implements Actor<Address, String> {
    @Override
    public Address start(Context<String> me) {
      return me.choose(me.group("server"));
    }

    @Override
    public void steps(Address server, Steps<Address, String> steps) {
      var servers = steps.group("server");
      steps.add("Turn", _ -> servers.get(1 - servers.indexOf(server)));
    }

    @Override
    public Address receive(Address server, Address from, String message, Context<String> me) {
      return server;
    }
  }

  @Test
  void aStepToASymmetricStatePreventsADeadlock() {
    ActorSystem<String> system =
        s -> {
          s.addSymmetric("server", 2, new Counter());
          s.add("client", new Turner());
          s.noDeadlock();
        };
    var first = new Walk<>(system).state();
    assertEquals(1, Check.of(system).symmetry().requireHolds().states());
    assertEquals(1, Check.of(system).symmetry(_ -> first).requireHolds().states());
  }

  @Test
  void aProperEndOnAPersistentNetworkIsNoDeadlock() {
    var result =
        actors(
                s -> {
                  s.add("voter", new Voter());
                  var counter = s.add("counter", new Counter());
                  s.persistent().noDeadlock(w -> w.state(counter));
                })
            .requireHolds();

    assertEquals(List.of(), result.warnings());
  }

  @Test
  void aCrashDoesNotPreventADeadlock() {
    assertStuck(
        0,
        s -> {
          var counter = s.add("counter", new Counter());
          s.crashes(1).noDeadlock(w -> !w.isUp(counter.address()) || w.state(counter));
        });
  }

  @Test
  void aSampledSymmetryWarns() {
    var check = actors(s -> s.addSymmetric("counter", 5, new Counter()));

    assertWarns(
        "the symmetry was tested on a sample", check.always("True", w -> true).symmetry().run());
  }

  @Test
  void aLivenessFailureNamesTheUnfairStepAndADeclarationThatCuresIt() {
    Consumer<Actors<String>> define =
        s -> {
          var client = s.add("client", new Retrier());
          s.budget("retries", 1).eventually("Done", w -> w.state(client));
        };

    assertWarns(
        "in the counterexample to Done, \"client: timeout retry\" is enabled but not fair; if it must happen, declare Fairness.weak(\"Timeout\").each() and Fairness.byDefault(), in fairness() of Assumes or with fair(...).",
        actors(define).run());
    assertTrue(
        actors(define).fair(Fairness.weak("Timeout").each(), Fairness.byDefault()).run().holds());
  }

  @Test
  void anUnfairWayOutOfALoopIsNamed() {
    var loop =
        new Machine<Integer>(
            0,
            n ->
                switch (n) {
                  case 0 -> Machine.go(1);
                  case 1 -> List.of(new Step<>("Go", 0), new Step<>("Leave", 2));
                  default -> List.of();
                });

    var result =
        Check.of(loop)
            .eventually("Left", n -> n == 2)
            .fair(Fairness.weak("Go"), Fairness.weak("Leave"))
            .run();

    assertWarns(
        "in the counterexample to Left, \"Leave\" is enabled but not strongly fair", result);
    assertTrue(result.toString().contains("Fairness.strong(\"Leave\").each(),"), result.toString());
  }

  @Test
  void fairnessWithoutItsInterfaceIsRefusedIfAPropertyWouldDependOnIt() {
    var check = Check.of(new Undeclared()).always("Small", n -> n < 2);
    assertTrue(check.run().holds());
    assertRefuses(
        "fairness() would be ignored; let Undeclared implement Assumes",
        check.eventually("One", n -> n == 1)::run);
    assertTrue(check.fair(Fairness.byDefault()).run().holds());
  }

  /// A node with a channel to itself, and with properties but without `Promises`.
  private record Unpromising() implements NodeSystem<Integer, Integer, String, String> {
    @Override
    public List<Integer> nodes() {
      return List.of(0);
    }

    @Override
    public List<Link> links() {
      return List.of(new Link(0, 0));
    }

    @Override
    public List<Integer> purse() {
      return List.of();
    }

    @Override
    public List<Move<Integer, String, String>> moves(int node, Integer n) {
      return n == 0 ? List.of(Move.owed("Go", 1, List.of())) : List.of();
    }

    @Override
    public List<Move<Integer, String, String>> receive(int link, Integer n, String text, int at) {
      return List.of();
    }

    @Override
    public String action(String event) {
      return event;
    }

    @Override
    public Integer state(List<Integer> nodes, List<List<String>> links, List<Integer> purse) {
      return nodes.getFirst();
    }

    List<Property<Integer>> properties() {
      return List.of(Property.always("Small", n -> n < 2));
    }
  }

  @Test
  void propertiesWithoutTheirInterfaceAreRefusedBehindAFaultyNetworkUnlessTheyArePassedOn() {
    var system = Unreliable.of(new Unpromising(), 1, Fault.LOSS);
    assertEverySearchRefuses(
        "properties() would be ignored; let Unpromising implement Promises", system);
    assertTrue(Check.of(system).check(new Unpromising().properties()).run().holds());
  }

  @Test
  void boundsWithoutTheirInterfaceAreRefusedByEverySearch() {
    record Climber(Integer initial) implements StateMachine<Integer, Object> {
      @Override
      public List<Step<Integer, Object>> steps(Integer n) {
        return Machine.go(n + 1);
      }

      @SuppressWarnings("unused") // Tern finds it by reflection
      List<Predicate<Integer>> bounds() {
        return List.of(n -> n < 5);
      }
    }
    assertEverySearchRefuses(
        "bounds() would be ignored; let Climber implement Bounded", new Climber(0));
  }

  private static <S> void assertEverySearchRefuses(String text, NodeSystem<S, ?, ?, ?> system) {
    assertRefuses(text, () -> Check.of(system).run());
    assertRefuses(text, () -> Fuzz.of(system).run());
    assertRefuses(text, () -> Fuzz.of(system).sampler());
    assertRefuses(text, () -> Stage.of(system));
  }

  @Test
  void aStageRefusesAPropertyThatItCannotCheck() {
    assertRefuses(
        "a Stage cannot check NoDeadlock", () -> Stage.of(new Undeclared(), Property.noDeadlock()));
  }

  @Test
  void aFuzzerRefusesAPropertyThatItsSchedulesWouldIgnore() {
    var fuzz = Fuzz.of(new Undeclared());
    var _ = fuzz.sampler();
    assertRefuses(
        "a property or a skip is added after Schedules.of", () -> fuzz.always("Late", n -> false));
  }

  @Test
  void anInboxThatCannotDelayTheMessagesOfTwoSendersAtOnceIsADoubt() {
    IntFunction<ActorSystem<String>> vote =
        voters ->
            s -> {
              s.add("voter", voters, new Voter());
              s.add("counter", new Counter());
              s.ordered().always("True", world -> true);
            };
    assertDoubts(
        "Unreliable delays one message",
        Check.of(Unreliable.of(vote.apply(2), 2, Fault.REORDER)).run());
    assertEquals(
        List.of(), Check.of(Unreliable.of(vote.apply(1), 2, Fault.REORDER)).run().warnings());
  }

  @Test
  void anActorSystemThatOverridesItsPropertiesMayLoseNone() {
    var system =
        new ActorSystem<String>() {
          @Override
          public void define(Actors<String> actors) {
            actors.add("counter", new Counter());
            actors.always("Never", world -> false);
          }

          @Override
          public List<Property<World<String>>> properties() {
            return List.of(Property.always("True", world -> true));
          }
        };
    assertEverySearchRefuses("Never would be ignored", system);
  }

  @Test
  void aFaultyNetworkWithoutAKindOfFaultIsRefused() {
    assertRefuses("Unreliable was given no Fault", () -> Unreliable.of(new Pipe(1), 1));
  }

  @Test
  @ResourceLock(Resources.SYSTEM_ERR)
  void schedulesWithoutAPropertyWarnOnceIfTheyAreRequiredToHold() {
    var sampler = Fuzz.of(new Pipe(1)).sampler();
    var warning = "no property to check";
    assertFalse(standardError(() -> sampler.draw(1, 5)).contains(warning));
    assertTrue(standardError(sampler.draw(2, 5)::requireHolds).contains(warning));
    assertFalse(standardError(sampler.draw(3, 5)::requireHolds).contains(warning));
  }

  @Test
  void tooManyBudgetsAreRefusedInTheUsersTerms() {
    var check =
        actors(s -> {
          s.add("counter", new Counter());
          for (int i = 0; i < 64; i++) {
            s.budget("b" + i, 1);
          }
        });

    var message =
        String.valueOf(assertThrows(InvalidProtocolException.class, check::run).getMessage());

    assertTrue(message.startsWith("the protocol has 64 budgets, but a search allows 63"), message);
  }
}
