package tern.checker.conform;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Subject;
import tern.support.UserError;
import tern.tla.translate.ClassTranslation;
import tern.tla.translate.SpecSamples;

/// Explains the states of Java paths one by one. Each path carries a *witness*: a state of the spec
/// that fits its last state, and from which the next step is explained.
final class Witnesses<S> {
  // The states that may be expanded for one step, for a first search of a whole path, and for the
  // search that must confirm a failure. A search with nothing hidden has no limit.
  static final int STEP = 200;
  static final int QUICK = 300;
  static final int FULL = 20_000;

  final CachedSpec spec;
  private final ClassTranslation<S, ?> translation;
  private final List<Predicate<S>> bounds;
  private final List<String> variables;
  private final int maxSteps;
  private final boolean checksDeadlock;
  private final List<SpecPath> starts;

  /// The result for each initial state's pattern, since a spec may have very many initial states.
  private final Map<StatePattern, Optional<SpecPath>> explainedStarts = new HashMap<>();

  /// The end of a Java path, as a list from its last state. Compared by identity.
  static final class Visit {
    final @Nullable Visit before;
    final int position;
    final StatePattern pattern;

    /// The behaviour that ends in the witness; null if none was found from the previous witness.
    final @Nullable SpecPath explanation;

    Visit(@Nullable Visit before, StatePattern pattern, @Nullable SpecPath explanation) {
      this.before = before;
      this.position = before == null ? 0 : before.position + 1;
      this.pattern = pattern;
      this.explanation = explanation;
    }

    List<StatePattern> patterns() {
      var patterns = new ArrayList<StatePattern>();
      for (Visit it = this; it != null; it = it.before) {
        patterns.add(it.pattern);
      }
      return patterns.reversed();
    }

    /// Whether the next state can be explained from this one.
    boolean canGoOn() {
      return explanation != null && !explanation.isOutside;
    }
  }

  /// The result of searching for a whole path.
  record Searched(ExplanationSearch.Outcome outcome, ExplanationSearch search) {}

  Witnesses(SpecComparison<S, ?> comparison, CachedSpec spec, int maxSteps) {
    this.spec = spec;
    this.translation = new ClassTranslation<>(comparison.mapping);
    this.bounds = Bounded.of(comparison.protocol);
    this.variables = spec.tlc.service().variables();
    this.maxSteps = maxSteps;
    this.checksDeadlock = spec.tlc.config().checksDeadlock();
    var within = Set.copyOf(spec.tlc.starts());
    this.starts =
        spec.tlc.service().initialStates().stream()
            .distinct()
            .map(it -> SpecPath.startingIn(it, !within.contains(it)))
            .sorted(Comparator.comparing(it -> it.isOutside))
            .toList();
    if (within.isEmpty()) {
      throw new UserError(
          comparison.module.getFileName()
              + " has no initial state: check its constants and constraints");
    }
  }

  /// Explains a subject's state from the witness of the state before. Empty if it has no state yet,
  /// has failed, or has left its own bound.
  ///
  /// @param before null for an initial state
  @SuppressWarnings("unchecked") // the subject is the protocol's
  Optional<Visit> next(@Nullable Visit before, Subject subject, int budget) {
    return (subject.hasFailed() ? Optional.<S>empty() : (Optional<S>) subject.state())
        .filter(it -> !PropertyGuard.excludes(bounds, it))
        .map(it -> explain(before, it, budget));
  }

  private Visit explain(@Nullable Visit before, S state, int budget) {
    var from = before == null ? starts : List.of(requireNonNull(before.explanation));
    SpecSamples samples = () -> spec.around(from.stream().map(it -> it.state).toList(), maxSteps);
    var pattern = StatePattern.of(translation.state(state, samples), variables);
    int position = before == null ? 0 : before.position + 1;
    Function<StatePattern, Optional<SpecPath>> explanation =
        goal -> {
          var search = new ExplanationSearch(spec, List.of(goal), position, maxSteps);
          return search.run(from, budget) == ExplanationSearch.Outcome.FOUND
              ? Optional.of(search.best().path())
              : Optional.empty();
        };
    var found =
        before == null
            ? explainedStarts.computeIfAbsent(pattern, explanation)
            : explanation.apply(pattern);
    return new Visit(before, pattern, found.orElse(null));
  }

  /// Searches for an explanation of a whole path, whatever its witnesses were.
  Searched searchWhole(Visit end, int budget) {
    var patterns = end.patterns();
    boolean hidesNothing = patterns.stream().allMatch(StatePattern::isComplete);
    var search = new ExplanationSearch(spec, patterns, /* first= */ 0, maxSteps);
    return new Searched(
        search.run(starts, hidesNothing ? Long.MAX_VALUE : budget + patterns.size()), search);
  }

  /// Returns the first violation of the spec's configuration by the steps that explain the Java
  /// states from `position` on.
  Optional<Violation> violation(SpecPath explanation, int position) {
    for (var path : explanation.since(position)) {
      if (path.before == null || !path.before.isOutside) {
        var names = spec.violated(path.before == null ? null : path.before.state, path.state);
        if (!names.isEmpty()) {
          return Optional.of(new Violation(names.getFirst(), path));
        } else if (!path.isOutside && checksDeadlock && spec.steps(path.state).isEmpty()) {
          return Optional.of(new Violation("NoDeadlock", path));
        }
      }
    }
    return Optional.empty();
  }

  /// A property that the last step or state of a behaviour violates.
  record Violation(String property, SpecPath behaviour) {}
}
