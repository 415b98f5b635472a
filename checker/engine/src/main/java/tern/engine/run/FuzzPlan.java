package tern.engine.run;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Strategy;
import tern.engine.explore.Limits;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.fuzz.CorpusDirectory;
import tern.engine.fuzz.RemoteBatch;
import tern.engine.fuzz.WalkObserver;
import tern.engine.shrink.Causes;
import tern.engine.shrink.Shrinker;
import tern.engine.shrink.Triage;
import tern.engine.system.Subject;
import tern.engine.text.Warning;

/// The settings of a run that a `Fuzz` has collected.
public final class FuzzPlan {
  private static final long DEFAULT_EVENTS = 100_000;

  public @Nullable Duration time;
  public @Nullable Long events;
  public long seed = CampaignSettings.drawSeed();
  public int threads = 1;
  public int steps = CampaignSettings.DEFAULT_STEPS;
  public Strategy strategy = Strategy.GUIDED;
  public boolean untilFirst;
  public LongConsumer progress = _ -> {};

  /// Opens the corpus, or returns null if the run has none.
  public Supplier<@Nullable CorpusDirectory> corpus = () -> null;

  // The settings that only commands change; see the methods of Fuzz.
  public Function<Subject, Triage> triage =
      it -> new Triage(it, Causes.NONE, Shrinker.DEFAULT_STATES);
  public Predicate<String> isReported = _ -> true;
  public FuzzReferee referee = FuzzReferee.NONE;
  public Predicate<CampaignStatistics> isOver = _ -> false;
  public Supplier<List<Warning>> otherWarnings = List::of;
  public RemoteBatch.@Nullable Workers workers;
  public @Nullable WalkObserver observer;

  CampaignSettings campaignSettings() {
    return new CampaignSettings(
        seed,
        Objects.requireNonNullElse(events, time == null ? DEFAULT_EVENTS : Long.MAX_VALUE),
        Objects.requireNonNullElse(time, Limits.NONE.time()),
        threads,
        steps,
        strategy);
  }
}
