package tern.cli.traces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Binding;
import tern.binding.TraceView;
import tern.ceph.CephTrace;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.trace.format.ExplainedTrace;
import tern.ceph.trace.format.Legend;
import tern.ceph.trace.format.PageLength;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.format.TraceFormat;
import tern.ceph.verify.liveness.FairSource;
import tern.ceph.verify.liveness.TraceEnding;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.FormatOptions;
import tern.cli.command.ModelOptions;
import tern.cli.command.OptionFilters;
import tern.cli.command.ProtocolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.command.WaitingOptions;
import tern.harness.Verdict;
import tern.support.UserError;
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
          + "JSON output. A trace of any other spec is shown as it is recorded.",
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
public final class ExplainCommand extends ProtocolCommand {
  /// The formats in which a trace of an unknown spec can be shown.
  private static final Set<TraceFormat> FOREIGN_FORMATS =
      Set.of(TraceFormat.TERMINAL, TraceFormat.MERMAID, TraceFormat.HTML);

  private static final String CUT_SHORT = "a correction of the model cuts the trace short";

  @Parameters(paramLabel = "FILE", description = "The trace file.")
  private Path file = Path.of("");

  @Topic(Heading.MODEL)
  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "Read the file as a trace of MODEL, which may be a Java class or a TLA+ spec FILE.tla (default: the model that the trace names).")
  private @Nullable String model;

  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--reduce",
      description =
          "For a model of Ceph, shorten the trace: remove the steps that are not needed to reach its violation, "
              + "and replay the remaining steps on the Java kernel (default: off).")
  private boolean reduce;

  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--fewest-faults",
      description =
          "Also search the model for the fewest faults and external events that lead to the "
              + "same violation (default: off).")
  private boolean fewestFaults;

  @Topic(Heading.SEARCH)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--without",
      paramLabel = "SOURCES",
      split = ",",
      hideParamSyntax = true,
      description =
          "For a liveness counterexample: drop the weak fairness assumption for SOURCES, a "
              + "kind of step, so that such steps need never happen; may be repeated; valid names: "
              + "${COMPLETION-CANDIDATES} (default: every kind is weakly fair).")
  private List<FairSource> without = List.of();

  @Mixin private WaitingOptions waiting = new WaitingOptions();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected boolean searches() {
    return false;
  }

  @Override
  protected boolean warnsOfConstantsAtOnce() {
    return true;
  }

  @Override
  protected Verdict run() {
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
    return Verdict.of(
        switch (new TraceOpener(this, models, model).open(file)) {
          case OpenTrace.Foreign(var view) -> explainForeign(view);
          case OpenTrace.WithoutModel(var trace) ->
              withFileInErrors(() -> explainWithoutModel(trace));
          case OpenTrace.Bound bound -> withFileInErrors(() -> explain(bound));
        });
  }

  /// Runs `explanation`, and makes sure that an error in the trace's format names the file.
  private boolean withFileInErrors(BooleanSupplier explanation) {
    try {
      return explanation.getAsBoolean();
    } catch (TraceFormatException e) {
      var message = String.valueOf(e.getMessage());
      throw message.contains(file.toString()) ? e : new UserError(file + ": " + message, e);
    }
  }

  private boolean explainForeign(TraceView view) {
    var needs = " needs the trace's model, which the file does not name; add --model MODEL";
    refuseIf(OptionFilters.declaredIn(FormatOptions.class).negate(), "%s" + needs);
    if (!FOREIGN_FORMATS.contains(formats.format())) {
      throw new UserError("--format " + formats.format() + needs);
    }
    formats.print(view, out());
    return true;
  }

  private boolean explainWithoutModel(Trace trace) {
    formats.print(viewWithoutModel(trace), out());
    return true;
  }

  /// Shows a trace, and returns false if a correction of the model cuts it short.
  private boolean explain(OpenTrace.Bound opened) {
    var trace = opened.trace();
    var binding = opened.binding();
    binding.requireViewable(trace);
    if (formats.isPage() && !reduce) {
      binding.requireFitsPage(trace);
    }
    var outcome = opened.replay(this::note);
    if (outcome instanceof TraceReplay.Divergence divergence) {
      if (divergence.correction() != null) {
        explainCutShort(opened, divergence);
        return false;
      }
      explainRejected(opened, divergence);
    } else if (reduce || fewestFaults || waiting.wanted() || !without.isEmpty()) {
      analyse(binding, outcome.behaviour().withoutStuttering());
    } else {
      formats.print(binding.explainReplay(trace, outcome), out());
    }
    return true;
  }

  /// Shows a trace with a step that the model does not allow, from the states that it records.
  /// Throws a [UserError] if that is not possible.
  private void explainRejected(OpenTrace.Bound opened, TraceReplay.Divergence divergence) {
    var trace = opened.trace();
    var binding = opened.binding();
    var problem =
        "%s:%s: step %s is not allowed in %s: %s (see tern replay for details)"
            .formatted(
                trace.file(),
                divergence.line(),
                divergence.step(),
                binding.name(),
                divergence.what());
    var view = needsModel() ? Optional.<TraceView>empty() : binding.viewRejected(trace, problem);
    formats.print(view.orElseThrow(() -> new UserError(problem)), out());
  }

  /// Shows an older trace, of which the model allows only the beginning. That has no violation to
  /// reduce or to search for, so of the analyses only `--waiting` applies.
  private void explainCutShort(OpenTrace.Bound opened, TraceReplay.Divergence divergence) {
    var binding = opened.binding();
    if (waiting.wanted() || !formats.printsDiagram()) {
      opened.correctionNote(divergence).ifPresent(this::note);
    }
    ignore("--reduce", CUT_SHORT);
    ignore("--fewest-faults", CUT_SHORT);
    if (waiting.wanted()) {
      waiting.print(binding, divergence.behaviour().withoutStuttering(), formats, json, out());
    } else {
      formats.print(binding.explainReplay(opened.trace(), divergence), out());
    }
  }

  private CephTrace viewWithoutModel(Trace trace) {
    TraceFile.requireRanks(trace);
    if (formats.isPage() && !reduce) {
      PageLength.require(trace);
    }
    if (needsModel() || !trace.hasStates()) {
      throw TraceOpener.missingModel(file);
    }
    var behaviour = ValuePath.of(trace);
    var ending = TraceConclusions.of(behaviour, TraceEnding.unknown(behaviour));
    var legend = Legend.of(trace.head(), /* purpose= */ "", behaviour);
    return new CephTrace(
        new ExplainedTrace(trace.head(), /* config= */ null, behaviour, legend, ending));
  }

  /// Whether an option asks for more than the states that a trace records.
  private boolean needsModel() {
    return !formats.format().isForAnyModel() || reduce || fewestFaults || waiting.wanted();
  }

  /// Prints the result of the options that need an analysis, such as `--reduce`.
  private void analyse(Binding<?, ?, ?> binding, ValuePath replayed) {
    var notes = new ArrayList<String>();
    var behaviour =
        reduce ? binding.analysis().orElseThrow().reduce(replayed, notes::add) : replayed;
    if (waiting.wanted()) {
      if (behaviour.repeated().orElse(0) > 0) {
        note("--waiting describes a single state, and ignores the cycle at the end of this trace");
      }
      waiting.print(binding, behaviour, formats, json, out());
      return;
    }
    var analysis = binding.analysis().orElseThrow();
    var ending = analysis.conclusion(behaviour, FairSource.names(without));
    if (fewestFaults) {
      notes.add(analysis.describeFewestFaults(behaviour, ending));
    }
    formats.print(analysis.explain(behaviour, ending.with(notes)), out());
  }
}
