package tern.tla.tlc;

import java.util.ArrayList;
import java.util.List;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.TraceStep;
import tern.checker.value.ByteReader;
import tern.checker.value.ValueDecoder;
import tern.tla.wire.ReplyKind;

/// The variables and actions of a spec, which a child JVM sends before any state.
///
/// @param variables the names of the variables, sorted
/// @param actions every action of the spec with its parameters, in TLC's order
record SpecSignature(List<String> variables, List<ActionCall> actions) {
  SpecSignature {
    variables = List.copyOf(variables);
    actions = List.copyOf(actions);
  }

  static SpecSignature read(ByteReader in) {
    ValueDecoder parameters = new ValueDecoder(in);
    return new SpecSignature(
        in.readList(in::readString), in.readList(() -> ActionCall.read(in, parameters)));
  }

  /// Reads the steps from one state: pairs of an action number and a successor.
  List<TraceStep> readSteps(ByteReader in, ValueDecoder states) {
    List<TraceStep> steps = new ArrayList<>();
    for (int action = in.readCount(); action != ReplyKind.END_OF_STEPS; action = in.readCount()) {
      steps.add(new TraceStep(actions.get(action - ReplyKind.FIRST_ACTION), states.read()));
    }
    return steps;
  }

  /// Reads the steps from one state, followed by the chains of calls of each step.
  List<TraceStep> readStepsWithChains(ByteReader in, ValueDecoder states) {
    List<TraceStep> steps = readSteps(in, states);
    steps.replaceAll(
        it -> new TraceStep(it.action(), it.state(), CallChain.read(it.action(), in, states)));
    return steps;
  }

  /// Reads the steps from one state with their chains, and whether the constraints admit each.
  List<SpecStep> readDetailedSteps(ByteReader in, ValueDecoder states) {
    List<SpecStep> steps = new ArrayList<>();
    for (TraceStep step : readStepsWithChains(in, states)) {
      steps.add(new SpecStep(step, in.readBoolean()));
    }
    return steps;
  }
}
