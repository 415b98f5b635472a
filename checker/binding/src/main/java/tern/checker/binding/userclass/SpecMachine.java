package tern.checker.binding.userclass;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.conform.SpecEvaluator;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.checker.engine.Trusted;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.SpecStep;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.wire.Fault;
import tern.checker.value.Bool;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.tla.trace.Fields;
import tern.tla.trace.NamedCall;

/// A TLA+ spec as a protocol. TLC evaluates its steps, and the invariants and constraints of its
/// configuration.
final class SpecMachine implements StateMachine<SpecState, NamedCall>, Bounded<SpecState>, Trusted {
  private static final int MOST_REMEMBERED = 100_000;

  private final SpecEvaluator spec;
  private final String options;
  private final List<SpecState> starts;
  private final List<String> constraints;

  /// The invariants and the constraints, which TLC evaluates in one request.
  private final List<String> predicates;

  /// The predicates that are false in each of the recent states.
  private final Map<SpecState, List<String>> falses = new ConcurrentHashMap<>();

  /// Starts TLC.
  ///
  /// @param options the command-line options that have configured `spec`, each after a space
  SpecMachine(SpecEvaluator spec, String options) {
    this.spec = spec;
    this.options = options;
    this.constraints = spec.constraints();
    this.predicates = Stream.concat(spec.invariants().stream(), constraints.stream()).toList();
    this.starts =
        ask(() -> spec.service().initialStates()).stream().distinct().map(SpecState::new).toList();
    if (starts.stream().noneMatch(this::isWithinConstraints)) {
      throw new InvalidProtocolException(
          "the spec has no initial state" + (starts.isEmpty() ? "" : " within its CONSTRAINT"), "");
    }
  }

  SpecEvaluator spec() {
    return spec;
  }

  String options() {
    return options;
  }

  @Override
  public String name(int node) {
    return String.valueOf(spec.module().getFileName()).replaceFirst("\\.tla$", "");
  }

  @Override
  public SpecState initial() {
    return starts.getFirst();
  }

  @Override
  public List<SpecState> initialStates() {
    return starts;
  }

  /// Leaves out a step that an `ACTION_CONSTRAINT` cuts off, unless it violates an invariant.
  @Override
  public List<Step<SpecState, NamedCall>> steps(SpecState state) {
    return allSteps(state).stream()
        .filter(it -> it.withinConstraints() || !falses(new SpecState(it.step().state())).isEmpty())
        .map(it -> it.step().innermost())
        .map(it -> new Step<>(call(it.action()), new SpecState(it.state())))
        .distinct()
        .toList();
  }

  private List<SpecStep> allSteps(SpecState state) {
    return ask(() -> spec.steps(state.variables()));
  }

  @Override
  public String action(NamedCall event) {
    return event.action();
  }

  private static NamedCall call(ActionCall action) {
    return NamedCall.of(action.name(), List.of(), action.parameters());
  }

  /// Returns the names of the actions into which TLC splits the next-state relation.
  Set<String> actions() {
    return spec.service().actions().stream().map(ActionCall::name).collect(toSet());
  }

  /// Returns the states to which `action` leads, as a step's own action or as one that calls it.
  Set<SpecState> successors(SpecState state, NamedCall action) {
    return allSteps(state).stream()
        .filter(it ->
            it.chains().stream()
                .flatMap(chain -> chain.calls().stream())
                .anyMatch(own -> action.matches(call(own))))
        .map(it -> new SpecState(it.step().state()))
        .collect(toSet());
  }

  @Override
  public List<Property<SpecState>> properties() {
    var properties = new ArrayList<Property<SpecState>>();
    for (var name : spec.invariants().stream().distinct().toList()) {
      properties.add(Property.always(name, state -> !falses(state).contains(name)));
    }
    if (spec.config().checksDeadlock()) { // a step that is cut off counts, as in TLC
      properties.add(Property.noDeadlock(state -> !allSteps(state).isEmpty()));
    }
    return properties;
  }

  @Override
  public List<Predicate<SpecState>> bounds() {
    return constraints.isEmpty() ? List.of() : List.of(this::isWithinConstraints);
  }

  private boolean isWithinConstraints(SpecState state) {
    return constraints.stream().noneMatch(it -> falses(state).contains(it));
  }

  private List<String> falses(SpecState state) {
    var known = predicates.isEmpty() ? predicates : falses.get(state);
    if (known != null) {
      return known;
    }
    var values = ask(() -> spec.service().values(predicates, state.variables())).iterator();
    var found = predicates.stream().filter(name -> !truth(name, values.next())).toList();
    if (falses.size() > MOST_REMEMBERED) {
      falses.clear();
    }
    falses.put(state, found);
    return found;
  }

  private static boolean truth(String name, Value value) {
    if (value instanceof Bool bool) {
      return bool.truth();
    }
    throw new InvalidProtocolException(name + " is not a boolean, but " + value, "");
  }

  /// Returns the value of a variable, a constant or a parameterless operator.
  Value value(String name, SpecState state) {
    return Fields.get(state.variables(), name)
        .orElseGet(
            () -> ask(() -> spec.service().values(List.of(name), state.variables())).getFirst());
  }

  @Override
  public boolean throwsViolations() {
    return true;
  }

  /// Evaluates a request. A false `Assert` is a violation, and any other failure is bad input.
  private static <T> T ask(Supplier<T> request) {
    try {
      return request.get();
    } catch (TlcException e) {
      if (e.fault().kind() == Fault.Kind.ASSERTION && e.state() != null) {
        e.setStackTrace(new StackTraceElement[0]); // the message has the position that matters
        throw e;
      }
      throw new InvalidProtocolException(e.fault().toString().replaceFirst("\\.$", ""), "");
    }
  }
}
