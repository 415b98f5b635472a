package tern.checker.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.liveness.FairSource;
import tern.checker.liveness.TraceEnding;
import tern.tla.UserError;
import tern.tla.trace.BadTrace;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;
import tern.words.causality.Breach;
import tern.words.format.Account;
import tern.words.format.Legend;
import tern.words.format.TraceFile;
import tern.words.story.KernelMachine;
import tern.words.why.Ending;
import tern.words.why.Endings;
import tern.words.why.Reduction;

/// `tern explain`: a trace as a sequence diagram.
@Command(
    name = "explain",
    description = {
      "Prints a trace as a sequence diagram: each step, what it changed, what is wrong and why.",
      "Reads Tern's NDJSON, ITF, and the text of TLC.",
      "Exit code: 0 printed, 2 bad input.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern explain cancel.ndjson",
      "  tern explain tlc.out --model cancel --reduce --fewest-faults",
      "  tern explain cancel.ndjson --format mermaid",
      "  tern explain stuck.ndjson --waiting",
      "  tern explain stuck.ndjson --waiting --at 12 --json",
      "  tern explain cancel.ndjson --format tla --output Cancel.tla",
    })
final class ExplainCommand extends Subcommand {
  @Parameters(paramLabel = "FILE", description = "The trace.")
  private Path file = Path.of("");

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "The model of a trace that does not name it.")
  private @Nullable String model;

  @Option(
      names = "--reduce",
      description =
          "Drop the steps outside the causal past of the violation, then every step that is not needed; "
              + "what is left is replayed on the kernel.")
  private boolean reduce;

  @Option(
      names = "--fewest-faults",
      description =
          "Search the model for the fewest faults and external events that lead to the same violation.")
  private boolean fewestFaults;

  @Option(
      names = "--without",
      paramLabel = "SOURCES",
      description =
          "Of steps that are repeated for ever: no weak fairness for these sources of steps, as in tern"
              + " liveness. ${COMPLETION-CANDIDATES}.")
  private List<FairSource> without = List.of();

  @Option(
      names = "--json",
      description = "Print what everyone waits for as one JSON object; goes with --waiting.")
  private boolean json;

  @Mixin private WaitingOptions waiting = new WaitingOptions();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  boolean run() {
    formats.check();
    waiting.check(formats, json);
    if (json && !waiting.wanted()) {
      throw new UserError("--json goes with --waiting alone; --format itf has the states");
    }
    if (fewestFaults && waiting.wanted()) {
      throw new UserError("--fewest-faults belongs to the diagram: it goes without --waiting");
    }
    Trace trace = null;
    try {
      trace = TraceFile.read(file);
      tell(trace);
      return true;
    } catch (BadTrace e) {
      var message = String.valueOf(e.getMessage());
      throw new UserError(message.contains(file.toString()) ? message : place(trace) + message, e);
    }
  }

  private String place(@Nullable Trace trace) {
    var step = trace == null ? null : TraceFile.misshapen(trace).orElse(null);
    return (trace == null || step == null ? file.toString() : trace.place(step)) + ": ";
  }

  private void tell(Trace trace) {
    var out = out();
    var name = model != null ? model : trace.head().model();
    if (name == null) {
      formats.print(withoutModel(trace), out);
      return;
    }
    var chosen = models.chooseAsWritten(name, trace);
    switch (Replay.run(trace, new KernelMachine(chosen.model()))) {
      case Replay.Agreement(var behaviour) -> {
        chosen.requireViolation(trace, behaviour);
        tell(chosen, behaviour.withoutStuttering(), out);
      }
      case Replay.Divergence divergence -> formats.print(diverging(trace, chosen, divergence), out);
    }
  }

  private void tell(CephBinding chosen, Behaviour behaviour, PrintWriter out) {
    if (waiting.wanted()) {
      var told = reduce ? Reduction.of(chosen.model(), behaviour).behaviour() : behaviour;
      if (told.repeated().orElse(0) > 0) {
        note("--waiting tells of single states, not of the steps that are repeated for ever");
      }
      waiting.print(chosen, told, formats, json, out);
    } else {
      formats.print(account(chosen, behaviour), out);
    }
  }

  private void note(String text) {
    err().println("tern: " + text);
  }

  private Account withoutModel(Trace trace) {
    if (needsModel() || !trace.hasStates()) {
      throw new UserError(file + " does not say of which model it is: add --model MODEL");
    }
    var behaviour = Behaviour.of(trace);
    return new Account(
        trace.head(),
        null,
        behaviour,
        Legend.of(trace.head(), "", behaviour),
        Endings.of(behaviour, TraceEnding.unknown(behaviour)));
  }

  private boolean needsModel() {
    return !formats.format().isForAnyModel() || reduce || fewestFaults || waiting.wanted();
  }

  private Account account(CephBinding chosen, Behaviour behaviour) {
    var told = behaviour;
    var notes = new ArrayList<String>();
    if (reduce) {
      var reduced = Reduction.of(chosen.model(), behaviour);
      told = reduced.behaviour();
      notes.add(reduced.sentence());
    }
    var ending = new TraceEnding(chosen.model(), Set.copyOf(without), chosen.repairs()).of(told);
    if (fewestFaults) {
      notes.add(fewestFaults(chosen, told, ending));
    }
    return chosen.account(told, ending.with(notes));
  }

  static String fewestFaults(CephBinding chosen, Behaviour behaviour, Ending ending) {
    boolean wrongForEver =
        ending.bad() && Breach.at(chosen.model(), KernelMachine.path(behaviour)).isEmpty();
    return wrongForEver
        ? "The fewest faults are not known: they are looked for where the last state is wrong."
        : FaultSearch.of(chosen, behaviour);
  }

  /// A trace that is not the kernel's can still be told if it tells its states.
  private Account diverging(Trace trace, CephBinding chosen, Replay.Divergence divergence) {
    var problem =
        "%s:%d: step %d is not one of %s: %s (tern replay shows more)"
            .formatted(
                trace.file(),
                divergence.line(),
                divergence.step(),
                chosen.file().name(),
                divergence.what());
    if (needsModel() || !trace.hasStates()) {
      throw new UserError(problem);
    }
    return chosen.account(Behaviour.of(trace), new Ending(true, problem));
  }
}
