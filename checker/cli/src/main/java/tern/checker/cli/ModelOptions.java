package tern.checker.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;
import tern.checker.binding.Installation;
import tern.checker.binding.userclass.ClassPath;
import tern.checker.binding.userclass.Examples;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.correction.StoredTrace;
import tern.checker.ceph.explain.HeaderValidation;
import tern.checker.ceph.format.EnabledRepairs;
import tern.checker.ceph.generated.ClusterSize;
import tern.checker.ceph.liveness.TraceEnding;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.model.ModelPath;
import tern.checker.cli.AppliesTo.ProtocolKind;
import tern.checker.cli.Topic.Heading;
import tern.harness.Plain;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.tla.UserError;
import tern.tla.support.FilesInUse;
import tern.tla.support.Shell;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;

/// The options `--protocol`, `--repair` and `--set` of the commands that take a model.
public final class ModelOptions {
  /// The values of `--protocol`, for the help of each command that takes it.
  static final String PROTOCOLS =
      "'seed' (alias 'nautilus') is Ceph Nautilus's migration protocol, with its bugs; 'sound' "
          + "(alias 'repaired') is that protocol with all of Tern's repairs; 'reef' is Ceph Reef's "
          + "protocol, with its bugs";

  /// The result of [StoredTrace#fit] that no other set of repairs can improve.
  private static final int WHOLE_TRACE_FITS = Integer.MAX_VALUE;

