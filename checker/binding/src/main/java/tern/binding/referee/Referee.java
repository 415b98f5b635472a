package tern.binding.referee;

import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.spec.NumberedSpec;
import tern.binding.spec.SpecMachine;
import tern.binding.spec.SpecRequests;
import tern.binding.spec.SpecSafety;
import tern.binding.spec.TlcShare;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Path;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.explore.StateGraph;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.tla.eval.Code;
import tern.tla.referee.CrossCheck;
import tern.tla.referee.Disagreement;
import tern.tla.referee.EvaluatorAlone;
import tern.tla.tlc.TlcException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Has TLC recompute each counterexample of one search, and a sample of its pass. It keeps the
/// first disagreement, and the first error of TLC. If TLC evaluates everything, it accepts all.
/// This class is thread-safe.
public final class Referee {
  private final SpecMachine machine;
  private final @Nullable CrossCheck check;
  private final Map<Map.Entry<String, Path<?, ?>>, Boolean> rulings = new HashMap<>();
  private boolean acceptsStart;
  private @Nullable Warning doubt;
  private @Nullable Failure failure;

  /// The number of states in the sample, once TLC has agreed on them.
  private int sampleSize;

  private boolean isSampleWhole;

  /// An error of TLC in a state where the evaluator has a value.
  ///
  /// @param path the steps to that state, if they are known
  public record Failure(InvalidProtocolException error, Optional<Path<Object, Object>> path) {}

  /// Prepares the referee of a search.
  ///
  /// @param properties each `PROPERTY` that the search checks
  /// @param operators those that it evaluates besides the invariants and the constraints
  public Referee(SpecMachine machine, List<String> properties, List<String> operators) {
    this.machine = machine;
    this.check = machine.numbered().map(it -> crossCheck(it, properties, operators)).orElse(null);
  }

  private CrossCheck crossCheck(
      NumberedSpec numbered, List<String> properties, List<String> operators) {
    var formulas = new LinkedHashMap<String, Code>();
    Stream.concat(numbered.predicates().stream(), operators.stream())
        .forEach(it -> formulas.put(it, numbered.operator(it)));
    var spec = machine.spec();
    return new CrossCheck(
        spec,
        new EvaluatorAlone(spec, numbered.resolved(), numbered.translated(), formulas, properties));
  }

  /// Whether TLC agrees on the steps of a trace, and on its last state.
  ///
  /// @param property the property that the trace violates; empty if it only leads to a state
  public synchronized boolean confirms(String property, Path<Object, Object> path) {
    var steps = path.steps().stream().map(it -> SearchCheck.transition(it.event(), it.next()));
    var last = variables(path.last());
    boolean isOfStart = property.endsWith(SpecSafety.INITIALLY) || path.length() == 0;
    var from = isOfStart ? null : variables(path.state(path.length() - 1));
    Consumer<CrossCheck> questions =
        it -> {
          it.trace(variables(path.initial()), steps.toList());
          it.violation(property.replace(SpecSafety.INITIALLY, ""), from, last);
          it.states(List.of(last), this::isExpanded);
        };
    return rulings.computeIfAbsent(
        Map.entry(property, path), _ -> agrees(questions, state -> prefix(path, state)));
  }

  /// Whether TLC agrees on a state that violates a property, if the steps to it are unknown.
  public synchronized boolean confirms(String property, SpecState state) {
    Consumer<CrossCheck> questions =
        it -> {
          it.violation(property, state.variables());
          it.states(List.of(state.variables()), this::isExpanded);
        };
    return agrees(questions, _ -> Optional.empty());
  }

  private static Value variables(Object state) {
    return ((SpecState) state).variables();
  }

  private boolean isExpanded(Value state) {
    return machine.predicates().isWithinConstraints(new SpecState(state));
  }

  private static Optional<Path<Object, Object>> prefix(Path<Object, Object> path, SpecState end) {
    return IntStream.rangeClosed(0, path.length())
        .filter(it -> path.state(it).equals(end))
        .mapToObj(it -> new Path<>(path.initial(), path.steps().subList(0, it)))
        .findFirst();
  }

