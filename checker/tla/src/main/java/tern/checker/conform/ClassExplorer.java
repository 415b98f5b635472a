package tern.checker.conform;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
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
import tern.checker.engine.MergeCheck;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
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
  private final boolean comparesNames;
  private final List<Predicate<S>> bounds;

  /// The spec without its constraints; null if it has none.
  private final @Nullable SpecEvaluator unconstrained;

  private final List<Property<S>> properties;
  private final List<Property<S>> required;
  private final Supplier<Limits> limits;
  private final ConformProgress progress;

  /// The indexes in `properties` of those that the spec defines.
  private final List<Integer> sharedIndexes = new ArrayList<>();

  private SpecOutline outline = SpecOutline.EMPTY;
  private OptionalInt equalStatesSample = OptionalInt.empty();

  // Both are null until TLC has read the spec and called outline(), which precedes all states.
  private @Nullable LazyStateGraph<S, ?, E> search;
  private @Nullable Conformance<S, E> conformance;

  /// The result of one run of TLC.
  ///
  /// @param finding the details of the mismatch; null unless the outcome is a difference
  /// @param notes the notes on the protocol's side of the comparison
  /// @param warnings the warnings about the protocol
  /// @param outline what the spec defines; nothing if TLC was stopped before it had read the spec
  record Result<S, E>(
      Outcome outcome,
      @Nullable Finding<S, E> finding,
      List<String> notes,
      List<String> warnings,
      SpecOutline outline) {}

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
    this.comparesNames = mapping.actions() != null;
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
        sharedIndexes.add(i);
      } else if (required.contains(property)) {
        var message = "the spec defines no state predicate " + property.name();
        throw new TlcException(new Fault(Fault.Kind.CONFIG, message, List.of()), /* state= */ null);
      }
    }
    var started = startSearch(protocol);
    search = started;
    conformance = new Conformance<>(started.graph(), translation, progress, started::expand, this);
  }

  private <N> LazyStateGraph<S, N, E> startSearch(NodeSystem<S, N, ?, E> system) {
    var questions = new ArrayList<Question<S, N>>();
    var seen = new HashMap<String, Integer>();
    for (int index : sharedIndexes) {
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
    return comparesNames;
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
    // The spec's values show the translation how the class's records are written.
    translation.expect(() -> asInitSteps(unconstrained == null ? initial : unconstrainedStarts()));
    return conformance().begin(initial);
  }

  private static List<TraceStep> asInitSteps(List<Value> states) {
    return states.stream().map(state -> new TraceStep(ActionCall.INIT, state)).toList();
  }

  @Override
  public boolean next(Expansion theirs) {
    translation.expect(
        () -> unconstrained == null ? theirs.successors() : unconstrainedSteps(theirs.state()));
    var truths = sharedIndexes.stream().map(theirs.truths()::get).toList();
    return conformance().next(new Expansion(theirs.state(), truths, theirs.successors()));
  }

  @Override
  public void fail(Value state, Fault fault) {
    conformance().fail(state, fault);
  }

  /// Completes the comparison, given the verdict with which TLC ended.
  Result<S, E> finish(Verdict verdict) {
    if (conformance == null && verdict instanceof Verdict.Failed(var fault, var unused)) {
      throw new TlcException(fault, /* state= */ null);
    }
    if (conformance == null && verdict instanceof Verdict.Cancelled) {
      return new Result<>(
          new Outcome.Unfinished(/* states= */ 0),
          /* finding= */ null,
          notes(),
          /* warnings= */ List.of(),
          outline);
    }
    List<String> warnings = List.of();
    if (search != null) {
      search.requireUnchanged();
      if (conformance().isEqual(verdict)) {
        warnings = checkEqualGraph(search);
      }
    }
    var outcome = conformance().outcome(verdict, this::actionCounts);
    return new Result<>(outcome, conformance().firstFinding(verdict), notes(), warnings, outline);
  }

  /// Looks for the differences that equal graphs can hide: fatal failures, and states that are
  /// equal but distinguishable. Records a mismatch if such states differ, and returns any warnings.
  private List<String> checkEqualGraph(LazyStateGraph<S, ?, E> explored) {
    var failures = fatalFailures(explored.graph());
    var distinguishable = explored.checkMerges(conformance()::isCompared, limits.get());
    distinguishable.flatMap(MergeCheck::witness).ifPresent(conformance()::compareDistinguishable);
    var warnings = new ArrayList<String>();
    distinguishable.ifPresent(it -> equalStatesSample = it.sampleSize(/* isWhole= */ true));
    if (!failures.isEmpty()) {
      warnings.add(
          "the class can fail fatally (%s), and the spec merely has no step there"
              .formatted(String.join(", ", failures)));
    }
    return warnings;
  }

  /// Returns the fatal failures in the compared states.
  private Set<String> fatalFailures(StateGraph<S, E> graph) {
    var failures = new TreeSet<String>();
    var cursor = graph.cursor();
    for (int number = 0; number < graph.size(); number++) {
      if (conformance().isCompared(number)) {
        cursor.go(number);
        cursor.forEachStep((event, fair, next) -> {}); // a failure shows only in an expansion
        Optional.ofNullable(cursor.failure()).ifPresent(failures::add);
      }
    }
    return failures;
  }

  private SortedMap<String, Long> actionCounts() {
    var counts = new TreeMap<String, Long>();
    conformance()
        .events()
        .forEach((event, count) -> counts.merge(protocol.action(event), count, Long::sum));
    return counts;
  }

  /// Returns the notes on the protocol's side of the comparison.
  private List<String> notes() {
    var notes = new ArrayList<String>();
    if (!comparesNames) {
      notes.add(ComparisonScope.WITHOUT_NAMES);
    }
    if (!bounds.isEmpty()) {
      notes.add("the class's steps beyond its own bound were not compared");
    }
    equalStatesSample.ifPresent(it -> notes.add(MergeCheck.sampleNote(it)));
    translation.inferred().forEach(it -> notes.add("in the spec, the record " + it));
    return notes;
  }
}
