package tern.tools.mutants;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tern.checker.engine.NodeSystem;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.engine.system.Trusted;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Computes the steps of a model's nodes, with or without a mutant. A mutant is active only while a
/// step is computed, so the initial state and the properties use the original code. Not
/// thread-safe.
final class Steps {
  private static final Set<String> STEPPING = Set.of("moves", "receive");

  private final ClusterSystem system;
  private final Map<Call, Switch.Traced<Object>> original = new LinkedHashMap<>();

  private record Call(Method method, List<Object> arguments) {}

  Steps(Model model) {
    system = new ClusterSystem(model);
  }

  /// Returns the unmutated system, which records each step and the mutation sites that the step
  /// evaluates.
  NodeSystem<Cluster, Member, Input, Event> recording() {
    return intercept(call -> original.computeIfAbsent(call, _ -> under(Switch.NONE, call)).value());
  }

  /// Returns the system with this mutant active. It reuses the recorded steps that do not evaluate
  /// the mutated expression.
  NodeSystem<Cluster, Member, Input, Event> mutated(int mutant) {
    return intercept(call -> {
      var known = original.get(call);
      return (known == null || known.reached().get(mutant) ? under(mutant, call) : known).value();
    });
  }

  boolean reach(int mutant) {
    return original.values().stream().anyMatch(step -> step.reached().get(mutant));
  }

  /// Whether a mutant changes a recorded step, or throws an exception in one. If it does neither,
  /// its state graph equals the original's.
  boolean differ(int mutant) {
    try {
      return original.entrySet().stream()
          .filter(step -> step.getValue().reached().get(mutant))
          .anyMatch(step -> !under(mutant, step.getKey()).value().equals(step.getValue().value()));
    } catch (IllegalStateException _) {
      return true;
    }
  }

  private Switch.Traced<Object> under(int mutant, Call call) {
    return Switch.under(mutant, () -> invoke(call));
  }

  private Object invoke(Call call) {
    try {
      return call.method().invoke(system, call.arguments().toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @SuppressWarnings("unchecked") // the proxy forwards to a system of this type
  private NodeSystem<Cluster, Member, Input, Event> intercept(Function<Call, Object> step) {
    return (NodeSystem<Cluster, Member, Input, Event>)
        Proxy.newProxyInstance(
            NodeSystem.class.getClassLoader(),
            new Class<?>[] {NodeSystem.class, Trusted.class},
            (_, method, arguments) -> {
              var call = new Call(method, arguments == null ? List.of() : List.of(arguments));
              return STEPPING.contains(method.getName()) ? step.apply(call) : invoke(call);
            });
  }
}
