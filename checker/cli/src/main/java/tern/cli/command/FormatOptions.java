package tern.cli.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tern.binding.TraceView;
import tern.ceph.trace.format.TraceFormat;
import tern.cli.command.Topic.Heading;
import tern.cli.html.Browser;
import tern.cli.html.PageFile;
import tern.cli.html.PageHint;
import tern.engine.report.Paper;
import tern.support.OutputFile;
import tern.support.UserError;

/// The options `--format`, `--output` and `--width` of the commands that print a trace.
public final class FormatOptions {
  private static final int NO_TERMINAL = 0;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "Print the trace in FORMAT. 'terminal' is a sequence diagram as text; 'mermaid' is "
              + "a diagram for Markdown; 'ndjson' lists the steps, as input for tern replay; 'itf' "
              + "lists the states in Apalache's trace format; 'shiviz' is a log with vector clocks;"
              + " 'tla' is a TLA+ module for TLC; 'html' is an interactive page, which opens in a "
              + "browser if standard output is a terminal (default: by the extension of --output, which may be .ndjson, .json, .html, .mmd or .tla; otherwise terminal).")
  private @Nullable TraceFormat given;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--output",
      paramLabel = "FILE",
      description =
          "Write the trace to FILE. Required for --format tla, which also writes a .cfg file "
              + "beside FILE (default: standard output).")
  private @Nullable Path output;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--width",
      paramLabel = "COLUMNS",
      description =
          "Limit the diagram to COLUMNS columns, at least 80 (default: the width of the terminal).")
  private @Nullable Integer width;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  private boolean hasPrintedTrace;
  private boolean widthNoted;

  public TraceFormat format() {
    return given != null
        ? given
        : output == null ? TraceFormat.TERMINAL : TraceFormat.ofFile(output.toString());
  }

  /// Whether the trace goes to standard output as a text diagram, so that other text may accompany
  /// it.
  public boolean printsDiagram() {
    return format() == TraceFormat.TERMINAL && output == null;
  }

  public boolean writesFile() {
    return output != null;
  }

  public boolean isPage() {
    return format() == TraceFormat.HTML;
  }

  /// Rejects invalid option values with a [UserError], before any slow work begins.
  public void check() {
    if (width != null && width < Paper.LEAST) {
      throw new UserError("--width must be at least " + Paper.LEAST + ", but is " + width);
    }
    if (format() != TraceFormat.TERMINAL) {
      ignoreWidth("--format " + format() + " is not drawn to a width");
    }
    if (format() == TraceFormat.TLA) {
      module().check();
    } else if (output != null) {
      OutputFile.check(output);
    }
  }

  /// Runs [#check()] and, if `json` is true, also [#checkJson()].
  public void check(boolean json) {
    check();
    if (json) {
      checkJson();
    }
  }

  /// Rejects `--format` and `--output` when the command prints a table instead of a single trace.
  ///
  /// @param advice the end of the error message, which explains how to select a single trace
  public void checkTable(String advice) {
    if (!printsDiagram()) {
      throw new UserError("--format and --output apply only to a single trace; " + advice);
    }
    ignoreWidth("no diagram is printed; " + advice);
  }

  /// Rejects these options in a command that has a single trace only for a class.
  public void checkClassOnly(Subcommand owner) {
    owner.refuseIf(
        OptionFilters.declaredIn(FormatOptions.class),
        "%s applies only to a class here; for a trace of a model, use tern explore or tern find");
  }

  private void ignoreWidth(String reason) {
    if (!widthNoted && command != null && command.userObject() instanceof Subcommand owner) {
      widthNoted = true;
      owner.ignore("--width", reason);
    }
  }

  /// Rejects `--format`, `--output` and `--width` when the command prints JSON.
  public void checkJson() {
    if (format() != TraceFormat.TERMINAL || output != null || width != null) {
      throw new UserError("--json cannot be combined with --format, --output or --width");
    }
  }

  /// Throws a `UserError` if `--format` asks for anything but text. Call this for a report that
  /// exists only as text; `option` is the option that requested the report.
  void checkText(String option) {
    if (given != null && given != TraceFormat.TERMINAL) {
      throw new UserError(
          option + " prints a text report, and cannot be combined with --format " + format());
    }
  }

  /// Renders a text at the chosen width, and prints it to `out` or writes it to the `--output`
  /// file.
  public void print(Function<Paper, String> text, PrintWriter out) {
    if (output == null) {
      out.print(text.apply(paper()));
      out.flush();
    } else {
      OutputFile.write(output, text.apply(filePaper()));
    }
  }

  /// Prints a trace in the chosen format.
  public void print(TraceView trace, PrintWriter out) {
    var detail = Subcommand.detail(Objects.requireNonNull(command));
    switch (format()) {
      case TERMINAL -> print(paper -> trace.diagram(paper, detail), out);
      case MERMAID -> print(_ -> trace.mermaid(), out);
      case NDJSON -> print(_ -> trace.storedIn(output).ndjson(), out);
      case ITF -> print(_ -> trace.storedIn(output).itf(), out);
      case HTML -> Browser.deliver(PageFile.of(trace), output, out);
      case SHIVIZ -> print(_ -> trace.shiviz().orElseThrow(), out);
      case TLA -> module().write(trace);
    }
    if (printsDiagram() && trace.violates() && command != null && !hasPrintedTrace) {
      PageHint.printRerun(command);
    }
    hasPrintedTrace = true; // the page shows only the first trace of a command
  }

  /// Returns the TLA+ module file that `--output` names; throws a [UserError] if that option is
  /// missing.
  private ModuleFile module() {
    if (output == null) {
      throw new UserError("--format tla writes two files; add --output FILE.tla");
    }
    return ModuleFile.of(output);
  }

  /// Returns the width and colour support of standard output. If that is a terminal, the launcher
  /// `checker/tern` passes its width in the system property `tern.paper`.
  public Paper paper() {
    int terminalWidth = Integer.getInteger("tern.paper", NO_TERMINAL);
    int columns = terminalWidth == NO_TERMINAL ? Paper.PLAIN.width() : terminalWidth;
    boolean colour = terminalWidth > 0 && System.getenv("NO_COLOR") == null;
    return new Paper(width == null ? columns : width, colour);
  }

  private Paper filePaper() {
    return new Paper(width == null ? Paper.PLAIN.width() : width, /* colour= */ false);
  }
}
