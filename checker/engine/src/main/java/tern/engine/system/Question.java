package tern.engine.system;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/// A named property that the engine evaluates on states or steps. Its predicates must be pure and
/// thread-safe.
///
/// @param scope the property's test, with the part of the state that the test reads. The engine
///   runs the test once for each distinct value of that part.
public record Question<S, N>(String name, Kind kind, Scope<S, N> scope) {

  /// The kind of a property: an invariant, a property of steps or a reachability goal.
  public enum Kind {
    /// An invariant: true in every reachable state.
    INVARIANT,
    /// An action property: every step must pass its test. It also has a separate test for the
    /// initial state.
    STEP,
    /// A reachability goal: true in at least one reachable state.
    REACH
  }

  /// A property's test, together with the part of the state that the test reads.
  ///
  /// Several scopes read only a view of each node: a projection of the node's local state. Views
  /// must implement `equals` and `hashCode` by value. The fewer distinct views there are, the fewer
  /// evaluations are needed.
  public sealed interface Scope<S, N> {}

  /// Tests each node separately. An invariant must be true of all nodes, a reachability goal of at
  /// least one.
  public record OfNode<S, N>(Predicate<N> test) implements Scope<S, N> {}

  /// A test on all nodes together. It reads a projection ([View]) of each node's value.
  public record OfNodes<S, N>(View<N, Boolean> view) implements Scope<S, N> {}

  /// A test on all nodes together that applies only in quiescent states. It reads a projection
  /// ([View]) of each node's value. It counts as true whenever a node has work in progress or a
  /// message is in flight.
  public record WhenQuiet<S, N>(View<N, Boolean> view) implements Scope<S, N> {}

  /// The test that the system is not stuck. It applies to states in which no weakly fair move is
  /// enabled and no node has failed. Such a state must be quiescent, unless its unfinished work is
  /// allowed to wait forever (see `NodeSystem.isSettled` and `NodeSystem.isHeldUp`).
  public record AtRest<S, N>() implements Scope<S, N> {}

  /// A test on each node that applies only once the system has come to a stop: the state is
  /// quiescent, no weakly fair move is enabled, and no node has failed. It counts as true in all
  /// other states.
  public record OfNodeAtRest<S, N>(Predicate<N> test) implements Scope<S, N> {}

  /// A test on steps. It compares a projection ([View]) of each node's value before and after the
  /// step. A step that changes no projection is always allowed.
  ///
  /// @param start the projection of a node's value, paired with the test that an initial state must
  ///   pass
  public record OfSteps<S, N>(View<N, Boolean> start, Allows allows) implements Scope<S, N> {}

  /// A predicate on a step, which is true if the step is allowed. It receives the projections
  /// ([View]) of all nodes before and after the step.
  @FunctionalInterface
  public interface Allows {
    boolean test(List<?> before, List<?> after);
  }

  /// Tests the global state. This is the slowest scope, because no result is reused between states.
  public record OfState<S, N>(Predicate<S> test) implements Scope<S, N> {}

  /// A test on the global states before and after a step, for a question of kind `STEP`. A step
  /// that changes nothing is always allowed.
  public record OfStatePair<S, N>(BiPredicate<S, S> test) implements Scope<S, N> {}

  /// A test on the global state that applies only where every enabled step, if any, is idle. It
  /// counts as true in all other states, in a state with a fatal failure, and outside the bound.
  /// All such questions of one search must have the same rule `idle`.
  public record AtEnd<S, N>(Predicate<S> test, IdleSteps idle) implements Scope<S, N> {}

  /// A function of all node values that reads only a projection of each value. It is computed in
  /// two stages, `of` and `then`.
  ///
  /// @param of projects a node's value to the part that matters
  /// @param then computes the result from the projections of all nodes, in node order
  public record View<N, T>(Function<N, Object> of, Function<List<?>, T> then) {}

  /// Returns a question that tests the global state.
  public static <S, N> Question<S, N> ofState(String name, Kind kind, Predicate<S> test) {
    return new Question<>(name, kind, new OfState<>(test));
  }

  /// Adapts this question to a system with another node type, `W`, that wraps the original node
  /// type.
  ///
  /// @param part extracts the original node value from its wrapper
  public <W> Question<S, W> through(Function<W, N> part) {
    Function<View<N, Boolean>, View<W, Boolean>> seen =
        view -> new View<>(view.of().compose(part), view.then());
    Scope<S, W> wider =
        switch (scope) {
          case OfNode<S, N>(var test) -> new OfNode<>(node -> test.test(part.apply(node)));
          case OfNodeAtRest<S, N>(var test) ->
              new OfNodeAtRest<>(node -> test.test(part.apply(node)));
          case OfNodes<S, N>(var view) -> new OfNodes<>(seen.apply(view));
          case WhenQuiet<S, N>(var view) -> new WhenQuiet<>(seen.apply(view));
          case OfSteps<S, N>(var start, var allows) -> new OfSteps<>(seen.apply(start), allows);
          case AtRest<S, N> _ -> new AtRest<>();
          case OfState<S, N>(var test) -> new OfState<>(test);
          case OfStatePair<S, N>(var test) -> new OfStatePair<>(test);
          case AtEnd<S, N>(var test, var idle) -> new AtEnd<>(test, idle);
        };
    return new Question<>(name, kind, wider);
  }

  /// Returns the test on the global state, which is always true if the scope has none.
  public Predicate<S> ofWholeState() {
    return switch (scope) {
      case OfState<S, N>(var test) -> test;
      case AtEnd<S, N> it -> it.test();
      default -> state -> true;
    };
  }

  /// Whether this question tests single states rather than steps.
  public boolean isOfStates() {
    return kind != Kind.STEP;
  }
}
