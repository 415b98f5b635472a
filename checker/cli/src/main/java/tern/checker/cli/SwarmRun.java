package tern.checker.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.findings.Finding;
import tern.checker.ceph.findings.Findings;
import tern.checker.ceph.fuzz.ClusterTarget;
import tern.checker.ceph.fuzz.RandomModel;
import tern.checker.ceph.fuzz.WideSearch;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.CampaignSettings;
import tern.checker.engine.fuzz.Shrinker;
import tern.harness.Paper;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.trace.TraceHeader;

/// A run of `tern fuzz --swarm`. It alternates between a *deep* half, which fuzzes one model after
/// another at length, and a *wide* half, which takes a few cheap walks on each of many models.
final class SwarmRun {
  /// The number of wide steps that cost about as much as one deep step. The work is divided by this
  /// ratio and not by the clock, so that a seed repeats a run.
  private static final int WIDE_PER_DEEP = 3;

  private static final long STEPS_OF_DEEP_MODEL = 100_000;
  private static final int WALKS_OF_WIDE_MODEL = 4;

  /// The steps, walks and models of one half.
  private static final class Tally {
    long events;
    long walks;
    int models;
  }

  private record Searched(RandomModel drawn, Model model, WideSearch search) {}

  /// The features by which violations are told apart, so that a known one hides no new one.
  ///
  /// @param needs the optional actions in the shrunk trace, such as faults; empty if a repair
  ///   identifies the cause
  private record Signature(String property, String repair, SortedSet<String> needs) {}

  private final ModelOptions models;
  private final CephBinding base;
  private final FuzzOptions options;
  private final CampaignSettings plan;
  private final FuzzReport report;
  private final BooleanSupplier outOfTime;
  private final List<Finding> findings = Findings.of(ModelOptions.spec()).all();
  private final Set<Signature> found = new HashSet<>();
  private final Tally deep = new Tally();
  private final Tally wide = new Tally();
  private final SplittableRandom deepSeeds;
  private final SplittableRandom wideSeeds;

  /// For each property, the wide half's violations since the last one with a new signature.
  private final Map<String, Integer> repeats = new HashMap<>();

  SwarmRun(ModelOptions models, FuzzCommand command) {
    this.models = models;
    this.options = command.options;
    this.plan = options.plan(1, CampaignSettings.STEPS);
    this.base = models.choose(RandomModel.BASE, TraceHeader.UNKNOWN);
    this.report = new FuzzReport("random models", base, plan, command.output(), this::events);
    this.outOfTime = plan.clock();
    this.deepSeeds = new SplittableRandom(plan.seed());
    this.wideSeeds = deepSeeds.split();
  }

  /// Runs the fuzzer and prints its report. Returns whether a violation was found.
  boolean run() {
    long deepLimit = plan.events() / (WIDE_PER_DEEP + 1);
    while (deep.events < deepLimit && !isOver()) {
      fuzzDeep(Math.min(STEPS_OF_DEEP_MODEL, deepLimit - deep.events), deepLimit);
    }
    fuzzWide(plan.events() - deep.events, plan.events() - deep.events);
    report.stopClock();
    int count = deep.models + wide.models;
    var fields = FuzzReport.fields().put("models", count);
    fields
        .putObject("wide")
        .put("models", wide.models)
        .put("events", wide.events)
        .put("walks", wide.walks)
        .put("checkEvery", WideSearch.CHECK_EVERY);
    var checked =
        Text.format(
            "Checked assertions at every step. Checked invariants at every step of %s, and every %d steps and at rest in the other %,d.",
            Text.count(deep.models, "model"), WideSearch.CHECK_EVERY, wide.models);
    return report.finish(
        deep.walks + wide.walks,
        " on " + Text.count(count, "model"),
        Paper.wrap(checked, Paper.LEAST, 0),
        fields);
  }

  private long events() {
    return deep.events + wide.events;
  }

  private boolean isDone() {
    return options.untilFirst() && !found.isEmpty();
  }

  private boolean isOver() {
    return isDone() || outOfTime.getAsBoolean();
  }

  private CephBinding bind(RandomModel drawn) {
    return models.choose(
        RandomModel.BASE, new TraceHeader(null, null, List.of(), drawn.constants(), null));
  }

