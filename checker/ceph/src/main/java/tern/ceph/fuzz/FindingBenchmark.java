package tern.ceph.fuzz;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.RepairedRun;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.model.file.ModelFile;
import tern.checker.engine.Step;
import tern.checker.engine.Strategy;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.shrink.Shrinker;
import tern.kernel.Event;
import tern.kernel.cluster.Model;

/// A benchmark of how quickly the fuzzer rediscovers one known bug ([Finding]), with one run for
/// each of a fixed set of random seeds. A random walk has rediscovered the bug if it violates the
/// same property, and the bug's repair removes that violation. Wherever the stored trace allows it,
/// the bug is the last one of the protocol: all other repairs are on.
///
/// @param pinned the length of the finding's stored trace
/// @param runs the successful runs, sorted by their number of events
public record FindingBenchmark(String finding, int pinned, List<Run> runs) {
  public static final List<Long> SEEDS = List.of(1L, 2L, 3L);
  public static final long EVENTS = 20_000_000;

  /// A run of the fuzzer that rediscovered a known bug.
  ///
  /// @param events the number of events that the fuzzer executed until it hit the bug
  /// @param walked the number of steps in the random walk that hit the bug
  /// @param reduced the number of steps that remain after that walk is shortened
  /// @param millis the processor time spent shortening the walk
  /// @param searchMillis the processor time of the fuzzer's thread until it hit the bug
  public record Run(
      long seed, long events, int walked, int reduced, long millis, long searchMillis) {}

  public static FindingBenchmark of(Path spec, Finding finding, long maxEvents, Strategy strategy) {
    var own = ReplayedFinding.model(spec, finding);
    var stored = ReplayedFinding.read(spec.resolve("findings"), finding, own);
    var events = stored.steps().stream().map(Step::event).toList();
    var model = finding.without().isEmpty() ? asLastBug(spec, finding, events).orElse(own) : own;
    var runs =
        SEEDS.stream()
            .flatMap(seed ->
                run(
                    ClusterTarget.seeking(model, finding.property()),
                    finding,
                    CampaignSettings.of(seed, maxEvents, strategy))
                    .stream())
            .sorted(Comparator.comparingLong(Run::events))
            .toList();
    return new FindingBenchmark(finding.name(), stored.length(), runs);
  }

  /// Returns a finding's model with all other repairs, if the bug is known to show there.
  private static Optional<Model> asLastBug(Path spec, Finding finding, List<Event> trace) {
    var file = ModelFile.find(spec.resolve("models"), finding.model());
    for (var need : Findings.of(spec).needs()) {
      if (need.repair() == finding.repair()) {
        var model = file.model(file.changed(finding.changes(), need.otherRepairs()));
        boolean isWitness =
            need.model().equals(finding.model()) && need.property().equals(finding.property());
        if (isWitness || RepairedRun.violates(model, finding, trace)) {
          return Optional.of(model);
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Run> run(
      ClusterTarget target, Finding finding, CampaignSettings settings) {
    var causes = target.causes(List.of());
    Predicate<List<String>> same =
        schedule -> causes.removes(finding.repair().name(), finding.property(), schedule);
    var clock = ManagementFactory.getThreadMXBean();
    long begin = clock.getCurrentThreadCpuTime();
    var found =
        new Campaign(target.subject(), settings, null)
            .first(hit -> hit.name().equals(finding.property()) && same.test(hit.schedule()));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    var hit = found.get();
    long searched = clock.getCurrentThreadCpuTime();
    var shrinker = new Shrinker(target.subject(), hit.name(), hit.schedule(), same);
    shrinker.shrink(Shrinker.DEFAULT_STATES);
    long millis = Duration.ofNanos(clock.getCurrentThreadCpuTime() - searched).toMillis();
    return Optional.of(
        new Run(
            settings.seed(),
            hit.events(),
            hit.schedule().size(),
            shrinker.schedule().size(),
            millis,
            Duration.ofNanos(searched - begin).toMillis()));
  }

  /// Returns the median run, ranked by the number of events needed to find the bug. Returns empty
  /// if the fuzzer missed the bug with most of the random seeds.
  public Optional<Run> median() {
    return runs.stream().skip(SEEDS.size() / 2).findFirst();
  }
}
