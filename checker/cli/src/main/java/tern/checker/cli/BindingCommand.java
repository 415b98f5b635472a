package tern.checker.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.checker.binding.Binding;
import tern.checker.binding.Capabilities;
import tern.checker.binding.CommandResult;
import tern.checker.binding.TraceView;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.binding.userclass.ClassBinding;
import tern.checker.binding.userclass.ClassPath;
import tern.checker.binding.userclass.ForeignTrace;
import tern.checker.binding.userclass.SourceFile;
import tern.checker.binding.userclass.UserCodeErrors;
import tern.checker.ceph.format.TraceFile;
import tern.checker.ceph.format.TraceFormat;
import tern.checker.ceph.generated.ClusterSize;
import tern.checker.ceph.model.ModelFile;
import tern.checker.cli.Topic.Heading;
import tern.checker.cli.html.Browser;
import tern.checker.cli.html.PageHint;
import tern.harness.Plain;
import tern.tla.UserError;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.TraceSpec;

/// A command that works on a [Binding], whether the user names one of Ceph's models or a class.
abstract class BindingCommand extends Subcommand {
  static final String FOR_CLASSES =
      "these commands accept a class: check, conform, diff, explain, explore, find, fuzz, liveness, page, replay, serve";

  private static final String VARIABLE = "TERN_CLASS_PATH";

  /// The time after which a class that hangs while it is loaded is given up, without `--time`.
  private static final Duration LOAD_TIME = Duration.ofMinutes(10);

  /// A pattern that extracts the model's name from the header of a JSON trace.
  private static final Pattern MODEL =
      Pattern.compile("(?s).{0,10000}?\"model\"\\s*:\\s*\"((?:[^\"\\\\]++|\\\\.)++)\"");

