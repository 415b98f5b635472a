package tern.engine.report;

import java.util.OptionalInt;

/// The way in which a trace goes on after its last step.
public sealed interface TraceEnd {
  /// The trace simply ends.
  record Finite() implements TraceEnd {}

  /// The trace ends before a step on which a class and its spec disagree.
  record Disputed(String step) implements TraceEnd {}

  /// The trace stays in its last state forever.
  record Stays() implements TraceEnd {}

  /// The last `steps` steps, at least one, repeat forever.
  record Repeats(int steps) implements TraceEnd {}

  /// Returns the end of an infinite trace whose cycle has so many steps, which may be none.
  static TraceEnd forever(int steps) {
    return steps == 0 ? new Stays() : new Repeats(steps);
  }

  /// Returns the length of the cycle, as trace files store it; empty for a finite trace.
  default OptionalInt repeated() {
    return switch (this) {
      case Finite _, Disputed _ -> OptionalInt.empty();
      case Stays _ -> OptionalInt.of(0);
      case Repeats(int steps) -> OptionalInt.of(steps);
    };
  }
}
