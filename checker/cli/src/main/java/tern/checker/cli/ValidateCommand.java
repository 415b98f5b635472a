package tern.checker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.check.Units;
import tern.checker.large.Size;
import tern.checker.model.RootModule;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TlcException;
import tern.checker.validate.Mismatch;
import tern.checker.validate.SpecValidator;
import tern.checker.validate.Validator;
import tern.harness.Plain;
import tern.tla.TextFiles;
import tern.tla.UserError;
import tern.tla.trace.Trace;
import tern.words.causality.Breach;
import tern.words.format.TraceFile;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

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
          + Validator.MOST_CANDIDATES
          + " states of the model are consistent with the log.",
      "Exit code: 0 every step is allowed; 1 a step is not allowed; 2 bad input.",
    },
    footer = {"  tern validate mds.ndjson", "  tern validate long.ndjson --kernel-only"})
final class ValidateCommand extends Subcommand {
  private static final int MAX_SHOWN = 20;
  private static final long MAX_BYTES = 256L << 20;

  @Parameters(paramLabel = "FILE", description = "The log, a trace file of at most 256 MiB.")
  private Path file = Path.of("");

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "Read the log as a trace of MODEL (default: the model that the log names).")
  private @Nullable String model;

  @Option(
      names = "--kernel-only",
      description =
          "Skip TLC, which is much slower than the kernel. Required for logs of more than "
              + SpecValidator.MOST_STEPS
              + " steps (default: off).")
  private boolean kernelOnly;

  @Option(names = "--json", description = "Print the result as one JSON object (default: text).")
  private boolean json;

  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private TlcOption tlc = new TlcOption();

  @Override
  boolean run() {
    if (file.toFile().length() > MAX_BYTES) {
      throw new UserError(
          "%s is larger than the limit of %s; validate a prefix of the log"
              .formatted(file, Units.bytes(MAX_BYTES)));
    }
    return validate(TraceFile.parsePartial(file.toString(), TextFiles.read(file)));
  }

  private boolean validate(Trace trace) {
    var name = model != null ? model : trace.head().model();
    if (name == null) {
      throw new UserError(trace.place() + ": the log does not name its model; add --model MODEL");
    }
    var size = Size.named(name);
    if (trace.steps().isEmpty()) {
      throw new UserError(trace.place() + ": the trace has no steps");
    }
    for (var step : trace.steps()) {
      if (size.isPresent() && (step.call() == null || step.state() != null)) {
        throw new UserError(
            trace.place(step)
                + ": in the log of a generated cluster, each line must have an action and no state");
      }
    }
    boolean withSpec = !kernelOnly && size.isEmpty();
    if (withSpec && trace.steps().size() > SpecValidator.MOST_STEPS) {
      throw new UserError(
          "%s has %,d steps, but TLC validates at most %,d; add --kernel-only"
              .formatted(file, trace.steps().size(), SpecValidator.MOST_STEPS));
    }
    var chosen =
        size.map(it -> models.generate(it, trace.head()))
            .orElseGet(() -> models.choose(name, trace));
    var validator = new Validator(chosen.model(), trace);
    var mismatch =
        validator.run().or(() -> withSpec ? validateOnSpec(chosen, validator) : Optional.empty());
    var aborts = Breach.deaths(validator.last()).stream().findFirst().map(Object::toString);
    if (json) {
      var object =
          JsonNodeFactory.instance
              .objectNode()
              .put("file", trace.file())
              .put("model", name)
              .put("protocol", chosen.protocol())
              .put("agrees", mismatch.isEmpty())
              .put("spec", withSpec)
              .put("steps", validator.steps());
      aborts.ifPresent(it -> object.put("assertion", it));
      mismatch.ifPresent(it -> add(it, object));
      out().println(object);
    } else {
      var valid =
          "%s: %s (%s), %,d steps, all allowed by %s%s"
              .formatted(
                  file,
                  name,
                  chosen.protocol(),
                  validator.steps(),
                  withSpec ? "kernel and spec" : "the kernel",
                  aborts.map(it -> "; the last step aborts on assertion " + it).orElse(""));
      mismatch
          .map(this::lines)
          .orElse(List.of(valid))
          .forEach(line -> out().println(Plain.of(line)));
    }
    return mismatch.isEmpty();
  }

  private Optional<Mismatch> validateOnSpec(CephBinding chosen, Validator validator) {
    var root = RootModule.of(ModelOptions.spec(), null, chosen.config().definitions());
    try (var service = SpecService.open(tlc.jar(), root.with(chosen.config().text()), CORES)) {
      return SpecValidator.run(service, chosen.model(), validator.explanation());
    } catch (TlcException e) {
      throw new UserError("TLC: " + e.getMessage(), e);
    }
  }

  private List<String> lines(Mismatch mismatch) {
    var lines = new ArrayList<String>();
    lines.add(
        "%s:%d: step %d: %s".formatted(file, mismatch.line(), mismatch.step(), mismatch.what()));
    truncated(mismatch.differences().stream().map(it -> it + " (trace vs model)").toList())
        .forEach(it -> lines.add("  " + it));
    if (mismatch.step() > 0) {
      lines.add(
          "  steps allowed here: "
              + (mismatch.allowed().isEmpty()
                  ? "none"
                  : String.join(", ", truncated(mismatch.allowed()))));
    }
    return lines;
  }

  private static List<String> truncated(List<String> all) {
    return all.size() <= MAX_SHOWN
        ? all
        : Stream.concat(
                all.stream().limit(MAX_SHOWN),
                Stream.of("and %,d more".formatted(all.size() - MAX_SHOWN)))
            .toList();
  }

  private static void add(Mismatch mismatch, ObjectNode object) {
    object.put("line", mismatch.line()).put("step", mismatch.step()).put("what", mismatch.what());
    mismatch.allowed().forEach(object.putArray("allowed")::add);
    mismatch.differences().stream()
        .map(Object::toString)
        .forEach(object.putArray("differences")::add);
  }
}
