package tern.checker.conform;

import tern.engine.explore.StateGraph;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;
import tern.tla.tlc.TlcSpec;
import tern.tla.translate.Translation;

/// Runs a complete comparison of a state graph with a spec.
final class Compared {
  private Compared() {}

  static <S, E> Outcome compare(
      StateGraph<S, E> graph,
      Translation<S, E> translation,
      TlcSpec spec,
      ConformProgress progress) {
    try (var tlc = new TlcPool(TlcJar.bundled())) {
      return compare(graph, translation, spec, progress, tlc);
    }
  }

  /// Compares a graph with a spec, using a pool of TLC processes that other comparisons share.
  static <S, E> Outcome compare(
      StateGraph<S, E> graph,
      Translation<S, E> translation,
      TlcSpec spec,
      ConformProgress progress,
      TlcPool tlc) {
    var conformance = new Conformance<>(graph, translation, progress);
    try (var run = tlc.start(spec, conformance)) {
      return conformance.outcome(run.await().verdict());
    }
  }
}
