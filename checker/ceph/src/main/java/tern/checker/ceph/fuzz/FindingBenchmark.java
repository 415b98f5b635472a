package tern.checker.ceph.fuzz;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.checker.ceph.findings.Finding;
import tern.checker.ceph.findings.ReplayedFinding;
import tern.checker.engine.Strategy;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.CampaignSettings;
import tern.checker.engine.fuzz.Shrinker;

/// A benchmark of how quickly the fuzzer rediscovers one known bug ([Finding]), with one run for
/// each of a fixed set of random seeds. A random walk has rediscovered the bug if it violates the
/// same property, and the bug's repair removes that violation.
///
/// @param pinned the length of the finding's stored trace
/// @param runs the successful runs, sorted by their number of events
public record FindingBenchmark(String finding, int pinned, List<Run> runs) {
  public static final List<Long> SEEDS = List.of(1L, 2L, 3L);
  public static final long EVENTS = 10_000_000;

  /// A run of the fuzzer that rediscovered a known bug.
  ///
  /// @param events the number of events that the fuzzer executed until it hit the bug
  /// @param walked the number of steps in the random walk that hit the bug
  /// @param reduced the number of steps that remain after that walk is shortened
  /// @param millis the processor time spent shortening the walk
  public record Run(long seed, long events, int walked, int reduced, long millis) {}

  public static FindingBenchmark of(Path spec, Finding finding, long events, Strategy strategy) {
    var model = ReplayedFinding.model(spec, finding);

    var runs =
        SEEDS.stream()
            .flatMap(seed ->
                run(
                    ClusterTarget.seeking(model, finding.property()),
                    finding,
                    CampaignSettings.of(seed, events, strategy))
                    .stream())
            .sorted(Comparator.comparingLong(Run::events))
            .toList();
    return new FindingBenchmark(
        finding.name(),
        ReplayedFinding.read(spec.resolve("findings"), finding, model).length(),
        runs);
  }

  private static Optional<Run> run(
      ClusterTarget target, Finding finding, CampaignSettings settings) {
    var causes = target.causes(List.of());
    Predicate<List<String>> same =
        schedule -> causes.removes(finding.repair().name(), finding.property(), schedule);
    var found =
        new Campaign(target.subject(), settings, null)
            .first(hit -> hit.name().equals(finding.property()) && same.test(hit.schedule()));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    var hit = found.get();
    var clock = ManagementFactory.getThreadMXBean();
    long begin = clock.getCurrentThreadCpuTime();
    var shrinker = new Shrinker(target.subject(), hit.name(), hit.schedule(), same);
    shrinker.shrink(Shrinker.DEFAULT_STATES);
    long millis = Duration.ofNanos(clock.getCurrentThreadCpuTime() - begin).toMillis();
    return Optional.of(
        new Run(
            settings.seed(),
            hit.events(),
            hit.schedule().size(),
            shrinker.schedule().size(),
            millis));
  }

  /// Returns the median run, ranked by the number of events needed to find the bug. Returns empty
  /// if the fuzzer missed the bug with most of the random seeds.
  public Optional<Run> median() {
    return runs.stream().skip(SEEDS.size() / 2).findFirst();
  }
}
