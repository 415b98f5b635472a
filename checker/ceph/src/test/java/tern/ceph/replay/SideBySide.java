package tern.ceph.replay;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static tern.ceph.replay.SharedTlc.TLC;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.EventCodec;
import tern.ceph.replay.ReplayPath.Kind;
import tern.ceph.trace.describe.Actions;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Enabled;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.tlc.TlcException;

/// Takes the steps of one path in the spec and in the kernel, and throws a [Mismatch] at the first
/// difference. Each side computes a state from its own previous state.
final class SideBySide {
  private static final EventCodec EVENTS = new EventCodec();
  private static final List<Property> STATE_PROPERTIES =
      Invariants.all().filter(it -> it.kind() != Property.Kind.PROP).toJavaList();

  private final ReplayPath path;
  private final ReplayModel model;
  private final ClusterCodec codec;
  private final List<Event> taken = new ArrayList<>();
  private final List<TraceStep> inSpec = new ArrayList<>();
  private final List<Cluster> inKernel = new ArrayList<>();
  private final Set<String> actions = new TreeSet<>();

  /// Compares the initial states of a path's model.
  SideBySide(ReplayPath path) {
    this.path = path;
    this.model = path.model();
    this.codec = ClusterCodec.remembering();
    inSpec.add(new TraceStep(ActionCall.INIT, TLC.initialState(model)));
    inKernel.add(Cluster.initial(model.kernel()));
    var initial = codec.encode(cluster());
    if (!initial.equals(state())) {
      throw inLastState("Init", "The initial states differ:" + Differences.of(state(), initial));
    }
  }

  /// Lets both sides go on from a state that the kernel alone has reached by the steps of a path.
  ///
  /// @param codec shared by the steps of a walk, whose states have most parts in common
  SideBySide(ReplayPath path, Cluster reached, ClusterCodec codec) {
    this.path = path;
    this.model = path.model();
    this.codec = codec;
    taken.addAll(path.steps());
    inSpec.add(new TraceStep(ActionCall.INIT, codec.encode(reached)));
    inKernel.add(reached);
  }

  /// Compares the two sides on a whole path, as its [Kind] demands.
  static SideBySide replay(ReplayPath path) {
    var sides = new SideBySide(path);
    path.steps().forEach(sides::take);
    if (path.kind() != Kind.STEPS_ONLY) {
      sides.inspect();
    }
    return sides;
  }

  /// Returns the number of steps that both sides have taken.
  int steps() {
    return taken.size();
  }

  /// Returns the names of the actions whose outcome has been compared.
  Set<String> actions() {
    return actions;
  }

  private Value state() {
    return inSpec.getLast().state();
  }

  private Cluster cluster() {
    return inKernel.getLast();
  }

  /// Lets TLC begin with the step that [#take] will get, so that it need not wait for the kernel.
  void request(Event event) {
    var _ = TLC.successors(model, state(), EVENTS.encode(event));
  }

  /// Takes a step on both sides, unless both refuse it.
  void take(Event event) {
    var call = EVENTS.encode(event);
    Supplier<List<Value>> successors;
    Outcome outcome;
    try {
      successors = TLC.successors(model, state(), call);
      outcome = compare(event, successors);
    } catch (TlcException e) {
      throw inStep(event, "cannot be evaluated in the spec:\n  " + e.getMessage(), null).asError();
    }
    if (outcome instanceof Outcome.Happened(var next)) {
      taken.add(event);
      inSpec.add(new TraceStep(call, successors.get().getFirst()));
      inKernel.add(next);
    } else if (path.kind() == Kind.STRICT) {
      throw new AssertionError(
          "%s is enabled neither in the spec nor in the kernel. Correct or replace the path at %s."
              .formatted(nextStep(event), path.origin()));
    }
  }

  /// Applies an event to the kernel, and compares the outcome with the spec's `successors`. It
  /// waits for those last, so that TLC and the kernel work at the same time.
  private Outcome compare(Event event, Supplier<List<Value>> successors) {
    Outcome outcome;
    try {
      outcome = cluster().apply(model.kernel(), event);
    } catch (RuntimeException e) {
      var first = successors.get().stream().findFirst().orElse(null);
      throw inStep(event, "throws in the kernel:" + Differences.of(e), first).asError();
    }
    switch (outcome) {
      case Outcome.Happened(var next) -> compareStates(event, codec.encode(next), successors.get());
      case Outcome.Disabled(var guard) when !successors.get().isEmpty() ->
          throw inStep(
              event,
              "is enabled only in the spec. The kernel requires " + guard,
              successors.get().getFirst());
      case Outcome.Disabled _ -> {}
    }
    return outcome;
  }

