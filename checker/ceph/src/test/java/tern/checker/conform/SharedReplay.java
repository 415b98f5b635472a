package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import tern.engine.text.Warning;
import tern.tla.load.SpecEvaluator;

/// Takes the walks of [SameGraph#replay(int, long)] with the caller's TLC. That method starts TLC
/// again whenever a constant other than a number changes, as the topology of a random model does.
public final class SharedReplay {
  private SharedReplay() {}

  /// Compares `states` states, each with TLC's own answers.
  ///
  /// @param spec the spec of `same`, with its constants
  /// @throws AssertionError if the sides differ, or there is a doubt about the spec
  public static <S, E> void walk(SameGraph<S, E> same, SpecEvaluator spec, int states, long seed) {
    var comparison = same.comparison();
    var graph = new ComparedGraph<>(comparison, spec, /* sample= */ 0);
    var _ = new SpecReplay<>(comparison, spec.tlc()).walk(graph, states, seed);
    graph.side.search.requireUnchanged();
    assertEquals(List.of(), spec.remarks().warnings().stream().filter(Warning::isDoubt).toList());
  }
}
