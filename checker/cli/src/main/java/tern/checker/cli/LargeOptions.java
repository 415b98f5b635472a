package tern.checker.cli;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.checker.large.LargeFuzz;
import tern.checker.large.Size;
import tern.tla.UserError;

/// `fuzz --ranks`: the options of a generated cluster.
final class LargeOptions {
  @Option(
      names = "--ranks",
      paramLabel = "N",
      description = "Instead of a model, a generated cluster of so many ranks, up to 256.")
  private @Nullable Integer ranks;

  @Option(
      names = "--directories",
      paramLabel = "N",
      description = "Its directories, up to a million; 100 for each rank.")
  private @Nullable Integer directories;

  @Option(names = "--clients", paramLabel = "N", description = "Its clients, up to 10,000; none.")
  private @Nullable Integer clients;

  @Option(
      names = "--check-every",
      paramLabel = "N",
      description =
          "In it, check the invariants on what a rank has changed after every N of its steps; "
              + LargeFuzz.CHECK_EVERY
              + ". With 0, check assertions only.")
  private @Nullable Integer checkEvery;

  /// The cluster, if one is asked for.
  Optional<Size> size() {
    if (ranks == null && (directories != null || clients != null || checkEvery != null)) {
      throw new UserError("--directories, --clients and --check-every go with --ranks");
    }
    if (checkEvery() < 0) {
      throw new UserError("--check-every must be at least 0: " + checkEvery);
    }
    return Optional.ofNullable(ranks)
        .map(it ->
            new Size(
                it,
                Objects.requireNonNullElse(directories, 100 * it),
                Objects.requireNonNullElse(clients, 0)));
  }

  int checkEvery() {
    return Objects.requireNonNullElse(checkEvery, LargeFuzz.CHECK_EVERY);
  }
}
