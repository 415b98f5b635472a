package tern.cli.command;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.checker.conform.ComparisonOptions;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;

/// The options that name the TLA+ spec of a user's class, and say how to compare the two.
public final class SpecOption {
  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @Option(
      names = "--spec",
      paramLabel = "FILE.tla",
      description =
          "If you name a Java class instead of a model: compare the class with the TLA+ "
              + "module FILE.tla (default: the module named after the class).")
  public @Nullable Path file;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @Option(
      names = "--config",
      paramLabel = "FILE.cfg",
      description =
          "For a Java class: run TLC with the configuration FILE.cfg (default: the .cfg file "
              + "beside the module, or else the class's constants).")
  private @Nullable Path config;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @Option(
      names = "--library",
      paramLabel = "PATH",
      description =
          "For a Java class: also look for TLA+ modules in PATH, a directory or a jar; may be "
              + "repeated (default: only beside the module).")
  private List<Path> library = List.of();

  @Topic(Heading.TLC)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @Option(
      names = "--without-names",
      description =
          "For a Java class: compare only the states and their successors, and leave out steps "
              + "that change nothing (default: also compare actions and their parameters).")
  private boolean withoutNames;

  public ComparisonOptions options() {
    return new ComparisonOptions(config, library, !withoutNames);
  }
}
