package tern.tla.tlc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.StepName;
import tern.checker.value.ByteReader;
import tern.checker.value.Value;
import tern.tla.wire.ActionSignature;
import tern.tla.wire.OperatorRole;

/// Names the steps of a spec after the actions that the user wrote in `Next`.
final class StepNamer {
  private final Map<String, OperatorRole> roles = new HashMap<>();

  /// The parameterless operators that were split to reach each action, outermost first. Two of them
  /// may contain equal actions.
  private final IdentityHashMap<ActionCall, List<ActionCall>> enclosing = new IdentityHashMap<>();

  private final Set<String> helpers;
  private final List<String> sharedNames;
  private final Set<String> stepNames;
  private final Map<String, ActionSignature> signatures;

  /// Reads the roles of the operators, the operators around each of the spec's `actions`, the names
  /// of the helpers, the shared names, the names of the steps, and the signatures of the actions.
  StepNamer(ByteReader in, List<ActionCall> actions) {
    for (int i = in.readCount(); i > 0; i--) {
      roles.put(in.readString(), OperatorRole.valueOf(in.readString()));
    }
    for (var action : actions) {
      enclosing.put(action, in.readList(() -> new ActionCall(in.readString(), List.of())));
    }
    helpers = Set.copyOf(in.readList(in::readString));
    sharedNames = in.readList(in::readString);
    stepNames = Set.copyOf(in.readList(() -> StepName.withoutInstance(in.readString())));
    signatures = ActionSignature.read(in);
  }

  Map<String, ActionSignature> signatures() {
    return signatures;
  }

  /// Returns the names of the actions that the [#actions] may call.
  Set<String> helpers() {
    return helpers;
  }

  List<String> sharedNames() {
    return sharedNames;
  }

  /// Returns the names of the operators that were split into several actions.
  Stream<String> enclosingNames() {
    return enclosing.values().stream().flatMap(List::stream).map(ActionCall::name);
  }

  /// Returns the names that steps can have.
  Set<String> actions() {
    return stepNames;
  }

  /// Returns each way of taking these steps from the state `from`, under its name.
  List<NamedStep> name(Value from, List<SpecStep> steps) {
    var ways = new ArrayList<NamedStep>();
    for (var step : steps) {
      for (var chain : step.chains()) {
        ways.add(nameOne(from, step, chain));
      }
    }
    return ways;
  }

  private NamedStep nameOne(Value from, SpecStep step, CallChain chain) {
    var to = step.step().state();
    var calls = new ArrayList<>(enclosing.getOrDefault(step.step().action(), List.of()));
    int main = calls.size() + chain.main();
    int direct = calls.size() + chain.direct();
    calls.addAll(chain.calls());
    int named = namingIndex(calls.subList(0, direct), main);
    boolean stutters = chain.written() == null && isGroup(calls, named) && to.equals(from);
    var name = new StepName(calls, named, chain.mainCall(), chain.written(), chain.writtenNames());
    return new NamedStep(name, chain.choices(), to, step.withinConstraints(), stutters);
  }

  /// Whether an operator only lists actions, so that no step is named after it.
  private boolean isGroup(List<ActionCall> calls, int index) {
    var call = calls.get(index);
    var before = index == 0 ? "" : calls.get(index - 1).name();
    // The role of I!Next also applies to its spelling for Java, which follows it.
    boolean isRespelt = !roles.containsKey(call.name()) && before.endsWith("!" + call.name());
    var role = roles.getOrDefault(isRespelt ? before : call.name(), OperatorRole.ACTION);
    return role == OperatorRole.GROUP
        || (role == OperatorRole.GROUP_WITH_STEPS && !stepNames.contains(call.name()));
  }

  private int namingIndex(List<ActionCall> calls, int otherwise) {
    int index = OperatorRole.namingIndex(calls, it -> roles.get(it.name()));
    if (index < 0) {
      return otherwise;
    }
    // The call I!Send of an instance is followed by its spelling for Java, Send.
    boolean respelt = calls.get(index).name().contains("!") && index + 1 < calls.size();
    return respelt ? index + 1 : index;
  }
}
