package tern.spec;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.spec.DriverClass.Command;
import tern.spec.LazyGraph.Edge;
import tern.spec.LazyGraph.Node;

/// Finds the steps that the code has never taken because its driver is not told what the spec has
/// chosen. In one state, a call of the driver then stands for several *variants*: calls of the spec
/// with their choices, but without their result. Not thread-safe.
///
/// TLC is asked for the choices only in the end, and only where the code has left out an outcome.
final class UntakenChoices {
  /// The number of steps of an action that suffice to guess the signature of its method.
  private static final int ENOUGH_SAMPLES = 200;

  private final LazyGraph graph;

  /// The calls that have several outcomes.
  private final Map<Site, Outcomes> open = new LinkedHashMap<>();

  /// For each action that has variants, the method that would be told which to take.
  private final Map<String, AdvisedMethod> advice = new HashMap<>();

  private record Site(Node node, ActionCall call) {}

  private record Outcome(ActionCall call, Value to) {
    Outcome(Edge edge) {
      this(edge.call(), edge.to.state);
    }
  }

  private static final class Outcomes {
    final DriverClass driver;
    final Set<String> actions = new HashSet<>();
    final Set<Outcome> taken = new HashSet<>();

    /// The number of outcomes within the constraints that have not been taken.
    long left;

    /// The actions with a variant that has not been taken; null until they are needed.
    @Nullable Set<String> untaken;

    Outcomes(DriverClass driver, List<Edge> edges) {
      this.driver = driver;
      this.left = edges.stream().map(Outcome::new).distinct().count();
      edges.forEach(it -> actions.add(it.call().name()));
    }
  }

  UntakenChoices(LazyGraph graph) {
    this.graph = graph;
  }

  /// Notes the edges of one state, and returns the number of outcomes that may be remembered.
  long offer(DriverClass driver, List<Edge> edges) {
    long count = 0;
    Map<Site, List<Edge>> bySite =
        edges.stream().collect(groupingBy(it -> site(driver, it), LinkedHashMap::new, toList()));
    for (var sharing : bySite.values()) {
      var outcomes = new Outcomes(driver, sharing);
      if (outcomes.left > 1) {
        open.put(site(driver, sharing.getFirst()), outcomes);
        count += outcomes.left;
      }
    }
    return count;
  }

  /// Notes that an edge explains a step of the code.
  void take(DriverClass driver, Edge edge) {
    var outcomes = open.isEmpty() ? null : open.get(site(driver, edge));
    if (outcomes != null && outcomes.taken.add(new Outcome(edge))) {
      outcomes.left -= edge.withinConstraints ? 1 : 0;
      outcomes.untaken = null;
    }
  }

  /// Returns a sentence for each action with a variant that the code has not taken.
  Stream<String> warnings() {
    var actions = new TreeSet<String>();
    Predicate<String> isSettled =
        it -> actions.contains(it) && requireNonNull(advice.get(it)).steps() >= ENOUGH_SAMPLES;
    open.forEach((site, it) -> {
      if (it.left > 0 && !it.taken.isEmpty() && !it.actions.stream().allMatch(isSettled)) {
        it.untaken = requireNonNullElseGet(it.untaken, () -> untakenActions(site, it));
        actions.addAll(it.untaken);
      }
    });
    return actions.stream()
        .map(action ->
            "the code never took some steps of %s, because the driver is not told what the spec chose: write %s."
                .formatted(action, advice.get(action)));
  }

  /// Returns the actions of which a call has left out a variant, and prepares the advice on them.
  private Set<String> untakenActions(Site site, Outcomes outcomes) {
    var driver = outcomes.driver;
    boolean chooses =
        outcomes.actions.stream().anyMatch(it -> !graph.signature(it).choices().isEmpty());
    var variants =
        site.node().edges(chooses || driver.mayTakeChoices).stream()
            .filter(it -> driver.performs(it) && site(driver, it).equals(site))
            .filter(it -> it.withinConstraints || outcomes.taken.contains(new Outcome(it)))
            .collect(groupingBy(it -> variant(driver, it), LinkedHashMap::new, toList()));
    var actions = new HashSet<String>();
    variants.forEach((variant, edges) -> {
      var command = driver.command(edges.getFirst());
      var method =
          advice.computeIfAbsent(variant.name(), it -> advisedMethod(edges.getFirst(), command));
      edges.forEach(it -> method.add(it.step.choicesOf(variant.name())));
      if (!isReceived(variant, command)
          && edges.stream().map(Outcome::new).noneMatch(outcomes.taken::contains)) {
        actions.add(variant.name());
      }
    });
    return actions;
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
    return new Site(edge.from, driver.command(edge).call());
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
