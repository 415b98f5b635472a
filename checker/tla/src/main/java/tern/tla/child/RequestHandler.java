package tern.tla.child;

import static java.util.stream.Collectors.toMap;
import static tern.tla.wire.ReplyKind.NO_STATE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tern.tla.child.actions.InnerActions;
import tern.tla.child.actions.InnerActions.Steps;
import tern.tla.child.actions.LoadedSpec;
import tern.tla.child.actions.NamedAction;
import tern.tla.child.actions.Piece;
import tern.tla.child.actions.PieceSplitter;
import tern.tla.child.actions.TemporalProperties;
import tern.tla.child.explain.FailingPart;
import tern.tla.child.explain.FalseGuards;
import tern.tla.child.export.SpecExport;
import tern.tla.child.tree.Evaluation;
import tern.tla.child.tree.FaultException;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.TlcErrors;
import tern.tla.child.values.ModelValues;
import tern.tla.child.values.TlcDecoder;
import tern.tla.child.values.TlcEncoder;
import tern.tla.formula.SpecWriter;
import tern.tla.wire.ExportRequest;
import tern.tla.wire.Fault;
import tern.tla.wire.Fault.Kind;
import tern.tla.wire.NameUse;
import tern.tla.wire.ReplyKind;
import tern.tla.wire.RequestKind;
import tern.tla.wire.StepDetail;
import tla2sany.semantic.OpDefNode;
import tlc2.output.EC;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.RecordValue;
import util.UniqueString;

/// Evaluates requests and encodes the replies, for one thread of a [Service].
final class RequestHandler {
  private final ITool tool;
  private final TlcEncoder encoder = new TlcEncoder();
  private final RandomOperators randomOperators;
  private LoadedSpec spec;
  private final Map<StepDetail, InnerActions> innerActions = new HashMap<>();
  private final Map<List<String>, TemporalProperties> properties = new HashMap<>();
  private @Nullable ConstantValues constants;

  RequestHandler(LoadedSpec spec) {
    this.spec = spec;
    this.tool = spec.tool();
    this.randomOperators = new RandomOperators(tool);
  }

  void answer(int kind, ByteReader request, ByteWriter out) {
    switch (kind) {
      case RequestKind.INITIAL -> writeInitialStates(out);
      case RequestKind.EXPAND ->
          forEachState(request, /* seed= */ 0, out, (index, state) -> expand(index, state, out));
      case RequestKind.EXPAND_DETAILED -> expandDetailed(request, out);
      case RequestKind.EXPAND_ACTION -> expandAction(request, out);
      case RequestKind.CHECK_STEP -> checkStep(request, out);
      case RequestKind.SHAPES -> properties(request).writeShapes(out);
      case RequestKind.PREMISES -> writePremises(request, out);
      case RequestKind.EVALUATE -> evaluate(request, out);
      case RequestKind.FAILING_PART -> writeFailingPart(request, out);
      case RequestKind.FALSE_GUARDS ->
          FalseGuards.write(spec, readStatesAndBeginReply(request, out).getFirst(), out, encoder);
      case RequestKind.SET_CONSTANTS -> setConstants(request, out);
      case RequestKind.ROLES -> spec.writeRoles(out);
      case RequestKind.EXPORT -> export(request, out);
      case RequestKind.IS_MODEL_VALUE ->
          out.writeBoolean(ModelValues.isModelValue(NameUse.read(request)));
      case RequestKind.OUTLINE -> spec.writeOutline(out);
      default -> throw new IllegalArgumentException("unknown kind of request: " + kind);
    }
  }

  private void export(ByteReader request, ByteWriter out) {
    var resolved =
        new SpecExport(spec).export(ExportRequest.read(request), Assumptions.ofTlc(tool));
    new SpecWriter(out).write(resolved);
  }

  private void setConstants(ByteReader request, ByteWriter out) {
    List<String> names = request.readList(request::readString);
    TlcDecoder decoder = new TlcDecoder(request);
    if (constants == null) {
      constants = new ConstantValues(tool);
    }
    constants.set(names.stream().collect(toMap(name -> name, name -> decoder.read())));
    spec = new LoadedSpec(tool); // the actions depend on the constants
    innerActions.clear();
    properties.clear();
    if (!Assumptions.require(tool).isEmpty()) {
      throw new FaultException(
          Kind.ASSUMPTION, "an ASSUME cannot be evaluated with these constants");
    }
    spec.writeSignature(out);
  }

  private void writeInitialStates(ByteWriter out) {
    encoder.begin(out);
    StateVec states = guarded(NO_STATE, ITool::getInitStates);
    out.writeCount(states.size());
    for (int i = 0; i < states.size(); i++) {
      requireAssigned(states.elementAt(i), "Init", NO_STATE);
      spec.write(states.elementAt(i), encoder);
    }
  }

