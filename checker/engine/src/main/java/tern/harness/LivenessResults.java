package tern.harness;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.StateGraph;
import tern.checker.engine.StateGraph.Caught;
import tern.checker.engine.Thrown;
import tern.checker.engine.guard.Guard;
import tern.checker.engine.guard.HangException;
import tern.checker.engine.guard.Watchdog;
import tern.checker.engine.liveness.Lasso;
import tern.checker.engine.liveness.Liveness;
import tern.checker.engine.liveness.LivenessAnswer;
import tern.checker.engine.liveness.LivenessProblem;
import tern.checker.engine.liveness.LivenessProblem.Response;
import tern.checker.engine.liveness.Obligation;
import tern.checker.engine.liveness.TerminationResult;
import tern.harness.Property.Kind;

/// The results of a protocol's liveness properties on its state graph. There are none if the graph
/// is incomplete.
final class LivenessResults<S, E> {
  private final FairSteps<E> fair;
  private final StateGraph<S, E> graph;
  private final List<Property<S>> wanted;
  private final Set<Property<S>> throwing = new LinkedHashSet<>();
  private final List<String> warnings = new ArrayList<>();
  private List<TerminationResult<S, E>> ends = List.of();
  private @Nullable RuntimeException interruption;

  /// Checks those of `properties` that are about liveness.
  LivenessResults(
      List<Property<S>> properties, FairSteps<E> fair, StateGraph<S, E> graph, Watchdog watchdog) {
    this.fair = fair;
    this.graph = graph;
    this.wanted = properties.stream().filter(it -> it.kind().isLiveness()).toList();
    try {
      ends = wanted.isEmpty() || !graph.complete() ? ends : watchdog.call(this::check);
    } catch (HangException | UnboundedException e) {
      interruption = e;
    }
  }

  private List<TerminationResult<S, E>> check() {
    Watchdog.at(null);
    var results = search(wanted);
    warnings.addAll(fair.warnings());
    var passed = new ArrayList<Property<S>>();
    for (int i = 0; i < wanted.size(); i++) {
      var it = wanted.get(i);
      var lasso = results.get(i).lasso();
      if (lasso.isPresent()) {
        fair.unfairStep(it.name(), goal(it), lasso.get(), graph).ifPresent(warnings::add);
      } else if (it.kind() == Kind.LEADS_TO && isNeverTrue(premise(it)) && !throwing.contains(it)) {
        warnings.add("the premise of " + it.name() + " is true in none of the states found");
      } else if (graph.outside() > 0 && !throwing.contains(it)) {
        passed.add(new Property<>(it.name(), it.kind(), state -> false, it.premise()));
      }
    }
    // A property that still holds with an impossible goal has no behaviour to judge.
    for (var it : passed.isEmpty() ? List.<TerminationResult<S, E>>of() : search(passed)) {
      if (it.answer() == LivenessAnswer.HOLDS) {
        warnings.add(
            it.property()
                + " cannot fail: every fair behaviour that it applies to leaves the bound");
      }
    }
    return results;
  }

  private List<TerminationResult<S, E>> search(List<Property<S>> properties) {
    var names = properties.stream().map(Property::name).toList();
    var lasting = new HashSet<String>();
    var responses = new ArrayList<Response<S>>();
    for (var it : properties) {
      if (it.kind() == Kind.EVENTUALLY_ALWAYS) {
        lasting.add(it.name());
      } else if (it.kind() != Kind.EVENTUALLY) {
        responses.add(
            new Response<>(task(it), premise(it), it.kind() == Kind.INEVITABLY, goal(it)));
      }
    }
    var demands =
        new LivenessProblem<S, E>(
            names, state -> tasks(properties, state), responses, lasting, fair);
    return Liveness.check(graph, demands, visited -> !Watchdog.isOverdue())
        .orElseThrow(UnboundedException::new)
        .ends();
  }

  private boolean isNeverTrue(Predicate<S> test) {
    return IntStream.range(0, graph.size()).mapToObj(graph::state).noneMatch(test);
  }

  private static Obligation task(Property<?> property) {
    return new Obligation(property.name(), property.name());
  }

  private List<Obligation> tasks(List<Property<S>> properties, S state) {
    var tasks = new ArrayList<Obligation>();
    for (var property : properties) {
      if (!goal(property).test(state)) {
        tasks.add(task(property));
      }
    }
    return tasks;
  }

  private Predicate<S> premise(Property<S> property) {
    return state -> test(property, property.premise(), state, false);
  }

  private Predicate<S> goal(Property<S> property) {
    return state -> test(property, property.test(), state, true);
  }

  /// Evaluates a part of a property. If that throws, records the property and returns `otherwise`.
  private boolean test(Property<S> property, Predicate<S> part, S state, boolean otherwise) {
    if (Watchdog.isOverdue()) {
      throw new UnboundedException();
    }
    Watchdog.at((Supplier<String>) () -> eventsTo(state));
    try {
      return Guard.test(property.name(), part, state);
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      throwing.add(property);
      return otherwise;
    } finally {
      Watchdog.at(null);
    }
  }

  private String eventsTo(S state) {
    var numbers = IntStream.range(0, graph.size()).filter(it -> graph.state(it).equals(state));
    return graph.eventsTo(numbers.findFirst().orElse(0));
  }

  /// Returns the error with which the time limit has ended the check, if it has.
  Optional<RuntimeException> interruption() {
    return Optional.ofNullable(interruption);
  }

  /// Returns the fairness that was assumed, or an empty string if nothing was checked.
  String fairness() {
    return ends.isEmpty() ? "" : fair.toString();
  }

  /// Returns a sentence for each declaration, premise or property that has had no effect, and for
  /// each counterexample that may be due to missing fairness.
  List<String> warnings() {
    return warnings;
  }

  /// Whether a property is false in a state with a fatal failure, where every behaviour ends.
  boolean isFalseAtFailure(String property) {
    return ends.stream().anyMatch(it -> it.property().equals(property) && it.failed() > 0);
  }

  Optional<Lasso<S, E>> lasso(String property) {
    return ends.stream()
        .filter(it -> it.property().equals(property))
        .flatMap(it -> it.lasso().stream())
        .findFirst();
  }

  /// Returns, for each property that has thrown, its exception in the nearest state.
  List<Caught> caught() {
    return wanted.stream().filter(throwing::contains).map(this::nearest).toList();
  }

  private Caught nearest(Property<S> property) {
    for (int number = 0; number < graph.size(); number++) {
      var state = graph.state(number);
      try {
        Guard.test(property.name(), property.premise(), state);
        Guard.test(property.name(), property.test(), state);
      } catch (Throwable e) {
        CurrentViolations.requireViolation(e);
        return new Caught(Thrown.of(property.name(), e), number);
      }
    }
    throw new InvalidProtocolException(
        "the property " + property.name() + " throws on one call but not on the next",
        "keep it pure");
  }
}
