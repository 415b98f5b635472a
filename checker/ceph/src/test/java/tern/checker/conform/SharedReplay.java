package tern.checker.conform;

import tern.tla.load.SpecEvaluator;

/// Takes the walks of [SameGraph#replay(int, long)] with the caller's TLC. That method starts TLC
/// again whenever a constant other than a number changes, as the topology of a random model does.
public final class SharedReplay {
  private SharedReplay() {}

  /// Compares `states` states, each with TLC's own answers.
  ///
  /// @param spec the spec of `same`, with its constants
  /// @throws AssertionError if the sides differ
  public static <S, E> void walk(SameGraph<S, E> same, SpecEvaluator spec, int states, long seed) {
    var comparison = same.comparison();
    var graph = new ComparedGraph<>(comparison, spec, /* sample= */ 0);
    var _ = new SpecReplay<>(comparison, spec.tlc()).walk(graph, states, seed);
  }
}