  /// Fuzzes one deep model for `steps` steps. The wide half takes its turn between the rounds.
  ///
  /// @param deepLimit the steps that are reserved for the deep half of the whole run
  private void fuzzDeep(long steps, long deepLimit) {
    var ceph = bind(RandomModel.deep(deepSeeds.nextLong()));
    var target = new ClusterTarget(ceph.model(), ClusterTarget.properties(ceph.model()), null);
    var part =
        new CampaignSettings(
            deepSeeds.nextLong(),
            steps,
            plan.time(),
            plan.threads(),
            plan.steps(),
            plan.strategy());
    var campaign = new Campaign(target.subject(), part, null);
    var occurrences = new HashMap<String, Integer>();
    long before = deep.events;
    campaign.run(hits -> {
      for (var hit : hits) {
        // Shrinking is slow, so only the 1st, 8th, 64th and so on of a property's violations are
        // examined.
        int number = occurrences.merge(hit.name(), 1, Integer::sum);
        boolean sampled =
            Integer.bitCount(number) == 1 && Integer.numberOfTrailingZeros(number) % 3 == 0;
        if (sampled && !isDone() && (number == 1 || !outOfTime.getAsBoolean())) {
          examine(hit.name(), hit.schedule(), ceph, target);
        }
      }
      deep.events = before + campaign.events();
      fuzzWide(WIDE_PER_DEEP * deep.events, plan.events() - deepLimit);
      return isOver();
    });
    deep.walks += campaign.walks();
    deep.models++;
    if (campaign.events() == 0) { // no step is enabled, so the next model takes its place
      fuzzWide(wide.events + 1, plan.events() - deepLimit);
    }
  }

  /// Walks on one model after another until the wide half has taken `goal` steps. The last models
  /// may exceed the goal, but not `limit`.
  private void fuzzWide(long goal, long limit) {
    while (wide.events < Math.min(goal, limit) && !isOver()) {
      long left = limit - wide.events;
      int count = (int) Math.min(plan.threads(), left);
      var batch = new ArrayList<Searched>();
      for (int i = 0; i < count; i++) {
        var drawn = RandomModel.wide(wideSeeds.nextLong());
        var model = drawn.over(base.file(), base.config(), base.head().set().keySet());
        var search =
            new WideSearch(model, Cluster.initial(model), wideSeeds.nextLong(), left / count);
        batch.add(new Searched(drawn, model, search));
      }
      batch.parallelStream().forEach(it -> it.search().walk(WALKS_OF_WIDE_MODEL, plan.steps()));
      batch.forEach(this::tally);
      report.show(() -> found.size() + " found");
    }
  }

  /// Counts a wide model's work, and examines the 1st, 2nd, 4th and so on of a property's
  /// violations since its last new one.
  private void tally(Searched searched) {
    wide.events += searched.search().steps();
    wide.walks += searched.search().walks();
    wide.models++;
    var model = searched.model();
    for (var violation : searched.search().violations()) {
      var name = violation.name();
      if (Integer.bitCount(repeats.merge(name, 1, Integer::sum)) == 1 && !isDone()) {
        int known = found.size();
        var target = ClusterTarget.seeking(model, name);
        if (name.equals(WideSearch.ENDLESS)) {
          var schedule = WideSearch.shrinkEndless(model, violation).schedule();
          publish(name, "", schedule, bind(searched.drawn()), target);
        } else {
          examine(name, violation.schedule(), bind(searched.drawn()), target);
        }
        if (found.size() > known) {
          repeats.put(name, 1);
        }
      }
    }
  }

  private void examine(String name, List<String> walk, CephBinding ceph, ClusterTarget target) {
    var shrinker = new Shrinker(target.subject(), name, walk, _ -> true);
    shrinker.drop();
    var schedule = shrinker.schedule();
    publish(name, target.causes(findings).of(name, schedule), schedule, ceph, target);
  }

  /// Reports a shrunk violation if its signature is new.
  private void publish(
      String name, String repair, List<String> schedule, CephBinding ceph, ClusterTarget target) {
    var needs = optionalActions(target.subject(), schedule);
    if (found.add(new Signature(name, repair, repair.isEmpty() ? needs : new TreeSet<>()))) {
      var trace = ceph.fuzz("", List.of(), 1).view(name, repair, schedule);
      var text = new ViolationFiles.TraceText(".ndjson", file -> trace.storedIn(file).ndjson());
      var file =
          report.publish(name, "swarm " + name + " " + repair, trace::diagram, text, trace::steps);
      var fields = FuzzReport.fields();
      needs.forEach(fields.putArray("needs")::add);
      ceph.head().set().forEach(fields.put("model", RandomModel.BASE).putObject("set")::put);
      report.add(name, repair, trace.length(), "with " + needs, file, trace::steps, fields);
    }
  }

  private static SortedSet<String> optionalActions(Subject subject, List<String> schedule) {
    var actions = new TreeSet<String>();
    subject.reset();
    for (var name : schedule) {
      int step = subject.find(name);
      if (!subject.choice(step).owed()) {
        // A failure begins with either of these two actions.
        actions.add(subject.choice(step).action().replace("PublishFailed", "Halt"));
      }
      subject.take(step);
    }
    return actions;
  }
}
