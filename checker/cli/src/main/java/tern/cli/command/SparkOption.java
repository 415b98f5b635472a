package tern.cli.command;

import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;
import tern.engine.fuzz.RemoteBatch;
import tern.support.UserError;

/// The option `--spark`.
public final class SparkOption {
  @Topic(Heading.SPARK)
  @AppliesTo({ProtocolKind.CEPH_MODEL, ProtocolKind.JAVA_CLASS})
  @Option(
      names = "--spark",
      paramLabel = "MASTER",
      description =
          "Run on Apache Spark, where MASTER is spark://HOST:PORT, local[THREADS] or "
              + "local-cluster[WORKERS,CORES,MIB]; see docs/clusters.md (default: without Spark).")
  private @Nullable String master = System.getProperty("spark.master"); // set by spark-submit

  public boolean wanted() {
    return master != null;
  }

  public String master() {
    return Objects.requireNonNull(master);
  }

  /// Returns the executors that fuzz a task.
  public RemoteBatch.Workers workers(FuzzTask task) {
    return commands()
        .fuzz(
            master(),
            task.binding(),
            task.predicate(),
            task.faults(),
            task.maxFaults(),
            task.skips());
  }

  public SparkCommands commands() {
    return ServiceLoader.load(SparkCommands.class)
        .findFirst()
        .orElseThrow(() -> new UserError("--spark needs the launcher checker/tern of a clone"));
  }
}
