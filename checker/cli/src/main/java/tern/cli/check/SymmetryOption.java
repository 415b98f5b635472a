package tern.cli.check;

import picocli.CommandLine.Option;
import tern.binding.user.ClassBinding;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;

/// The option `--symmetry`.
final class SymmetryOption {
  @Topic(Heading.SEARCH)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @Option(
      names = "--symmetry",
      description =
          "If you name a Java class that declares a symmetry: explore only one out of each set of "
              + "equivalent states. Liveness properties are then not checked, and a comparison with a spec is refused "
              + "(default: explore every state).")
  boolean wanted;

  ClassBinding applyTo(ClassBinding binding) {
    return wanted ? binding.withSymmetry() : binding;
  }
}
