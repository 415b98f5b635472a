package tern.checker.tlc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.tlc.wire.OperatorRole;
import tern.checker.value.ByteReader;
import tern.checker.value.Value;

/// Names the steps of a spec after the actions that the user wrote in `Next`.
final class StepNamer {
  private final Map<String, OperatorRole> roles = new HashMap<>();

  /// The parameterless operators that were split to reach each action, outermost first. Two of them
  /// may contain equal actions.
  private final IdentityHashMap<ActionCall, List<ActionCall>> enclosing = new IdentityHashMap<>();

  private final Set<String> helpers;

  /// Reads the roles of the operators, the operators around each of the spec's `actions`, and the
  /// names of the helpers.
  StepNamer(ByteReader in, List<ActionCall> actions) {
    for (int i = in.readCount(); i > 0; i--) {
      roles.put(in.readString(), OperatorRole.valueOf(in.readString()));
    }
    for (var action : actions) {
      enclosing.put(action, in.readList(() -> new ActionCall(in.readString(), List.of())));
    }
    helpers = Set.copyOf(in.readList(in::readString));
  }

  /// Returns the names of the actions that the [#actions] may call.
  Set<String> helpers() {
    return helpers;
  }

  /// Returns the names of the operators that were split into several actions.
  Stream<String> enclosingNames() {
    return enclosing.values().stream().flatMap(List::stream).map(ActionCall::name);
  }

  /// Returns the names that steps can have.
  Set<String> actions() {
    return roles.keySet().stream()
        .filter(it -> roles.get(it) != OperatorRole.GROUP)
        .map(StepNamer::withoutInstance)
        .collect(Collectors.toSet());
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
    calls.addAll(chain.calls());
    int named = namingIndex(calls, main);
    boolean stutters = roles.get(calls.get(named).name()) == OperatorRole.GROUP && to.equals(from);
    return new NamedStep(calls, named, chain.mainCall(), to, step.withinConstraints(), stutters);
  }

  /// Returns the index of the outermost action, or else of the innermost group that has steps.
  private int namingIndex(List<ActionCall> calls, int otherwise) {
    int found = otherwise;
    for (int i = 0; i < calls.size(); i++) {
      var name = calls.get(i).name();
      var role = roles.get(name);
      if (role == OperatorRole.ACTION || role == OperatorRole.GROUP_WITH_STEPS) {
        // The call I!Send of an instance is followed by its spelling for Java, Send.
        boolean respelt = name.contains("!") && i + 1 < calls.size();
        found = respelt ? i + 1 : i;
      }
      if (role == OperatorRole.ACTION) {
        break;
      }
    }
    return found;
  }

  private static String withoutInstance(String name) {
    return name.substring(name.lastIndexOf('!') + 1);
  }
}
