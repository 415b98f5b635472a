package tern.checker.conform;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.Witnesses.Visit;
import tern.checker.tlc.Choice;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Subject;

/// A protocol whose steps are explained as they are taken, so that the engine's [Shrinker] can
/// shorten a path to a failure.
final class WitnessedSubject implements Subject {
  /// The violation of a state that its witness does not explain.
  static final String UNEXPLAINED = "an unexplained step";

  /// The number of states that may be expanded for one step.
  private static final int BUDGET = 12;

  /// The number of evaluations after which shrinking ends.
  private static final int MAX_EVALUATIONS = 5_000;

  private final Subject protocol;
  private final Witnesses<?> witnesses;

  /// The current state, or null if it is not explained at all.
  private @Nullable Visit visit;

  private boolean hasBegun;

  WitnessedSubject(Subject protocol, Witnesses<?> witnesses) {
    this.protocol = protocol;
    this.witnesses = witnesses;
  }

  /// Returns steps that are no more than these, and that fail in the same way if they are fewer.
  ///
  /// @param failure [#UNEXPLAINED], or a property of the spec
  List<String> shrink(String failure, List<String> steps) {
    long limit = witnesses.spec.evaluations() + MAX_EVALUATIONS;
    var shrinker =
        new Shrinker(
                this, failure, steps, it -> !failure.equals(UNEXPLAINED) || mayBeUnexplained(it))
            .until(() -> witnesses.spec.evaluations() > limit);
    shrinker.drop();
    shrinker.reorder();
    return shrinker.schedule();
  }

  private boolean mayBeUnexplained(List<String> steps) {
    var outcome = witnesses.searchWhole(follow(steps), Witnesses.QUICK).outcome();
    return outcome != ExplanationSearch.Outcome.FOUND;
  }

  /// Returns the end of a result of [#shrink] that is shorter than its input.
  Visit follow(List<String> steps) {
    var _ = Shrinker.follow(this, steps, () -> false);
    return requireNonNull(visit);
  }

  private void arrive() {
    boolean isFollowed = !hasBegun || (visit != null && visit.canGoOn());
    visit = isFollowed ? witnesses.next(visit, protocol, BUDGET).orElse(null) : null;
    hasBegun = hasBegun || protocol.state().isPresent();
  }

  @Override
  public void reset() {
    protocol.reset();
    visit = null;
    hasBegun = false;
    arrive();
  }

  @Override
  public void take(int step) {
    protocol.take(step);
    arrive();
  }

  @Override
  public List<String> violated() {
    if (visit == null) {
      return List.of();
    }
    return visit.explanation == null
        ? List.of(UNEXPLAINED)
        : witnesses.violation(visit.explanation, visit.position).map(it -> it.property()).stream()
            .toList();
  }

  @Override
  public int steps() {
    return protocol.steps();
  }

  @Override
  public Choice choice(int step) {
    return protocol.choice(step);
  }

  @Override
  public int find(String name) {
    return protocol.find(name);
  }

  @Override
  public boolean hasFailed() {
    return protocol.hasFailed();
  }

  @Override
  public long outline() {
    return protocol.outline();
  }

  @Override
  public @Nullable Object save() {
    return null;
  }

  @Override
  public boolean restore(Object saved) {
    return false;
  }

  @Override
  public Subject fork() {
    return new WitnessedSubject(protocol.fork(), witnesses);
  }
}