  /// Reads the states of a request, and directs the encoder to the reply `out`.
  private List<TLCState> readStatesAndBeginReply(ByteReader request, ByteWriter out) {
    TlcDecoder decoder = new TlcDecoder(request);
    List<TLCState> states = request.readList(() -> state(decoder));
    encoder.beginReply(out, decoder);
    return states;
  }

  private interface StateHandler {
    /// Answers for the state that has the index `stateIndex` in its request.
    void handle(int stateIndex, TLCState state);
  }

  private void forEachState(ByteReader request, long seed, ByteWriter out, StateHandler handler) {
    List<TLCState> states = readStatesAndBeginReply(request, out);
    for (int i = 0; i < states.size(); i++) {
      randomOperators.seedWith(states.get(i), seed);
      handler.handle(i, states.get(i));
    }
  }

  private void expand(int stateIndex, TLCState state, ByteWriter out) {
    writeSuccessors(stateIndex, action -> wholeSteps(stateIndex, action, state), out);
  }

  private void expandAction(ByteReader request, ByteWriter out) {
    NamedAction action = spec.actions().get(request.readCount());
    TLCState state = readStatesAndBeginReply(request, out).getFirst();
    List<TLCState> successors =
        wholeSteps(0, action, state).stream().flatMap(it -> it.successors().stream()).toList();
    out.writeCount(successors.size());
    successors.forEach(next -> writeSuccessor(0, action, next));
  }

  private InnerActions innerActions(StepDetail detail) {
    return innerActions.computeIfAbsent(detail, it -> new InnerActions(spec, it));
  }

  /// Returns the temporal properties that a request names.
  private TemporalProperties properties(ByteReader request) {
    return properties.computeIfAbsent(
        request.readList(request::readString), it -> new TemporalProperties(spec, it));
  }

  private void checkStep(ByteReader request, ByteWriter out) {
    var named = properties(request);
    List<TLCState> states = readStatesAndBeginReply(request, out);
    TLCState from = states.size() > 1 ? states.getFirst() : null;
    for (TLCState to : states.subList(from == null ? 0 : 1, states.size())) {
      var violated = guarded(0, it -> named.violatedBy(it, from, to));
      out.writeCount(violated.size());
      violated.forEach(out::writeString);
    }
  }

  private void writePremises(ByteReader request, ByteWriter out) {
    var named = properties(request);
    named.writePremises(tool, readStatesAndBeginReply(request, out), out);
  }

  private void expandDetailed(ByteReader request, ByteWriter out) {
    StepDetail detail = StepDetail.read(request);
    InnerActions inner = innerActions(detail);
    forEachState(
        request,
        /* seed= */ request.readNumber(),
        out,
        (index, state) -> {
          Function<NamedAction, List<Steps>> all =
              detail.helpers()
                  ? action -> wholeSteps(index, action, state)
                  : action -> pieceSteps(index, action, state, inner);
          var wanted = detail.choices() ? all.andThen(RequestHandler::withoutRepeats) : all;
          writeDetails(index, writeSuccessors(index, wanted, out), inner, out);
        });
  }

  /// Drops the repeated successors of each piece. TLC gives one for each choice that leads there,
  /// and each would be matched with all of these choices.
  private static List<Steps> withoutRepeats(List<Steps> all) {
    return all.stream().map(it -> it.successors().size() == 1 ? it : distinct(it)).toList();
  }

  private static Steps distinct(Steps steps) {
    var seen = new HashSet<Long>();
    try {
      var distinct = steps.successors().stream().filter(it -> seen.add(it.fingerPrint())).toList();
      return new Steps(steps.from(), steps.piece(), distinct);
    } catch (RuntimeException ignored) {
      return steps; // writing the successor reports the error
    }
  }

  private List<Steps> wholeSteps(int stateIndex, NamedAction action, TLCState state) {
    return Evaluation.guarded(
        tool, stateIndex, action, it -> steps(it, List.of(Piece.whole(action)), state));
  }

  /// Returns the steps of an action, for which each [Piece] is evaluated on its own.
  private List<Steps> pieceSteps(
      int stateIndex, NamedAction action, TLCState state, InnerActions inner) {
    try {
      return steps(tool, PieceSplitter.split(tool, inner, action, state), state);
    } catch (RuntimeException | StackOverflowError | LinkageError ignored) {
      // Either this TLC cannot evaluate a piece, or the whole action fails with a better message.
      return wholeSteps(stateIndex, action, state);
    }
  }

  private static List<Steps> steps(ITool tool, List<Piece> pieces, TLCState state) {
    List<Steps> steps = new ArrayList<>();
    for (Piece piece : pieces) {
      StateVec found = tool.getNextStates(piece.action(), state);
      if (!found.empty()) {
        TLCState[] successors = new TLCState[found.size()];
        Arrays.setAll(successors, found::elementAt);
        steps.add(new Steps(state, piece, Arrays.asList(successors)));
      }
    }
    return steps;
  }

