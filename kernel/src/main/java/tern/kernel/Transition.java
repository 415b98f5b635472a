package tern.kernel;

import io.vavr.collection.Vector;

/// The outcome of an event at one rank.
public sealed interface Transition {
  /// The event happened: `next` replaces the rank's state, and the caller must perform the effects
  /// in order. If the rank crashed at a kill point, they include only the effects before that
  /// point.
  record Taken(Mds next, Vector<Effect> effects) implements Transition {}

  /// The event cannot happen in this state. `guard` quotes the conjunct of the spec that is false.
  /// TLA+: `~ENABLED`.
  record Disabled(String guard) implements Transition {}

  /// The rank failed an assertion. It keeps its previous state, with the assertion recorded.
  record Died(Assertion assertion) implements Transition {}
}
