package tern.checker.conform;

import io.vavr.Lazy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.NodeSystem;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.explore.Cursor;
import tern.engine.explore.LazyStateGraph;
import tern.engine.explore.Limits;
import tern.engine.explore.MergeCheck;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Question;
import tern.engine.text.Warning;
import tern.harness.Property;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.StateFacts;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.SpecOutline;
import tern.tla.tlc.SpecStep;
import tern.tla.tlc.TlcException;
import tern.tla.translate.ClassTranslation;
import tern.tla.wire.Fault;

/// A user's protocol as one side of a comparison: its states as far as they have been expanded,
/// their translation, and the differences from the spec that its bounds allow.
final class ClassSide<S, E> implements AllowedDifferences, EvaluatedComparison.Reader {
  final LazyStateGraph<S, ?, E> search;
  final StateComparer<S, E> comparer;

  /// The indexes in `properties` of those that the spec defines.
  final List<Integer> sharedIndexes = new ArrayList<>();

  private final List<Property<S>> properties;
  private final ClassTranslation<S, E> translation;
  private final boolean comparesNames;
  private final List<Predicate<S>> bounds;

  /// The spec without its constraints; null if it has none.
  private final @Nullable SpecEvaluator unconstrained;

  /// The spec's steps from the state that is being compared, regardless of its constraints.
  private Supplier<List<TraceStep>> allSteps = List::of;

  private OptionalInt equalStatesSample = OptionalInt.empty();
  private Optional<Warning> equalValuesDoubt = Optional.empty();

  /// Begins with the initial states.
  ///
  /// @throws TlcException if the spec lacks a predicate that the comparison requires
  ClassSide(
      SpecComparison<S, E> comparison,
      @Nullable SpecEvaluator unconstrained,
      SpecOutline outline,
      Limits limits) {
    this.properties = comparison.properties;
    this.translation = new ClassTranslation<>(comparison.mapping);
    this.comparesNames = comparison.comparesNames();
    this.bounds = Bounded.of(comparison.protocol);
    this.unconstrained = unconstrained;
    for (int i = 0; i < properties.size(); i++) {
      var property = properties.get(i);
      if (ScopeFinder.isPredicate(outline, property)) {
        sharedIndexes.add(i);
      } else if (comparison.required.contains(property)) {
        var message = "the spec defines no state predicate " + property.name();
        throw new TlcException(new Fault(Fault.Kind.CONFIG, message, List.of()), /* state= */ null);
      }
    }
    this.search = startSearch(comparison.protocol, limits);
    this.comparer = new StateComparer<>(search.graph(), translation, this);
  }

  private <N> LazyStateGraph<S, N, E> startSearch(NodeSystem<S, N, ?, E> system, Limits limits) {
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
    return new LazyStateGraph<>(system, questions, limits);
  }

  @Override
  public boolean comparesNames() {
    return comparesNames;
  }

  @Override
  public boolean isOutside(int state) {
    return !bounds.isEmpty() && PropertyGuard.excludes(bounds, search.graph().state(state));
  }

  @Override
  public List<Value> unconstrainedStarts() {
    return unconstrained == null ? List.of() : unconstrained.service().initialStates();
  }

  @Override
  public List<TraceStep> unconstrainedSteps() {
    return unconstrained == null ? List.of() : allSteps.get();
  }

  /// Returns the names of the properties that the spec defines.
  List<String> sharedNames() {
    return sharedIndexes.stream().map(it -> properties.get(it).name()).toList();
  }

  /// Shows the translation how the spec writes the records of its initial states.
  @Override
  public void expectStarts(List<Value> initial) {
    translation.expect(() -> asInitSteps(unconstrained == null ? initial : unconstrainedStarts()));
  }

  private static List<TraceStep> asInitSteps(List<Value> states) {
    return states.stream().map(state -> new TraceStep(ActionCall.INIT, state)).toList();
  }

  /// Prepares the comparison of a state that TLC's search has expanded. The search does not report
  /// the steps that a constraint cuts off.
  void expect(Expansion theirs) {
    var spec = unconstrained;
    expectSteps(
        spec == null
            ? theirs::successors
            : () -> spec.steps(theirs.state()).stream().map(SpecStep::step).toList());
  }

  @Override
  public List<TraceStep> expect(StateFacts facts) {
    expectSteps(facts::allSteps);
    return facts.stepsWithinConstraints();
  }

  /// Shows the translation how the spec writes the records of the next steps.
  private void expectSteps(Supplier<List<TraceStep>> steps) {
    allSteps = Lazy.of(steps);
    translation.expect(allSteps);
  }

  /// Returns a mismatch in a state that equals one of the `compared` ones, but is distinguishable.
  Optional<Finding<S, E>> compareEqualStates(IntPredicate compared, Limits limits) {
    return mismatch(search.checkMerges(compared, /* isSample= */ true, limits));
  }

  /// Like [#compareEqualStates], which takes a sample, but tests all that a protocol may read.
  Optional<Finding<S, E>> compareAllEqualStates(IntPredicate compared, Limits limits) {
    return mismatch(search.checkMerges(compared, /* isSample= */ false, limits));
  }

  /// Returns the doubts about the protocol's side of the comparison.
  List<Warning> doubts() {
    return equalValuesDoubt.stream().toList();
  }

  private Optional<Finding<S, E>> mismatch(Optional<MergeCheck<S, E>> check) {
    equalValuesDoubt = check.flatMap(it -> it.doubt(/* isWhole= */ true));
    check.ifPresent(it -> equalStatesSample = it.sampleSize(/* isWhole= */ true));
    return check.flatMap(MergeCheck::witness).map(comparer::compareDistinguishable);
  }

  /// Returns a warning if the protocol can fail fatally in one of the `compared` states.
  List<String> warnings(IntPredicate compared) {
    var failures = new TreeSet<String>();
    var cursor = search.graph().cursor();
    for (int number = 0; number < search.graph().size(); number++) {
      if (compared.test(number)) {
        failure(cursor, number).ifPresent(failures::add);
      }
    }
    return failures.isEmpty()
        ? List.of()
        : List.of(
            "the class can fail fatally (%s), and the spec merely has no step there"
                .formatted(String.join(", ", failures)));
  }

  /// Returns the protocol's fatal failure in a state, if it has one.
  Optional<String> failure(int number) {
    return failure(search.graph().cursor(), number);
  }

  private Optional<String> failure(Cursor<S, E> cursor, int number) {
    cursor.go(number);
    cursor.forEachStep((event, fair, next) -> {}); // a failure shows only in an expansion
    return Optional.ofNullable(cursor.failure());
  }

  /// Returns the notes on the protocol's side of the comparison.
  List<String> notes() {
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