  /// Has TLC recompute a [sample][GraphSample] of a complete graph.
  public synchronized void review(StateGraph<Object, Object> graph) {
    if (isWorthReviewing()) {
      var sample = GraphSample.of(graph, machine.predicates()::isWithinConstraints);
      var numbers = sample.keySet().stream().collect(toMap(sample::get, it -> it));
      Consumer<CrossCheck> questions = about(List.copyOf(sample.values()));
      if (!machine.isReduced()) { // a reduced graph has another state of a successor's class
        questions =
            questions.andThen(
                it -> sample.keySet().forEach(new SearchCheck(it.own(), graph)::state));
      }
      if (agrees(questions, state -> Optional.ofNullable(numbers.get(state)).map(graph::path))) {
        sampleSize = sample.size();
        isSampleWhole = sample.size() == graph.size() - graph.outside();
      }
    }
  }

  /// Has TLC recompute some distinct states of random walks.
  public synchronized void review(List<SpecState> sample) {
    if (isWorthReviewing() && agrees(about(sample), _ -> Optional.empty())) {
      sampleSize = sample.size();
    }
  }

  private boolean isWorthReviewing() {
    return check != null && doubt == null && failure == null;
  }

  /// Returns the questions about a sample.
  private Consumer<CrossCheck> about(List<SpecState> sample) {
    var states = new HashSet<>(sample);
    return it -> {
      it.states(sample.stream().map(SpecState::variables).toList(), this::isExpanded);
      machine.initialStates().stream()
          .filter(states::contains)
          .forEach(start -> it.properties(/* from= */ null, List.of(start.variables())));
    };
  }

  /// Asks TLC some questions, and the first time also about the start.
  ///
  /// @param paths finds the steps to a state in which TLC fails
  private boolean agrees(
      Consumer<CrossCheck> questions, Function<SpecState, Optional<Path<Object, Object>>> paths) {
    if (check == null) {
      return true;
    }
    try {
      if (!acceptsStart) {
        check.assumptions(machine.initial().variables());
        if (machine.numbered().orElseThrow().ownsInitialStates()) {
          check.initialStates(machine.initialStates().stream().map(SpecState::variables).toList());
        }
        acceptsStart = true;
      }
      questions.accept(check);
      return true;
    } catch (Disagreement e) {
      object(e);
    } catch (TlcException e) {
      afterError(e, Optional.ofNullable(e.state()).map(SpecState::new).flatMap(paths));
    }
    return false;
  }

  private void object(Disagreement disagreement) {
    if (doubt == null) {
      doubt = disagreement.doubt();
    }
  }

  private void afterError(TlcException cause, Optional<Path<Object, Object>> path) {
    if (SpecRequests.isViolation(cause)) {
      object(new Disagreement(cause.state(), "an Assert", "TRUE", cause.fault()));
    } else if (failure == null) {
      var error = SpecRequests.invalid(cause);
      path.ifPresent(it -> machine.errors().add((SpecState) it.last(), error));
      var steps = path.map(it -> it.length() == 0 ? "" : it.toString());
      failure = new Failure(steps.map(error::after).orElse(error), path);
    }
  }

  /// Returns the doubt `evaluators-differ`, if TLC has disagreed.
  public synchronized Optional<Warning> doubt() {
    return Optional.ofNullable(doubt);
  }

  public synchronized Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /// Throws the error of the [#failure], if there is one.
  public synchronized void requireNoFailure() {
    if (failure != null) {
      throw failure.error();
    }
  }

  /// Returns a line about the sample, and one if TLC has done most of the work.
  public synchronized List<String> lines() {
    var lines = new ArrayList<String>();
    whyMostlyTlc()
        .ifPresent(
            it -> lines.add(Plain.of("TLC has done most of the work, because of " + it + ".")));
    if (sampleSize > 0) {
      var states = Text.count(sampleSize, "state");
      lines.add(
          "TLC agrees on %s."
              .formatted(
                  !isSampleWhole
                      ? "a sample of " + states
                      : sampleSize == 1 ? "the only state" : "all " + states));
    }
    return lines;
  }

  /// Returns the facts of the [#lines] as fields of a result.
  public synchronized ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    whyMostlyTlc().ifPresent(it -> json.put("leftToTlc", it));
    if (sampleSize > 0) {
      json.put("refereeSample", sampleSize);
    }
    return json;
  }

  private Optional<String> whyMostlyTlc() {
    if (check == null) {
      return machine.refusal().or(() -> Optional.of("a TLC other than the bundled one"));
    }
    return machine
        .numbered()
        .map(NumberedSpec::share)
        .filter(TlcShare::isMost)
        .flatMap(TlcShare::reason);
  }
}
