package tern.cli.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tern.binding.Binding;
import tern.binding.load.UserCodeErrors;
import tern.binding.report.ResultJson;
import tern.binding.user.ClassBinding;
import tern.binding.user.UserBinding;
import tern.ceph.trace.format.TraceFormat;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.JsonNodeFactory;

/// A command that works on a [Binding], whether the user names one of Ceph's models or a class. It
/// refuses each option that is marked with [AppliesTo] for another kind of protocol.
public abstract class BindingCommand extends Subcommand {
  /// The end of the error message of a command that accepts no class.
  public static final String FOR_CLASSES =
      "these commands accept a class: check, conform, diff, explain, explore, find, fuzz, liveness, page, replay, serve";

  /// The time after which a class that hangs while it is loaded is given up, without `--time`.
  private static final Duration LOAD_TIME = Duration.ofMinutes(10);

  @Mixin private ClassPathOption classPath = new ClassPathOption();

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print the result as JSON, one object per line (default: text).")
  public boolean json;

  /// The name of the class or spec on which a failure of the user's code is blamed, once the
  /// command has begun to load one.
  private @Nullable String userProtocol;

  @Override
  public Integer call() {
    try {
      return UserCodeErrors.guard(() -> Objects.requireNonNullElse(userProtocol, ""), super::call);
    } catch (UserError.LimitReached e) {
      if (json) {
        var limit = Warning.unfinished(String.valueOf(e.getMessage()));
        var judgement = Judgement.passed().with(List.of(limit));
        print(ResultJson.addVerdict(JsonNodeFactory.instance.objectNode(), judgement).toString());
      }
      throw e;
    }
  }

  /// Whether a command-line argument names a protocol for [#load] rather than one of Ceph's models.
  public boolean isUserProtocol(String word) {
    return classPath.isClass(word);
  }

  /// Throws a [UserError] if `names` has a class together with other classes or models.
  protected void requireSingleClass(List<String> names) {
    if (names.size() > 1 && names.stream().anyMatch(this::isUserProtocol)) {
      throw new UserError(
          "a class cannot be combined with other classes or models; name only one class");
    }
  }

  /// Returns the named model or class, configured by the command-line options.
  protected Binding<?, ?, ?> bind(ModelOptions models, String name) {
    return bind(models, name, TraceHeader.UNKNOWN);
  }

  /// Returns the named model or class with the settings in `head`, which the options override.
  protected Binding<?, ?, ?> bind(ModelOptions models, String name, TraceHeader head) {
    if (isUserProtocol(name)) {
      return load(name, models.set.over(head.set()));
    }
    refuseClassOptions();
    return models.choose(name, head);
  }

  /// Makes the next [#load] of a spec use this configuration file, unless an option names one.
  public void preferConfig(Path file) {}

  /// Loads a user's protocol.
  public UserBinding load(String name, SortedMap<String, String> components) {
    return loadClass(name, components);
  }

  /// Loads a protocol that the user has written as a Java class.
  protected ClassBinding loadClass(String name, SortedMap<String, String> components) {
    refuseCephOptions(name + " is a class");
    refuseIf(OptionFilters.notFor(ProtocolKind.JAVA_CLASS), "%s does not apply to a Java class");
    blameFailuresOn(name);
    return classPath.load(name, components, optionValue("--time", LOAD_TIME), err());
  }

  /// Reports any later failure of the user's code as a failure of the protocol `name`.
  void blameFailuresOn(String name) {
    userProtocol = name;
  }

  /// Refuses the options and formats that only Ceph's models support. The code for such an option
  /// can therefore rely on the `Capabilities` of its binding.
  ///
  /// @param reason the end of the error message
  void refuseCephOptions(String reason) {
    var refusal = " applies only to models of Ceph's protocol, but " + reason;
    refuseIf(OptionFilters.onlyFor(ProtocolKind.CEPH_MODEL), "%s" + refusal.replace("%", "%%"));
    var format =
        spec.mixins().values().stream()
            .flatMap(it ->
                it.userObject() instanceof FormatOptions own
                    ? Stream.of(own.format())
                    : Stream.empty())
            .findFirst()
            .orElseGet(() -> optionValue("--format", TraceFormat.TERMINAL));
    if (!format.isForAnyModel()) {
      throw new UserError("--format " + format + refusal);
    }
  }

  /// Refuses the options that do not apply to Ceph's models.
  public void refuseClassOptions() {
    refuseIf(
        OptionFilters.notFor(ProtocolKind.CEPH_MODEL),
        "%s applies only to a protocol written in Java; name a class, such as org.example.Commit, or remove the option");
  }

  /// Returns the value of an option that only some commands have, or `otherwise` if not given.
  private <T> T optionValue(String option, T otherwise) {
    return spec.commandLine().getParseResult().matchedOptionValue(option, otherwise);
  }
}
