package tern.checker.ceph.fuzz;

import java.util.List;
import java.util.function.IntFunction;
import tern.checker.binding.report.Units;
import tern.checker.engine.Text;
import tools.jackson.databind.json.JsonMapper;

/// Formats the [FindingBenchmark]s of several findings as text and as JSON.
public record FindingBenchmarkReport(List<FindingBenchmark> trials) {
  /// The number of steps by which the fuzzer's reduced trace of a known bug may exceed the bug's
  /// stored trace, and still count as "nearly as short".
  private static final int NEAR = 3;

  private static final String ROW = "%-26s %10s %10s %10s %5s %7s %6s";

  public static String head() {
    return ROW.formatted(
        "events until found", "fewest", "median", "most", "walk", "reduced", "stored");
  }

  /// Returns the table row of a trial. The lengths of the walk and of the reduced trace come from
  /// the run that needed the median number of events.
  public static String row(FindingBenchmark trial) {
    IntFunction<String> events =
        run -> run < trial.runs().size() ? Units.number(trial.runs().get(run).events()) : "-";
    var median = trial.median();
    return ROW.formatted(
        trial.finding(),
        events.apply(0),
        events.apply(1),
        events.apply(2),
        median.<Object>map(FindingBenchmark.Run::walked).orElse("-"),
        median.<Object>map(FindingBenchmark.Run::reduced).orElse("-"),
        trial.pinned());
  }

  /// Returns the number of known bugs that the fuzzer rediscovered with most of the random seeds.
  public long found() {
    return trials.stream().filter(it -> it.median().isPresent()).count();
  }

  /// Returns the number of known bugs for which the fuzzer's reduced trace is nearly as short as
  /// the stored trace. Each bug is judged by its median run.
  public long near() {
    return trials.stream()
        .filter(it -> it.median().filter(run -> run.reduced() <= it.pinned() + NEAR).isPresent())
        .count();
  }

  public String summary() {
    long slowest =
        trials.stream()
            .flatMap(it -> it.median().stream())
            .mapToLong(FindingBenchmark.Run::millis)
            .max()
            .orElse(0);
    return Text.format(
        "%d of %d found in the median run of the random seeds %s.\n%d reduced to within %d steps of the stored trace; the slowest reduction took %,d ms.",
        found(), trials.size(), FindingBenchmark.SEEDS, near(), NEAR, slowest);
  }

  public static String json(FindingBenchmark trial) {
    return JsonMapper.shared().writeValueAsString(trial);
  }
}
