package tern.cli.fuzz;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.ceph.fuzz.generated.LargeFuzz;
import tern.cli.command.NotOnSpark;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.support.UserError;

/// The options of `tern fuzz --ranks`, which fuzzes a large generated cluster instead of a model.
final class GeneratedClusterOptions {
  @Topic(Heading.CLUSTER)
  @NotOnSpark
  @Option(
      names = "--ranks",
      paramLabel = "N",
      description =
          "Instead of a model, fuzz a generated cluster of N ranks, at most 256 (default: off).")
  private @Nullable Integer ranks;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--directories",
      paramLabel = "N",
      description =
          "With --ranks: generate N directories, at most 1,000,000 (default: 100 per rank).")
  private @Nullable Integer directories;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "With --ranks: generate N clients, at most 10,000 (default: 0).")
  private @Nullable Integer clients;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--check-every",
      paramLabel = "N",
      description =
          "With --ranks: check the invariants each time a rank has taken N steps; if N is 0, "
              + "check only assertions (default: "
              + LargeFuzz.CHECK_EVERY
              + ").")
  private @Nullable Integer checkEvery;

  /// Validates the options and returns the size of the cluster, or empty if `--ranks` was not
  /// given.
  Optional<ClusterSize> size() {
    if (ranks == null && (directories != null || clients != null || checkEvery != null)) {
      throw new UserError("--directories, --clients and --check-every require --ranks");
    }
    if (checkEvery() < 0) {
      throw new UserError("--check-every must be at least 0, but is " + checkEvery);
    }
    return Optional.ofNullable(ranks)
        .map(it ->
            new ClusterSize(
                it,
                Objects.requireNonNullElse(directories, 100 * it),
                Objects.requireNonNullElse(clients, 0)));
  }

  int checkEvery() {
    return Objects.requireNonNullElse(checkEvery, LargeFuzz.CHECK_EVERY);
  }
}
