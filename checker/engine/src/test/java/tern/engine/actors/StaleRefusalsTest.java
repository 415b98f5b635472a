package tern.engine.actors;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.system.Question;
import tern.harness.ActorGroup;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.HistoryVariable;
import tern.harness.Machine;
import tern.harness.Property;
import tern.harness.Scripted;
import tern.harness.World;

/// [Check#dropStaleMessages] refuses, or leaves undecided, whatever it could get wrong.
class StaleRefusalsTest {
  private static final Address SENDER = new Address("s", Address.ALONE, 0);
  private static final Address RECEIVER = new Address("r", Address.ALONE, 1);
  private static final String REMEDY = "; check it without dropping stale messages";

  /// Returns a system in which two messages go to an actor that ignores them.
  private static ActorSystem<String> ignored(Consumer<Actors<String>> more) {
    return system -> {
      system.add("s", Scripted.sender(List.of("a", "b")));
      system.add("r", new Scripted<>(0, (state, message, me) -> me.ignore()));
      more.accept(system);
    };
  }

  private static String refusal(Check<?, ?> check) {
    var error = assertThrows(InvalidProtocolException.class, check.dropStaleMessages()::run);
    return String.valueOf(error.getMessage());
  }

  /// Requires that a system has a violation, and returns the reduced search's refusal of it.
  private static String refusalOfViolated(Consumer<Actors<String>> more) {
    assertFalse(Check.of(ignored(more)).run().holds());
    return refusal(Check.of(ignored(more)));
  }

  @Test
  void aPropertyThatReadsTheNetworkIsRefusedByName() {
    assertEquals(
        "the property Quiet reads the network, in the initial state" + REMEDY,
        refusalOfViolated(system -> system.always("Quiet", it -> it.inFlight() == 0)));
  }

  @Test
  void aLateReadOfTheNetworkIsRefusedWhereItHappens() {
    assertEquals(
        "the property Quiet reads the network, after s: Send" + REMEDY,
        refusalOfViolated(system ->
            system.always(
                "Quiet", it -> !it.states(Boolean.class).getFirst() || it.inFlight() == 0)));
  }

  @Test
  void aPropertyThatCatchesEveryExceptionIsRefused() {
    var refusal =
        refusalOfViolated(system ->
            system.always(
                "Quiet",
                it -> {
                  try {
                    return it.inFlight() == 0;
                  } catch (RuntimeException e) {
                    return true;
                  }
                }));
    assertTrue(refusal.startsWith("the property Quiet reads the network"), refusal);
  }

  @Test
  void aGoalAndBothStatesOfAStepAreWatched() {
    List<Property<World<String>>> properties =
        List.of(
            Property.sometimes("P", it -> it.inFlight() == 1),
            Property.everyStep("P", (before, after) -> before.inFlight() != 1),
            Property.everyStep("P", (before, after) -> after.inFlight() != 1));
    for (var property : properties) {
      var refusal = refusal(Check.of(ignored(system -> system.check(property))));
      assertTrue(refusal.startsWith("the property P reads the network"), refusal);
    }
  }

  @Test
  void theBudgetsOfTheNetworkAreRefused() {
    for (var budget : List.of("losses", "duplicates")) {
      assertEquals(
          "the property Unspent reads the budget " + budget + ", in the initial state" + REMEDY,
          refusalOfViolated(system ->
              system.loses(1).duplicates(1).always("Unspent", it -> it.left(budget) > 0)));
    }
  }

  @Test
  void aBoundThatReadsTheNetworkIsRefused() {
    var expected = "a bound reads the network, in the initial state" + REMEDY;
    assertEquals(
        expected, refusal(Check.of(ignored(system -> system.bound(it -> it.inFlight() < 2)))));
    assertEquals(expected, refusal(Check.of(ignored(system -> {})).bound(it -> it.inFlight() < 2)));
  }

  @Test
  void aSingleActorsPropertyIsWatchedToo() {
    ActorSystem<String> alone =
        system -> {
          system.add("r", Scripted.sender(List.of("a")));
          system.always("Quiet", it -> it.inFlight() == 0);
        };
    assertTrue(refusal(Check.of(alone)).startsWith("the property Quiet reads the network"));
  }

  /// A call of a method of [World], given a group and a history variable.
  private interface Read {
    Object from(World<String> world, ActorGroup<Integer> group, HistoryVariable<Integer> variable);
  }

  private static Read read(Function<World<String>, Object> call) {
    return (world, group, variable) -> call.apply(world);
  }

  private static final Map<String, Read> READS_OF_THE_NETWORK =
      Map.of(
          "messages()", read(World::messages),
          "messages(Address,Address)", read(it -> it.messages(SENDER, RECEIVER)),
          "inFlight()", read(World::inFlight),
          "network()", read(World::network),
          "variables()", read(World::variables),
          "equals(Object)",
              read(it -> it.equals(ActorWorld.of(it).with(List.of(List.of()), List.of()))),
          "hashCode()", read(World::hashCode),
          "toString()", read(World::toString));

