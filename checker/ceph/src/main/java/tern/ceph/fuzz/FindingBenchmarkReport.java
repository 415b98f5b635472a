package tern.ceph.fuzz;

import java.util.List;
import java.util.function.IntFunction;
import tern.binding.report.Units;
import tern.engine.text.Text;
import tools.jackson.databind.json.JsonMapper;

/// Formats the [FindingBenchmark]s of several findings as text and as JSON.
public record FindingBenchmarkReport(List<FindingBenchmark> benchmarks) {
  /// The number of steps by which the fuzzer's reduced trace of a known bug may exceed the bug's
  /// stored trace, and still count as "nearly as short".
  private static final int NEAR = 3;

  private static final String ROW = "%-26s %10s %10s %10s %5s %7s %6s";

  public static String head() {
    return ROW.formatted(
        "events until found", "fewest", "median", "most", "walk", "reduced", "stored");
  }

  /// Returns the table row of a benchmark. The lengths of the walk and of the reduced trace come
  /// from the run that needed the median number of events.
  public static String row(FindingBenchmark benchmark) {
    IntFunction<String> events =
        run ->
            run < benchmark.runs().size() ? Units.number(benchmark.runs().get(run).events()) : "-";
    var median = benchmark.median();
    return ROW.formatted(
        benchmark.finding(),
        events.apply(0),
        events.apply(1),
        events.apply(2),
        median.<Object>map(FindingBenchmark.Run::walked).orElse("-"),
        median.<Object>map(FindingBenchmark.Run::reduced).orElse("-"),
        benchmark.pinned());
  }

  /// Returns the number of known bugs that the fuzzer rediscovered with most of the random seeds.
  public long found() {
    return benchmarks.stream().filter(it -> it.median().isPresent()).count();
  }

  /// Returns the number of known bugs for which the fuzzer's reduced trace is nearly as short as
  /// the stored trace. Each bug is judged by its median run.
  public long near() {
    return benchmarks.stream()
        .filter(it -> it.median().filter(run -> run.reduced() <= it.pinned() + NEAR).isPresent())
        .count();
  }

  public String summary() {
    long slowest =
        benchmarks.stream()
            .flatMap(it -> it.median().stream())
            .mapToLong(FindingBenchmark.Run::millis)
            .max()
            .orElse(0);
    return Text.format(
        "%d of %d found in the median run of the random seeds %s.\n%d reduced to within %d steps of the stored trace; the slowest reduction took %,d ms.",
        found(), benchmarks.size(), FindingBenchmark.SEEDS, near(), NEAR, slowest);
  }

  public static String json(FindingBenchmark benchmark) {
    return JsonMapper.shared().writeValueAsString(benchmark);
  }
}
