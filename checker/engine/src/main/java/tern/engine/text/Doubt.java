package tern.engine.text;

import java.util.Locale;

/// The kinds of doubt that concern no single property. A user can skip each by its name.
public enum Doubt {
  /// An exhaustive search had no property to check.
  NO_PROPERTY,
  /// No random walk took a step.
  NO_STEP,
  /// Random walks had only liveness properties, which they can refute but not prove.
  ONLY_LIVENESS,
  /// Two replays of the same steps differed.
  NONDETERMINISM,
  /// Equal values differ in a way that a protocol may read, and have too many variants to test.
  EQUAL_VALUES,
  /// A faulty network has left out some orders of messages that its number of faults allows.
  REORDERING,
  /// Simulated code has used a real thread.
  THREADS,
  /// Simulated code has waited for something that could not happen meanwhile.
  BLOCKING,
  /// The simulator could not delay tasks as far as the budgets allow.
  DELAYS,
  /// The timeout of a wait had no chance to expire.
  TIMEOUTS,
  /// A task has thrown an exception that nobody read.
  UNREAD_EXCEPTIONS,
  /// A calm phase has ended without a result, or none has begun.
  CALM,
  /// A TLA+ spec draws its steps or initial states at random, so TLC tries only some.
  RANDOM,
  /// TLC has evaluated the placeholder of an operator instead of its Java override.
  OVERRIDE,
  /// An `ASSUME` could not be evaluated.
  ASSUMPTION,
  /// TLC has recomputed an answer of Tern's evaluator of TLA+, and has got another.
  EVALUATORS_DIFFER;

  /// Returns the name by which a user skips the doubt, such as `no-step`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
