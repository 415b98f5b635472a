package tern.engine.run;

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
import tern.checker.engine.InvalidProtocolException;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.StateGraph;
import tern.engine.explore.StateGraph.Caught;
import tern.engine.liveness.Lasso;
import tern.engine.liveness.Liveness;
import tern.engine.liveness.LivenessAnswer;
import tern.engine.liveness.LivenessProblem;
import tern.engine.liveness.LivenessProblem.Response;
import tern.engine.liveness.Obligation;
import tern.engine.liveness.TerminationResult;
import tern.engine.system.CurrentViolations;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Thrown;
import tern.engine.text.Warning;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.UnboundedException;

/// The results of a protocol's liveness properties on its state graph. There are none if the graph
/// is incomplete.
final class LivenessResults<S, E> {
  private final FairSteps<E> fair;
  private final StateGraph<S, E> graph;
  private final List<Property<S>> properties;

  /// The properties whose premise or goal has thrown in some state.
  private final Set<Property<S>> throwing = new LinkedHashSet<>();

  /// The properties that apply to no fair behaviour within the bound.
  private final List<String> outOfBound = new ArrayList<>();

  private final List<String> notes = new ArrayList<>();
  private List<TerminationResult<S, E>> results = List.of();
  private @Nullable RuntimeException interruption;

  /// Checks those of `all` that are about liveness.
  LivenessResults(
      List<Property<S>> all, FairSteps<E> fair, StateGraph<S, E> graph, Watchdog watchdog) {
    this.fair = fair;
    this.graph = graph;
    this.properties = PropertyLists.liveness(all);
    if (properties.isEmpty() || !graph.complete()) {
      return;
    }
    try {
      results = watchdog.call(this::check);
    } catch (HangException | UnboundedException e) {
      interruption = e;
    }
  }

  private List<TerminationResult<S, E>> check() {
    Watchdog.inOwnCode();
    var found = search(properties);
    notes.addAll(fair.warnings());
    var passedWithinBound = new ArrayList<Property<S>>();
    for (int i = 0; i < properties.size(); i++) {
      var it = properties.get(i);
      var lasso = found.get(i).lasso();
      if (lasso.isPresent()) {
        fair.unfairStep(it.name(), goal(it), lasso.get(), graph).ifPresent(notes::add);
        warnIfOnceTrue(it, lasso.get());
      } else if (it.kind() == Kind.LEADS_TO && isNeverTrue(premise(it)) && !throwing.contains(it)) {
        notes.add("the premise of " + it.name() + " is true in none of the states found");
      } else if (graph.outside() > 0 && !throwing.contains(it)) {
        passedWithinBound.add(it);
      }
    }
    if (!passedWithinBound.isEmpty()) {
      findOutOfBound(passedWithinBound);
    }
    return found;
  }

  /// Points to `inevitably` if the goal of an `eventually` has become true in its counterexample. A
  /// goal that is true at the start cannot mean "at least once", which would hold trivially.
  private void warnIfOnceTrue(Property<S> property, Lasso<S, E> lasso) {
    var goal = goal(property);
    if (property.kind() != Kind.EVENTUALLY
        || throwing.contains(property)
        || goal.test(lasso.stem().initial())) {
      return;
    }
    var steps = lasso.stem().steps();
    IntStream.range(0, steps.size())
        .filter(i -> goal.test(steps.get(i).next()))
        .findFirst()
        .ifPresent(i ->
            notes.add(
                "in its counterexample, %s is true after step %s, but eventually means \"again and again\"; if once is enough, use inevitably"
                    .formatted(property.name(), i + 1)));
  }

  /// Finds each property that still holds with an impossible goal, and so applies to no behaviour.
  private void findOutOfBound(List<Property<S>> passed) {
    var impossible =
        passed.stream()
            .map(it ->
                new Property<S>(it.name(), it.kind(), state -> false, it.premise(), it.allows()))
            .toList();
    for (var it : search(impossible)) {
      if (it.answer() == LivenessAnswer.HOLDS) {
        outOfBound.add(it.property());
      }
    }
  }

