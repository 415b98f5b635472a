package tern.checker.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;
import tern.checker.ceph.CephBinding;
import tern.checker.large.Size;
import tern.checker.liveness.TraceEnding;
import tern.checker.model.Installation;
import tern.checker.model.Manifest;
import tern.checker.model.Manifest.Protocol;
import tern.checker.model.ModelFile;
import tern.checker.model.Repairs;
import tern.checker.userclass.ClassPath;
import tern.harness.Plain;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Model;
import tern.tla.FilesInUse;
import tern.tla.UserError;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHead;
import tern.words.format.InForce;
import tern.words.story.KernelMachine;
import tern.words.why.TraceClaims;

/// Under which protocol and within which bounds: the options of every command that takes a model.
public final class ModelOptions {
  @Option(
      names = "--protocol",
      paramLabel = "PROTOCOL",
      description =
          "Use PROTOCOL: seed (or nautilus), the model of Ceph Nautilus; or sound (or "
              + "repaired), which adds all repairs (default: the protocol that a trace or checkpoint "
              + "names, otherwise seed).")
  private @Nullable Protocol protocol;

  @Option(
      names = "--repair",
      paramLabel = "NAME",
      description =
          "Switch on the repair NAME; may be repeated. tern repairs lists the names (default: none).")
  private List<Repair> repairs = new ArrayList<>();

  @Mixin SetOption set = new SetOption();

  @Spec(Target.MIXEE)
  private @Nullable CommandSpec command;

  private boolean uncheckedNoted;

  /// Where the spec is.
  public static Path spec() {
    return Installation.spec();
  }

  /// Where the models are.
  public static Path directory() {
    return Installation.models();
  }

  /// The names of the models that are taken when none is named.
  static List<String> smallModels() {
    return Installation.manifest().models().stream()
        .filter(entry -> entry.size() == Manifest.Size.DEFAULT)
        .map(Manifest.Entry::name)
        .toList();
  }

  /// The model with this name, or in this file, with what the options say.
  CephBinding choose(String name) {
    return choose(name, TraceHead.UNKNOWN);
  }

  /// The model of a trace; what the options say comes on top of what the trace says.
  CephBinding choose(String name, Trace trace) {
    if (!name.equals(trace.head().model()) || ModelFile.isThere(directory(), name)) {
      choose(name); // what is wrong with it, or on the command line, is not the trace's fault
    }
    try {
      return choose(name, trace.head());
    } catch (UserError e) {
      throw new UserError(trace.place() + ": " + e.getMessage(), e);
    }
  }

  /// The same for a trace that an earlier Tern may have written, when `sound` had fewer repairs. If
  /// only such a protocol has its steps, and the options ask for none, that is taken, with a note.
  CephBinding chooseCompatible(String name, Trace trace) {
    var chosen = choose(name, trace);
    TraceClaims.requireNames(trace, chosen.model(), TraceEnding.properties());
    var head = trace.head();
    if (protocol != null || protocol(head) != Protocol.SOUND || agrees(chosen, trace)) {
      return chosen;
    }
    for (var fewer : InForce.formerlySound()) {
      var former =
          choose(
              name,
              new TraceHead(name, Protocol.SEED.toString(), fewer, head.set(), head.violates()));
      if (agrees(former, trace)) {
        note(
            Plain.of(
                "%s was written when the protocol sound had fewer repairs; reading it as %s"
                    .formatted(trace.file(), former.protocol())));
        return former;
      }
    }
    return chosen;
  }

  private static boolean agrees(CephBinding chosen, Trace trace) {
    return Replay.run(trace, new KernelMachine(chosen.model())) instanceof Replay.Agreement;
  }

  /// The model with what the options say on top of what the head of a trace says, for a command in
  /// which only the kernel runs. What it cannot check is said once.
  CephBinding choose(String name, TraceHead trace) {
    var chosen = chooseForSpec(name, trace);
    var tlcOnly = chosen.file().properties().all();
    if (!tlcOnly.isEmpty() && !uncheckedNoted) {
      uncheckedNoted = true;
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
            ? new PrintWriter(System.err, true, System.err.charset())
            : command.commandLine().getErr();
    err.println("tern: " + text);
    err.flush();
  }

  private static String quoted(String name) {
    return TraceHead.quoted(escapeLeadingDash(name));
  }

  /// A file whose name looks like an option, as it can stand anywhere on a command line.
  private static String escapeLeadingDash(String name) {
    return name.startsWith("-") ? "./" + name : name;
  }

  /// Omits the note on properties that only TLC can check, for a command that runs TLC.
  ModelOptions withTlc() {
    uncheckedNoted = true;
    return this;
  }

  /// Returns the model with the options applied on top of the header of a trace.
  private CephBinding chooseForSpec(String name, TraceHead trace) {
    if (ClassPath.isClassName(name, false) && !ModelFile.isThere(directory(), name)) {
      throw new UserError(
          name
              + " is a class, but this command accepts only models of Ceph's protocol; "
              + BindingCommand.FOR_CLASSES);
    }
    FilesInUse.reading(directory().resolve("manifest.json")); // for what is known of the model
    var file = ModelFile.find(directory(), name);
    var protocol = this.protocol == null ? protocol(trace) : this.protocol;
    var changes = set.over(trace.set());
    var extra = new TreeSet<>(trace.repairs());
    repairs.forEach(repair -> extra.add(repair.toString()));
    var config =
        file.changed(
            changes.entrySet().stream().map(Object::toString).toList(),
            protocol == Protocol.SOUND ? Repairs.NAMES : extra);
    var head =
        new TraceHead(
            escapeLeadingDash(name),
            protocol.toString(),
            List.copyOf(extra),
            changes,
            trace.violates());
    return new CephBinding(file, config, file.model(config), head);
  }

  /// A generated cluster, which has no file: its constants are read as those of the smallest model.
  CephBinding generate(Size size, TraceHead trace) {
    var small = chooseForSpec("handover", trace);
    var head = small.head();
    if (head.set().containsKey("Shape")) {
      throw new UserError(size + " is a generated cluster, so its Shape cannot be set");
    }
    var bounds = Size.budgets();
    for (var kind : Budget.Kind.values()) {
      if (head.set().keySet().stream().anyMatch(("Max" + kind)::equalsIgnoreCase)) {
        bounds = bounds.with(kind, small.model().bounds().left(kind));
      }
    }
    return new CephBinding(
        small.file(),
        small.config(),
        Model.of(size.shape(), small.model().kills(), bounds, small.model().repairs()),
        new TraceHead(size.toString(), head.protocol(), head.repairs(), head.set(), null));
  }

  private static Protocol protocol(TraceHead trace) {
    return trace.protocol() == null ? Protocol.SEED : Protocol.of(trace.protocol());
  }
}