  private void compareStates(Event event, Value next, List<Value> successors) {
    if (successors.isEmpty()) {
      throw inStep(event, "is enabled only in the kernel.", next);
    }
    for (var successor : successors) {
      if (!successor.equals(next)) {
        var problem = "leads to different states:" + Differences.of(successor, next);
        throw inStep(event, problem, successor);
      }
    }
    actions.add(EventCodec.name(event));
  }

  /// Compares the successors and the properties of the last state.
  void inspect() {
    compareSuccessors();
    compareProperties();
  }

  /// Compares all steps from the last state, in both directions.
  void compareSuccessors() {
    var ofSpec =
        ask(() -> TLC.on(model).expand(List.of(state())).getFirst()).stream()
            .collect(
                groupingBy(
                    it -> EVENTS.decode(it.action()),
                    LinkedHashMap::new,
                    mapping(TraceStep::state, toList())));
    var candidates =
        new LinkedHashSet<>(Enabled.candidates(model.kernel().rules(), cluster()).asJava());
    candidates.forEach(event -> compare(event, () -> ofSpec.getOrDefault(event, List.of())));
    for (var event : ofSpec.keySet()) {
      if (!candidates.contains(event)) {
        throw inLastState(
            EventCodec.name(event),
            nextStep(event)
                + " is enabled in the spec, but the kernel's Enabled does not list it.");
      }
    }
  }

  /// Compares every invariant and goal in the last state, and every step property in the last step.
  void compareProperties() {
    var kernel = model.kernel();
    var names = STATE_PROPERTIES.stream().map(Property::name).toList();
    var truths = ask(() -> TLC.on(model).values(names, state())).iterator();
    for (var property : STATE_PROPERTIES) {
      boolean truth = truths.next().equals(Value.of(true));
      compareTruth(property, truth, () -> property.holds(kernel, cluster()));
    }
    compareStepProperties();
  }

  /// Compares every step property in the last step, if there is one.
  void compareStepProperties() {
    var kernel = model.kernel();
    int previous = inSpec.size() - 2;
    if (previous >= 0) {
      var before = inSpec.get(previous).state();
      var allowed =
          ask(() -> SharedTlc.stepPropertiesAllow(TLC.on(model), before, state())).iterator();
      for (var property : SharedTlc.STEP_PROPERTIES) {
        compareTruth(
            property,
            allowed.next(),
            () -> property.allows(kernel, inKernel.get(previous), cluster()));
      }
    }
  }

  private void compareTruth(Property property, boolean ofSpec, BooleanSupplier ofKernel) {
    var subject = "After step %d, %s".formatted(steps(), property.name());
    try {
      if (ofKernel.getAsBoolean() != ofSpec) {
        var text =
            "%s is %s in the spec, and %s in the kernel.".formatted(subject, ofSpec, !ofSpec);
        throw inLastState(property.name(), text);
      }
    } catch (RuntimeException e) {
      throw inLastState(property.name(), subject + " throws in the kernel:" + Differences.of(e))
          .asError();
    }
  }

  /// Returns TLC's answer about the last state.
  private <T> T ask(Supplier<T> request) {
    try {
      return request.get();
    } catch (TlcException e) {
      throw inLastState(
              Mismatch.NO_SUBJECT,
              "After step %d, the spec cannot be evaluated:\n  %s"
                  .formatted(steps(), e.getMessage()))
          .asError();
    }
  }

  private String nextStep(Event event) {
    return "Step %d, %s,".formatted(steps() + 1, Actions.call(event));
  }

  /// Returns the mismatch of the next step. `next` is the state to draw after it, if it has one.
  private Mismatch inStep(Event event, String problem, @Nullable Value next) {
    var steps = new ArrayList<>(taken);
    steps.add(event);
    var trace = new ArrayList<>(inSpec);
    if (next != null) {
      trace.add(new TraceStep(EVENTS.encode(event), next));
    }
    var message = nextStep(event) + " " + problem;
    return new Mismatch(message, EventCodec.name(event), path.with(steps, Kind.STEPS_ONLY), trace);
  }

  private Mismatch inLastState(String subject, String message) {
    return new Mismatch(message, subject, path.with(taken, Kind.LENIENT), inSpec);
  }
}