  /// Returns a result for each property. The engine checks by default that a goal is true again and
  /// again, so a property of the kind `EVENTUALLY` needs only its name.
  private List<TerminationResult<S, E>> search(List<Property<S>> properties) {
    var names = properties.stream().map(Property::name).toList();
    var mustLast = new HashSet<String>();
    var responses = new ArrayList<Response<S>>();
    for (var it : properties) {
      if (it.kind() == Kind.EVENTUALLY_ALWAYS) {
        mustLast.add(it.name());
      } else if (it.kind() != Kind.EVENTUALLY) {
        boolean atStart = it.kind() == Kind.INEVITABLY;
        responses.add(new Response<>(obligation(it), premise(it), atStart, goal(it)));
      }
    }
    var problem =
        new LivenessProblem<S, E>(
            names, state -> obligations(properties, state), responses, mustLast, fair);
    return Liveness.check(graph, problem, visited -> !Watchdog.isOverdue())
        .orElseThrow(UnboundedException::new)
        .ends();
  }

  private boolean isNeverTrue(Predicate<S> test) {
    return IntStream.range(0, graph.size()).mapToObj(graph::state).noneMatch(test);
  }

  private static Obligation obligation(Property<?> property) {
    return new Obligation(property.name(), property.name());
  }

  /// Returns an obligation for each property whose goal is false in a state.
  private List<Obligation> obligations(List<Property<S>> properties, S state) {
    var obligations = new ArrayList<Obligation>();
    for (var property : properties) {
      if (!goal(property).test(state)) {
        obligations.add(obligation(property));
      }
    }
    return obligations;
  }

  private Predicate<S> premise(Property<S> property) {
    return state -> test(property, property.premise(), state, /* ifThrown= */ false);
  }

  private Predicate<S> goal(Property<S> property) {
    return state -> test(property, property.test(), state, /* ifThrown= */ true);
  }

  /// Evaluates a part of a property. If that throws, records the property and returns `ifThrown`.
  private boolean test(Property<S> property, Predicate<S> part, S state, boolean ifThrown) {
    if (Watchdog.isOverdue()) {
      throw new UnboundedException();
    }
    Watchdog.at((Supplier<String>) () -> eventsTo(state));
    try {
      return PropertyGuard.test(property.name(), part, state);
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      throwing.add(property);
      return ifThrown;
    } finally {
      Watchdog.inOwnCode();
    }
  }

  private String eventsTo(S state) {
    var numbers = IntStream.range(0, graph.size()).filter(it -> graph.state(it).equals(state));
    return graph.eventsTo(numbers.findFirst().orElse(StateGraph.INITIAL));
  }

  /// Returns the error with which the time limit has ended the check, if it has.
  Optional<RuntimeException> interruption() {
    return Optional.ofNullable(interruption);
  }

  /// Returns the fairness that was assumed, in words, if any property was checked.
  Optional<String> fairness() {
    return results.isEmpty() ? Optional.empty() : Optional.of(fair.toString());
  }

  /// Returns a note for each declaration or premise that has had no effect, and for each
  /// counterexample that may be due to missing fairness or to the wrong kind of property. Returns a
  /// doubt for each property that [#isOutOfBound].
  List<Warning> warnings() {
    var all = new ArrayList<>(Warning.notes(notes));
    for (var name : outOfBound) {
      var text =
          " cannot fail: every fair behaviour that it applies to leaves the bound; make the protocol end within the bound";
      all.add(Warning.doubtAbout(List.of(name), name + text));
    }
    return all;
  }

  /// Whether every fair behaviour to which a property applies leaves the bound, so that none was
  /// examined.
  boolean isOutOfBound(String property) {
    return outOfBound.contains(property);
  }

  /// Whether a property is false in a state with a fatal failure, where every behaviour ends.
  boolean isFalseAtFailure(String property) {
    return results.stream().anyMatch(it -> it.property().equals(property) && it.failed() > 0);
  }

  Optional<Lasso<S, E>> lasso(String property) {
    return results.stream()
        .filter(it -> it.property().equals(property))
        .flatMap(it -> it.lasso().stream())
        .findFirst();
  }

  /// Returns, for each property that has thrown, its exception in the nearest state.
  List<Caught> caught() {
    return properties.stream().filter(throwing::contains).map(this::nearest).toList();
  }

  private Caught nearest(Property<S> property) {
    for (int number = 0; number < graph.size(); number++) {
      var state = graph.state(number);
      try {
        PropertyGuard.test(property.name(), property.premise(), state);
        PropertyGuard.test(property.name(), property.test(), state);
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
