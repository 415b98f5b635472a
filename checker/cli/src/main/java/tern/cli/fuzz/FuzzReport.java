package tern.cli.fuzz;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.binding.Binding;
import tern.binding.Detail;
import tern.binding.report.ResultJson;
import tern.binding.report.Units;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.Summary;
import tern.cli.command.FormatOptions;
import tern.cli.command.UntilHint;
import tern.cli.fuzz.ViolationFiles.TraceText;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.fuzz.WalkSummary;
import tern.engine.report.Paper;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.verdict.Judgement;
import tern.support.StatusLine;
import tern.support.UserError;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The report of one run of the fuzzer, as text or JSON. Timings go to standard error, so that
/// repeating a run gives the same standard output.
final class FuzzReport {
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final String model;
  private final Output output;
  private final LongSupplier events;
  private final StatusLine progress = new StatusLine();
  private final long begin = System.nanoTime();
  private final List<String> lines = new ArrayList<>();
  private final List<ObjectNode> violations = new ArrayList<>();
  private final Set<String> seen = new TreeSet<>();
  private @Nullable Established established;

  /// The destinations of a report.
  ///
  /// @param json whether the report is JSON rather than text
  /// @param detail the detail of a printed diagram; a saved one has all details
  /// @param files the directory for violations; empty if they are printed
  record Output(
      PrintWriter out,
      PrintWriter err,
      boolean json,
      Detail detail,
      Optional<ViolationFiles> files,
      UntilHint hint) {}

  /// Prints the heading and starts the clock.
  ///
  /// @param events returns the number of steps taken so far
  FuzzReport(
      Binding<?, ?, ?> binding, CampaignSettings settings, Output output, LongSupplier events) {
    this(String.valueOf(binding.head().model()), binding, settings, output, events);
  }

  /// Begins a report that gives the model another name.
  FuzzReport(
      String model,
      Binding<?, ?, ?> binding,
      CampaignSettings settings,
      Output output,
      LongSupplier events) {
    this.model = model;
    this.output = output;
    this.events = events;
    var title = binding.protocol().isEmpty() ? model : model + " (" + binding.protocol() + ")";
    (output.json ? output.err : output.out)
        .println(Plain.of("Fuzzing %s, --random-seed %s".formatted(title, settings.seed())));
    binding.identify(json).put("model", model);
    binding.head().set().forEach(json.putObject("set")::put);
    json.put("randomSeed", settings.seed()).put("threads", settings.threads());
  }

  /// Shows the number of steps per second and `status` in the terminal's progress line.
  void show(Supplier<String> status) {
    output.hint.printIfDue();
    progress.show(() -> rate() + ", " + status.get());
  }

  /// Removes the progress line, and prints the elapsed time and the number of steps per second.
  void stopClock() {
    progress.close();
    if (events.getAsLong() > 0) {
      output.err.println(rate());
    }
  }

  private String rate() {
    double seconds = (System.nanoTime() - begin) / 1e9;
    return Text.format("%s, %,.0f events/s", Units.time(seconds), events.getAsLong() / seconds);
  }

  /// Prints a line on standard error, apart from the progress line.
  void note(String line) {
    progress.clear();
    output.err.println(Plain.of(line));
    output.err.flush();
  }

  /// With `--output`, saves a violation's trace until [#publish] saves the shrunk trace. Shrinking
  /// can be slow, and the run may be killed meanwhile.
  ///
  /// @param words the words from which the file's name is made
  void keepUnshrunk(String property, String words, TraceText trace) {
    output.files.ifPresent(files -> files.keep(model + " " + property, words, trace));
  }

