package tern.checker.tools.bench;

import java.util.List;

/// The results of `tern bench`.
///
/// @param huge the run with more than a hundred million states, which measures memory use
/// @param small the run on a model so small that JVM start-up dominates
public record Results(
    Hardware machine,
    TlcAndExplorer both,
    Large large,
    SingleRun huge,
    Comparison comparison,
    SingleRun small,
    Ladder ladder) {

  /// The explorer's measurements on one workload, with one thread and with two.
  public record Rates(Sample one, Sample two) {
    double speedup() {
      return two.rate() / one.rate();
    }
  }

  /// The measurements of TLC, with two workers, and of the explorer on the same model. Both check
  /// all safety properties.
  public record TlcAndExplorer(String workload, Sample tlc, Rates kernel) {
    /// Returns the explorer's speed divided by TLC's. Both run on two threads, and speed is
    /// measured in distinct states per second.
    double ratio() {
      return kernel.two().rate() / tlc.rate();
    }
  }

  /// The explorer's measurements on a model that is too large for TLC.
  ///
  /// @param together the measurements of two concurrent single-threaded processes
  public record Large(String workload, Rates kernel, List<Sample> together) {
    double rateTogether() {
      return together.stream().mapToDouble(Sample::rate).sum();
    }
  }

  /// Two measurements on the same model: one of `tern conform`, and one of TLC alone. `tern
  /// conform` compares the TLA+ spec with its Java implementation.
  public record Comparison(String workload, Sample conform, Sample tlc) {
    /// Returns how many times as fast `tern conform` is as TLC alone, in distinct states per
    /// second.
    double ratio() {
      return conform.rate() / tlc.rate();
    }
  }

  /// The measurement of one exploration with two threads.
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
