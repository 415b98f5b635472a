package tern.engine.run;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lombok.With;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.declare.DeclaredFairness;
import tern.engine.declare.PropertyLists;
import tern.engine.explore.EarlyStop;
import tern.engine.explore.Limits;
import tern.engine.reduce.StaleReduction;
import tern.engine.reduce.SymmetryReduction;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.system.PropertyGuard;
import tern.engine.system.Question;
import tern.engine.verdict.FieldWatch;
import tern.engine.verdict.IgnoredDeclarations.Assumption;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.Symmetric;

/// The settings that a [Check] has collected, and the search space that follows from them. Only
/// commands change `isAsked`, `hasVerdict`, `search` and `isDistributed`.
///
/// @param protocol the protocol without reductions, and the questions that are not properties
/// @param fairness the fairness that was given to [Check#fair], or null if the protocol's own
///   applies
/// @param representative the function that was given to [Check#symmetry(UnaryOperator)], or null if
///   the protocol's own symmetry applies
/// @param isDistributed whether the search keeps no steps, which the check of liveness needs
@With
public record CheckPlan<S, E>(
    SearchSpace<S, ?, E> protocol,
    FieldWatch fields,
    List<Property<S>> properties,
    List<Predicate<S>> bounds,
    @Nullable List<Fairness<?>> fairness,
    boolean symmetric,
    @Nullable UnaryOperator<S> representative,
    boolean dropsStale,
    int threads,
    Limits limits,
    EarlyStop earlyStop,
    Skips skips,
    Predicate<Property<S>> isAsked,
    Predicate<Question<S, ?>> hasVerdict,
    SearchSpace.Search<S, E> search,
    boolean isDistributed) {

  /// Returns the default settings, without any property.
  static <S, N, E> CheckPlan<S, E> of(Trial<S, N, E> trial, List<Question<S, N>> questions) {
    return new CheckPlan<>(
        new SearchSpace<>(trial.protocol, List.copyOf(questions)),
        trial.fields,
        /* properties= */ List.of(),
        /* bounds= */ List.of(),
        /* fairness= */ null,
        /* symmetric= */ false,
        /* representative= */ null,
        /* dropsStale= */ false,
        Runtime.getRuntime().availableProcessors(),
        Check.DEFAULT_LIMITS,
        EarlyStop.NEVER,
        Skips.NONE,
        /* isAsked= */ _ -> true,
        /* hasVerdict= */ _ -> true,
        SearchSpace::explore,
        /* isDistributed= */ false);
  }

  public CheckPlan<S, E> adding(List<Property<S>> more) {
    var all = PropertyLists.union(properties, more);
    var others = protocol.questions().stream().map(Question::name);
    PropertyGuard.requireDistinct(Stream.concat(all.stream().map(Property::name), others).toList());
    return withProperties(all);
  }

  public CheckPlan<S, E> assuming(List<Fairness<?>> more) {
    return withFairness(
        fairness == null ? more : Stream.concat(fairness.stream(), more.stream()).toList());
  }

  public CheckPlan<S, E> boundedBy(Predicate<S> within) {
    return withBounds(Stream.concat(bounds.stream(), Stream.of(within)).toList());
  }

  /// Returns the protocol under the chosen bounds and reductions. Its questions begin with those of
  /// the [#decidable] properties.
  public SearchSpace<S, ?, E> space() {
    return symmetric || dropsStale ? spaceOf(reduced(), List.of()) : bounded(protocol);
  }

  private <N> SearchSpace<S, N, E> bounded(SearchSpace<S, N, E> whole) {
    return spaceOf(Guard.within(whole.system(), bounds), whole.questions());
  }

  private <N> SearchSpace<S, N, E> spaceOf(
      NodeSystem<S, N, ?, E> system, List<Question<S, N>> questions) {
    var searched = dropsStale ? staleReduction().searched(decidable()) : decidable();
    if (symmetric) {
      searched = searched.stream().map(reduction()::searched).toList();
    }
    var all = new ArrayList<>(Questions.<S, N>of(searched));
    questions.stream().filter(it -> !skips.covers(it.name())).forEach(all::add);
    return new SearchSpace<>(system, all);
  }

  private NodeSystem<S, ?, ?, E> reduced() {
    if (!dropsStale) {
      return reduction().searched(bounds);
    }
    var stale = staleReduction();
    if (symmetric) {
      return stale.searched(reduction().searched(bounds));
    }
    return stale.searched(Guard.within(protocol.system(), bounds));
  }

  /// Returns the properties that the caller has not left out.
  public List<Property<S>> asked() {
    return properties.stream().filter(isAsked).filter(it -> !skips.covers(it.name())).toList();
  }

  /// Returns those of the [#asked] properties that a search can decide under the chosen reductions.
  List<Property<S>> decidable() {
    if (dropsStale) {
      return asked().stream().filter(StaleReduction::decides).toList();
    }
    return symmetric || isDistributed ? PropertyLists.withoutLiveness(asked()) : asked();
  }

  /// Says why some properties that are asked are not [#decidable], and how to decide them.
  String whyOmitted(String names) {
    var reason =
        dropsStale
            ? "deadlock and liveness are not checked when stale messages are dropped"
            : "liveness is not checked " + (symmetric ? "under symmetry reduction" : "on Spark");
    var remedy = dropsStale || symmetric ? "the reduction" : "Spark";
    return "%s: %s; search without %s".formatted(reason, names, remedy);
  }

  /// Throws if a skipped name is that of no doubt, and of nothing that has a verdict.
  void requireKnownSkips() {
    var others = protocol.questions().stream().filter(hasVerdict).map(Question::name);
    skips.requireKnown(Stream.concat(properties.stream().map(Property::name), others).toList());
  }

  private StaleReduction<S, E> staleReduction() {
    Mistakes.require(
        protocol.questions().isEmpty(),
        "a search that drops stale messages cannot check a Question",
        "use a Property");
    boolean hasFunction = representative != null || protocol.system() instanceof Symmetric;
    var reduction = new StaleReduction<>(protocol.system());
    Mistakes.require(
        !(symmetric && hasFunction),
        "a search that drops stale messages cannot use a function for symmetry",
        "declare the interchangeable actors with addSymmetric");
    return reduction;
  }

  SymmetryReduction<S, E> reduction() {
    if (!protocol.questions().isEmpty()) {
      throw new InvalidProtocolException(
          "symmetry reduction cannot check a Question", "use a Property");
    }
    return new SymmetryReduction<>(
        protocol.system(), representative, PropertyLists.withoutLiveness(asked()), allBounds());
  }

  NodeSystem<S, ?, ?, E> system() {
    return protocol.system();
  }

  /// Returns the protocol's own bounds, and those of the check.
  List<Predicate<S>> allBounds() {
    return Stream.concat(Bounded.of(protocol.system()).stream(), bounds.stream()).toList();
  }

  /// Whether a search that drops stale messages would accept this check, as far as `states` show.
  boolean canDropStale(List<S> states) {
    try {
      return staleReduction().accepts(asked(), allBounds(), states);
    } catch (InvalidProtocolException refused) {
      return false;
    }
  }

  /// Whether this check has no symmetry reduction yet, and nothing that rules one out.
  boolean canAddSymmetry() {
    return !symmetric
        && protocol.questions().isEmpty()
        && !(dropsStale && protocol.system() instanceof Symmetric);
  }

  FairSteps<E> fairSteps() {
    return new FairSteps<>(system(), fairness == null ? DeclaredFairness.of(system()) : fairness);
  }

  /// Returns the kinds of assumption that this check would use, but was not given.
  Set<Assumption> missingAssumptions() {
    var missing = EnumSet.noneOf(Assumption.class);
    if (fairness == null && !PropertyLists.liveness(asked()).isEmpty()) {
      missing.add(Assumption.FAIRNESS);
    }
    if (bounds.isEmpty()) {
      missing.add(Assumption.BOUND);
    }
    return missing;
  }
}
