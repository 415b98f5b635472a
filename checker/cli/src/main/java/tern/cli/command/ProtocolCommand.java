package tern.cli.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import tern.binding.spec.SpecMachine;
import tern.binding.user.SpecBinding;
import tern.binding.user.UserBinding;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.tla.load.SpecEvaluator;

/// A command that also accepts a TLA+ spec, `FILE.tla`, wherever it accepts a class.
public abstract class ProtocolCommand extends BindingCommand {
  /// The options for a spec alone. Other commands also run TLC for a model or a class, so `--tlc`
  /// cannot be marked with [AppliesTo].
  private static final Predicate<OptionSpec> SPEC_OPTIONS =
      OptionFilters.onlyFor(ProtocolKind.TLA_SPEC).or(OptionFilters.declaredIn(TlcOption.class));

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.TLA_SPEC)
  @Option(
      names = "--config",
      paramLabel = "FILE.cfg",
      description =
          "For FILE.tla: take the constants, invariants and constraints from FILE.cfg (default: "
              + "the .cfg file beside the module).")
  private @Nullable Path config;

  /// The configuration file that a trace names, or null.
  private @Nullable Path preferredConfig;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.TLA_SPEC)
  @Option(
      names = "--library",
      paramLabel = "PATH",
      description =
          "For FILE.tla: also look for TLA+ modules in PATH, a directory or a jar; may be "
              + "repeated (default: only beside the module).")
  private List<Path> library = List.of();

  @Mixin private TlcOption tlc = new TlcOption();

  private final List<SpecEvaluator> opened = new ArrayList<>();
  private final Set<String> warned = new HashSet<>();

  @Override
  public Integer call() {
    try {
      return super.call();
    } finally {
      opened.forEach(SpecEvaluator::close);
    }
  }

  @Override
  public boolean isUserProtocol(String word) {
    return isSpec(word) || super.isUserProtocol(word);
  }

  private static boolean isSpec(String word) {
    return word.toLowerCase(Locale.ROOT).endsWith(".tla");
  }

  @Override
  public UserBinding load(String name, SortedMap<String, String> components) {
    if (isSpec(name)) {
      return loadSpec(name, components);
    }
    refuseSpecOptions();
    return super.load(name, components);
  }

  @Override
  public void preferConfig(Path file) {
    preferredConfig = file;
  }

  private SpecBinding loadSpec(String name, SortedMap<String, String> constants) {
    var options = new ArrayList<>(givenSpecOptions());
    var file = config != null ? config : preferredConfig;
    if (config == null && preferredConfig != null) {
      options.addAll(List.of("--config", preferredConfig.toString()));
    }
    preferredConfig = null;
    refuseCephOptions(name + " is a TLA+ spec");
    blameFailuresOn(name);
    refuseIf(OptionFilters.notFor(ProtocolKind.TLA_SPEC), "%s does not apply to a TLA+ spec");
    opened.forEach(SpecEvaluator::close); // each restarts if it is needed again
    var evaluator = SpecEvaluator.of(Path.of(name), file, library, tlc.jar()).with(constants);
    opened.add(evaluator);
    if (warnsOfConstantsAtOnce()) {
      evaluator.constantDoubts().stream()
          .filter(warned::add)
          .forEach(it -> err().println(Plain.of(Warning.note(it).line())));
      err().flush();
    }
    var machine =
        searches() ? new SpecMachine(evaluator) : new SpecMachine(evaluator, Optional.empty());
    return new SpecBinding(name, machine, constants, options);
  }

  /// Whether the command searches the states of a spec, and so uses Tern's own evaluator. One that
  /// only follows a trace leaves every step to TLC.
  protected boolean searches() {
    return true;
  }

  /// Whether the warnings about a spec's constants are printed when it is loaded. A command needs
  /// that unless its result lists the doubts about the spec.
  protected boolean warnsOfConstantsAtOnce() {
    return false;
  }

  /// Returns the words of the options that the user gave for the spec.
  private List<String> givenSpecOptions() {
    return spec.commandLine().getParseResult().matchedOptionsSet().stream()
        .filter(SPEC_OPTIONS)
        .flatMap(option ->
            option.originalStringValues().stream()
                .flatMap(value -> Stream.of(option.longestName(), value)))
        .toList();
  }

  @Override
  public void refuseClassOptions() {
    refuseSpecOptions();
    refuse(
        List.of("--symmetry"),
        "%s applies only to a protocol written in Java or TLA+; name a class or FILE.tla, or remove the option");
    super.refuseClassOptions();
  }

  private void refuseSpecOptions() {
    refuseIf(SPEC_OPTIONS, "%s applies only to a TLA+ spec; name FILE.tla, or remove the option");
  }
}
