package tern.checker.tlc.child;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tern.checker.tlc.wire.Fault;
import tern.checker.tlc.wire.Fault.Kind;
import tern.checker.tlc.wire.RequestKind;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;
import tlc2.output.EC;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.value.impl.RecordValue;
import util.UniqueString;

/// Evaluates requests and encodes the replies, for one thread of a [Service].
final class RequestHandler {
  private final LoadedSpec spec;
  private final ITool tool;
  private final InnerActions inner;
  private final TlcEncoder encoder = new TlcEncoder();

  RequestHandler(LoadedSpec spec) {
    this.spec = spec;
    this.tool = spec.tool();
    this.inner = new InnerActions(spec);
  }

  void answer(int kind, ByteReader request, ByteWriter out) {
    switch (kind) {
      case RequestKind.INITIAL -> initial(out);
      case RequestKind.EXPAND -> expand(request, false, out);
      case RequestKind.EXPAND_DETAILED -> expand(request, true, out);
      case RequestKind.EVALUATE -> evaluate(request, out);
      case RequestKind.OUTLINE -> spec.writeOutline(out);
      default -> throw new IllegalArgumentException("unknown kind of request: " + kind);
    }
  }

  private void initial(ByteWriter out) {
    encoder.begin(out);
    StateVec states = guarded(-1, ITool::getInitStates);
    out.writeCount(states.size());
    for (int i = 0; i < states.size(); i++) {
      requireAssigned(states.elementAt(i), "Init", -1);
      spec.write(states.elementAt(i), encoder);
    }
  }

  /// Reads the states of a request, and begins the answer.
  private List<TLCState> states(ByteReader request, ByteWriter out) {
    TlcDecoder decoder = new TlcDecoder(request);
    List<TLCState> states = request.readList(() -> state((RecordValue) decoder.read().toRcd()));
    encoder.begin(out, decoder);
    return states;
  }

  private void expand(ByteReader request, boolean detailed, ByteWriter out) {
    List<TLCState> states = states(request, out);
    for (int i = 0; i < states.size(); i++) {
      expand(i, states.get(i), detailed, out);
    }
  }

  private void expand(int number, TLCState state, boolean detailed, ByteWriter out) {
    List<NamedAction> actions = spec.actions();
    List<Boolean> admitted = new ArrayList<>();
    inner.clear(); // a request may have failed
    for (int i = 0; i < actions.size(); i++) {
      NamedAction action = actions.get(i);
      StateVec successors = successors(number, action, state);
      for (int j = 0; j < successors.size(); j++) {
        TLCState next = successors.elementAt(j);
        out.writeCount(i + 1);
        spec.write(next, encoder);
        if (detailed) {
          inner.add(state, action, next);
          admitted.add(guarded(number, it -> it.isInModel(next) && it.isInActions(state, next)));
        }
      }
    }
    out.writeCount(0);
    inner.write(out, encoder);
    admitted.forEach(it -> out.writeByte(it ? 1 : 0));
  }

  private StateVec successors(int number, NamedAction action, TLCState state) {
    StateVec successors = guarded(number, tool -> tool.getNextStates(action.action(), state));
    for (int i = 0; i < successors.size(); i++) {
      requireAssigned(successors.elementAt(i), action.name(), number);
    }
    return successors;
  }

  private void evaluate(ByteReader request, ByteWriter out) {
    List<String> names = request.readList(request::readString);
    List<TLCState> states = states(request, out);
    TLCState state = states.isEmpty() ? TLCState.Empty : states.getFirst();
    for (String name : names) {
      encoder.write(guarded(states.size() - 1, it -> spec.value(it, name, state)));
    }
    int misspelt = EC.TLC_EXCEPT_APPLIED_TO_UNKNOWN_FIELD; // for TLC, only a warning
    if (Messages.has(misspelt)) {
      throw new FaultException(Fault.Kind.CONFIG, Messages.text(misspelt));
    }
  }

  private TLCState state(RecordValue record) {
    TLCState state = TLCState.Empty.createEmpty();
    for (int i = 0; i < record.names.length; i++) {
      UniqueString name = record.names[i];
      if (!spec.hasVariable(name)) {
        throw new FaultException(Kind.CONFIG, "the spec has no variable " + name);
      }
      state = state.bind(name, record.values[i]);
    }
    requireAssigned(state, "the given state", -1);
    return state;
  }

  private static void requireAssigned(TLCState state, String action, int number) {
    if (!state.allAssigned()) {
      String message =
          action + " assigns no value to: " + String.join(", ", LoadedSpec.unassigned(state));
      throw new FaultException(new Fault(Kind.EVALUATION, message, List.of()), number, null);
    }
  }

  private <T> T guarded(int number, Function<ITool, T> evaluation) {
    return Evaluation.guarded(tool, number, evaluation);
  }
}