  @Topic(Heading.MODEL)
  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      description =
          "Load a Java class, or the libraries of a source file FILE.java, from PATH, a list of "
              + "directories and jars (default: $"
              + VARIABLE
              + ", or else the working directory).")
  private @Nullable String classPath;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print the result as JSON, one object per line (default: text).")
  boolean json;

  private String loaded = "";

  /// A trace that was read from a file, with the model or class that it belongs to.
  ///
  /// @param binding the model or class; null if neither the file nor the user names one
  /// @param foreign the trace as it is recorded, if it belongs to an unknown spec; otherwise null
  record OpenTrace(Trace trace, @Nullable Binding<?, ?, ?> binding, @Nullable TraceView foreign) {}

  @Override
  public Integer call() {
    return UserCodeErrors.guard(() -> loaded, super::call);
  }

  /// Whether a command-line argument names a Java class rather than a model. A class name without a
  /// package looks like a model name, so it counts as a class only if a class path is given.
  boolean isClass(String word) {
    return (SourceFile.isNamedBy(word) || !ModelFile.isPath(word))
        && ClassPath.isClassName(
            word,
            classPath != null || (System.getenv(VARIABLE) != null && word.matches("\\p{Lu}.*")));
  }

  /// Returns the named model or class, configured by the command-line options.
  Binding<?, ?, ?> bind(ModelOptions models, String name) {
    return bind(models, name, TraceHeader.UNKNOWN);
  }

  /// Returns the named model or class with the settings in `head`, which the options override.
  Binding<?, ?, ?> bind(ModelOptions models, String name, TraceHeader head) {
    if (isClass(name)) {
      return load(name, models.set.over(head.set()));
    }
    refuseClassOptions();
    return models.choose(name, head);
  }

  /// Reads a trace file, and loads the model or class that the trace belongs to. If `model` is not
  /// null, it overrides the model name in the trace.
  OpenTrace open(ModelOptions models, Path file, @Nullable String model) {
    var text = TraceReader.text(file);
    StepsFile.refuseAsTrace(file, text);
    if (model == null && isForeign(text)) {
      var trace = TraceReader.parse(file.toString(), text, new TraceSpec(Map.of(), _ -> true));
      TraceReader.requireRoom(file.toString(), trace);
      return new OpenTrace(trace, null, ForeignTrace.view(trace, text));
    }
    var header = MODEL.matcher(text);
    var name = model != null ? model : header.lookingAt() ? header.group(1) : "";
    if (isClass(name)) {
      var head =
          TraceReader.parse(file.toString(), text, new TraceSpec(Map.of(), _ -> false)).head();
      var unescaped = model == null && head.model() != null ? head.model() : name;
      var binding = load(unescaped, models.set.over(head.set()));
      return new OpenTrace(binding.parse(file.toString(), text), binding, null);
    }
    refuseClassOptions();
    if (ClusterSize.named(name).isPresent()) {
      throw new UserError(file + " is a trace of a generated cluster; check it with tern validate");
    }
    var trace = TraceFile.parse(file.toString(), text);
    name = model != null ? model : trace.head().model();
    return new OpenTrace(trace, name == null ? null : models.chooseCompatible(name, trace), null);
  }

  /// Whether a trace has neither Tern's header nor the main variables of Ceph's protocol.
  static boolean isForeign(String text) {
    return !text.matches("(?s).*\"tern(Page)?\"\\s*:.*|(?=.*\\bmds\\b).*\\bnet\\b.*");
  }

  /// Replays a trace, and names on stderr any fields of the state that an older trace lacks.
  TraceReplay.Outcome replay(Binding<?, ?, ?> binding, Trace trace) {
    var outcome = binding.replay(trace);
    var missing = binding.missingFields(trace, outcome);
    if (!missing.isEmpty()) {
      note(
          Plain.of(
              "%s was written when the state had fewer fields; not comparing %s"
                  .formatted(trace.file(), String.join(", ", missing))));
    }
    return outcome;
  }

  /// Says on stderr where a correction of the model has cut a trace short, if one has. Call this if
  /// the trace is written to a file, or in a format that lacks its ending.
  void noteCorrection(Trace trace, TraceReplay.Outcome outcome) {
    if (outcome instanceof TraceReplay.Divergence divergence && divergence.correction() != null) {
      note(Plain.of(TraceConclusion.of(trace, divergence).headline()));
    }
  }

  /// Loads a protocol that the user has written as a Java class. Compiles a source file first.
  ClassBinding load(String name, SortedMap<String, String> components) {
    prepareToLoad(name, "a class");
    var path = classPath != null ? classPath : System.getenv().getOrDefault(VARIABLE, ".");
    var classes = ClassPath.parse(path);
    if (SourceFile.isNamedBy(name)) {
      classes = SourceFile.read(name).compile(classes, err()::println);
    }
    var time = spec.commandLine().getParseResult().matchedOptionValue("--time", LOAD_TIME);
    return ClassBinding.load(name, classes, components, time);
  }

  /// Refuses the options for Ceph's models, and blames later failures on the protocol `name`.
  void prepareToLoad(String name, String kind) {
    requireCapabilities(Capabilities.NONE, name + " is " + kind);
    loaded = name;
  }

  /// Throws a [UserError] if an option needs a part that a binding lacks. The code for an option
  /// can therefore rely on that part.
  ///
  /// @param reason the end of the error message
  private void requireCapabilities(Capabilities<?, ?, ?> binding, String reason) {
    var refusal = " applies only to models of Ceph's protocol, but " + reason;
    refuse(option -> !supports(binding, option), "%s" + refusal);
    var format =
        spec.commandLine().getParseResult().matchedOptionValue("--format", TraceFormat.TERMINAL);
    if (!format.isForAnyModel() && !binding.exportsTraces()) {
      throw new UserError("--format " + format + refusal);
    }
  }

  private static boolean supports(Capabilities<?, ?, ?> binding, String option) {
    return switch (option) {
      case "--protocol", "--repair", "--all", "--shard" -> binding.hasVariants();
      case "--scale" -> binding.scaling().isPresent();
      case "--checkpoint", "--checkpoint-interval", "--resume" ->
          binding.checkpointing().isPresent();
      case "--reduce", "--fewest-faults", "--without" -> binding.analysis().isPresent();
      case "--waiting", "--at" -> binding.waitingReports().isPresent();
      case "--as-test" -> binding.testWriter().isPresent();
      default -> true;
    };
  }

  void refuseClassOptions() {
    refuse(
        option -> option.matches("--class-path|--symmetry") || SpecOption.NAMES.contains(option),
        "%s applies only to a protocol written in Java; name a class, such as org.example.Commit, or remove the option");
  }

  /// Prints a result as JSON, as text, or as its counterexample in the chosen format. Returns true
  /// if no property is violated.
  boolean print(CommandResult result, FormatOptions formats) {
    return print(result, formats, Set.of());
  }

  /// Prints a result without the violations whose texts have been `printed`.
  boolean print(CommandResult result, FormatOptions formats, Set<String> printed) {
    var trace =
        json || formats.printsDiagram() ? Optional.<TraceView>empty() : result.counterexample();
    if (json) {
      print(result.json().toString());
    } else if (trace.isPresent()) {
      formats.print(trace.get(), out());
    } else {
      out().print(result.text(formats.paper(), detail(), printed));
      if (result.pageCommand().isPresent()) {
        PageHint.print(result.pageCommand().get(), out());
      } else if (Browser.isTerminal() && result.counterexample().isPresent()) {
        PageHint.printRerun(spec);
      }
    }
    out().flush();
    return result.holds();
  }

  /// Rejects a command line that names a Java class together with other classes or models, by
  /// throwing a [UserError].
  void requireSingleClass(List<String> names) {
    if (names.size() > 1 && names.stream().anyMatch(this::isClass)) {
      throw new UserError(
          "a class cannot be combined with other classes or models; name only one class");
    }
  }
}
