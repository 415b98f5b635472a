package tern.binding.spec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.engine.system.NumberedMachine;
import tern.engine.system.NumberedSteps;
import tern.tla.eval.Evaluator;
import tern.tla.eval.Symmetry;
import tern.tla.eval.value.Undefined;
import tern.tla.tlc.TlcException;

/// Evaluates a [NumberedSpec] on one thread. Tern's evaluator answers if it can. Otherwise TLC
/// takes that formula in that state, and so words every error, and raises every warning.
public final class SpecWorker implements NumberedMachine.Worker {
  private final NumberedSpec spec;
  private final Evaluator evaluator;
  private final TlcShare share;
  private final NumberedSteps steps;
  private final FalsePredicates predicates;
  private final Runnable prefetching = this::prefetchExpected;
  private boolean wasOwn;

  // The states that the search has announced, until they are prefetched.
  private int[][] expected = {};
  private int expectedCount;

  /// Null until a state is classified.
  private @Nullable Symmetry symmetry;

  private final @Nullable String view;

  SpecWorker(NumberedSpec spec) {
    this.spec = spec;
    this.evaluator = spec.translated().evaluator();
    this.share = spec.share();
    this.steps = new NumberedSteps(spec.width());
    this.predicates = new FalsePredicates(spec, evaluator);
    this.view = spec.view();
  }

  /// Returns the evaluator, which has no fallback.
  public Evaluator evaluator() {
    return evaluator;
  }

  /// Whether TLC had no part in the last answer.
  public boolean wasOwn() {
    return wasOwn;
  }

  // Steps.

  /// Returns the distinct steps from a state. Leaves out a step that an `ACTION_CONSTRAINT` cuts
  /// off, unless it violates something. A step to a state outside a `CONSTRAINT` stays.
  @Override
  public NumberedSteps steps(int[] state) {
    List<CutOff> cutOff;
    boolean isOwn = true;
    try {
      cutOff = findOwnSteps(state);
      share.steps.addOwn();
    } catch (Undefined cause) {
      share.steps.add(cause);
      prefetchExpected();
      cutOff = findStepsOfTlc(state);
      isOwn = false;
    }
    if (!cutOff.isEmpty()) {
      isOwn &= addViolating(state, cutOff);
    }
    wasOwn = isOwn;
    return steps;
  }

  /// A step that an `ACTION_CONSTRAINT` cuts off.
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record CutOff(int event, int[] state) {}

  /// Fills [#steps], and returns the further steps that are cut off.
  private List<CutOff> findOwnSteps(int[] state) {
    var found = evaluator.successors(state);
    var cutOff = new ArrayList<CutOff>();
    steps.clear();
    for (int i = 0; i < found.count(); i++) {
      found.copyState(i, steps.nextState());
      if (isCutOff(state, steps.nextState())) {
        cutOff.add(new CutOff(found.event(i), steps.nextState().clone()));
      } else {
        steps.add(found.event(i));
      }
    }
    return cutOff;
  }

  /// Whether only an `ACTION_CONSTRAINT` excludes a step. As for TLC, an error in a `CONSTRAINT`
  /// belongs to the step, and not to its target.
  private boolean isCutOff(int[] from, int[] to) {
    return predicates.isWithinByEvaluator(to) && !allows(from, to);
  }

  private List<CutOff> findStepsOfTlc(int[] state) {
    var cutOff = new ArrayList<CutOff>();
    steps.clear();
    for (var step : spec.tlc.allSteps(spec.state(state))) {
      int event = spec.numbering().event(step.action());
      int[] next = spec.numbers(new SpecState(step.state()));
      if (step.withinConstraints() || spec.actionConstraint == null) {
        add(event, next);
      } else {
        cutOff.add(new CutOff(event, next));
      }
    }
    return cutOff;
  }

  private void add(int event, int[] next) {
    System.arraycopy(next, 0, steps.nextState(), 0, next.length);
    steps.add(event);
  }

  /// Adds the steps that falsify a predicate, or a property that the search checks. Returns whether
  /// the evaluator has decided that alone.
  private boolean addViolating(int[] from, List<CutOff> cutOff) {
    boolean isOwn = true;
    for (var step : cutOff) {
      boolean violates = !falseIn(step.state()).isEmpty();
      isOwn &= wasOwn;
      for (int property : spec.searchedProperties) {
        violates |= !holds(property, from, step.state());
        isOwn &= wasOwn;
      }
      if (violates) {
        add(step.event(), step.state());
      }
    }
    return isOwn;
  }

  /// Whether the action constraints allow a step.
  ///
  /// @throws Undefined if TLC must compute the [#steps] instead
  public boolean allows(int[] from, int[] to) {
    return spec.actionConstraint == null || evaluator.holds(spec.actionConstraint, from, to);
  }

  /// Whether a state has a step. As in TLC, a step that is cut off counts.
  public boolean hasStep(int[] state) {
    try {
      wasOwn = true;
      return evaluator.successors(state).count() > 0;
    } catch (Undefined _) {
      wasOwn = false;
      return spec.tlc.hasStep(spec.state(state));
    }
  }