  /// The result of [StoredTrace#fit] for a trace of which no step is allowed.
  private static final int NOTHING_FITS = 0;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--protocol",
      paramLabel = "PROTOCOL",
      description =
          "Use the variant PROTOCOL: "
              + PROTOCOLS
              + " (default: the variant recorded in the trace or checkpoint file, if "
              + "any; otherwise 'seed').")
  private @Nullable Protocol protocol;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--repair",
      paramLabel = "NAME",
      description =
          "Switch on the repair NAME, a fix for a bug in the modelled protocol; may be "
              + "repeated. The command tern repairs lists the names (default: none).")
  private List<Repair> repairs = new ArrayList<>();

  @Mixin SetOption set = new SetOption();

  /// The command that has these options; null if they were created without a command line.
  @Spec(Target.MIXEE)
  private @Nullable CommandSpec command;

  /// Whether the note on properties that only TLC can check is unwanted, or was printed already.
  private boolean suppressTlcNote;

  /// Returns the directory of the TLA+ spec.
  public static Path spec() {
    return Installation.spec();
  }

  /// Returns the directory of the models' `.cfg` files.
  public static Path directory() {
    return Installation.models();
  }

  /// Returns the names of the small built-in models, which commands use if no model is named.
  static List<String> smallModels() {
    return Manifest.installed().models().stream()
        .filter(entry -> entry.size() == Manifest.Size.DEFAULT)
        .map(Manifest.Entry::name)
        .toList();
  }

  /// Returns the model with the given name or file path, with only `set` applied.
  public static CephBinding with(String name, SortedMap<String, String> set) {
    return new ModelOptions().configure(name, TraceHeader.ofModel(name, set));
  }

  /// Returns the model with the given name or file path, with the options applied.
  CephBinding choose(String name) {
    return choose(name, TraceHeader.UNKNOWN);
  }

  /// Returns the model `name`, configured for replaying `trace`. The settings come from the trace's
  /// header, and the command-line options override them.
  CephBinding chooseForTrace(String name, Trace trace) {
    boolean fromHeader = name.equals(trace.head().model()) && !isModelOptionGiven();
    var model = fromHeader ? resolve(name, Path.of(trace.file())) : name;
    boolean missing = fromHeader && !ModelFile.isThere(directory(), model);
    if (!missing) {
      choose(model); // report errors in the model or the options without blaming the trace
    }
    try {
      return choose(model, trace.head());
    } catch (UserError e) {
      var advice =
          missing && ModelFile.isPath(model)
              ? "; put the model beside the trace, or name it with --model"
              : "";
      throw new UserError(trace.place() + ": " + e.getMessage() + advice, e);
    }
  }

  private boolean isModelOptionGiven() {
    return command != null && command.commandLine().getParseResult().hasMatchedOption("--model");
  }

  /// Returns the name that selects the model that `file` refers to as `model`.
  String resolve(String model, Path file) {
    return ModelPath.resolve(model, file, text -> note(Plain.of(text)));
  }

  /// Returns the model of a trace that an earlier release may have written. In earlier releases,
  /// the repaired protocol `sound` had fewer repairs. If the trace gets further with such an
  /// earlier set of repairs, to its end or to a correction of the model, and `--protocol` is not
  /// given, uses that set and prints a note.
  CephBinding chooseCompatible(String name, Trace trace) {
    var chosen = chooseForTrace(name, trace);
    HeaderValidation.requireNames(trace, chosen.model(), TraceEnding.properties());
    if (protocol != null || recordedProtocol(trace.head()) != Protocol.SOUND) {
      return chosen;
    }
    var best = withBestFittingRepairs(chosen, trace);
    if (!best.protocol().equals(chosen.protocol())) {
      note(
          Plain.of(
              "%s was written when the protocol sound had fewer repairs; reading it as %s"
                  .formatted(trace.file(), best.protocol())));
    }
    return best;
  }

  /// Returns `sound`, or its model with the repairs of an earlier release if `trace` gets further
  /// with those.
  private CephBinding withBestFittingRepairs(CephBinding sound, Trace trace) {
    var head = trace.head();
    var model = String.valueOf(sound.head().model());
    var best = sound;
    int bestFit = fit(sound, trace);
    for (var fewer : EnabledRepairs.formerlySound()) {
      if (bestFit == WHOLE_TRACE_FITS) {
        break;
      }
      var former =
          choose(
              model,
              new TraceHeader(model, Protocol.SEED.toString(), fewer, head.set(), head.violates()));
      int fit = fit(former, trace);
      if (fit > bestFit) {
        best = former;
        bestFit = fit;
      }
    }
    return best;
  }

  /// Returns how far a model allows a trace, as [StoredTrace#fit] measures it.
  private static int fit(CephBinding chosen, Trace trace) {
    try {
      return StoredTrace.fit(chosen.replay(trace));
    } catch (TraceFormatException _) { // the command reports it, unless other repairs fit better
      return NOTHING_FITS;
    }
  }

  /// Returns the named model. The settings come from `header`, and the command-line options
  /// override them. If the model has properties that only TLC can check, prints a note about them,
  /// at most once per command.
  CephBinding choose(String name, TraceHeader header) {
    var chosen = configure(name, header);
    var tlcOnly = chosen.file().properties().all();
    if (!tlcOnly.isEmpty() && !suppressTlcNote) {
      suppressTlcNote = true;
      note(
          "%s: skipping %s, which only TLC can check; run tern check %s"
              .formatted(
                  tlcOnly.getFirst().place(), chosen.file().properties().names(), quoted(name)));
    }
    return chosen;
  }

  private void note(String text) {
    var err =
        command == null
            ? new PrintWriter(System.err, /* autoFlush= */ true, System.err.charset())
            : command.commandLine().getErr();
    err.println("tern: " + text);
    err.flush();
  }

  private static String quoted(String name) {
    return Shell.quoted(escapeLeadingDash(name));
  }

  /// Prefixes `./` to a file name that begins with a dash, so that it is not mistaken for an
  /// option.
  private static String escapeLeadingDash(String name) {
    return name.startsWith("-") ? "./" + name : name;
  }

  /// Suppresses the note that some of a model's properties can only be checked by TLC. Commands
  /// that do run TLC call this.
  ModelOptions withoutTlcNote() {
    suppressTlcNote = true;
    return this;
  }

  /// Reads the named model, and applies first the settings in `header` and then the options.
  private CephBinding configure(String name, TraceHeader header) {
    refuseClassOrExample(name);
    FilesInUse.reading(directory().resolve("manifest.json")); // read later for the expected results
    var file = ModelFile.find(directory(), name);
    var variant = protocol == null ? recordedProtocol(header) : protocol;
    var changes = set.over(header.set());
    var allRepairs = new TreeSet<>(header.repairs());
    repairs.forEach(repair -> allRepairs.add(repair.toString()));
    var assignments = changes.entrySet().stream().map(Object::toString).toList();
    var config = file.changed(assignments, variant, allRepairs);
    var head =
        new TraceHeader(
            escapeLeadingDash(name),
            variant.toString(),
            List.copyOf(allRepairs),
            changes,
            header.violates());
    return new CephBinding(file, config, file.model(config), head);
  }

  /// Throws a [UserError] if `name` is no model, but is a class or resembles an example.
  private static void refuseClassOrExample(String name) {
    if (ClassPath.isClassName(name, /* mayLackPackage= */ false)
        && !ModelFile.isThere(directory(), name)) {
      throw new UserError(
          name
              + " is a class, but this command accepts only models of Ceph's protocol; "
              + BindingCommand.FOR_CLASSES);
    }
    var example = Examples.nearest(name);
    if (example.isPresent() && !ModelFile.isThere(directory(), name)) {
      throw new UserError(
          "no model %s; did you mean the example %s?".formatted(name, example.get()));
    }
  }

  /// Generates a model of a cluster of the given size, and applies the command-line options to it.
  /// Parsing those options needs a `.cfg` file. A generated cluster has none, so this method uses
  /// the file of the built-in model `handover`.
  CephBinding generate(ClusterSize size, TraceHeader header) {
    var template = configure("handover", header);
    var head = template.head();
    if (head.set().containsKey("Shape")) {
      throw new UserError(size + " is a generated cluster, so its Shape cannot be set");
    }
    var bounds = ClusterSize.budgets();
    for (var kind : Budget.Kind.values()) {
      if (head.set().keySet().stream().anyMatch(("Max" + kind)::equalsIgnoreCase)) {
        bounds = bounds.with(kind, template.model().bounds().left(kind));
      }
    }
    return new CephBinding(
        template.file(),
        template.config(),
        Model.of(size.shape(), template.model().kills(), bounds, template.model().repairs())
            .withReef(template.model().reef()),
        new TraceHeader(
            size.toString(), head.protocol(), head.repairs(), head.set(), /* violates= */ null));
  }

  private static Protocol recordedProtocol(TraceHeader header) {
    return header.protocol() == null ? Protocol.SEED : Protocol.of(header.protocol());
  }
}
