package tern.checker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.binding.Binding;
import tern.checker.binding.Capabilities;
import tern.checker.cli.AppliesTo.ProtocolKind;
import tern.checker.cli.Topic.Heading;
import tern.checker.cli.html.Browser;
import tern.checker.cli.html.PageHint;
import tern.checker.engine.Text;
import tern.checker.value.Value;
import tern.harness.Plain;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The command `tern replay`, which checks that the kernel (Tern's Java version of the protocol)
/// allows every step of a trace.
@Command(
    name = "replay",
    description = {
      "Tests that every step of a complete trace is possible.",
      "Shows the first difference between the trace and the protocol. To see the violation in which a trace ends, use tern explain. Reads traces in "
          + "Tern's NDJSON format, in Apalache's ITF format, and in TLC's text or JSON output.",
      "Exit code: 0 the protocol allows every step; 1 a step differs; 2 bad input.",
    },
    footer = {
      "  tern replay cancel.ndjson",
      "  tern replay --model cancel --protocol sound tlc.out",
      "  tern replay --model Lock.tla tlc.out",
      "  tern replay cancel.ndjson --as-test src/test/java/org/example/CancelTest.java",
    })
final class ReplayCommand extends ProtocolCommand {
  private static final int MAX_DIFFERENCES = 20;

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

  private Capabilities.@Nullable TestWriter testWriter;

  @Override
  boolean run() {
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
    return agreeing == files.size();
  }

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
    var warnings = warnings(trace, binding, outcome);
    if (json) {
      var result = json(trace, binding, outcome);
      warnings.forEach(it -> result.withArray("warnings").add(it));
      print(result.toString());
    } else if (formats.printsDiagram()) {
      lines(trace, binding, outcome).forEach(line -> print(Plain.of(line)));
      warnings.forEach(line -> print(Plain.of(line)));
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

  private static List<String> warnings(
      Trace trace, Binding<?, ?, ?> binding, TraceReplay.Outcome outcome) {
    var warnings = new ArrayList<String>();
    if (outcome instanceof TraceReplay.Agreement(var behaviour) && behaviour.moves().isEmpty()) {
      warnings.add("Warning: the trace has no step, so only its initial state was checked");
    }
    var first = trace.steps().getFirst().call();
    if (trace.format() == Trace.Format.NDJSON
        && trace.hasStates()
        && first != null
        && !first.action().equals(NamedCall.INIT)) {
      warnings.add(
          "Warning: the first step was read as the initial state, so %s was not checked"
              .formatted(first));
    }
    var violated = trace.head().violates();
    if (violated != null && !binding.requiresNamedViolation()) {
      warnings.add(unchecked(violated, "a class"));
    } else if (violated != null
        && outcome instanceof TraceReplay.Agreement
        && !binding.isDescribedBy(trace.head())) {
      warnings.add(unchecked(violated, "another model or protocol"));
    }
    return warnings;
  }

  static String unchecked(String violated, String subject) {
    return "Warning: the header names a violation of %s, which is not checked for %s"
        .formatted(violated, subject);
  }

  private static List<String> lines(
      Trace trace, Binding<?, ?, ?> binding, TraceReplay.Outcome outcome) {
    if (outcome instanceof TraceReplay.Divergence divergence) {
      return divergenceLines(trace, binding, divergence);
    }
    return List.of(
        "%s: %s, %s, all allowed by the %s%s"
            .formatted(
                trace.file(),
                binding.title(),
                Text.count(outcome.behaviour().moves().size(), "step"),
                binding.implementation(),
                repeated(outcome.behaviour())));
  }

  private static List<String> divergenceLines(
      Trace trace, Binding<?, ?, ?> binding, TraceReplay.Divergence found) {
    var differences = found.differences();
    var lines = new ArrayList<String>();
    lines.add(
        "%s:%s: %s, step %s: %s"
            .formatted(trace.file(), found.line(), binding.title(), found.step(), found.what()));
    if (found.correction() != null) {
      lines.add(
          "  tern explain shows the %s that the model still allows, and any others as unchecked"
              .formatted(Text.count(found.behaviour().moves().size(), "step")));
    }
    for (var it : differences.subList(0, Math.min(MAX_DIFFERENCES, differences.size()))) {
      var place = it.path().isEmpty() ? "the state" : it.path();
      lines.add(
          "  %s: expected %s, got %s"
              .formatted(place, text(it.left(), "nothing"), text(it.right(), "nothing")));
    }
    if (differences.size() > MAX_DIFFERENCES) {
      lines.add("  ... and " + (differences.size() - MAX_DIFFERENCES) + " more");
    }
    return lines;
  }

  /// Returns the clause that describes the loop at the end of a behaviour; empty without a loop.
  static String repeated(ValuePath behaviour) {
    if (behaviour.repeated().isEmpty()) {
      return "";
    }
    int steps = behaviour.repeated().getAsInt();
    int last = behaviour.moves().size();
    return switch (steps) {
      case 0 -> "; no further step follows";
      case 1 -> "; step %s repeats forever".formatted(last);
      default -> "; steps %s to %s repeat forever".formatted(behaviour.stem() + 1, last);
    };
  }

  private static String text(@Nullable Value value, String missing) {
    return value == null ? missing : value.toString();
  }

  private static ObjectNode json(
      Trace trace, Binding<?, ?, ?> binding, TraceReplay.Outcome outcome) {
    var json = binding.identify(JsonNodeFactory.instance.objectNode().put("file", trace.file()));
    json.put("agrees", outcome instanceof TraceReplay.Agreement)
        .put("steps", outcome.behaviour().moves().size());
    outcome.behaviour().repeated().ifPresent(steps -> json.put("repeated", steps));
    if (outcome instanceof TraceReplay.Divergence found) {
      if (found.correction() != null) {
        json.put("correction", found.correction());
      }
      json.put("line", found.line()).put("step", found.step()).put("what", found.what());
      var array = json.putArray("differences");
      // Scripts rely on these exact values: "nothing" for Ceph's models, "null" for classes.
      var missing = binding.protocol().isEmpty() ? "null" : "nothing";
      for (var it : found.differences()) {
        array
            .addObject()
            .put("path", it.path())
            .put("expected", text(it.left(), missing))
            .put("got", text(it.right(), missing));
      }
    }
    return json;
  }
}
