package tern.cli.traces;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Installation;
import tern.binding.report.ResultJson;
import tern.ceph.CephBinding;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.ceph.model.file.RootModule;
import tern.ceph.model.invariants.InvariantEvaluator;
import tern.ceph.model.invariants.OwnInvariants;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.verify.validate.SpecValidator;
import tern.ceph.verify.validate.Validation;
import tern.ceph.verify.validate.Validator;
import tern.ceph.verify.validate.Validator.Mode;
import tern.cli.command.GeneratedModel;
import tern.cli.command.ModelOptions;
import tern.cli.command.Subcommand;
import tern.cli.command.TlcOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.harness.Verdict;
import tern.spec.LogResult;
import tern.support.StatusLine;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.load.SpecEvaluator;
import tern.tla.log.LogOptions;
import tern.tla.log.LogOptions.Matching;
import tern.tla.log.LogReport;
import tern.tla.log.RejectedLine;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.trace.LogReader;
import tern.tla.trace.Trace;

/// The command `tern validate`, which checks that the Java kernel and the TLA+ spec allow every
/// step in a log from another implementation of the protocol. A line of the log may omit its
/// action, its parameters or parts of the state.
@Command(
    name = "validate",
    description = {
      "Tests another implementation's partial log on kernel and spec.",
      "Checks that the Java kernel and the TLA+ spec allow every step of the log. A line "
          + "of the log may omit its action, its parameters or any part of the state, provided "
          + "that no more than "
          + Validator.MAX_CANDIDATES
          + " states of the model are consistent with the log.",
      "With --spec, checks the log against that TLA+ spec and its safety properties instead.",
      "Exit code: 0 every step is allowed; 1 a step is not allowed, or a property is violated, "
          + "unless the header of a log of Ceph's model names it; 2 bad input, or not decided, "
          + "for example because too many states are consistent with the log.",
    },
    footer = {
      "  tern validate mds.ndjson",
      "  tern validate long.ndjson --kernel-only --ignore-key time",
      "  tern validate commit.ndjson --spec Commit.tla"
    })
public final class ValidateCommand extends Subcommand {
  @Parameters(paramLabel = "FILE", description = "The log, or - for standard input.")
  private Path file = Path.of("");

