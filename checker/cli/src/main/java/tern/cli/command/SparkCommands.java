package tern.cli.command;

import java.util.List;
import java.util.function.Consumer;
import tern.binding.Binding;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.fuzz.RemoteBatch;
import tern.engine.verdict.Skips;
import tern.harness.Fault;
import tern.support.StatusLine;

/// The parts of commands that run on Apache Spark. The optional module `spark` provides them
/// through [java.util.ServiceLoader], so that this module does not depend on Spark.
public interface SparkCommands {
  /// Returns the executors of `master`, prepared as by [Binding#fuzz].
  RemoteBatch.Workers fuzz(
      String master,
      Binding<?, ?, ?> binding,
      String situation,
      List<Fault> faults,
      int times,
      Skips skips);

  /// Explores a protocol on the executors of `master`, and returns an
  /// [excerpt][StateGraph#isExcerpt] of its graph.
  ///
  /// @param directory the path or URI at which the levels are stored, and from which the search
  ///   continues
  /// @param limits the limits on states and time, which are tested after each level
  <S, E> StateGraph<S, E> explore(
      String master,
      Binding<S, ?, E> binding,
      String directory,
      Limits limits,
      StatusLine progress,
      Consumer<String> notes);
}
