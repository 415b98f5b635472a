package tern.engine.fuzz;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Subject;

/// Divides the rounds of a [Campaign] into batches for other JVMs, and merges their results.
///
/// Each batch has its own seed and a sample of the corpus, so the walks differ from those of a
/// local campaign with the same seed.
final class RemoteRounds {
  /// The steps of a batch in the first round. The number doubles up to [#MAX_BATCH_STEPS].
  private static final int FIRST_BATCH_STEPS = 4_000;

  private static final int MAX_BATCH_STEPS = 256_000;

  /// The steps of a batch for each corpus entry that it is given.
  private static final int STEPS_PER_START = 100;

  private final RemoteBatch.Workers workers;
  private final Subject subject;
  private final CampaignSettings settings;
  private final SplittableRandom seeds;

  /// The names of the steps that have been replayed on `subject`.
  private final Set<String> replayed = new HashSet<>();

  private int batchSteps = FIRST_BATCH_STEPS;

  RemoteRounds(RemoteBatch.Workers workers, Subject subject, CampaignSettings settings) {
    this.workers = workers;
    this.subject = subject;
    this.settings = settings;
    this.seeds = new SplittableRandom(settings.seed()).split();
  }

  /// Returns the number of steps in a batch of the next round.
  int batchSteps() {
    return batchSteps;
  }

  /// Runs a round, and adds its results to `total` as if that fuzzer had taken the steps.
  ///
  /// @param begin the value of [System#nanoTime] at the start of the campaign
  void run(Fuzzer total, long begin) {
    var time = settings.time().minus(Duration.ofNanos(System.nanoTime() - begin));
    long events =
        Math.min(settings.events() - total.events(), (long) batchSteps * settings.threads());
    var batches = new ArrayList<RemoteBatch>();
    for (int i = 0; i < Math.min(settings.threads(), events) && time.isPositive(); i++) {
      long share = settings.shareOf(events, i);
      var part =
          new CampaignSettings(
              seeds.nextLong(),
              share,
              time,
              settings.threads(),
              settings.steps(),
              settings.strategy());
      int starts = Math.min(total.stepper.corpus.size(), batchSteps / STEPS_PER_START);
      var drawn = Stream.generate(total.stepper.corpus::draw).limit(starts).distinct().toList();
      batches.add(new RemoteBatch(part, RemoteBatch.lines(drawn)));
    }
    long before = total.events();
    if (!batches.isEmpty()) {
      workers.run(batches, total.stepper.corpus.features()).forEach(it -> merge(it, total, before));
    }
    batchSteps = Math.min(2 * batchSteps, MAX_BATCH_STEPS);
  }

  private void merge(RemoteBatch.Result result, Fuzzer total, long before) {
    for (var entry : RemoteBatch.entries(result.novel())) {
      if (!total.stepper.corpus.has(entry.feature)) {
        total.stepper.corpus.add(entry);
        total.stepper.novel.add(entry);
      }
    }
    for (var violation : result.violations()) {
      // A subject may be unable to interpret the name of a step that it has never listed.
      if (replayed.addAll(violation.schedule())) {
        var _ = Shrinker.followStored(subject, violation.schedule());
        subject.end();
      }
      long events = before + violation.events();
      total.violations.add(
          new RawViolation(violation.name(), violation.schedule(), events, /* exception= */ null));
    }
    total.addForeign(result.events(), result.walks(), result.walksCutOff(), result.actions());
    if (result.longest().size() > total.longest().length) {
      total.keepIfLongest(SchedulePrefix.of(Shrinker.followStored(subject, result.longest())));
      subject.end();
    }
  }
}
