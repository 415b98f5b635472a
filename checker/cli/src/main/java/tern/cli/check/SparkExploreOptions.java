package tern.cli.check;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tern.binding.Binding;
import tern.cli.command.SparkOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.support.Cleanup;
import tern.support.StatusLine;
import tern.support.UserError;

/// The options that run `tern explore` on Spark.
final class SparkExploreOptions {
  @Mixin private SparkOption spark = new SparkOption();

  @Topic(Heading.SPARK)
  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      description =
          "With --spark: store each finished level in DIR, a path or URI that all machines share. "
              + "The same command continues from there (default: a temporary directory, which "
              + "needs a local master).")
  private @Nullable String directory;

  /// Validates the options, and returns whether the search runs on Spark.
  boolean check() {
    if (!spark.wanted() && directory != null) {
      throw new UserError("--work-dir requires --spark; without Spark, use --checkpoint");
    }
    if (spark.wanted() && directory == null && spark.master().matches("(spark|k8s)://.*|yarn")) {
      throw new UserError(
          "a search on %s needs --work-dir, a directory that all machines share"
              .formatted(spark.master()));
    }
    return spark.wanted();
  }

  <S, E> StateGraph<S, E> explore(Binding<S, ?, E> binding, Limits limits, Consumer<String> notes) {
    var commands = spark.commands();
    var levels = directory != null ? directory : Cleanup.temporaryDirectory().toString();
    Cleanup.onInterrupt(() ->
        directory == null ? "" : ". The same command continues from the levels in " + directory);
    try (var progress = new StatusLine()) {
      return commands.explore(spark.master(), binding, levels, limits, progress, notes);
    }
  }

  /// Returns a sentence on how to continue after a limit was reached.
  String continuationHint() {
    return directory == null
        ? "To explore further, raise it; with --work-dir, a search can be continued."
        : "To continue, run the command again with a higher limit.";
  }
}
