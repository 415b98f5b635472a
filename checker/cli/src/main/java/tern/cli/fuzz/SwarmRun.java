package tern.cli.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import tern.ceph.CephBinding;
import tern.ceph.fuzz.ClusterTarget;
import tern.ceph.fuzz.CrashAim;
import tern.ceph.fuzz.RandomModel;
import tern.ceph.fuzz.WideSearch;
import tern.ceph.model.claims.Established;
import tern.cli.command.ModelOptions;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.run.FuzzListener;
import tern.engine.shrink.RawViolation;
import tern.engine.text.Text;
import tern.engine.verdict.Judgement;
import tern.harness.Fuzz;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.TraceHeader;

/// A run of `tern fuzz --swarm`. It alternates between a *deep* half, which fuzzes one model after
/// another at length, and a *wide* half, which takes a few cheap walks on each of many models.
/// Every third of those is a small model whose crashes a [CrashAim] chooses, and every sixth has a
/// broad tree.
final class SwarmRun {
  /// The number of wide steps for each deep step. The work is divided by this ratio and not by the
  /// clock, so that a seed repeats a run.
  private static final int WIDE_PER_DEEP = 3;

  private static final long STEPS_OF_DEEP_MODEL = 100_000;
  private static final int WALKS_OF_WIDE_MODEL = 4;
  private static final int WALKS_OF_AIMED_MODEL = 12;
  private static final int MODELS_PER_AIMED_MODEL = 3;
  private static final int MODELS_PER_BROAD_MODEL = 6;

  /// The steps, walks and models of one half.
  private static final class Tally {
    long events;
    long walks;
    int models;
  }

  /// One model of the wide half.
  ///
  /// @param aim a fork of the run's aim, which stays unused if the model's crashes are random
  private record Searched(RandomModel drawn, WideSearch search, int walks, CrashAim aim) {}

  private final ModelOptions models;
  private final CephBinding base;
  private final FuzzOptions options;
  private final CampaignSettings settings;
  private final FuzzReport report;
  private final BooleanSupplier outOfTime;
  private final SwarmViolations found;
  private final Tally deep = new Tally();
  private final Tally wide = new Tally();
  private final CrashAim aim = new CrashAim();
  private final SplittableRandom deepSeeds;
  private final SplittableRandom wideSeeds;

  SwarmRun(ModelOptions models, FuzzCommand command) {
    this.models = models;
    this.options = command.options;
    this.settings = options.settings(/* models= */ 1, CampaignSettings.DEFAULT_STEPS);
    this.base = models.choose(RandomModel.BASE, TraceHeader.UNKNOWN);
    this.report = new FuzzReport("random models", base, settings, command.output(), this::events);
    this.found = new SwarmViolations(report);
    this.outOfTime = settings.clock();
    this.deepSeeds = new SplittableRandom(settings.seed());
    this.wideSeeds = deepSeeds.split();
  }

  /// Runs the fuzzer and prints its report.
  Judgement run() {
    long deepLimit = settings.events() / (WIDE_PER_DEEP + 1);
    while (deep.events < deepLimit && !isOver()) {
      fuzzDeep(Math.min(STEPS_OF_DEEP_MODEL, deepLimit - deep.events), deepLimit);
    }
    long remaining = settings.events() - deep.events;
    fuzzWide(/* goal= */ remaining, /* limit= */ remaining);
    report.stopClock();
    int count = deep.models + wide.models;
    var fields = FuzzReport.fields().put("models", count);
    fields
        .putObject("wide")
        .put("models", wide.models)
        .put("events", wide.events)
        .put("walks", wide.walks)
        .put("checkEvery", WideSearch.CHECK_EVERY);
    var where =
        Text.format(
            "at every step in %s, and every %d steps and at rest in the other %,d",
            Text.count(deep.models, "model"), WideSearch.CHECK_EVERY, wide.models);
    report.establish(
        base.established()
            .within(/* other= */ null)
            .sampled(_ -> true, where)
            .sampled(Established.NO_ASSERTION::equals, "at every step"));
    report.finish(
        deep.walks + wide.walks,
        " on " + Text.count(count, "model"),
        List.of(),
        fields,
        report.ownJudgement());
    return report.ownJudgement();
  }

  private long events() {
    return deep.events + wide.events;
  }

  private boolean isDone() {
    return options.untilFirst() && found.count() > 0;
  }

  private boolean isOver() {
    return isDone() || outOfTime.getAsBoolean();
  }

