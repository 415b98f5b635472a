package tern.cli.command;

import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.binding.Binding;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;
import tern.support.UserError;
import tern.tla.trace.ValuePath;

/// The options `--waiting` and `--at` of the commands that print a trace. With `--waiting`, a
/// command prints a report on one state of the trace instead of a sequence diagram. The report says
/// what each migration, each recovery and each stopping server is waiting for.
public final class WaitingOptions {
  @Topic(Heading.OUTPUT)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--waiting",
      description =
          "Instead of the diagram, list what each migration, recovery and stopping rank is "
              + "waiting for. For each wait, show the next step towards ending it, or the reason "
              + "why it cannot end (default: off).")
  private boolean waiting;

  @Topic(Heading.OUTPUT)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--at",
      paramLabel = "STEP",
      description =
          "With --waiting: report on the state after the first STEP steps of the trace; 0 is "
              + "the initial state (default: the last state).")
  private @Nullable Integer at;

  /// Whether `--waiting` was given.
  public boolean wanted() {
    return waiting;
  }

  /// Rejects invalid combinations of options with a [UserError], before any slow work begins.
  public void check(FormatOptions formats, boolean json) {
    if (at != null && !waiting) {
      throw new UserError(
          "--at selects the step that --waiting reports on; add --waiting or remove --at");
    }
    if (waiting) {
      formats.checkText("--waiting");
    }
    if (waiting && json) {
      formats.checkJson();
    }
  }

  /// Prints, as text or JSON, what the unfinished work in one state of a trace is waiting for.
  ///
  /// @throws UserError if `--at` is not a step of the trace
  public void print(
      Binding<?, ?, ?> binding,
      ValuePath behaviour,
      FormatOptions formats,
      boolean json,
      PrintWriter out) {
    int steps = behaviour.moves().size();
    int step = at == null ? steps : at;
    if (step < 0 || step > steps) {
      throw new UserError(
          "--at %s is not a step of this trace; choose a step from 0 to %s".formatted(step, steps));
    }
    var reports = binding.waitingReports().orElseThrow();
    if (json) {
      out.println(reports.json(behaviour, step));
      out.flush();
    } else {
      formats.print(paper -> reports.text(behaviour, step, paper), out);
    }
  }
}
