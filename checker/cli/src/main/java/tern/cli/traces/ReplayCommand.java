package tern.cli.traces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Capabilities;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.FormatOptions;
import tern.cli.command.ModelOptions;
import tern.cli.command.ProtocolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.html.Browser;
import tern.cli.html.PageHint;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.harness.Verdict;
import tern.tla.trace.TraceReplay;

/// The command `tern replay`, which checks that the kernel (Tern's Java version of the protocol)
/// allows every step of a trace.
@Command(
    name = "replay",
    description = {
      "Tests that every step of a complete trace is possible.",
      "Shows the first difference between the trace and the protocol. For a model of Ceph or a Java class, also names each violated safety property; tern explain draws the trace. Reads traces in "
          + "Tern's NDJSON format, in Apalache's ITF format, and in TLC's text or JSON output.",
      "Exit code: 0 the protocol allows every step, even if a property is violated; 1 a step differs; 2 bad input, or not decided, for example because TLC cannot evaluate an invariant of the model's file.",
    },
    footer = {
      "  tern replay cancel.ndjson",
      "  tern replay --model cancel --protocol sound tlc.out",
      "  tern replay --model Lock.tla tlc.out",
      "  tern replay cancel.ndjson --as-test src/test/java/org/example/CancelTest.java",
    })
public final class ReplayCommand extends ProtocolCommand {
  @Parameters(arity = "1..*", paramLabel = "FILE", description = "The trace files.")
  private List<Path> files = List.of();

  @Topic(Heading.MODEL)
  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "Read the files as traces of MODEL, which may be a Java class or a TLA+ spec FILE.tla (default: the model that each trace names).")
  private @Nullable String model;

  @Topic(Heading.OUTPUT)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--as-test",
      paramLabel = "FILE.java",
      description =
          "Also write a JUnit test to FILE.java, which replays the traces on the kernel and "
              + "expects the same outcomes. The test needs Tern's classes, but no model file "
              + "(default: no test).")
  private @Nullable Path test;

  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  /// The writer for `--as-test`, which the binding of the first trace supplies; null until then.
  private Capabilities.@Nullable TestWriter testWriter;

  private final List<Warning> doubts = new ArrayList<>();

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
    if (files.size() > 1) {
      formats.checkTable("name one file");
    } else if (json) {
      formats.checkJson();
    }
    int agreeing = 0;
    for (var file : files) {
      agreeing += replay(file) ? 1 : 0;
    }
    if (testWriter != null && agreeing == files.size()) {
      testWriter.write();
    }
    if (files.size() > 1 && !json) {
      out().println(agreeing + " of " + files.size() + " traces are allowed");
    }
    return conclude(models.judgement(/* isViolated= */ agreeing < files.size()).with(doubts));
  }

  /// Replays one file, prints the result, and returns whether every step is allowed.
  private boolean replay(Path file) {
    var opened = new TraceOpener(this, models, model).openBound(file);
    var trace = opened.trace();
    var binding = opened.binding();
    if (test != null && testWriter == null) {
      testWriter = binding.testWriter().orElseThrow().apply(test);
    }
    if (formats.isPage()) {
      binding.requireFitsPage(trace);
    }
    var outcome = opened.replay(this::note);
    var report = new ReplayReport(trace, binding, outcome);
    report.firstStepDoubt().ifPresent(doubts::add);
    if (json) {
      print(report.json().toString());
    } else if (formats.printsDiagram()) {
      report.lines().forEach(line -> print(Plain.of(line)));
      report.warnings().forEach(line -> print(Plain.of(line)));
      if (files.size() == 1
          && Browser.isTerminal()
          && binding.explainReplay(trace, outcome).violates()) {
        PageHint.printRerun(spec);
      }
    } else {
      formats.print(binding.explainReplay(trace, outcome), out());
      opened.correctionNote(outcome).ifPresent(this::note);
    }
    if (testWriter != null && outcome instanceof TraceReplay.Agreement(var behaviour)) {
      testWriter.add(file, binding, behaviour);
    }
    return outcome instanceof TraceReplay.Agreement;
  }
}