  private CephBinding bind(RandomModel drawn) {
    return models.choose(
        RandomModel.BASE, TraceHeader.ofModel(RandomModel.BASE, drawn.constants()));
  }

  /// Fuzzes one deep model for `steps` steps. The wide half takes its turn between the rounds.
  ///
  /// @param deepLimit the steps that are reserved for the deep half of the whole run
  private void fuzzDeep(long steps, long deepLimit) {
    var ceph = bind(RandomModel.deep(deepSeeds.nextLong()));
    var properties = ClusterTarget.properties(ceph.model());
    var target = new ClusterTarget(ceph.model(), properties, /* census= */ null);
    var deepSettings =
        new CampaignSettings(
            deepSeeds.nextLong(),
            steps,
            settings.time(),
            settings.threads(),
            settings.steps(),
            settings.strategy());
    var fuzz =
        Fuzz.ofSubject(target.subject())
            .with(deepSettings)
            .reporting(_ -> false)
            .until(_ -> isOver());
    var outcome = fuzz.run(new DeepModel(ceph, target, deepLimit));
    deep.walks += outcome.statistics().walks().walks();
    deep.models++;
  }

  /// Follows the run on one deep model. The swarm tells violations apart across models, so it
  /// examines them itself.
  private final class DeepModel implements FuzzListener<Object, Object> {
    private final CephBinding ceph;
    private final ClusterTarget target;
    private final long deepLimit;
    private final long eventsBefore = deep.events;
    private final Map<String, Integer> occurrences = new HashMap<>();

    DeepModel(CephBinding ceph, ClusterTarget target, long deepLimit) {
      this.ceph = ceph;
      this.target = target;
      this.deepLimit = deepLimit;
    }

    @Override
    public void afterRound(List<RawViolation> violations, CampaignStatistics statistics) {
      for (var raw : violations) {
        report.see(raw.name());
        // Shrinking is slow, so only the 1st, 8th, 64th and so on of a property's violations are
        // examined.
        int number = occurrences.merge(raw.name(), 1, Integer::sum);
        if (isPowerOfEight(number) && !isDone() && (number == 1 || !outOfTime.getAsBoolean())) {
          found.examine(raw.name(), raw.schedule(), ceph, target);
        }
      }
      deep.events = eventsBefore + statistics.events();
      fuzzWide(WIDE_PER_DEEP * deep.events, settings.events() - deepLimit);
    }
  }

  private static boolean isPowerOfEight(int number) {
    return Integer.bitCount(number) == 1 && Integer.numberOfTrailingZeros(number) % 3 == 0;
  }

  /// Walks on one model after another until the wide half has taken `goal` steps. The last models
  /// may exceed the goal, but not `limit`.
  private void fuzzWide(long goal, long limit) {
    while (wide.events < Math.min(goal, limit) && !isOver()) {
      long left = limit - wide.events;
      int count = (int) Math.min(settings.threads(), left);
      var batch = new ArrayList<Searched>();
      for (int i = 0; i < count; i++) {
        batch.add(drawWide(/* number= */ wide.models + i + 1, /* limit= */ left / count));
      }
      batch.parallelStream().forEach(it -> it.search().walk(it.walks(), settings.steps()));
      batch.forEach(this::tally);
      report.show(() -> found.count() + " found");
    }
  }

  /// Draws the wide half's model with this number, for a search of at most `limit` steps.
  private Searched drawWide(int number, long limit) {
    boolean aims = number % MODELS_PER_AIMED_MODEL == 0;
    long seed = wideSeeds.nextLong();
    boolean broad = number % MODELS_PER_BROAD_MODEL == 1;
    var drawn =
        aims ? RandomModel.dense(seed) : broad ? RandomModel.broad(seed) : RandomModel.wide(seed);
    var model = drawn.over(base.file(), base.config(), base.head().set().keySet());
    var search = new WideSearch(model, Cluster.initial(model), wideSeeds.nextLong(), limit);
    var fork = aim.fork();
    return aims
        ? new Searched(drawn, search.aimedBy(fork), WALKS_OF_AIMED_MODEL, fork)
        : new Searched(drawn, search.openingWith(drawn.opening()), WALKS_OF_WIDE_MODEL, fork);
  }

  private void tally(Searched searched) {
    aim.join(searched.aim());
    wide.events += searched.search().steps();
    wide.walks += searched.search().walks();
    wide.models++;
    for (var violation : searched.search().violations()) {
      report.see(violation.name());
      if (!isDone()) {
        found.sample(violation, () -> bind(searched.drawn()));
      }
    }
  }
}