  /// Writes the successors of one state, and returns the steps that lead to them.
  private List<Steps> writeSuccessors(
      int stateIndex, Function<NamedAction, List<Steps>> evaluation, ByteWriter out) {
    List<NamedAction> actions = spec.actions();
    List<Steps> all = new ArrayList<>();
    for (int i = 0; i < actions.size(); i++) {
      for (Steps steps : evaluation.apply(actions.get(i))) {
        all.add(steps);
        for (TLCState next : steps.successors()) {
          out.writeCount(ReplyKind.FIRST_ACTION + i);
          writeSuccessor(stateIndex, actions.get(i), next);
        }
      }
    }
    out.writeCount(ReplyKind.END_OF_STEPS);
    return all;
  }

  /// Writes a state that an action leads to. TLC evaluates the state's lazy values only now.
  private void writeSuccessor(int stateIndex, NamedAction action, TLCState next) {
    requireAssigned(next, action.name(), stateIndex);
    try {
      spec.write(next, encoder);
    } catch (RuntimeException failure) {
      throw new FaultException(
          TlcErrors.evaluating(failure, action, List.of()), stateIndex, failure);
    }
  }

  /// Writes the chains of calls of each step, and then whether the constraints admit each step.
  private void writeDetails(int stateIndex, List<Steps> all, InnerActions inner, ByteWriter out) {
    inner.write(all, out, encoder);
    for (Steps steps : all) {
      for (TLCState next : steps.successors()) {
        boolean admitted =
            guarded(stateIndex, it -> it.isInModel(next) && it.isInActions(steps.from(), next));
        out.writeBoolean(admitted);
      }
    }
  }

  private void evaluate(ByteReader request, ByteWriter out) {
    List<String> names = request.readList(request::readString);
    List<TLCState> states = readStatesAndBeginReply(request, out);
    if (states.isEmpty()) {
      writeConstants(names);
    }
    for (int i = 0; i < states.size(); i++) {
      writeValues(names, i, states.get(i));
    }
  }

  private void writeFailingPart(ByteReader request, ByteWriter out) {
    var name = spec.operator(request.readString());
    TLCState state = readStatesAndBeginReply(request, out).getFirst();
    var part =
        Formulas.lookup(tool, name, Context.Empty) instanceof OpDefNode invariant
            ? FailingPart.of(tool, invariant.getBody(), state)
            : Optional.<String>empty();
    out.writeString(part.orElse(""));
  }

  private void writeValues(List<String> names, int stateIndex, TLCState state) {
    for (String name : names) {
      encoder.write(Evaluation.guarded(tool, stateIndex, name, it -> value(it, name, state)));
    }
  }

  /// Returns the value of a name in a state. An invariant in which an `Assert` fails is false.
  private IValue value(ITool evaluator, String name, TLCState state) {
    try {
      return spec.value(evaluator, name, state);
    } catch (RuntimeException failure) {
      if (TlcErrors.evaluating(failure, List.of()).kind() == Kind.ASSERTION
          && List.of(tool.getInvNames()).contains(name)) {
        return BoolValue.ValFalse;
      }
      throw failure;
    }
  }

  /// Writes the values of constant operators, and refuses one that updates a misspelt field.
  private void writeConstants(List<String> names) {
    writeValues(names, NO_STATE, TLCState.Empty);
    int misspelt = EC.TLC_EXCEPT_APPLIED_TO_UNKNOWN_FIELD; // for TLC, only a warning
    if (Messages.has(misspelt)) {
      throw new FaultException(Fault.Kind.CONFIG, Messages.text(misspelt));
    }
  }

  private TLCState state(TlcDecoder decoder) {
    RecordValue record = decoder.readState();
    TLCState state = TLCState.Empty.createEmpty();
    for (int i = 0; i < record.names.length; i++) {
      UniqueString name = record.names[i];
      if (!spec.hasVariable(name)) {
        throw new FaultException(Kind.CONFIG, "the spec has no variable " + name);
      }
      state = state.bind(name, record.values[i]);
    }
    requireAssigned(state, "the given state", NO_STATE);
    return state;
  }

  private static void requireAssigned(TLCState state, String action, int stateIndex) {
    if (!state.allAssigned()) {
      String message =
          action + " assigns no value to: " + String.join(", ", LoadedSpec.unassigned(state));
      var fault = new Fault(Kind.EVALUATION, message, List.of());
      throw new FaultException(fault, stateIndex, /* cause= */ null);
    }
  }

  private <T> T guarded(int stateIndex, Function<ITool, T> evaluation) {
    return Evaluation.guarded(tool, stateIndex, evaluation);
  }
}
