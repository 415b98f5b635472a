package tern.checker.conform;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.LazyStateGraph;
import tern.checker.engine.Limits;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.TwinSearch;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.Expansion;
import tern.checker.tlc.GraphListener;
import tern.checker.tlc.SpecOutline;
import tern.checker.tlc.SpecStep;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TraceStep;
import tern.checker.tlc.Verdict;
import tern.checker.tlc.wire.Fault;
import tern.checker.value.Value;
import tern.harness.Property;

/// Explores a user's protocol during one run of TLC, and passes TLC's states to a [Conformance].
///
/// The exploration begins once TLC has read the spec, so that only the properties that the spec
/// defines are evaluated. It expands just the states that TLC has expanded. So the spec's
/// constraints bound the protocol too, and a protocol with infinitely many states shows its first
/// difference.
final class ClassExplorer<S, E> implements GraphListener, AllowedDifferences {
  private final NodeSystem<S, ?, ?, E> protocol;
  private final ClassTranslation<S, E> translation;
  private final boolean names;
  private final List<Predicate<S>> bounds;
  private final @Nullable SpecEvaluator unconstrained;
  private final List<Property<S>> properties;
  private final List<Property<S>> required;
  private final Supplier<Limits> limits;
  private final ConformProgress progress;

  /// The indexes in `properties` of those that the spec defines.
  private final List<Integer> shared = new ArrayList<>();

  /// The fatal failures in the compared states.
  private final Set<String> failures = new TreeSet<>();

  private SpecOutline outline = new SpecOutline(Map.of(), Set.of(), false);
  private @Nullable LazyStateGraph<S, ?, E> search;
  private @Nullable Conformance<S, E> conformance;
  private @Nullable TwinSearch<S, E> twins;

  /// Creates a listener.
  ///
  /// @param unconstrained computes the steps that a constraint cuts off, which TLC's search does
  ///   not report; null if the spec has no constraints
  /// @param required those of the `properties` that the spec must define
  /// @param limits returns the limits of the exploration, with the time that is left
  ClassExplorer(
      NodeSystem<S, ?, ?, E> protocol,
      ClassTranslation.Mapping<S, E> mapping,
      @Nullable SpecEvaluator unconstrained,
      List<Property<S>> properties,
      List<Property<S>> required,
      Supplier<Limits> limits,
      ConformProgress progress) {
    this.protocol = protocol;
    this.translation = new ClassTranslation<>(mapping);
    this.names = mapping.actions() != null;
    this.bounds = Bounded.of(protocol);
    this.unconstrained = unconstrained;
    this.properties = properties;
    this.required = required;
    this.limits = limits;
    this.progress = progress;
  }

  @Override
  public List<String> predicates() {
    return properties.stream().map(Property::name).toList();
  }

  @Override
  public boolean skipsUndefined() {
    return true;
  }

  @Override
  public Duration timeLimit() {
    return limits.get().time();
  }

  @Override
  public boolean nestsActions() {
    return true;
  }

  @Override
  public void outline(SpecOutline outline) {
    this.outline = outline;
    for (int i = 0; i < properties.size(); i++) {
      var property = properties.get(i);
      if (ScopeFinder.isPredicate(outline, property)) {
        shared.add(i);
      } else if (required.contains(property)) {
        var message = "the spec defines no state predicate " + property.name();
        throw new TlcException(new Fault(Fault.Kind.CONFIG, message, List.of()), null);
      }
    }
    var started = start(protocol);
    search = started;
    conformance = new Conformance<>(started.graph(), translation, progress, started::expand, this);
  }

  private <N> LazyStateGraph<S, N, E> start(NodeSystem<S, N, ?, E> system) {
    var questions = new ArrayList<Question<S, N>>();
    var seen = new HashMap<String, Integer>();
    for (int index : shared) {
      var it = properties.get(index);
      // A caller may pass its own version of a declared property, but questions need distinct
      // names.
      int count = seen.merge(it.name(), 1, Integer::sum);
      var name = count == 1 ? it.name() : "%s (definition %s)".formatted(it.name(), count);
      questions.add(Question.ofState(name, Question.Kind.INVARIANT, it.test()));
    }
    return new LazyStateGraph<>(system, questions, limits.get());
  }

