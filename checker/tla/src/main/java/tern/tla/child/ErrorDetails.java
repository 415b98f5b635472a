package tern.tla.child;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;

/// Finds the details of an error that TLC has reported only as text. It reproduces the error by
/// evaluating the spec again in the last state of TLC's counterexample.
record ErrorDetails(ITool tool) {

  /// An evaluation error, and the behaviour that leads to it.
  record Finding(Fault fault, List<TLCState> behaviour) {}

  /// Looks for an evaluation error in the last state of `behaviour`, or in the initial states if
  /// the behaviour is empty.
  Optional<Finding> failure(List<TLCState> behaviour) {
    if (!behaviour.isEmpty()) {
      return failureAt(behaviour).map(fault -> new Finding(fault, behaviour));
    }
    Optional<Fault> inInit = faultOf(ITool::getInitStates);
    if (inInit.isPresent()) {
      return inInit.map(fault -> new Finding(fault, List.of()));
    }
    return initialStates()
        .flatMap(
            state -> failureAt(List.of(state)).map(f -> new Finding(f, List.of(state))).stream())
        .findFirst();
  }

  /// Returns the first initial state in which an invariant is false, or in which the conjunct `P`
  /// of a property such as `P /\ [][A]_v` is false.
  Optional<TLCState> violatingInitialState() {
    return initialStates()
        .filter(state ->
            !Stream.of(tool.getInvariants(), tool.getImpliedInits())
                .flatMap(Arrays::stream)
                .allMatch(predicate -> tool.isValid(predicate, state)))
        .findFirst();
  }

  private Stream<TLCState> initialStates() {
    StateVec found = tool.getInitStates();
    return IntStream.range(0, found.size()).mapToObj(found::elementAt);
  }

  private Optional<Fault> failureAt(List<TLCState> behaviour) {
    TLCState last = behaviour.getLast();
    List<Function<ITool, ?>> evaluations = new ArrayList<>();
    for (Action invariant : tool.getInvariants()) {
      evaluations.add(t -> t.isValid(invariant, last));
    }
    if (behaviour.size() > 1) {
      TLCState before = behaviour.get(behaviour.size() - 2);
      for (Action property : tool.getImpliedActions()) {
        evaluations.add(t -> t.isValid(property, before, last));
      }
    }
    for (Action action : tool.getActions()) {
      evaluations.add(t -> t.getNextStates(action, last));
    }
    return evaluations.stream().flatMap(evaluation -> faultOf(evaluation).stream()).findFirst();
  }

  private Optional<Fault> faultOf(Function<ITool, ?> evaluation) {
    try {
      var _ = evaluation.apply(tool);
      return Optional.empty();
    } catch (RuntimeException | StackOverflowError failure) {
      return Optional.of(TlcErrors.evaluating(failure, TlcErrors.stackOf(tool, evaluation)));
    }
  }
}