  @Topic(Heading.MODEL)
  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "Read the log as a trace of MODEL (default: the model that the log names).")
  private @Nullable String model;

  @Topic(Heading.MODEL)
  @Option(
      names = "--spec",
      paramLabel = "FILE.tla",
      description = "Check the log against the TLA+ module FILE.tla (default: Ceph's protocol).")
  private @Nullable Path module;

  @Topic(Heading.MODEL)
  @Option(
      names = "--config",
      paramLabel = "FILE.cfg",
      description =
          "With --spec: use the configuration FILE.cfg (default: the .cfg file beside the module).")
  private @Nullable Path config;

  @Topic(Heading.MODEL)
  @Option(
      names = "--library",
      paramLabel = "PATH",
      description =
          "With --spec: also look for TLA+ modules in PATH, a directory or a jar; may be "
              + "repeated (default: only beside the module).")
  private List<Path> library = List.of();

  @Option(
      names = "--partial",
      description =
          "With --spec: let a logged object omit keys, and null match any value (default: compare "
              + "each logged variable and parameter as a whole value).")
  private boolean partial;

  @Topic(Heading.TLC)
  @Option(
      names = "--kernel-only",
      description =
          "Skip TLC, which is much slower than the kernel. Required for logs of more than "
              + SpecValidator.MAX_STEPS
              + " steps (default: off).")
  private boolean kernelOnly;

  @Option(
      names = "--ignore-key",
      paramLabel = "KEY",
      split = ",",
      description =
          "Skip KEY, such as a timestamp, wherever the log has it and the model does not; may be "
              + "repeated (default: an unknown key is an error).")
  private List<String> ignored = List.of();

  @Topic(Heading.OUTPUT)
  @Option(names = "--json", description = "Print the result as one JSON object (default: text).")
  private boolean json;

  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private TlcOption tlc = new TlcOption();

  /// The result of a log on the kernel of one model.
  private record KernelRun(
      LogReader log, CephBinding chosen, Validator validator, Optional<RejectedLine> rejected) {
    boolean getsFurtherThan(RejectedLine other) {
      return rejected.map(it -> it.line() > other.line()).orElse(true);
    }
  }

  @Override
  protected Verdict run() {
    var jar = tlc.jar();
    if (kernelOnly) {
      ignore("--tlc", "--kernel-only skips TLC");
      models.skipOwnInvariants();
    }
    return isStandardInput()
        ? validate("stdin", System.in, jar)
        : TextFiles.read(file, in -> validate(file.toString(), in, jar));
  }

  private boolean isStandardInput() {
    return file.toString().equals("-");
  }

  private Verdict validate(String logName, InputStream in, TlcJar jar) {
    try {
      return module == null
          ? validateAgainstCeph(logName, in, jar)
          : validateAgainstModule(module, logName, in, jar);
    } catch (TlcException e) {
      throw new UserError("TLC: " + e.getMessage(), e);
    }
  }

  private Verdict validateAgainstModule(Path root, String logName, InputStream in, TlcJar jar) {
    allowOnly(
        "--spec", List.of("--config", "--library", "--partial", "--ignore-key", "--json", "--tlc"));
    try (var evaluator = SpecEvaluator.of(root, config, library, jar)) {
      var options =
          new LogOptions(Set.copyOf(ignored), partial ? Matching.PARTIAL : Matching.WHOLE);
      var result = LogResult.of(evaluator, logName, in, options);
      print(
          json
              ? List.of(result.json())
              : result.lines().stream().flatMap(String::lines).map(Plain::of).toList());
      return conclude(result.judgement());
    }
  }

  private Verdict validateAgainstCeph(String logName, InputStream in, TlcJar jar) {
    refuse(List.of("--config", "--library", "--partial"), "%s needs --spec FILE.tla");
    // A file is opened again now, since a log may be rotated while it is read.
    var run =
        isStandardInput() || !Files.isRegularFile(file)
            ? runKernel(logName, new RereadableInput(in, /* second= */ null))
            : TextFiles.read(file, second -> runKernel(logName, new RereadableInput(in, second)));
    var header = run.log.header();
    var chosen = run.chosen;
    var validator = run.validator;
    var rejected = run.rejected;
    validator.doubts().forEach(models::noteDoubt);
    var warning =
        rejected.isEmpty()
            ? checkHeader(run.log, chosen, validator)
            : EnabledRepairs.of(chosen.model())
                .newerThan(header.head())
                .map(it -> Warning.note(it).line());
    var report =
        rejected.isEmpty() && validator.mode() == Mode.SPEC
            ? checkWithTlc(logName, validator, chosen, jar)
            : new LogReport(logName, validator, rejected, /* tlc= */ null);
    var result = new Validation(modelName(header), chosen.established(), validator, report);
    var judgement =
        models.judgement(report.mismatch().isPresent() || validator.hasUnexpectedViolation());
    if (judgement.passes() && !kernelOnly) {
      judgement = judgement.with(uncheckedSafety(chosen));
    }
    printValidation(result, warning, judgement);
    return conclude(judgement);
  }

  /// Returns a doubt for each `PROPERTY` of the model's file that has a safety condition.
  private static List<Warning> uncheckedSafety(CephBinding chosen) {
    var declared = chosen.file().properties();
    if (declared.temporalNames().isEmpty()) {
      return List.of();
    }
    try {
      var safety = InvariantEvaluator.safetyProperties(declared, chosen.config());
      // This command has no option that skips a property.
      return chosen.established().doubtsAbout(safety).stream()
          .map(it -> Warning.unfinished(it.text()))
          .toList();
    } catch (UserError e) {
      return List.of(OwnInvariants.notChecking(declared.temporalNames(), e));
    }
  }

  /// Runs a log on the kernel. If `sound` rejects a log of an earlier release, and the repairs of
  /// that release get further, returns the run with those.
  private KernelRun runKernel(String logName, RereadableInput in) {
    try {
      var log = TraceFile.log(logName, in, Set.copyOf(ignored));
      var released = models.asReleased(log.header().head());
      if (released.isEmpty()) {
        in.dropCopy();
      }
      var run = runKernel(log, log.header());
      if (released.isEmpty() || run.rejected.isEmpty()) {
        return run;
      }
      var header = new Trace(logName, log.header().line(), released.get(), List.of());
      var former = runKernel(TraceFile.log(logName, in.again(), Set.copyOf(ignored)), header);
      if (!former.getsFurtherThan(run.rejected.get())) {
        return run;
      }
      models.noteFormerRepairs(logName, former.chosen);
      return former;
    } catch (IOException e) {
      throw new UserError(
          "%s is from an earlier release and must be read twice, but its temporary copy has failed (%s): pass a file"
              .formatted(logName, TextFiles.reason(e)),
          e);
    } finally {
      in.dropCopy();
    }
  }

  private KernelRun runKernel(LogReader log, Trace header) {
    var name = modelName(header);
    var generatedSize = ClusterSize.named(name);
    var requestedMode = kernelOnly ? Mode.KERNEL : Mode.SPEC;
    var mode = generatedSize.isPresent() ? Mode.GENERATED : requestedMode;
    var chosen =
        generatedSize
            .map(it -> GeneratedModel.of(models, it, header.head()))
            .orElseGet(() -> new TraceModel(models).asRecorded(name, header));
    var validator = new Validator(chosen.model(), chosen.own().strictProperties(), log, mode);
    return new KernelRun(log, chosen, validator, firstRejectedByKernel(validator, chosen));
  }

  private String modelName(Trace header) {
    var name = model != null ? model : header.head().model();
    if (name == null) {
      throw new UserError(header.place() + ": the log does not name its model; add --model MODEL");
    }
    return name;
  }

  private void printValidation(Validation result, Optional<String> warning, Judgement judgement) {
    if (json) {
      var object = result.json();
      warning.ifPresent(it -> object.putArray("warnings").add(it));
      print(ResultJson.addVerdict(object, judgement).toString());
    } else {
      print(Stream.concat(result.lines().stream(), warning.stream()).map(Plain::of).toList());
    }
  }

  /// Checks the claims of the header, and throws if one is false. Returns a warning about a claim
  /// that cannot be checked.
  private static Optional<String> checkHeader(
      LogReader log, CephBinding chosen, Validator validator) {
    var head = log.header().head();
    var claimed = head.violates();
    if (claimed != null
        && chosen.file().properties().invariantNames().contains(claimed)
        && !validator.ownNames().contains(claimed)) {
      return Optional.of(ReplayReport.uncheckedViolationWarning(claimed, "this log"));
    }
    var violationWarning =
        chosen.isDescribedBy(head)
            ? validator.checkHeader()
            : Optional.ofNullable(claimed)
                .map(it -> ReplayReport.uncheckedViolationWarning(it, "another model or variant"));
    return violationWarning.isEmpty() && log.loops()
        ? Optional.of(Warning.note("the log ends in a loop, which only tern replay checks").line())
        : violationWarning;
  }

  private static Optional<RejectedLine> firstRejectedByKernel(
      Validator validator, CephBinding chosen) {
    try (var progress = new StatusLine()) {
      return validator.run(
          steps -> progress.show(() -> Text.format("%s: %,d steps", chosen.protocol(), steps)));
    }
  }

  private static LogReport checkWithTlc(
      String file, Validator validator, CephBinding chosen, TlcJar jar) {
    var config = chosen.config();
    var root = RootModule.of(Installation.spec(), /* beside= */ null, config.definitions());
    var result =
        new SpecValidator(chosen.model(), validator.explanation())
            .run(root.with(config.text()), jar, CORES);
    return new LogReport(file, validator, result.mismatch(), result.tlc());
  }
}
