package tern.spec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Text;

/// The part of a spec that a passing test has exercised.
///
/// An *edge* is a call in a state, such as `Borrow` in a full pool. An *outcome* is one result and
/// next state that the spec allows for an edge. Correct code may leave outcomes untaken.
public final class SpecCoverage {
  private final String spec;
  private final Counts covered;
  private final @Nullable Counts offered;
  private final long traces;
  private final long steps;
  private final List<String> neverRan;

  record Counts(long states, long edges, long outcomes) {}

  /// Creates a report.
  ///
  /// @param offered what the spec offers in the covered states; null if counting has stopped
  SpecCoverage(
      String spec,
      Counts covered,
      @Nullable Counts offered,
      long traces,
      long steps,
      List<String> neverRan) {
    this.spec = spec;
    this.covered = covered;
    this.offered = offered;
    this.traces = traces;
    this.steps = steps;
    this.neverRan = neverRan;
  }

  /// Returns the number of distinct states that the code has reached. States, edges and outcomes
  /// are counted only until the spec's cache is full.
  public long states() {
    return covered.states();
  }

  /// Returns the number of distinct edges that the code has taken.
  public long edges() {
    return covered.edges();
  }

  /// Returns the number of distinct outcomes that the code has taken.
  public long outcomes() {
    return covered.outcomes();
  }

  /// Whether every edge has been taken in each state that the code has reached.
  public boolean isComplete() {
    return offered != null && offered.edges() == covered.edges();
  }

  public long traces() {
    return traces;
  }

  public long steps() {
    return steps;
  }

  /// Returns the names of the actions that no trace has taken, sorted. For a spec in Java, only the
  /// actions that have been enabled are known.
  public List<String> neverRan() {
    return neverRan;
  }

  @Override
  public String toString() {
    var counts =
        offered == null
            ? Text.format(
                "at least %,d states, %,d edges and %,d outcomes", states(), edges(), outcomes())
            : Text.format(
                "%s, %,d of their %,d edges and %,d of %,d outcomes",
                Text.count(states(), "state"),
                edges(),
                offered.edges(),
                outcomes(),
                offered.outcomes());
    return "%s: %s with %s covered %s. %s."
        .formatted(
            spec,
            Text.count(traces, "trace"),
            Text.count(steps, "step"),
            counts,
            neverRan.isEmpty() ? "Every action ran" : "Never ran: " + String.join(", ", neverRan));
  }
}