  /// Reports a violation at once. With `--output`, writes its diagram and its trace to that
  /// directory, and returns the trace's file. Otherwise prints the diagram, or the steps on
  /// standard error if the report is JSON.
  ///
  /// @param words the words from which the files' name is made
  Optional<Path> publish(
      String property,
      String words,
      BiFunction<Paper, Detail, String> diagram,
      TraceText trace,
      Supplier<List<ObjectNode>> steps) {
    progress.clear();
    output.hint.violationFound();
    var files = output.files.orElse(null);
    if (files == null) {
      if (output.json) {
        note("Found %s: %s".formatted(property, json.arrayNode().addAll(steps.get())));
      } else {
        new FormatOptions().print(paper -> "\n" + diagram.apply(paper, output.detail), output.out);
      }
      return Optional.empty();
    }
    var drawn = diagram.apply(Paper.PLAIN, Detail.FULL);
    Path file;
    try {
      file = files.write(model + " " + property, words, trace, drawn);
    } catch (UserError e) {
      output.err.print(drawn);
      throw e;
    }
    note("Found %s: %s".formatted(property, file));
    return Optional.of(file);
  }

  /// Returns an empty object for the JSON fields that are specific to a kind of run.
  static ObjectNode fields() {
    return JsonNodeFactory.instance.objectNode();
  }

  /// Adds a violation to the final summary.
  ///
  /// @param repair the name of the protocol repair that prevents the violation; empty if none is
  ///   known
  /// @param details extra text for the violation's line in the summary, printed after the trace's
  ///   length
  /// @param fields the violation's JSON fields that are specific to the kind of run
  void add(
      String name,
      String repair,
      int steps,
      String details,
      Optional<Path> file,
      Supplier<List<ObjectNode>> trace,
      ObjectNode fields) {
    var object = json.objectNode().put("property", name);
    object.put("repair", repair.isEmpty() ? null : repair).put("steps", steps);
    lines.add("✗ %s: %s %s".formatted(OneLine.of(name), Text.count(steps, "step"), details));
    if (!repair.isEmpty()) {
      lines.add("  removed by: " + repair);
    }
    file.ifPresent(it -> lines.add("  " + it));
    file.ifPresent(it -> object.put("file", it.toString()));
    if (output.json) {
      object.putArray("trace").addAll(trace.get());
    }
    violations.add(object.setAll(fields));
  }

  /// Records a violation of a walk, which the run may end without shrinking and reporting.
  void see(String violation) {
    seen.add(violation);
  }

  /// Makes the summary state the limits of a run on Ceph's protocol.
  ///
  /// @param sampled the run's verdict, without the violations that it has [seen][#see]
  void establish(Established sampled) {
    established = sampled.violating(seen);
  }

  /// Returns the judgement of a run on Ceph's kernel alone, which can have no other doubt.
  Judgement ownJudgement() {
    var walks = new WalkSummary(events.getAsLong() > 0, List.of(), Set.of(), /* isRemote= */ false);
    return (violations.isEmpty() ? Judgement.passed() : Judgement.violated())
        .with(walks.warning().stream().toList());
  }

  /// Prints the summary of the run.
  ///
  /// @param totalsSuffix the text that follows the number of random walks in the line of totals
  /// @param notes the lines to print at the end
  /// @param fields the JSON fields that are specific to the kind of run
  void finish(
      long walks, String totalsSuffix, List<String> notes, ObjectNode fields, Judgement judgement) {
    json.setAll(fields)
        .put("events", events.getAsLong())
        .put("walks", walks)
        .putArray("violations")
        .addAll(violations);
    lines.addFirst(violations.isEmpty() ? "Nothing found." : "");
    var found = violations.isEmpty() ? "" : ": " + Text.count(violations.size(), "violation");
    lines.add(
        Text.format(
            "%,d events in %s%s%s",
            events.getAsLong(), Text.count(walks, "walk"), totalsSuffix, found));
    if (established != null) {
      violations.forEach(it -> seen.remove(it.get("property").asString()));
      if (!seen.isEmpty()) {
        lines.add(Plain.of("Also met, but not shrunk: " + String.join(", ", seen)));
      }
      lines.addAll(Summary.of(List.of(established), Paper.LEAST));
      established.addTo(json);
    }
    lines.addAll(notes);
    lines.addAll(judgement.lines());
    ResultJson.addVerdict(json, judgement);
    (output.json ? List.of(json.toString()) : lines).forEach(output.out::println);
    output.out.flush();
  }
}
