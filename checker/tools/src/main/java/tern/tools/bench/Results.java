package tern.tools.bench;

import java.util.List;

/// The results of `tern bench`.
///
/// @param huge the run with more than a hundred million states, which measures memory use
/// @param medium the run on one thread that ends soon after the JIT compiler has warmed up
/// @param small the run on a model so small that JVM start-up dominates
public record Results(
    Hardware machine,
    TlcAndExplorer both,
    Large large,
    SingleRun huge,
    Comparison comparison,
    SingleRun medium,
    SingleRun small,
    Ladder ladder) {

  /// The explorer's measurements on one workload, with one thread and with two.
  public record Rates(Sample one, Sample two) {
    double speedup() {
      return two.rate() / one.rate();
    }
  }

  /// The measurements of TLC, with two workers, and of the explorer on the same model. Both check
  /// all safety properties, but TLC is stopped early.
  public record TlcAndExplorer(String workload, Sample tlc, Rates kernel) {}

  /// The explorer's measurements on a model that is too large for TLC.
  ///
  /// @param together the measurements of two concurrent single-threaded processes
  public record Large(String workload, Rates kernel, List<Sample> together) {
    double rateTogether() {
      return together.stream().mapToDouble(Sample::rate).sum();
    }
  }

  /// Two measurements on the same model: one of `tern conform`, and one of TLC alone with one
  /// worker. `tern conform` compares the TLA+ spec with its Java implementation.
  public record Comparison(String workload, Sample conform, Sample tlc) {}

  /// The measurement of one exploration.
  public record SingleRun(String workload, Sample sample) {}

  /// A series of explorations that shows how the state space grows. Each explores the same model
  /// with a larger value of one bound, such as `MaxExports`.
  ///
  /// @param rung the name of the bound
  /// @param growth the curve fitted to the last three explorations
  public record Ladder(String workload, String rung, List<Rung> rungs, Growth growth) {
    int next() {
      return rungs.getLast().bound() + 1;
    }

    /// Returns the estimated number of states if the bound were one higher than in the last
    /// exploration of this series.
    double forecast() {
      return growth.states(next());
    }
  }

  /// The measurement for one value of the bound that a [Ladder] varies.
  public record Rung(int bound, Sample sample) {}
}
