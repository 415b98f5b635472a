package tern.engine.fuzz;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Strategy;
import tern.engine.reflect.HashMixer;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.SchedulePrefix;
import tern.engine.system.Subject;
import tern.engine.walk.Walker;

/// One thread of a [Campaign]. It takes the walks that [WalkKinds] chooses, in rounds, and collects
/// their violations and statistics.
final class Fuzzer {
  /// The steps of a round, apart from the first few.
  static final int ROUND_STEPS = 8_000;

  /// The most steps that a round requires of a [slow][Walker#isSlow] subject.
  private static final int SLOW_ROUND_STEPS = 2_000;

  /// The part of all events that calm phases may take.
  private static final double CALM_SHARE = 1 / 8.0;

  final Stepper stepper;

  /// The violations of the current round, which the campaign collects and clears.
  final List<RawViolation> violations = Collections.synchronizedList(new ArrayList<>());

  private final Subject subject;
  private final CampaignSettings settings;
  private final WalkKinds kinds;

  /// The number of occurrences of each violation, by a hash of its name and its coverage.
  private final Map<Long, Long> occurrences = new HashMap<>();

  private volatile @Nullable List<String> failedWalk;
  private SchedulePrefix longest = SchedulePrefix.START;
  private long walks;
  private long walksCutOff;

  /// Creates a fuzzer that may take `quota` steps in the whole campaign.
  Fuzzer(Subject subject, CampaignSettings settings, long quota, SplittableRandom random) {
    this.subject = subject;
    this.settings = settings;
    this.stepper = new Stepper(subject, quota, settings.steps(), random, this::onViolation);
    boolean undoes = settings.strategy() == Strategy.GUIDED;
    this.kinds =
        new WalkKinds(stepper, settings, new ScheduledWalks.Rules(undoes, CALM_SHARE), random);
  }

  /// Runs random walks for one round. The round ends once it has taken at least `minSteps` steps,
  /// once this thread has used up its quota, or when `isTimeUp` reports that time is up. The round
  /// of a slow subject is shorter, and also ends with a violation, so that the user sees it soon.
  void round(int minSteps, BooleanSupplier isTimeUp) {
    boolean isSlow = subject instanceof Walker<?, ?, ?, ?> walker && walker.isSlow();
    long until =
        Math.min(
            stepper.quota, events() + (isSlow ? Math.min(minSteps, SLOW_ROUND_STEPS) : minSteps));
    int earlier = violations.size();
    while (events() < until
        && !isTimeUp.getAsBoolean()
        && !(isSlow && violations.size() > earlier)) {
      try {
        advance(until - events());
      } finally {
        stepper.endWalk();
      }
    }
  }

  /// Takes up to `maxSteps` steps of the system's own walks if those are due, or else one walk.
  private void advance(long maxSteps) {
    var own = kinds.evaluatorWalks;
    if (own != null && own.due() > 0) {
      var batch = own.take((int) Math.min(own.due(), maxSteps));
      addForeign(batch.steps(), batch.walks(), batch.cutOff(), batch.actions());
      nameStepsOnError(() -> own.confirm(batch));
    } else {
      walks++;
      nameStepsOnError(() -> {
        var walk = kinds.walk(kinds.scheduled.maxLength(kinds.strategy, walks));
        walksCutOff += walk.isCutOff() ? 1 : 0;
        keepIfLongest(walk.scheduled());
      });
    }
  }

  /// Runs a walk, and adds its steps so far to the report of a mistake in the protocol.
  private void nameStepsOnError(Runnable walk) {
    try {
      walk.run();
    } catch (InvalidProtocolException e) {
      failedWalk = stepper.prefix().schedule();
      throw e.after(Subject.written(stepper.prefix().toString()));
    }
  }

  /// Adds the statistics of the system's own walks, or of those of another JVM.
  void addForeign(long events, long moreWalks, long cutOff, Collection<String> actions) {
    stepper.addForeign(events, actions);
    walks += moreWalks;
    walksCutOff += cutOff;
  }

  void keepIfLongest(SchedulePrefix walk) {
    longest = walk.length > longest.length ? walk : longest;
  }

  /// Counts an occurrence of a violation. Of those with the same name and coverage hash, the 1st,
  /// 2nd, 4th, 8th and so on are reported. The first alone is not enough, because later occurrences
  /// may have a different cause.
  private boolean onViolation(String name, long feature) {
    long count = occurrences.merge(HashMixer.mix(feature, name.hashCode()), 1L, Long::sum);
    if (Long.bitCount(count) == 1) {
      // An estimate of the events of all threads, which advance at about the same pace.
      long total = Math.min(settings.events(), events() * settings.threads());
      violations.add(
          new RawViolation(name, stepper.prefix().schedule(), total, subject.exception(name)));
    }
    return false; // the walk goes on, to find deeper violations
  }

  long events() {
    return stepper.events();
  }

  WalkCount walkCount() {
    return new WalkCount(walks, walksCutOff, settings.steps());
  }

  /// Returns the longest walk, apart from the [EvaluatorWalks].
  SchedulePrefix longest() {
    return longest;
  }

  /// Returns the longest walk. If it is one of the system's own, it has to be replayed.
  List<String> longestOfAll() {
    List<String> own = kinds.evaluatorWalks == null ? List.of() : kinds.evaluatorWalks.longest();
    return own.size() > longest.length ? own : longest.schedule();
  }

  /// Returns the steps after which a walk has shown a mistake in the protocol, or null.
  @Nullable List<String> failedWalk() {
    return failedWalk;
  }

  Stream<UnrepeatedViolation> unrepeated() {
    var walks = kinds.evaluatorWalks;
    return walks == null ? Stream.empty() : walks.unrepeated.values().stream();
  }

  /// Frees the saved states.
  void clear() {
    stepper.corpus.clear();
    kinds.clear();
  }
}
