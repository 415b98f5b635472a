package tern.tools.bench;

import java.util.ArrayList;
import java.util.List;
import tern.binding.report.TextTable;
import tern.binding.report.Units;
import tern.engine.text.Text;
import tools.jackson.databind.json.JsonMapper;

/// Formats benchmark results as text, and converts them to and from JSON.
public final class ResultsText {

  private ResultsText() {}

  /// Returns the results as lines of text, with tables.
  public static List<String> lines(Results results) {
    var lines = new ArrayList<String>();
    lines.add("On " + results.machine());
    lines.add("");
    lines.addAll(rates(results));
    lines.add("");
    lines.addAll(ratios(results));
    lines.add("");
    lines.addAll(ladder(results.ladder()));
    return lines;
  }

  private static List<String> rates(Results results) {
    var table = new TextTable(1);
    table.add("tool", "model", "states", "steps", "wall s", "processor s", "states/s", "peak MB");
    var both = results.both();
    add(table, "TLC, 2 workers, stopped", both.workload(), both.tlc());
    var large = results.large();
    add(table, "explorer, 1 thread", large.workload(), large.kernel().one());
    add(table, "explorer, 2 threads", large.workload(), large.kernel().two());
    large
        .together()
        .forEach(sample -> add(table, "one of two processes", large.workload(), sample));
    add(table, "explorer, 2 threads", results.huge().workload(), results.huge().sample());
    var comparison = results.comparison();
    add(table, "TLC, 1 worker", comparison.workload(), comparison.tlc());
    add(table, "conform", comparison.workload(), comparison.conform());
    add(table, "explorer, 1 thread", results.medium().workload(), results.medium().sample());
    add(table, "explorer, 2 threads", results.small().workload(), results.small().sample());
    return table.lines();
  }

  private static void add(TextTable table, String what, String model, Sample sample) {
    table.add(
        what,
        model,
        Units.number(sample.states()),
        Units.number(sample.transitions()),
        Text.format("%,.1f", sample.wall()),
        Text.format("%,.1f", sample.processor()),
        Text.format("%,.0f", sample.rate()),
        sample.peakBytes() == 0 ? "" : Units.number(sample.peakBytes() >> 20));
  }

  private static List<String> ratios(Results results) {
    var large = results.large();
    var huge = results.huge().sample();
    var both = results.both();
    var comparison = results.comparison();
    return List.of(
        Text.format(
            "With two threads each, the explorer takes steps %.0f times as fast as TLC in wall time, and %.0f times in processor time.",
            both.kernel().two().wallSpeedOver(both.tlc()),
            both.kernel().two().processorSpeedOver(both.tlc())),
        Text.format(
            "Two threads are %.2f times as fast as one; two single-threaded processes together are %.2f times as fast as one.",
            large.kernel().speedup(), large.rateTogether() / large.kernel().one().rate()),
        Text.format(
            "The visited set, its index and the paths take %.1f bytes per state at %,d states.",
            large.kernel().two().bytesPerState(), large.kernel().two().states()),
        Text.format(
            "Exploring %,d states peaks at %.1f GB of memory; the visited set, its index and the paths take %.1f bytes per state.",
            huge.states(), huge.peakBytes() / 1e9, huge.bytesPerState()),
        Text.format(
            "Comparing spec and kernel state by state runs at %.2f times the rate of TLC alone in wall time, and %.2f times in processor time.",
            comparison.conform().wallSpeedOver(comparison.tlc()),
            comparison.conform().processorSpeedOver(comparison.tlc())));
  }

  private static List<String> ladder(Results.Ladder ladder) {
    var table = new TextTable(1);
    table.add(ladder.rung(), "states", "seconds", "bytes/state", "peak MB");
    for (var rung : ladder.rungs()) {
      var sample = rung.sample();
      table.add(
          Integer.toString(rung.bound()),
          Units.number(sample.states()),
          Text.format("%,.1f", sample.seconds()),
          Text.format("%.1f", sample.bytesPerState()),
          Units.number(sample.peakBytes() >> 20));
    }
    var lines = new ArrayList<String>();
    lines.add("Growth with one bound, on the model " + ladder.workload());
    lines.addAll(table.lines());
    lines.add(
        Text.format(
            "Each increment multiplies the states by %.1f; %s=%d would have about %,.0f states.",
            ladder.growth().factor(), ladder.rung(), ladder.next(), ladder.forecast()));
    return lines;
  }

  /// Returns the results as one line of JSON.
  public static String json(Results results) {
    return JsonMapper.shared().writeValueAsString(results);
  }

  /// Parses results that [#json] wrote.
  public static Results read(String json) {
    return JsonMapper.shared().readValue(json, Results.class);
  }
}
