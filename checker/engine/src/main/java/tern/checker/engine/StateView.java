package tern.checker.engine;

import org.jspecify.annotations.Nullable;

/// A state as a [PropertyEvaluator] looks at it.
interface StateView<S> {
  /// Its vector, nodes first.
  int[] cells();

  /// One number for the values of all nodes.
  int together();

  /// Whether no link has a message that may be taken.
  boolean linksAreEmpty();

  /// The failure of a node, after which there are no steps.
  @Nullable String failure();

  S state();
}
