package tern.cli.check;

import picocli.CommandLine.Option;
import tern.binding.user.ClassBinding;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.NotOnSpark;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.harness.Promises;
import tern.harness.Property;
import tern.support.UserError;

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

  /// Returns the binding with this option, which is refused if it would skip every property.
  ClassBinding applyTo(ClassBinding binding) {
    if (!wanted) {
      return binding;
    }
    var reduced = binding.droppingStaleMessages();
    if (reduced.check().space().questions().isEmpty()
        && binding.system() instanceof Promises<?> promises
        && !promises.properties().isEmpty()) {
      var names = promises.properties().stream().map(Property::name).toList();
      throw new UserError(
          "%s: --drop-stale would leave no property to check, since it skips %s; remove the option, or add an invariant"
              .formatted(binding.name(), Plain.of(Text.listed(names, "and"))));
    }
    return reduced;
  }
}
