package tern.spec;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;

/// Finds the steps that the code has never taken because its driver is not told what the spec has
/// chosen. In one state, a call of the driver then stands for several *variants*: calls of the spec
/// with their choices, but without their result. Not thread-safe.
final class UntakenChoices {
  private final LazyGraph graph;

  /// The variants that have not been taken, for each call that has several.
  private final Map<Site, Variants> open = new HashMap<>();

  /// For each action that has variants, the method that would be told which to take.
  private final Map<String, AdvisedMethod> advice = new HashMap<>();

  private record Site(Value state, ActionCall call) {}

  private static final class Variants {
    final Set<ActionCall> untaken = new HashSet<>();
    boolean wasCalled;
  }

  UntakenChoices(LazyGraph graph) {
    this.graph = graph;
  }

  /// Notes the edges of one state, and returns the number of variants that are now remembered.
  int offer(DriverClass driver, List<Edge> edges) {
    int count = 0;
    for (var sharing : edges.stream().collect(groupingBy(it -> site(driver, it))).values()) {
      if (sharing.stream().map(it -> variant(driver, it)).distinct().count() > 1) {
        var variants = new Variants();
        for (var edge : sharing) {
          var command = driver.command(edge);
          advice
              .computeIfAbsent(edge.call().name(), it -> advisedMethod(edge, command))
              .add(edge.step.choicesOf(edge.call().name()));
          if (!isReceived(variant(driver, edge), command)) {
            variants.untaken.add(variant(driver, edge));
          }
        }
        open.put(site(driver, sharing.getFirst()), variants);
        count += variants.untaken.size();
      }
    }
    return count;
  }

  /// Notes that an edge explains a step of the code.
  void take(DriverClass driver, Edge edge) {
    var variants = open.isEmpty() ? null : open.get(site(driver, edge));
    if (variants != null) {
      variants.wasCalled = true;
      variants.untaken.remove(variant(driver, edge));
    }
  }

  /// Returns a sentence for each action with a variant that the code has not taken.
  Stream<String> warnings() {
    return open.values().stream()
        .filter(it -> it.wasCalled)
        .flatMap(it -> it.untaken.stream().map(ActionCall::name))
        .distinct()
        .sorted()
        .map(action ->
            "the code never took some steps of %s, because the driver is not told what the spec chose: write %s."
                .formatted(action, advice.get(action)));
  }

  /// Whether a method receives all values of a variant. The code may then decline it, as it may any
  /// disjunct.
  private static boolean isReceived(ActionCall variant, Command command) {
    return !command.isGeneral()
        && command.call().name().equals(variant.name())
        && command.arguments().stream().filter(Objects::nonNull).count()
            >= variant.parameters().stream().filter(it -> !it.equals(ValueJson.NULL)).count();
  }

  private static Site site(DriverClass driver, Edge edge) {
    return new Site(edge.from.state, driver.command(edge).call());
  }

  private static ActionCall variant(DriverClass driver, Edge edge) {
    var values = new ArrayList<>(edge.callWithChoices().parameters());
    if (endsWithResult(edge, driver.command(edge))) {
      values.remove(edge.call().parameters().size() - 1);
    }
    return new ActionCall(edge.call().name(), values);
  }

  private static boolean endsWithResult(Edge edge, Command command) {
    var parameters = edge.call().parameters();
    return !parameters.isEmpty() && parameters.getLast().equals(command.result());
  }

  private AdvisedMethod advisedMethod(Edge edge, Command command) {
    var call = edge.call();
    boolean hasOtherName = !command.isGeneral() && !command.call().name().equals(call.name());
    return new AdvisedMethod(
        call,
        graph.signature(call.name()).parameters(),
        endsWithResult(edge, command),
        hasOtherName ? command.method() : null);
  }
}