  private static final Map<String, Read> OTHER_READS =
      Map.ofEntries(
          Map.entry("state(ActorGroup)", (it, group, variable) -> it.state(group)),
          Map.entry(
              "state(ActorGroup,Address)",
              (it, group, variable) -> it.state(group, group.address())),
          Map.entry("states(ActorGroup)", (it, group, variable) -> it.states(group)),
          Map.entry(
              "states(ActorGroup,Function)", (it, group, variable) -> it.states(group, n -> n + 1)),
          Map.entry("states(Class)", read(it -> it.states(Integer.class))),
          Map.entry("count(ActorGroup,Object)", (it, group, variable) -> it.count(group, 0)),
          Map.entry(
              "countIf(ActorGroup,Predicate)",
              (it, group, variable) -> it.countIf(group, n -> n > 0)),
          Map.entry("isUp(Address)", read(it -> it.isUp(RECEIVER))),
          Map.entry("timers(Address)", read(it -> it.timers(RECEIVER))),
          Map.entry("left(String)", read(it -> it.left("crashes"))),
          Map.entry("history()", read(World::history)),
          Map.entry("history(HistoryVariable)", (it, group, variable) -> it.history(variable)));

  private static Check<?, ?> checkThatMakes(Read read) {
    return Check.of(
        ignored(system -> {
          var group = system.add("other", new Scripted<>(0, (state, message, me) -> state));
          var variable = system.history("log", 0).onRecord(Integer.class, Integer::sum);
          system.loses(1).crashes(1).always("P", it -> read.from(it, group, variable) != null);
        }));
  }

  @Test
  void everyPublicMethodOfAWorldIsRefusedOrDoesNotReadTheNetwork() {
    var classified = new HashSet<>(READS_OF_THE_NETWORK.keySet());
    classified.addAll(OTHER_READS.keySet());
    var methods =
        Stream.of(ActorWorld.class.getDeclaredMethods())
            .filter(it -> Modifier.isPublic(it.getModifiers()))
            .filter(it -> isInherited(it));
    assertEquals(methods.map(StaleRefusalsTest::signature).collect(toSet()), classified);
    READS_OF_THE_NETWORK.forEach((name, read) ->
        assertTrue(
            refusal(checkThatMakes(read)).startsWith("the property P reads the network"), name));
    OTHER_READS.forEach(
        (name, read) -> assertTrue(checkThatMakes(read).dropStaleMessages().run().holds(), name));
  }

  private static String signature(Method method) {
    var parameters = Stream.of(method.getParameterTypes()).map(Class::getSimpleName).toList();
    return method.getName() + "(" + String.join(",", parameters) + ")";
  }

  @Test
  void aPropertyOfStepsMustAllowAStepThatChangesNoActor() {
    assertEquals(
        "the property Changes does not allow a step that changes no actor, in the initial state; allow such steps, or check it without dropping stale messages",
        refusalOfViolated(system ->
            system.everyStep(
                "Changes",
                (before, after) ->
                    !before.states(Boolean.class).equals(after.states(Boolean.class)))));
  }

  @Test
  void deadlockAndLivenessAreUndecided() {
    var system =
        ignored(it ->
            it.always("True", world -> true).noDeadlock().eventually("Never", world -> false));
    assertEquals(2, Check.of(system).run().violations().size());
    var result = Check.of(system).dropStaleMessages().run();
    assertEquals(List.of("NoDeadlock", "Never"), result.undecided());
    assertEquals(
        List.of(
            "deadlock and liveness are not checked when stale messages are dropped: NoDeadlock, Never; search without the reduction"),
        result.warnings());
    assertEquals(1, result.properties());
    assertEquals(List.of(), result.violations());
  }

  @Test
  void aTestFailsIfEveryPropertyIsSkipped() {
    var check = Check.of(ignored(Actors::noDeadlock)).dropStaleMessages();
    assertEquals(List.of("NoDeadlock"), check.run().undecided());
    var message =
        String.valueOf(assertThrows(AssertionError.class, check::requireHolds).getMessage());
    assertTrue(message.contains("NoDeadlock") && !message.contains("Promises"), message);
  }

  @Test
  void onlyActorsAreAccepted() {
    assertEquals(
        "stale messages can be dropped only for actors, but Machine is no ActorSystem; check it without that reduction",
        refusal(Check.of(new Machine<>(0, state -> List.of()))));
  }

  @Test
  void aQuestionIsRefused() {
    Question<World<String>, ActorState> quiet =
        Question.ofState("Quiet", Question.Kind.INVARIANT, it -> it.inFlight() == 0);
    assertEquals(
        "a search that drops stale messages cannot check a Question; use a Property",
        refusal(Check.of(ignored(system -> {}), List.of(quiet))));
  }

  @Test
  void aFunctionForSymmetryIsRefused() {
    assertEquals(
        "a search that drops stale messages cannot use a function for symmetry; declare the interchangeable actors with addSymmetric",
        refusal(Check.of(ignored(system -> {})).symmetry(world -> world)));
  }

  @Test
  void aSymmetryThatOnlyALateMessageBreaksIsRefused() {
    var member =
        Scripted.counter(
            1, (count, message, me) -> count == 1 && me.self().index() == 1 ? 2 : count);
    ActorSystem<String> system =
        actors -> {
          actors.addSymmetric("m", 2, member);
          actors.add(
              "s",
              new Scripted<>(
                  false,
                  (sent, message, me) -> sent,
                  (sent, steps) -> {
                    if (!sent) {
                      steps.add(
                          "Send",
                          me -> {
                            me.broadcast(me.group("m"), "late");
                            return true;
                          });
                    }
                  }));
        };
    var refusal = refusal(Check.of(system).symmetry());
    assertTrue(refusal.contains("their steps differ"), refusal);
  }

  /// Whether a method is one of [World] or of `Object`, so that a property can call it.
  private static boolean isInherited(Method method) {
    return Stream.of(World.class, Object.class)
        .flatMap(type -> Stream.of(type.getMethods()))
        .anyMatch(it -> signature(it).equals(signature(method)));
  }
}
