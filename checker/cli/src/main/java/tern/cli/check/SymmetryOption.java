package tern.cli.check;

import picocli.CommandLine.Option;
import tern.binding.user.ClassBinding;
import tern.binding.user.SpecBinding;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;

/// The option `--symmetry`.
final class SymmetryOption {
  @Topic(Heading.SEARCH)
  @AppliesTo({ProtocolKind.JAVA_CLASS, ProtocolKind.TLA_SPEC})
  @Option(
      names = "--symmetry",
      description =
          "Explore only one out of each set of equivalent states, for a Java class that declares a "
              + "symmetry, or in tern explore for a spec that has a SYMMETRY or a VIEW. "
              + "Liveness properties are then not checked, and a class is not compared with a spec "
              + "(default: explore every state).")
  boolean wanted;

  ClassBinding applyTo(ClassBinding binding) {
    return wanted ? binding.withSymmetry() : binding;
  }

  SpecBinding applyTo(SpecBinding binding) {
    return wanted ? binding.withSymmetry() : binding;
  }
}
