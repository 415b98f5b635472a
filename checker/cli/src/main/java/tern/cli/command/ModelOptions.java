package tern.cli.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;
import tern.binding.Installation;
import tern.binding.load.ClassPath;
import tern.binding.load.Examples;
import tern.ceph.CephBinding;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.ModelPath;
import tern.ceph.model.invariants.InvariantEvaluator;
import tern.ceph.model.invariants.OwnInvariants;
import tern.ceph.trace.format.EnabledRepairs;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.kernel.Repair;
import tern.support.FilesInUse;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// The options `--protocol`, `--repair` and `--set` of the commands that take a model. They own the
/// TLC that evaluates the invariants of a user's model, until the command closes them.
public final class ModelOptions {
  /// The values of `--protocol`, for the help of each command that takes it.
  public static final String PROTOCOLS =
      "'seed' (alias 'nautilus') is Ceph Nautilus's migration protocol, with its bugs; 'sound' "
          + "(alias 'repaired') is that protocol with all of Tern's repairs; 'reef' is Ceph Reef's "
          + "protocol, with its bugs";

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

  @Mixin public SetOption set = new SetOption();

  /// The command that has these options; null if they were created without a command line.
  @Spec(Target.MIXEE)
  private @Nullable CommandSpec command;

  private final InvariantEvaluator evaluator = new InvariantEvaluator(it -> note(Plain.of(it)));
  private boolean hasDoubt;
  private boolean skipsOwnInvariants;
  private boolean toleratesFaultyModule;

  /// Returns the model with the given name or file path, with only `set` applied.
  public static CephBinding with(String name, SortedMap<String, String> set) {
    return new ModelOptions().choose(name, TraceHeader.ofModel(name, set));
  }

  /// Returns the model with the given name or file path, with the options applied.
  public CephBinding choose(String name) {
    return choose(name, TraceHeader.UNKNOWN);
  }

  /// Returns the name that selects the model that `file` refers to as `model`.
  public String resolve(String model, Path file) {
    return ModelPath.resolve(model, file, text -> note(Plain.of(text)));
  }

  /// Whether the command line has the option `name`.
  public boolean isGiven(String name) {
    return command != null && command.commandLine().getParseResult().hasMatchedOption(name);
  }

  /// Returns the header with which to read a file again if `sound` rejects it, because that variant
  /// has [gained repairs][EnabledRepairs#asReleased] since. Empty if `--protocol` is given.
  public Optional<TraceHeader> asReleased(TraceHeader head) {
    return protocol == null ? EnabledRepairs.asReleased(head) : Optional.empty();
  }

  /// Says that a file is read with the repairs that `sound` had in an earlier release.
  public void noteFormerRepairs(String file, CephBinding former) {
    note(
        Plain.of(
            "%s was written when the variant sound had fewer repairs; reading it as %s"
                .formatted(file, former.protocol())));
  }

  /// Prints a line on standard error.
  public void note(String text) {
    var err =
        command == null
            ? new PrintWriter(System.err, /* autoFlush= */ true, System.err.charset())
            : command.commandLine().getErr();
    err.println("tern: " + text);
    err.flush();
  }

  /// Warns at once that some properties of a model's file are left out because of an error.
  public void noteDoubt(Warning doubt) {
    hasDoubt |= doubt.isDoubt();
    evaluator.noteOnce("warning: " + doubt.text());
  }

  /// Returns the judgement of a command that tests traces, and so asks about those properties.
  public Judgement judgement(boolean isViolated) {
    var summary =
        Warning.unfinished("a property of the model's file could not be checked; correct it");
    return (isViolated ? Judgement.violated() : Judgement.passed())
        .with(evaluator.doubts().stream().map(it -> Warning.unfinished(it.text())).toList())
        .with(hasDoubt ? List.of(summary) : List.of());
  }

  /// Prefixes `./` to a file name that begins with a dash, so that it is not mistaken for an
  /// option.
  private static String escapeLeadingDash(String name) {
    return name.startsWith("-") ? "./" + name : name;
  }

  /// Makes the models that are chosen from now on leave out the invariants of their files.
  public void skipOwnInvariants() {
    skipsOwnInvariants = true;
  }

  /// Makes an error in the properties of a model's file a warning, after which they are left out.
  public void tolerateFaultyModule() {
    toleratesFaultyModule = true;
  }

  private ModelFile readModel(String name) {
    try {
      return ModelFile.find(Installation.models(), name);
    } catch (UserError e) {
      if (!toleratesFaultyModule) {
        throw e;
      }
      var file = ModelFile.findUnresolved(Installation.models(), name);
      var doubt = OwnInvariants.notChecking(List.of("the file's properties"), e);
      noteDoubt(file.properties().all().isEmpty() ? doubt.asNote() : doubt);
      skipOwnInvariants();
      return file;
    }
  }

  /// Ends TLC, if a model's invariants have started it.
  void close() {
    evaluator.close();
  }

  /// Reads the named model, and applies first the settings in `header` and then the options.
  public CephBinding choose(String name, TraceHeader header) {
    refuseClassOrExample(name);
    FilesInUse.reading(
        Installation.models().resolve("manifest.json")); // read later for the expected results
    var file = readModel(name);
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
    // Without a command, nobody would close the evaluator.
    var own =
        skipsOwnInvariants || command == null
            ? OwnInvariants.NONE
            : OwnInvariants.of(file.properties(), config, evaluator);
    return new CephBinding(file, config, file.model(config), head, own);
  }

  /// Throws a [UserError] if `name` is no model, but is a class or resembles an example.
  private static void refuseClassOrExample(String name) {
    if (ClassPath.isClassName(name, /* mayLackPackage= */ false)
        && !ModelFile.isThere(Installation.models(), name)) {
      throw new UserError(
          name
              + " is a class, but this command accepts only models of Ceph's protocol; "
              + BindingCommand.FOR_CLASSES);
    }
    var example = Examples.nearest(name);
    if (example.isPresent() && !ModelFile.isThere(Installation.models(), name)) {
      throw new UserError(
          "no model %s; did you mean the example %s?".formatted(name, example.get()));
    }
  }

  /// Returns the protocol that a header names, or else `seed`.
  public static Protocol recordedProtocol(TraceHeader header) {
    return header.protocol() == null ? Protocol.SEED : Protocol.of(header.protocol());
  }
}
