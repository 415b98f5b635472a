package tern.checker.cli;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that names the TLA+ module of a user's class.
final class SpecOption {
  @Option(
      names = "--spec",
      paramLabel = "FILE.tla",
      description = "The TLA+ module of a class; by default, the one of the same name.")
  @Nullable Path file;
}
