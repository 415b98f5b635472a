package tern.checker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tern.checker.bind.Binding;
import tern.checker.check.Units;
import tern.checker.engine.fuzz.Plan;
import tern.harness.OneLine;
import tern.harness.Paper;
import tern.harness.Plain;
import tern.tla.OutputFile;
import tern.tla.Progress;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The report of one run of the fuzzer, as text or JSON. Timings go to standard error, so that
/// repeating a run gives the same standard output.
final class FuzzReport {
  /// The report as JSON. Callers add the fields that are specific to their kind of run.
  final ObjectNode json = JsonNodeFactory.instance.objectNode();

  private final FuzzOptions options;
  private final FuzzCommand command;
  private final LongSupplier events;
  private final Progress progress = new Progress();
  private final long begin = System.nanoTime();
  private final List<String> lines = new ArrayList<>();
  private final List<ObjectNode> violations = new ArrayList<>();

  /// Prints the heading and starts the clock.
  ///
  /// @param events returns the number of steps taken so far
  FuzzReport(Binding<?, ?, ?> binding, Plan plan, FuzzCommand command, LongSupplier events) {
    this.options = command.options;
    this.command = command;
    this.events = events;
    var model = String.valueOf(binding.head().model());
    var title = model + binding.title().substring(binding.name().length());
    (command.json ? command.err() : command.out())
        .println(Plain.of("Fuzzing %s, --random-seed %d".formatted(title, plan.seed())));
    binding.head().set().forEach(binding.identify(json).put("model", model).putObject("set")::put);
    json.put("randomSeed", plan.seed()).put("threads", plan.threads());
  }

  /// Shows the number of steps per second and `status` in the terminal's progress line.
  void show(Supplier<String> status) {
    progress.show(() -> rate() + ", " + status.get());
  }

  /// Removes the progress line, and prints the elapsed time and the number of steps per second.
  void stopClock() {
    progress.close();
    if (events.getAsLong() > 0) {
      command.err().println(rate());
    }
  }

  private String rate() {
    double seconds = (System.nanoTime() - begin) / 1e9;
    return "%s, %,.0f events/s".formatted(Units.time(seconds), events.getAsLong() / seconds);
  }

  /// Prints or saves the sequence diagram of a violation. With `--output`, writes the diagram and
  /// the trace to files in that directory, and returns the path of the trace file. Otherwise prints
  /// the diagram, unless the report is JSON, and returns empty.
  Optional<Path> publish(
      String name, Function<Paper, String> diagram, String suffix, Supplier<String> trace) {
    progress.clear();
    var directory = options.output();
    if (directory.isPresent()) {
      OutputFile.write(directory.get().resolve(name + ".txt"), diagram.apply(Paper.PLAIN));
      OutputFile.write(directory.get().resolve(name + suffix), trace.get());
    } else if (!command.json) {
      new FormatOptions().print(paper -> "\n" + diagram.apply(paper), command.out());
    }
    return directory.map(it -> it.resolve(name + suffix));
  }

  /// Adds a violation to the final summary. Returns the violation's JSON object, to which the
  /// caller may add fields.
  ///
  /// @param repair the name of the protocol repair that prevents the violation; empty if none is
  ///   known
  /// @param details extra text for the violation's line in the summary, printed after the trace's
  ///   length
  ObjectNode add(
      String name,
      String repair,
      int steps,
      String details,
      Optional<Path> file,
      Supplier<List<ObjectNode>> trace) {
    var object = json.objectNode().put("property", name);
    object.put("repair", repair.isEmpty() ? null : repair).put("steps", steps);
    lines.add("✗ %s: %s %s".formatted(OneLine.of(name), Units.count(steps, "step"), details));
    if (!repair.isEmpty()) {
      lines.add("  removed by: " + repair);
    }
    file.ifPresent(it -> lines.add("  " + it));
    file.ifPresent(it -> object.put("file", it.toString()));
    if (command.json) {
      object.putArray("trace").addAll(trace.get());
    }
    violations.add(object);
    return object;
  }

  /// Prints the summary of the run, and returns whether a violation was found.
  ///
  /// @param more extra text for the line of totals, printed after the number of random walks
  /// @param notes the lines to print at the end
  boolean finish(long walks, String more, List<String> notes) {
    json.put("events", events.getAsLong())
        .put("walks", walks)
        .putArray("violations")
        .addAll(violations);
    lines.addFirst(violations.isEmpty() ? "Nothing found." : "");
    var found = violations.isEmpty() ? "" : ": " + Units.count(violations.size(), "violation");
    lines.add("%,d events in %,d walks%s%s".formatted(events.getAsLong(), walks, more, found));
    lines.addAll(notes);
    command.print(command.json ? List.of(json.toString()) : lines);
    return !violations.isEmpty();
  }
}
