package tern.checker.cli;

import java.util.List;
import tern.checker.bind.Binding;
import tern.checker.engine.fuzz.Batch;
import tern.harness.Fault;

/// The parts of commands that run on Apache Spark. The optional module `spark` provides them
/// through [java.util.ServiceLoader], so that this module does not depend on Spark.
public interface SparkCommands {
  /// Returns the executors of `master`, prepared as by [Binding#fuzz].
  Batch.Workers fuzz(
      String master, Binding<?, ?, ?> binding, String situation, List<Fault> faults, int times);
}
