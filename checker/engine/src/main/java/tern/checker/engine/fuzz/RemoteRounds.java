package tern.checker.engine.fuzz;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import tern.checker.engine.Subject;

/// Divides the rounds of a [Campaign] into batches for other JVMs, and merges their results.
///
/// Each batch has its own seed and a sample of the corpus, so the walks differ from those of a
/// local campaign with the same seed.
final class RemoteRounds {
  /// The steps of a batch in the first round. The number doubles up to [#LONGEST].
  private static final int FIRST = 4_000;

  private static final int LONGEST = 256_000;

  /// The steps of a batch for each corpus entry that it is given.
  private static final int STEPS_PER_START = 100;

  private final RemoteBatch.Workers workers;
  private final Subject subject;
  private final CampaignSettings plan;
  private final SplittableRandom seeds;

  /// The names of the steps that have been replayed on `subject`.
  private final Set<String> replayed = new HashSet<>();

  private int size = FIRST;

  RemoteRounds(RemoteBatch.Workers workers, Subject subject, CampaignSettings plan) {
    this.workers = workers;
    this.subject = subject;
    this.plan = plan;
    this.seeds = new SplittableRandom(plan.seed()).split();
  }

  /// Runs a round, and adds its results to `total` as if that fuzzer had taken the steps. Returns
  /// the number of steps in a batch of the next round.
  ///
  /// @param begin the value of [System#nanoTime] at the start of the campaign
  int run(Fuzzer total, long begin) {
    var time = plan.time().minus(Duration.ofNanos(System.nanoTime() - begin));
    long events = Math.min(plan.events() - total.events, (long) size * plan.threads());
    var batches = new ArrayList<RemoteBatch>();
    for (int i = 0; i < Math.min(plan.threads(), events) && time.isPositive(); i++) {
      long share = (events + plan.threads() - 1 - i) / plan.threads();
      var part =
          new CampaignSettings(
              seeds.nextLong(), share, time, plan.threads(), plan.steps(), plan.strategy());
      int starts = Math.min(total.corpus.size(), size / STEPS_PER_START);
      var drawn = Stream.generate(total.corpus::draw).limit(starts).distinct().toList();
      batches.add(new RemoteBatch(part, RemoteBatch.lines(drawn)));
    }
    long before = total.events;
    if (!batches.isEmpty()) {
      workers.run(batches, total.corpus.features()).forEach(it -> merge(it, total, before));
    }
    size = Math.min(2 * size, LONGEST);
    return size;
  }

  private void merge(RemoteBatch.Result result, Fuzzer total, long before) {
    for (var entry : RemoteBatch.entries(result.novel())) {
      if (!total.corpus.has(entry.feature)) {
        total.corpus.add(entry);
        total.novel.add(entry);
      }
    }
    for (var hit : result.hits()) {
      // A subject may be unable to interpret the name of a step that it has never listed.
      if (replayed.addAll(hit.schedule())) {
        var unused = subject.replay(hit.schedule());
        subject.end();
      }
      total.hits.add(new RawViolation(hit.name(), hit.schedule(), before + hit.events(), null));
    }
    total.events += result.events();
    total.walks += result.walks();
    total.hasEnded |= result.hasEnded();
    total.actions.addAll(result.actions());
    if (result.longest().size() > total.longest.length) {
      total.longest = SchedulePrefix.of(subject.replay(result.longest()));
      subject.end();
    }
  }
}
