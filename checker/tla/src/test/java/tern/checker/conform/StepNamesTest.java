package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Tests how a class chooses among the names of a spec's step.
final class StepNamesTest {
  private final StepNames names = new StepNames();

  private static ActionCall call(String name) {
    return new ActionCall(name, List.of());
  }

  private static TraceStep step(String name, int next) {
    return new TraceStep(call(name), Value.of(next));
  }

  /// Returns a step of `worker` that has one chain for each label, which calls the helper `Send`.
  private static TraceStep worker(int next, String... labels) {
    var chains =
        Stream.of(labels)
            .map(label -> new CallChain(List.of(call("worker"), call(label), call("Send")), 1));
    return new TraceStep(call("worker"), Value.of(next), chains.toList());
  }

  private List<TraceStep> named(TraceStep spec, TraceStep... ours) {
    return names.of(List.of(spec), Set.of(ours));
  }

  @Test
  void aClassMayNameAStepAfterAnyActionOfItsChain() {
    assertEquals(List.of(step("enter", 1)), named(worker(1, "enter"), step("enter", 1)));
    assertEquals(List.of(step("worker", 2)), named(worker(2, "leave"), step("worker", 2)));
    assertEquals(List.of(step("Send", 3)), named(worker(3, "wait"), step("Send", 3)));
  }

  @Test
  void aClassMustNameEqualChainsAfterTheSameAction() {
    assertEquals(List.of(step("enter", 1)), named(worker(1, "enter"), step("enter", 1)));
    assertEquals(List.of(step("enter", 2)), named(worker(2, "enter"), step("worker", 2)));
  }

  @Test
  void theNameOfAChainStaysUndecidedWhileSeveralMatch() {
    var both = named(worker(1, "enter", "leave"), step("worker", 1), step("enter", 1));
    assertEquals(List.of(step("enter", 1), step("worker", 1)), both);
    assertEquals(List.of(step("worker", 2)), named(worker(2, "enter"), step("worker", 2)));
  }

  @Test
  void aBranchAccountsForOnlyOneStepOfTheClass() {
    assertEquals(
        List.of(step("enter", 1)), named(worker(1, "enter"), step("enter", 1), step("Send", 1)));
  }

  @Test
  void anActionWithStepsOfItsOwnDoesNotNameThoseOfItsCallers() {
    assertEquals(
        List.of(step("enter", 1), step("Send", 1)),
        named(worker(1, "enter", "Send"), step("Send", 1)));
  }

  @Test
  void aClassNeedsEveryLabelThatLeadsToAState() {
    assertEquals(
        List.of(step("enter", 1), step("leave", 1)),
        named(worker(1, "enter", "leave"), step("enter", 1)));
  }

  @Test
  void aMissingStepIsNamedAsTheClassNamesOtherSteps() {
    assertEquals(List.of(step("enter", 1)), named(worker(1, "enter")));
    assertEquals(List.of(step("worker", 1)), named(worker(1, "enter"), step("worker", 2)));
  }

  @Test
  void aStepIsRepeatedOnlyIfTheClassGivesItsBranchesOneName() {
    var twice = List.of(worker(1, "enter", "leave"), worker(1, "enter", "leave"));
    var labels = List.of(step("enter", 1), step("leave", 1));
    assertEquals(labels, names.of(twice, Set.copyOf(labels)));
    assertEquals(
        List.of(step("worker", 1), step("worker", 1)),
        new StepNames().of(twice, Set.of(step("worker", 1))));
  }
}
