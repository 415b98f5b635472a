package tern.tla.child;

import java.util.List;
import java.util.Optional;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.tree.TlcErrors;
import tern.tla.wire.Fault;
import tern.tla.wire.Fault.Kind;
import tern.tla.wire.ResultKind;
import tlc2.output.EC;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;

/// Encodes the result of a check for the parent, based on TLC's error code.
///
/// @param nestsActions whether a counterexample names the inner actions, such as PlusCal labels
record CheckReport(int code, ITool tool, boolean nestsActions) {
  /// Matches the text before the cause in TLC's message about an unexpected exception.
  private static final String PREAMBLE = "(?s).*?The exception was a \\S+\\s*: (\\S+Exception: )?";

  private ResultKind kind() {
    return switch (code) {
      case EC.NO_ERROR ->
          // With liveness and symmetry, TLC only warns that its result is unreliable.
          Messages.has(EC.TLC_FEATURE_UNSUPPORTED_LIVENESS_SYMMETRY)
              ? ResultKind.FAULT
              : ResultKind.OK;
      case EC.TLC_INVARIANT_VIOLATED_INITIAL, EC.TLC_INVARIANT_VIOLATED_BEHAVIOR ->
          ResultKind.INVARIANT;
      case EC.TLC_PROPERTY_VIOLATED_INITIAL, EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR ->
          ResultKind.STEP_PROPERTY;
      case EC.TLC_TEMPORAL_PROPERTY_VIOLATED -> ResultKind.TEMPORAL;
      case EC.TLC_DEADLOCK_REACHED -> ResultKind.DEADLOCK;
      default -> ResultKind.FAULT;
    };
  }

  void write(ByteWriter out) {
    ResultKind kind = kind();
    out.writeString(kind.name());
    switch (kind) {
      case OK -> TlcCounterexample.writeNone(out);
      case INVARIANT, STEP_PROPERTY -> {
        out.writeString(Messages.firstParameter(code));
        TlcCounterexample.ending(violation()).write(tool, nestsActions, out);
      }
      case TEMPORAL -> {
        String[] names = LoadedSpec.processor(tool).getImpliedTemporalNames();
        out.writeCount(names.length);
        List.of(names).forEach(out::writeString);
        TlcCounterexample.looping(Messages.behaviour()).write(tool, nestsActions, out);
      }
      case DEADLOCK ->
          TlcCounterexample.ending(Messages.behaviour()).write(tool, nestsActions, out);
      case FAULT -> {
        Optional<ErrorDetails.Finding> found = finding();
        found.map(ErrorDetails.Finding::fault).orElseGet(this::reportedFault).write(out);
        TlcCounterexample.ending(
                found.map(ErrorDetails.Finding::behaviour).orElseGet(Messages::behaviour))
            .write(tool, nestsActions, out);
      }
    }
  }

  private List<TLCState> violation() {
    List<TLCState> behaviour = Messages.behaviour();
    return behaviour.isEmpty()
        ? new ErrorDetails(tool).violatingInitialState().map(List::of).orElse(List.of())
        : behaviour;
  }

  private Optional<ErrorDetails.Finding> finding() {
    return switch (code) {
      case EC.NO_ERROR, EC.TLC_ASSUMPTION_FALSE -> Optional.empty();
      default -> new ErrorDetails(tool).failure(Messages.behaviour());
    };
  }

  /// Returns TLC's own error message as a fault.
  private Fault reportedFault() {
    int about = code == EC.NO_ERROR ? EC.TLC_FEATURE_UNSUPPORTED_LIVENESS_SYMMETRY : code;
    String text =
        about == EC.TLC_STATES_AND_NO_NEXT_ACTION
            ? RemarkFinder.NO_ACTION
            : TlcErrors.simplify(Messages.text(about));
    Kind faultKind =
        switch (about) {
          case EC.TLC_ASSUMPTION_FALSE -> Kind.ASSUMPTION;
          case EC.TLC_FEATURE_UNSUPPORTED_LIVENESS_SYMMETRY -> Kind.CONFIG;
          case EC.SYSTEM_OUT_OF_MEMORY,
              EC.SYSTEM_OUT_OF_MEMORY_LIVENESS,
              EC.SYSTEM_OUT_OF_MEMORY_TOO_MANY_INIT ->
              Kind.SYSTEM;
          default -> TlcErrors.isConfig(about) ? Kind.CONFIG : Kind.EVALUATION;
        };
    // For an error in a constraint, the bundled TLC's last message has only the positions.
    boolean onlyPositions = code == EC.TLC_NESTED_EXPRESSION && Messages.has(EC.GENERAL);
    String cause = onlyPositions ? Messages.text(EC.GENERAL).replaceFirst(PREAMBLE, "") : text;
    return new Fault(faultKind, cause, TlcErrors.spots(text));
  }
}
