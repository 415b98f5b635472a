package tern.binding.spec;

import static tern.binding.spec.SpecRequests.ask;

import io.vavr.Lazy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.SpecState;
import tern.engine.system.NumberedMachine.StepTest;
import tern.harness.Property;
import tern.tla.eval.value.Undefined;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcException;

/// The conjuncts of each `PROPERTY` of a spec that a single state or step decides.
public final class SpecSafety {
  /// The end of the name of a property that is about the initial states.
  public static final String INITIALLY = "(initially)";

  private final SpecEvaluator spec;
  private final SpecAnswers answers;
  private final Supplier<Set<SpecState>> starts;

  /// Null if TLC evaluates everything.
  private final @Nullable SearchedSpec searched;

  SpecSafety(
      SpecEvaluator spec,
      SpecAnswers answers,
      List<SpecState> starts,
      @Nullable SearchedSpec searched) {
    this.spec = spec;
    this.answers = answers;
    this.starts = Lazy.of(() -> Set.copyOf(starts));
    this.searched = searched;
  }

  /// Returns each `PROPERTY` as random walks check it. The conjuncts that a state or step decides
  /// become two properties, of which one is about the initial states. Its liveness becomes a
  /// property that walks cannot refute.
  public List<Property<SpecState>> properties() {
    var properties = new ArrayList<Property<SpecState>>();
    for (var shape : ask(spec::shapes)) {
      var name = shape.name();
      if (shape.hasSafety()) {
        properties.add(
            Property.everyStep(name, (from, to) -> !violatedBy(from, to).contains(name)));
        properties.add(
            Property.always(
                name + INITIALLY,
                it -> !starts.get().contains(it) || !violatedAtStart(it).contains(name)));
      }
      if (shape.hasLiveness()) {
        properties.add(
            Property.eventually(shape.hasSafety() ? name + "(liveness)" : name, _ -> true));
      }
    }
    return properties;
  }

  /// Returns a property of steps for each asked `PROPERTY` that a search can decide without TLC's
  /// run. From now on, the search also takes a step that is cut off if it violates one of these.
  public List<Property<SpecState>> whole(List<String> asked) {
    if (searched == null) {
      return List.of();
    }
    var numbered = searched.spec();
    var all = numbered.properties.get();
    var worker = numbered.worker();
    numbered.searchedProperties =
        IntStream.range(0, all.size())
            .filter(it -> asked.contains(all.get(it).name()))
            .filter(it -> isForSearch(all.get(it), searched, worker))
            .boxed()
            .toList();
    return numbered.searchedProperties.stream().map(it -> ofSteps(numbered, it, worker)).toList();
  }

  /// Returns a property for a search. Only the steps of a trace are tested as values, so one worker
  /// serves all threads.
  private static Property<SpecState> ofSteps(NumberedSpec spec, int index, SpecWorker worker) {
    BiPredicate<SpecState, SpecState> ofValues =
        (from, to) -> {
          synchronized (worker) {
            return worker.holds(index, spec.numbers(from), spec.numbers(to));
          }
        };
    return Property.everyStep(
        spec.properties.get().get(index).name(), new StepTest<>(index, ofValues));
  }

  /// Returns those of the [#whole] properties that TLC has failed to evaluate on a step. The search
  /// has taken them to hold there, so a run of TLC must check them.
  public List<String> failed() {
    return searched == null
        ? List.of()
        : spec.properties().stream().filter(searched.spec().failedProperties::contains).toList();
  }

  /// Whether a search is to check a property. TLC's run finds a violation or an error in an initial
  /// state at once. It is also faster if the evaluator cannot test the first steps, unless only the
  /// search is reduced.
  private static boolean isForSearch(
      NumberedSpec.Safety property, SearchedSpec searched, SpecWorker worker) {
    if (!property.isWhole()) {
      return false;
    }
    var starts = searched.initialVectors();
    var evaluator = worker.evaluator();
    try {
      if (searched.isReduced()) {
        return starts.stream().allMatch(it -> worker.holds(property, /* from= */ null, it));
      }
      var steps = worker.steps(starts.getFirst());
      for (int i = 0; i < steps.count(); i++) {
        var _ = evaluator.holds(property.everyStep(), starts.getFirst(), steps.state(i));
      }
      return starts.stream().allMatch(it -> evaluator.holds(property.initially(), it));
    } catch (Undefined | InvalidProtocolException | TlcException _) {
      return false;
    }
  }

  List<String> violatedAtStart(SpecState start) {
    return answers.violatedBy(/* from= */ null, start);
  }

  private List<String> violatedBy(SpecState from, SpecState to) {
    return answers.violatedBy(from, to);
  }
}
