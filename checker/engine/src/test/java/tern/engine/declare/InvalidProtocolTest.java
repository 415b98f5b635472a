package tern.engine.declare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;
import static tern.harness.Property.sometimes;
import static tern.harness.TwoNodes.BOTH_WAYS;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.checker.engine.Effect;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.NodeSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.system.Guard;
import tern.engine.system.Question;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.Machine;
import tern.harness.Mailboxes;
import tern.harness.Property;
import tern.harness.TwoNodes;
import tern.harness.Unreliable;
import tern.harness.Walk;

/// Every user of a protocol refuses one that refers to something that does not exist.
class InvalidProtocolTest {
  /// Returns a system in which node 1 has one move.
  private static TwoNodes moving(Move<Integer, Object, String> move) {
    return new TwoNodes(
        BOTH_WAYS,
        List.of(),
        (node, value) -> node == 1 && value == 0 ? List.of(move) : List.of(),
        _ -> List.of());
  }

  private static TwoNodes causing(Effect<Object> effect) {
    return moving(Move.owed("Warn", 1, List.of(effect)));
  }

  private static TwoNodes idle(List<Link> links, List<Integer> purse) {
    return new TwoNodes(links, purse, (node, value) -> List.of(), _ -> List.of());
  }

  private static void assertMistake(String expected, Executable use) {
    var message = String.valueOf(assertThrows(InvalidProtocolException.class, use).getMessage());
    assertEquals(expected, message.replaceFirst("(, in the initial state)?(; .*)?$", ""));
  }

  private static <S, N> void explore(
      NodeSystem<S, N, ?, ?> system, List<Question<S, N>> questions) {
    new Explorer(1).explore(system, questions, Limits.NONE, ExploreProgress.NONE);
  }

  private static void assertRefused(String expected, NodeSystem<?, ?, ?, ?> system) {
    assertMistake(expected, () -> Check.of(system).run());
    assertMistake(expected, () -> Fuzz.of(system).events(100).run());
    assertMistake(expected, () -> new Walk<>(system).steps());
    assertMistake(expected, () -> explore(Guard.of(system), List.of()));
  }

  @Test
  void aMoveMustCostABudgetThatExists() {
    var crash = moving(new Move<>("Crash", 1, List.of(), 0, false));
    var expected = "in TwoNodes, the step Crash costs budget 0, but purse() is empty";
    assertRefused(expected, crash);
    assertRefused(expected, Unreliable.of(crash, 1, Fault.LOSS));
    assertRefused(
        "in TwoNodes, the step Crash costs budget -2, but purse() is empty",
        moving(new Move<>("Crash", 1, List.of(), -2, false)));
    assertRefused(
        "TwoNodes has a negative budget in its purse [1, -1]", idle(BOTH_WAYS, List.of(1, -1)));
  }

  @Test
  void aNodeSendsOnlyOnItsOwnLinks() {
    assertEquals(2, Check.of(causing(new Effect.Send<>(1, "warning"))).run().graph().size());
    assertRefused(
        "in TwoNodes, the step Warn of node 1 sends on link 0, which begins at node 0",
        causing(new Effect.Send<>(0, "warning")));
  }

  @Test
  void aReceiverMayPutAMessageBackButNotAnswerOnTheSameLink() {
    assertEquals(3, Check.of(answering("ask")).run().graph().size());
    assertMistake(
        "in TwoNodes, the step Answer of node 1 sends on link 0, which begins at node 0, after Ask",
        () -> Check.of(answering("yes")));
  }

  private static TwoNodes answering(String answer) {
    return new TwoNodes(
        BOTH_WAYS,
        List.of(),
        (node, value) ->
            node + value == 0
                ? List.of(Move.owed("Ask", 1, List.of(new Effect.Send<>(0, "ask"))))
                : List.of(),
        _ -> List.of(Move.owed("Answer", 1, List.of(new Effect.Send<>(0, answer)))));
  }

  private static TwoNodes mailing(Effect<Object> effect) {
    var inbox = List.of(Link.inbox(0, Link.Kind.BAG));
    return new TwoNodes(inbox, List.of(), causing(effect).own(), _ -> List.of());
  }

  @Test
  void aMessageInAnInboxNamesItsSender() {
    assertRefused(
        "in TwoNodes, the step Warn sends warning to the inbox 0",
        mailing(new Effect.Send<>(0, "warning")));
    assertRefused(
        "in TwoNodes, the step Warn of node 1 sends a message whose sender() is 0",
        mailing(new Effect.Send<>(0, new Mailboxes.Letter(0, "warning"))));
    assertRefused(
        "Mailboxes initially sends from node 2, but the indices of nodes() are 0 to 1",
        new Mailboxes(2, Link.Kind.SET, 1, List.of(new Mailboxes.Letter(2, "a"))));
  }

  @Test
  void onlyAReceivedMessageCanBeLost() {
    assertRefused(
        "in TwoNodes, the step Warn loses or duplicates a message that it does not receive",
        causing(new Effect.Lose<>()));
  }

  @Test
  void linksAndNodesMustExist() {
    assertRefused(
        "in TwoNodes, the step Warn sends on link 2, but the indices of links() are 0 to 1",
        causing(new Effect.Send<>(2, "warning")));
    assertRefused(
        "in TwoNodes, the step Warn empties link -1, but the indices of links() are 0 to 1",
        causing(new Effect.Empty<>(-1)));
    assertRefused(
        "in TwoNodes, the step Warn tells node 2, but the indices of nodes() are 0 to 1",
        causing(new Effect.Tell<>(2, 1)));
    assertRefused(
        "TwoNodes has a link to node 2, but the indices of nodes() are 0 to 1",
        idle(List.of(new Link(0, 2)), List.of()));
  }

  @Test
  @SuppressWarnings("NullAway") // that is the mistake
  void aNullFromTheProtocolIsRefused() {
    assertRefused("Machine returns null from steps()", new Machine<>(0, _ -> null));
    assertRefused("Machine returns null from initial()", new Machine<>(null, _ -> List.of()));
    assertRefused(
        "in Machine, the step Go has null as its next state",
        new Machine<>(0, _ -> Machine.go(null)));
    assertRefused("TwoNodes has a step whose event is null", moving(Move.owed(null, 1, List.of())));
    assertRefused("in TwoNodes, the step Warn sends null", causing(new Effect.Send<>(1, null)));
    assertRefused("TwoNodes returns null from purse()", idle(BOTH_WAYS, null));
  }

  @Test
  void twoPropertiesMustNotHaveOneName() {
    var machine = new Machine<>(0, _ -> List.of());
    var expected = "two properties are named Sum";
    Property<Integer> small = always("Sum", n -> n < 9);
    var question = Question.<Integer, Integer>ofState("Sum", Question.Kind.REACH, n -> n == 0);
    assertMistake(expected, () -> Check.of(machine, small, sometimes("Sum", n -> n == 0)));
    assertMistake(expected, () -> Check.of(machine, small, eventually("Sum", n -> n == 0)));
    assertMistake(expected, () -> Check.of(machine, List.of(question), small));
    assertMistake(expected, () -> explore(machine, List.of(question, question)));
    assertMistake(expected, () -> Fuzz.of(machine).check(sometimes("Sum", n -> n == 0), small));
  }

  @Test
  void aDeclaredPropertyMayAlsoBePassed() {
    Property<Integer> small = always("Small", n -> n < 9);
    assertEquals(List.of(small), PropertyLists.union(List.of(small), List.of(small)));
  }
}
