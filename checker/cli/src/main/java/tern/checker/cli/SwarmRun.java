package tern.checker.cli;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.CampaignSettings;
import tern.checker.engine.fuzz.RawViolation;
import tern.checker.engine.fuzz.Shrinker;
import tern.tla.trace.TraceHeader;

/// A run of `tern fuzz --swarm`, which fuzzes one random model after another.
final class SwarmRun {
  /// The features by which violations are told apart, so that a known one hides no new one.
  ///
  /// @param needs the optional actions in the shrunk trace, such as faults; empty if a repair
  ///   identifies the cause
  private record Signature(String property, String repair, SortedSet<String> needs) {}

  private final ModelOptions models;
  private final FuzzOptions options;
  private final CampaignSettings plan;
  private final FuzzReport report;
  private final BooleanSupplier outOfTime;
  private final List<Finding> findings = Findings.of(ModelOptions.spec()).all();
  private final Set<Signature> found = new HashSet<>();
  private long events;
  private long walks;

  SwarmRun(ModelOptions models, FuzzCommand command) {
    this.models = models;
    this.options = command.options;
    this.plan = options.plan(1, CampaignSettings.STEPS);
    var base = models.choose(RandomModel.BASE, TraceHeader.UNKNOWN);
    this.report = new FuzzReport("random models", base, plan, command.output(), () -> events);
    this.outOfTime = plan.clock();
  }

  /// Runs the fuzzer and prints its report. Returns whether a violation was found.
  boolean run() {
    var seeds = new SplittableRandom(plan.seed());
    int count = 0;
    for (; events < plan.events() && !outOfTime.getAsBoolean() && !isDone(); count++) {
      fuzz(new RandomModel(seeds.nextLong()), seeds.nextLong());
    }
    report.stopClock();
    var fields = FuzzReport.fields().put("models", count);
    return report.finish(walks, " on " + Text.count(count, "model"), List.of(), fields);
  }

  private boolean isDone() {
    return options.untilFirst() && !found.isEmpty();
  }

  private void fuzz(RandomModel drawn, long seed) {
    var ceph =
        models.choose(
            RandomModel.BASE, new TraceHeader(null, null, List.of(), drawn.constants(), null));
    var target = new ClusterTarget(ceph.model(), ClusterTarget.properties(ceph.model()), null);
    long share = Math.min(drawn.events(), plan.events() - events);
    var part =
        new CampaignSettings(
            seed, share, plan.time(), plan.threads(), plan.steps(), plan.strategy());
    var campaign = new Campaign(target.subject(), part, null);
    var occurrences = new HashMap<String, Integer>();
    campaign.run(hits -> {
      for (var hit : hits) {
        // Shrinking is slow, so only the 1st, 8th, 64th and so on of a property's violations are
        // examined.
        int number = occurrences.merge(hit.name(), 1, Integer::sum);
        boolean sampled =
            Integer.bitCount(number) == 1 && Integer.numberOfTrailingZeros(number) % 3 == 0;
        if (sampled && !isDone() && (number == 1 || !outOfTime.getAsBoolean())) {
          examine(hit, ceph, target);
        }
      }
      report.show(() -> found.size() + " found");
      return isDone() || outOfTime.getAsBoolean();
    });
    events += campaign.events();
    walks += campaign.walks();
  }

  /// Shrinks a violation, and reports it if its signature is new.
  private void examine(RawViolation hit, CephBinding ceph, ClusterTarget target) {
    var name = hit.name();
    var shrinker = new Shrinker(target.subject(), name, hit.schedule(), _ -> true);
    shrinker.drop();
    var schedule = shrinker.schedule();
    var repair = target.causes(findings).of(name, schedule);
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
