package tern.checker.cli;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that names the TLA+ module of a user's class.
final class SpecOption {
  @Option(
      names = "--spec",
      paramLabel = "FILE.tla",
      description =
          "If you name a Java class instead of a model: compare the class with the TLA+ "
              + "module FILE.tla (default: the module named after the class).")
  @Nullable Path file;
}
