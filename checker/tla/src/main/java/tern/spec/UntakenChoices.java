package tern.spec;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Bool;
import tern.checker.value.Int;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;

/// Finds the steps that the code has never taken because its driver is not told what the spec has
/// chosen. In one state, a call of the driver then stands for several *variants*: calls of the spec
/// with their choices, but without their result. Not thread-safe.
final class UntakenChoices {
  private final LazyGraph graph;

  /// The variants that have not been taken, for each call that has several.
  private final Map<Site, Variants> open = new HashMap<>();

  /// Each distinct warning, so that the variants can share it.
  private final Map<String, String> warnings = new HashMap<>();

  private record Site(Value state, ActionCall call) {}

  private static final class Variants {
    final Map<ActionCall, String> warningIfUntaken = new HashMap<>();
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
          var warning = warnings.computeIfAbsent(warning(driver, edge), it -> it);
          variants.warningIfUntaken.put(variant(driver, edge), warning);
        }
        open.put(site(driver, sharing.getFirst()), variants);
        count += variants.warningIfUntaken.size();
      }
    }
    return count;
  }

  /// Notes that an edge explains a step of the code.
  void take(DriverClass driver, Edge edge) {
    var variants = open.isEmpty() ? null : open.get(site(driver, edge));
    if (variants != null) {
      variants.wasCalled = true;
      variants.warningIfUntaken.remove(variant(driver, edge));
    }
  }

  /// Returns a sentence for each signature that would make the code take a missing variant.
  Stream<String> warnings() {
    return open.values().stream()
        .filter(it -> it.wasCalled)
        .flatMap(it -> it.warningIfUntaken.values().stream())
        .distinct()
        .sorted();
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

  private String warning(DriverClass driver, Edge edge) {
    var command = driver.command(edge);
    var action = edge.call().name();
    boolean hasOtherName = !command.isGeneral() && !command.call().name().equals(action);
    return "the code never took some steps of %s, because the driver is not told what the spec chose: write %s%s."
        .formatted(
            action,
            signature(edge, command),
            hasOtherName ? " in place of " + command.method().getName() : "");
  }

  /// Returns the signature of a method that takes all inputs and choices of an edge.
  private String signature(Edge edge, Command command) {
    var call = edge.call();
    boolean hasResult = endsWithResult(edge, command);
    var names = graph.signature(call.name()).parameters();
    var parameters = new ArrayList<String>();
    for (int i = 0; i < call.parameters().size() - (hasResult ? 1 : 0); i++) {
      var name = i < names.size() ? names.get(i) : "input" + i;
      parameters.add(javaType(call.parameters().get(i)) + " " + name);
    }
    edge.step
        .choicesOf(call.name())
        .forEach(it -> parameters.add(javaType(it.value()) + " " + it.name()));
    return "%s %s(%s)"
        .formatted(
            hasResult ? javaType(Objects.requireNonNull(command.result())) : "void",
            DriverMethods.methodName(call.name()),
            String.join(", ", parameters));
  }

  private static String javaType(Value value) {
    return switch (value) {
      case Int unused -> "int";
      case Bool unused -> "boolean";
      case Str unused -> "String";
      default -> "Value";
    };
  }
}