  // Invariants and constraints.

  /// Returns the indices of the [NumberedSpec#predicates] that are false in a state. The result is
  /// valid until the next call, and must not be changed.
  public BitSet falseIn(int[] state) {
    var falses = predicates.in(state, prefetching);
    wasOwn = predicates.wereOwn();
    return falses;
  }

  public boolean isWithinConstraints(int[] state) {
    wasOwn = true;
    return spec.constraints.isEmpty() || !falseIn(state).intersects(spec.constraints);
  }

  @Override
  public boolean isWithinBounds(int[] state) {
    return isWithinConstraints(state);
  }

  @Override
  public boolean holds(int predicate, int[] state) {
    return !falseIn(state).get(predicate);
  }

  // Prefetching.

  @Override
  public void expect(int[][] states, int count) {
    expected = states;
    expectedCount = count;
  }

  /// Gives TLC all that the evaluator cannot do in the expected states, with few requests. If TLC
  /// must take one state, it often must take most.
  private void prefetchExpected() {
    var states =
        Arrays.stream(expected, 0, expectedCount)
            .map(it -> Arrays.copyOf(it, spec.width()))
            .toList();
    expectedCount = 0;
    predicates.prefetch(states);
    spec.tlc.prefetchSteps(states.stream().filter(this::needsStepsOfTlc).map(spec::state).toList());
  }

  private boolean needsStepsOfTlc(int[] state) {
    try {
      if (predicates.isWithinConstraints(state)) {
        var found = evaluator.successors(state);
        int[] next = new int[spec.width()];
        for (int i = 0; i < found.count(); i++) {
          found.copyState(i, next);
          var _ = isCutOff(state, next);
        }
      }
      return false;
    } catch (Undefined _) {
      return true;
    } catch (InvalidProtocolException | TlcException _) {
      return false; // the error is reported when its state is checked
    }
  }

  // Properties.

  /// Returns each `PROPERTY` that an initial state violates.
  public List<String> violatedAtStart(int[] state) {
    return violated(/* from= */ null, state);
  }

  /// Returns each `PROPERTY` that a step violates.
  public List<String> violatedBy(int[] from, int[] to) {
    return violated(from, to);
  }

  private List<String> violated(int @Nullable [] from, int[] to) {
    var names = new ArrayList<String>();
    boolean isOwn = true;
    for (var property : spec.properties.get()) {
      if (!holds(property, from, to)) {
        names.add(property.name());
      }
      isOwn &= wasOwn;
    }
    wasOwn = isOwn;
    return names;
  }

  /// Tests a property for a search, which goes on after an error; see [SpecSafety#failed].
  @Override
  public boolean holds(int index, int[] from, int[] to) {
    var property = spec.properties.get().get(index);
    try {
      return spec.failedProperties.contains(property.name())
          ? evaluator.holds(property.everyStep(), from, to)
          : holds(property, from, to);
    } catch (Undefined | InvalidProtocolException | TlcException _) {
      spec.failedProperties.add(property.name());
      return true;
    }
  }

  /// Whether a step satisfies a property, or without `from` an initial state does.
  boolean holds(NumberedSpec.Safety property, int @Nullable [] from, int[] to) {
    try {
      boolean holds =
          from == null
              ? evaluator.holds(property.initially(), to)
              : evaluator.holds(property.everyStep(), from, to);
      share.properties.addOwn();
      wasOwn = true;
      return holds;
    } catch (Undefined cause) {
      share.properties.add(cause);
      wasOwn = false;
      var before = from == null ? null : spec.state(from);
      return spec.tlc.violatedBy(List.of(property.name()), before, spec.state(to)).isEmpty();
    }
  }

  // Values and classes.

  /// Returns the value of a constant or a parameterless operator.
  Value value(String name, int[] state) {
    return spec.numbering().value(number(name, state));
  }

  /// Returns the number of a [#value].
  int number(String name, int[] state) {
    try {
      int number = evaluator.value(spec.operator(name), state);
      share.values.addOwn();
      return number;
    } catch (Undefined cause) {
      share.values.add(cause);
      return spec.numbering().number(spec.tlc.value(name, spec.state(state)));
    }
  }

  /// Classifies a state as TLC does: by the `VIEW` of its least image under the `SYMMETRY`. TLC
  /// checks each state outside a `CONSTRAINT`, so no view hides one of these.
  @Override
  public void classify(int[] state, int[] key) {
    if (symmetry == null) {
      symmetry = new Symmetry(spec.permutations.get(), spec.translated());
    }
    int[] least = symmetry.leastImage(state);
    if (view != null && predicates.isWithinConstraints(state)) {
      Arrays.fill(key, 0, least.length, 0);
      key[least.length] = number(view, least);
    } else {
      System.arraycopy(least, 0, key, 0, least.length);
      key[least.length] = 0;
    }
  }
}
