package tern.binding;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import tern.binding.report.TraceConclusion;
import tern.engine.report.Paper;
import tern.engine.system.Encoding;
import tern.tla.trace.ValuePath;

/// The optional parts of a [Binding]. Ceph's models have them all. A user's class or spec has none,
/// and commands refuse the options that would need them.
public interface Capabilities<S, N, E> {
  /// Returns a function that multiplies the protocol's budgets by a factor.
  default Optional<IntFunction<Binding<S, N, E>>> scaling() {
    return Optional.empty();
  }

  default Optional<Checkpointing<N, ?, E>> checkpointing() {
    return Optional.empty();
  }

  default Optional<Analysis<S, E>> analysis() {
    return Optional.empty();
  }

  default Optional<WaitingReports> waitingReports() {
    return Optional.empty();
  }

  /// Returns a function that begins a JUnit source file.
  default Optional<Function<Path, TestWriter>> testWriter() {
    return Optional.empty();
  }

  /// The parts that a checkpoint needs.
  ///
  /// @param constants the settings under which the saved states are valid
  record Checkpointing<N, M, E>(Encoding<N, M, E> encoding, Map<String, ?> constants) {}

  /// Finds the steps, faults and fairness assumptions that matter. A parameter `unfair` names the
  /// kinds of step that get no weak fairness.
  interface Analysis<S, E> {
    /// Shortens a behaviour to the steps that its violation needs, and gives `notes` a summary.
    ValuePath reduce(ValuePath behaviour, Consumer<String> notes);

    TraceConclusion conclusion(ValuePath behaviour, Set<String> unfair);

    TraceView explain(ValuePath behaviour, TraceConclusion conclusion);

    /// Returns a sentence with the fewest faults that lead to the violation of a behaviour.
    String describeFewestFaults(ValuePath behaviour, TraceConclusion conclusion);

    /// Searches for a path to `goal` with the fewest faults, and gives `notes` their number.
    GoalSearch<S, E> findWithFewestFaults(Predicate<S> goal, Consumer<String> notes);
  }

  /// Reports what the unfinished work is waiting for after the first `steps` steps of a behaviour.
  interface WaitingReports {
    String text(ValuePath behaviour, int steps, Paper paper);

    String json(ValuePath behaviour, int steps);
  }

  /// A JUnit source file with one test for each added trace.
  interface TestWriter {
    /// Adds the behaviour of `binding` that was read from the file `source`.
    void add(Path source, Binding<?, ?, ?> binding, ValuePath behaviour);

    void write();
  }
}
