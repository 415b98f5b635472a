package tern.checker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.binding.Binding;
import tern.checker.binding.TraceView;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.CephTrace;
import tern.checker.ceph.check.FewestFaults;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.explain.Reduction;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.ceph.format.ExplainedTrace;
import tern.checker.ceph.format.Legend;
import tern.checker.ceph.format.TraceFile;
import tern.checker.ceph.liveness.FairSource;
import tern.checker.ceph.liveness.TraceEnding;
import tern.checker.ceph.reduce.KernelViolation;
import tern.tla.UserError;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// The command `tern explain`, which shows a trace as a sequence diagram, reduces it or converts
/// it.
@Command(
    name = "explain",
    description = {
      "Shows a trace as a sequence diagram, reduces it, or converts it.",
      "The diagram shows each step with its changes, and explains any violation. Reads "
          + "traces in Tern's NDJSON format, in Apalache's ITF format, and in TLC's text or "
          + "JSON output.",
      "Exit code: 0 the trace was shown or written; 1 only its beginning could be checked, because it predates a correction of the model; 2 bad input.",
    },
    footer = {
      "  tern explain cancel.ndjson",
      "  tern explain tlc.out --model cancel --reduce --fewest-faults",
      "  tern explain cancel.ndjson --format mermaid",
      "  tern explain stuck.ndjson --waiting",
      "  tern explain stuck.ndjson --waiting --at 12 --json",
      "  tern explain cancel.ndjson --format tla --output Cancel.tla",
    })
final class ExplainCommand extends BindingCommand {
  private static final String CUT_SHORT = "a correction of the model cuts the trace short";

