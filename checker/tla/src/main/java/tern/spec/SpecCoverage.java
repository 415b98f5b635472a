package tern.spec;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Text;
import tern.engine.text.Warning;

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
  private final Gaps gaps;

  record Counts(long states, long edges, long outcomes) {}

  /// The parts of the spec and of the driver that a test has left unchecked.
  ///
  /// @param limitOfActions why a branch may not have run although `neverRan` is empty; may be empty
  /// @param actionsRun the number of actions that have run
  /// @param ambiguous the number of outcomes that the code may or may not have taken
  /// @param leftToPerform the actions that lack a method of their own, if others have one
  /// @param omissions a sentence for each method or action that has not been tested
  /// @param doubts a sentence for each other reason why the test may have missed a fault
  record Gaps(
      List<String> neverRan,
      String limitOfActions,
      int actionsRun,
      long ambiguous,
      List<String> leftToPerform,
      List<String> omissions,
      List<String> doubts) {}

  /// Creates a report.
  ///
  /// @param offered what the spec offers in the covered states; null if counting has stopped
  SpecCoverage(
      String spec, Counts covered, @Nullable Counts offered, long traces, long steps, Gaps gaps) {
    this.spec = spec;
    this.covered = covered;
    this.offered = offered;
    this.traces = traces;
    this.steps = steps;
    this.gaps = gaps;
  }

  /// Returns the number of distinct states that the code may have reached. States, edges and
  /// outcomes are counted only until they fill a quarter of the heap.
  public long states() {
    return covered.states();
  }

  /// Returns the number of distinct edges that the code has taken.
  public long edges() {
    return covered.edges();
  }

  /// Returns the number of distinct outcomes that the code is known to have taken. If a call has
  /// several, its result or `observe` must tell the one taken from the others.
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
    return gaps.neverRan();
  }

  /// Returns this coverage if every initial state, every action, every method of the driver that is
  /// named after an action, and [every edge][#isComplete] has run.
  ///
  /// @throws AssertionError otherwise
  public SpecCoverage requireComplete() {
    if (steps == 0 || !isComplete() || !neverRan().isEmpty() || !gaps.omissions().isEmpty()) {
      throw new AssertionError("The coverage is incomplete. " + this);
    }
    return this;
  }

  /// Prints the summary with a note after it, and the warnings on standard error.
  void print(String note) {
    System.out.println(summary() + note);
    warnings().forEach(SpecCoverage::warn);
  }

  static void warn(String sentence) {
    System.err.println(Warning.note(sentence).line());
  }

  private Stream<String> warnings() {
    return Stream.concat(gaps.omissions().stream(), gaps.doubts().stream()).distinct();
  }

  /// Returns a line that sums up the coverage, followed by a line for each warning.
  @Override
  public String toString() {
    return summary()
        + warnings().map(it -> "\n" + Warning.note(it).line()).collect(Collectors.joining());
  }

  private String summary() {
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
    return "%s: %s with %s covered %s. %s.%s"
        .formatted(
            spec,
            Text.count(traces, "trace"),
            Text.count(steps, "step"),
            counts + ambiguity(),
            actions(),
            gaps.leftToPerform().isEmpty()
                ? ""
                : " Left to perform(): " + String.join(", ", gaps.leftToPerform()) + ".");
  }

  private String ambiguity() {
    return gaps.ambiguous() == 0
        ? ""
        : ". The driver could not tell whether the code took %s, or reached all these states"
            .formatted(Text.count(gaps.ambiguous(), "further outcome"));
  }

  private String actions() {
    if (!neverRan().isEmpty()) {
      return "Never ran: " + String.join(", ", neverRan());
    }
    return gaps.limitOfActions().isEmpty()
        ? "Every action ran"
        : Text.count(gaps.actionsRun(), "action") + " ran, but " + gaps.limitOfActions();
  }
}
