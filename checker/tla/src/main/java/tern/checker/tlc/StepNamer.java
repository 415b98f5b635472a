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

  /// Reads the roles of the operators, and the operators around each of the spec's `actions`.
  StepNamer(ByteReader in, List<ActionCall> actions) {
    for (int i = in.readCount(); i > 0; i--) {
      roles.put(in.readString(), OperatorRole.valueOf(in.readString()));
    }
    for (var action : actions) {
      enclosing.put(action, in.readList(() -> new ActionCall(in.readString(), List.of())));
    }
  }

  /// Returns the names of the operators that were split into several actions.
  Stream<String> enclosingNames() {
    return enclosing.values().stream().flatMap(List::stream).map(ActionCall::name);
  }

  /// Returns the names that steps can have.
  Set<String> actions() {
    return roles.keySet().stream()
        .filter(it -> roles.get(it) != OperatorRole.GROUP)
        .map(StepNamer::plain)
        .collect(Collectors.toSet());
  }

  /// Returns each way of taking a step from the state `from`.
  Stream<NamedStep> ways(Value from, SpecStep step) {
    var to = step.step().state();
    return step.chains().stream()
        .map(chain -> {
          var calls = new ArrayList<>(enclosing.getOrDefault(step.step().action(), List.of()));
          int main = calls.size() + chain.main();
          calls.addAll(chain.calls());
          int named = named(calls.stream().map(ActionCall::name).toList(), main);
          boolean stutters =
              roles.get(calls.get(named).name()) == OperatorRole.GROUP && to.equals(from);
          return new NamedStep(
              calls, named, chain.mainCall(), to, step.withinConstraints(), stutters);
        });
  }

  /// Returns the index of the outermost action, or else of the innermost group that has steps.
  private int named(List<String> names, int otherwise) {
    int found = otherwise;
    for (int i = 0; i < names.size(); i++) {
      var role = roles.get(names.get(i));
      if (role == OperatorRole.ACTION || role == OperatorRole.GROUP_WITH_STEPS) {
        // The call I!Send of an instance is followed by its spelling for Java, Send.
        boolean respelt = names.get(i).contains("!") && i + 1 < names.size();
        found = respelt ? i + 1 : i;
      }
      if (role == OperatorRole.ACTION) {
        break;
      }
    }
    return found;
  }

  private static String plain(String name) {
    return name.substring(name.lastIndexOf('!') + 1);
  }
}