  @Override
  public boolean comparesNames() {
    return names;
  }

  @Override
  public boolean isOutside(int state) {
    return !bounds.isEmpty()
        && Bounded.excludes(bounds, Objects.requireNonNull(search).graph().state(state));
  }

  @Override
  public List<Value> unconstrainedStarts() {
    return unconstrained == null ? List.of() : unconstrained.service().initialStates();
  }

  @Override
  public List<TraceStep> unconstrainedSteps(Value state) {
    return unconstrained == null
        ? List.of()
        : unconstrained.steps(state).stream().map(SpecStep::step).toList();
  }

  private Conformance<S, E> conformance() {
    if (conformance == null) {
      throw new IllegalStateException("TLC sent no outline of the spec");
    }
    return conformance;
  }

  @Override
  public boolean begin(List<Value> initial) {
    translation.expect(() ->
        (unconstrained == null ? initial : unconstrainedStarts())
            .stream().map(state -> new TraceStep(ActionCall.INIT, state)).toList());
    return conformance().begin(initial);
  }

  @Override
  public boolean next(Expansion theirs) {
    translation.expect(
        () -> unconstrained == null ? theirs.successors() : unconstrainedSteps(theirs.state()));
    var truths = shared.stream().map(theirs.truths()::get).toList();
    return conformance().next(new Expansion(theirs.state(), truths, theirs.successors()));
  }

  @Override
  public void fail(Value state, Fault fault) {
    conformance().fail(state, fault);
  }

  /// Returns the outcome of the comparison, given the verdict with which TLC ended.
  Outcome outcome(Verdict verdict) {
    if (conformance == null && verdict instanceof Verdict.Failed(var fault, var unused)) {
      throw new TlcException(fault, null);
    }
    if (search != null) {
      search.requireUnchanged();
      if (conformance().outcome(verdict, TreeMap::new) instanceof Outcome.Equal) {
        findFailures(search.graph());
        twins = search.searchTwins(conformance()::isCompared, limits.get());
        twins.witness().ifPresent(conformance()::compare);
      }
    }
    return conformance == null && verdict instanceof Verdict.Cancelled
        ? new Outcome.Unfinished(0)
        : conformance().outcome(verdict, this::actionCounts);
  }

  private void findFailures(StateGraph<S, E> graph) {
    var cursor = graph.cursor();
    for (int number = 0; number < graph.size(); number++) {
      if (conformance().isCompared(number)) {
        cursor.go(number);
        cursor.forEachStep((event, owed, next) -> {});
        Optional.ofNullable(cursor.failure()).ifPresent(failures::add);
      }
    }
  }

  private SortedMap<String, Long> actionCounts() {
    var counts = new TreeMap<String, Long>();
    conformance()
        .events()
        .forEach((event, count) -> counts.merge(protocol.action(event), count, Long::sum));
    return counts;
  }

  /// Returns the notes on the protocol's side of the comparison.
  List<String> notes() {
    var notes = new ArrayList<String>();
    if (!names) {
      notes.add("the names of steps were not compared, nor were steps that change nothing");
    }
    if (!bounds.isEmpty()) {
      notes.add("the class's steps beyond its own bound were not compared");
    }
    if (twins != null && approach() == null) {
      twins.warning(false).ifPresent(it -> notes.add(ComparisonScope.WARNING + it));
    }
    if (!failures.isEmpty()) {
      notes.add(
          ComparisonScope.WARNING
              + "the class can fail fatally (%s), and the spec merely has no step there"
                  .formatted(String.join(", ", failures)));
    }
    translation.inferred().forEach(it -> notes.add("in the spec, the record " + it));
    return notes;
  }

  /// Returns the likely causes of a mismatch, one line each.
  List<String> hints(Mismatch mismatch) {
    return MismatchHints.of(mismatch, conformance().unmatched());
  }

  /// Returns what the spec defines; nothing if TLC was stopped before it had read the spec.
  SpecOutline outline() {
    return outline;
  }

  /// Returns the initial state that leads to the mismatch, if the protocol has several.
  @Nullable Value start() {
    return conformance == null ? null : conformance.start();
  }

  @Nullable Path<S, E> approach() {
    return conformance == null ? null : conformance.approach();
  }
}