  @Parameters(paramLabel = "FILE", description = "The trace file.")
  private Path file = Path.of("");

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "Read the file as a trace of MODEL (default: the model that the trace names).")
  private @Nullable String model;

  @Option(
      names = "--reduce",
      description =
          "Shorten the trace: remove the steps that are not needed to reach its violation, "
              + "and replay the remaining steps on the Java kernel (default: off).")
  private boolean reduce;

  @Option(
      names = "--fewest-faults",
      description =
          "Also search the model for the fewest faults and external events that lead to the "
              + "same violation (default: off).")
  private boolean fewestFaults;

  @Option(
      names = "--without",
      paramLabel = "SOURCES",
      description =
          "For a liveness counterexample: drop the weak fairness assumption for SOURCES, a "
              + "kind of step, so that such steps need never happen; may be repeated; valid names: "
              + "${COMPLETION-CANDIDATES} (default: every kind is weakly fair).")
  private List<FairSource> without = List.of();

  @Mixin private WaitingOptions waiting = new WaitingOptions();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  boolean run() {
    formats.check();
    waiting.check(formats, json);
    if (json && !waiting.wanted()) {
      throw new UserError(
          "--json requires --waiting; for the states of the trace as JSON, use --format itf");
    }
    if (fewestFaults && waiting.wanted()) {
      throw new UserError(
          "--fewest-faults cannot be combined with --waiting; remove one of the two options");
    }
    var opened = open(models, file, model);
    try {
      if (opened.binding() == null || opened.binding() instanceof CephBinding) {
        TraceFile.requireRanks(opened.trace());
        if (!reduce) {
          formats.checkLength(opened.trace());
        }
      }
      return explain(opened.trace(), opened.binding());
    } catch (TraceFormatException e) {
      var message = String.valueOf(e.getMessage());
      throw message.contains(file.toString()) ? e : new UserError(file + ": " + message, e);
    }
  }

  /// Shows a trace, and returns false if a correction of the model cuts it short.
  private boolean explain(Trace trace, @Nullable Binding<?, ?, ?> binding) {
    if (binding == null) {
      formats.print(withoutModel(trace), out());
      return true;
    }
    var outcome = replay(binding, trace);
    if (outcome instanceof TraceReplay.Divergence cut && cut.correction() != null) {
      explainOlder((CephBinding) binding, trace, cut);
      return false;
    }
    if (outcome instanceof TraceReplay.Divergence(_, int line, int step, var what, _, _)) {
      var problem =
          "%s:%s: step %s is not allowed in %s: %s (see tern replay for details)"
              .formatted(trace.file(), line, step, binding.name(), what);
      var view = needsModel() ? Optional.<TraceView>empty() : binding.viewRejected(trace, problem);
      formats.print(view.orElseThrow(() -> new UserError(problem)), out());
    } else if (reduce || fewestFaults || waiting.wanted() || !without.isEmpty()) {
      analyse((CephBinding) binding, outcome.behaviour().withoutStuttering());
    } else {
      formats.print(binding.view(trace, outcome), out());
    }
    return true;
  }

  /// Shows an older trace, of which the model allows only the beginning. That has no violation to
  /// reduce or to search for, so of the analyses only `--waiting` applies.
  private void explainOlder(CephBinding ceph, Trace trace, TraceReplay.Divergence cut) {
    if (waiting.wanted() || !formats.printsDiagram()) {
      noteCorrection(trace, cut);
    }
    ignore("--reduce", CUT_SHORT);
    ignore("--fewest-faults", CUT_SHORT);
    if (waiting.wanted()) {
      waiting.print(ceph, cut.behaviour().withoutStuttering(), formats, json, out());
    } else {
      formats.print(ceph.view(trace, cut), out());
    }
  }

  private CephTrace withoutModel(Trace trace) {
    if (needsModel() || !trace.hasStates()) {
      throw new UserError(file + " does not name its model; add --model MODEL");
    }
    var behaviour = ValuePath.of(trace);
    var ending = TraceConclusions.of(behaviour, TraceEnding.unknown(behaviour));
    return new CephTrace(
        new ExplainedTrace(
            trace.head(), null, behaviour, Legend.of(trace.head(), "", behaviour), ending));
  }

  private boolean needsModel() {
    return !formats.format().isForAnyModel() || reduce || fewestFaults || waiting.wanted();
  }

  /// Analyses a trace of one of Ceph's models, and prints the result. This implements the options
  /// that only those models support, such as `--reduce`.
  private void analyse(CephBinding ceph, ValuePath replayed) {
    var behaviour = replayed;
    var notes = new ArrayList<String>();
    if (reduce) {
      var reduced = Reduction.of(ceph.model(), replayed);
      behaviour = reduced.behaviour();
      notes.add(reduced.sentence());
    }
    if (waiting.wanted()) {
      if (behaviour.repeated().orElse(0) > 0) {
        err()
            .println(
                "tern: --waiting describes a single state, and ignores the cycle at the end of this trace");
      }
      waiting.print(ceph, behaviour, formats, json, out());
      return;
    }
    var ending =
        new TraceEnding(ceph.model(), Set.copyOf(without), ceph.repairs(behaviour)).of(behaviour);
    if (fewestFaults) {
      notes.add(fewestFaults(ceph, behaviour, ending));
    }
    formats.print(ceph.view(behaviour, ending.with(notes)), out());
  }

  /// Returns a sentence that gives the minimum number of faults needed to reach the violation at
  /// the end of `behaviour`.
  static String fewestFaults(CephBinding ceph, ValuePath behaviour, TraceConclusion ending) {
    var model = ceph.model();
    var breaches = KernelViolation.at(model, KernelMachine.path(behaviour));
    if (breaches.isEmpty() && ending.bad()) {
      return "The minimum number of faults is unknown: --fewest-faults needs a trace whose last state violates a safety property.";
    }
    if (breaches.isEmpty()) {
      throw new TraceFormatException(
          "--fewest-faults needs a trace that ends in a violation, and this trace does not");
    }
    for (var breach : breaches) {
      if (breach instanceof KernelViolation.Forbidden(var property)) {
        throw new TraceFormatException(
            "--fewest-faults searches for states, but "
                + property.name()
                + " is a property of steps; remove the option");
      }
    }
    return FewestFaults.fewest(
            model, state -> breaches.stream().allMatch(it -> it.isIn(model, state, state)))
        .sentence(model.bounds());
  }
}
