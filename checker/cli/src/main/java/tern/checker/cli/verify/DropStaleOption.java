package tern.checker.cli.verify;

import picocli.CommandLine.Option;
import tern.checker.binding.userclass.ClassBinding;
import tern.checker.cli.command.AppliesTo;
import tern.checker.cli.command.AppliesTo.ProtocolKind;
import tern.checker.cli.command.NotOnSpark;
import tern.checker.cli.command.Topic;
import tern.checker.cli.command.Topic.Heading;

/// The option `--drop-stale`.
final class DropStaleOption {
  @Topic(Heading.SEARCH)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @NotOnSpark
  @Option(
      names = "--drop-stale",
      description =
          "If you name a Java class with actors: drop the messages that no actor will react to "
              + "again. Deadlock and liveness are then not checked, and a property that reads the "
              + "network or a comparison with a spec is refused (default: keep every message).")
  boolean wanted;

  ClassBinding applyTo(ClassBinding binding) {
    return wanted ? binding.droppingStaleMessages() : binding;
  }
}
