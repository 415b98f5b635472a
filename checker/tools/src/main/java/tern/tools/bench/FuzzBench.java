package tern.tools.bench;

import java.io.ByteArrayInputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tern.ceph.fuzz.ClusterTarget;
import tern.ceph.fuzz.EventLog;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.ceph.fuzz.generated.LargeFuzz;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.verify.validate.Validator;
import tern.checker.engine.Strategy;
import tern.engine.explore.Limits;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.text.Text;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.tlc.TlcJar;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.json.JsonMapper;

/// The benchmark of `tern fuzz` and `tern validate`. Each measurement is the processor time of one
/// thread, so other load on the machine has little effect.
public final class FuzzBench {
  private static final ClusterSize LARGE = new ClusterSize(128, 100_000, 1_000);
  private static final int LOG_EVENTS = 200_000;
  private static final int SEED = 1;

  /// The value of `--check-every` that turns the periodic checks off.
  private static final int NO_CHECKS = 0;

  private final Path spec;
  private final Consumer<String> print;
  private final List<Figure> figures = new ArrayList<>();

  /// One measurement: a number of events and the seconds they took. If `events` is 0, only the
  /// duration is reported.
  public record Figure(String what, long events, double seconds) {
    /// Runs `work`, which returns its number of events, and measures its processor time.
    static Figure of(String what, LongSupplier work) {
      var clock = ManagementFactory.getThreadMXBean();
      long begin = clock.getCurrentThreadCpuTime();
      long events = work.getAsLong();
      return new Figure(what, events, (clock.getCurrentThreadCpuTime() - begin) / 1e9);
    }

    /// Runs `work` twice and measures the second run, so that the first warms up the JIT compiler.
    static Figure warm(String what, LongSupplier work) {
      var _ = work.getAsLong();
      return of(what, work);
    }

    double rate() {
      return events / seconds;
    }

    @Override
    public String toString() {
      return Text.format("%-49s %6.2f s", what, seconds)
          + (events == 0 ? "" : Text.format(" %,11.0f events/s", rate()));
    }
  }

  private FuzzBench(Path spec, Consumer<String> print) {
    this.spec = spec;
    this.print = print;
  }

  /// Runs all measurements, prints each as it finishes, and returns them all as JSON.
  public static String run(Path spec, TlcJar tlc, Consumer<String> print) {
    var machine = Hardware.here();
    print.accept("On " + machine);
    var bench = new FuzzBench(spec, print);
    bench.measureLargeCluster();
    bench.measureValidation();
    bench.measureWalks("cancel", List.of(), 2_000_000);
    bench.measureWalks("recovers-large", List.of(), 2_000_000);
    bench.measureWalks(
        "bystander-recovers", List.of("MaxExports=3", "MaxFailures=3", "MaxStandbys=3"), 200_000);
    bench.figures.addAll(new CommitBench(print).fuzz(spec.resolve("..").normalize(), tlc));
    return JsonMapper.shared()
        .writeValueAsString(new TreeMap<>(Map.of("machine", machine, "figures", bench.figures)));
  }

  private void report(Figure figure) {
    figures.add(figure);
    print.accept(figure.toString());
  }

  private void measureWalks(String name, List<String> changes, long events) {
    var file = ModelFile.find(spec.resolve("models"), name);
    var model = file.model(file.changed(changes, List.of()));
    for (var strategy : List.of(Strategy.GUIDED, Strategy.UNIFORM)) {
      var what = name + (changes.isEmpty() ? ", " : ", budgets of 3, ") + strategy;
      report(Figure.warm(what, () -> fuzz(model, CampaignSettings.of(SEED, events, strategy))));
    }
  }

  private static long fuzz(Model model, CampaignSettings settings) {
    var target = new ClusterTarget(model, ClusterTarget.properties(model), null);
    var campaign = new Campaign(target.subject(), settings, null);
    campaign.run(_ -> false);
    return campaign.events();
  }

  private static Model generated(ClusterSize size) {
    return Model.of(size.shape(), ClusterSize.budgets(), io.vavr.collection.TreeSet.empty());
  }

  private static LargeFuzz walk(Model model, Cluster initial, long events, int checkEvery) {
    var fuzz =
        new LargeFuzz(
            model,
            initial,
            new CampaignSettings(
                SEED, events, Limits.NONE.time(), 1, LargeFuzz.STEPS, Strategy.GUIDED),
            checkEvery);
    fuzz.run(() -> false);
    return fuzz;
  }

  /// Runs `work`, reports its duration, and returns its result.
  private <T> T reportDuration(String what, Supplier<T> work) {
    var clock = ManagementFactory.getThreadMXBean();
    long begin = clock.getCurrentThreadCpuTime();
    var result = work.get();
    report(new Figure(what, /* events= */ 0, (clock.getCurrentThreadCpuTime() - begin) / 1e9));
    return result;
  }

  private void measureLargeCluster() {
    var model = reportDuration(LARGE + ", generating it", () -> generated(LARGE));
    var initial = reportDuration(LARGE + ", initial state", () -> Cluster.initial(model));
    var warm = walk(model, initial, 1_000_000, LargeFuzz.CHECK_EVERY);
    for (int every : List.of(NO_CHECKS, LargeFuzz.CHECK_EVERY, 1)) {
      report(
          Figure.of(
              LARGE + ", --check-every " + every,
              () -> walk(model, initial, every == 1 ? 10_000 : 500_000, every).events()));
    }
    var _ =
        reportDuration(
            LARGE + ", whole check",
            () -> {
              warm.checkWhole();
              return warm;
            });
    var withoutClients = new ClusterSize(LARGE.ranks(), LARGE.directories(), 0);
    var plain = generated(withoutClients);
    var start = Cluster.initial(plain);
    report(
        Figure.of(
            withoutClients + ", --check-every 0",
            () -> walk(plain, start, 500_000, NO_CHECKS).events()));
  }

  private void measureValidation() {
    var size = new ClusterSize(3, 10, 3);
    var model = generated(size);
    var events = walk(model, Cluster.initial(model), LOG_EVENTS, NO_CHECKS).longest();
    var text = EventLog.text(TraceHeader.UNKNOWN, events).getBytes(StandardCharsets.UTF_8);
    report(
        Figure.warm(
            "validate with parsing, " + size,
            () -> {
              var log = TraceFile.log("log", new ByteArrayInputStream(text), Set.of());
              var validator =
                  new Validator(model, /* own= */ List.of(), log, Validator.Mode.GENERATED);
              validator
                  .run(_ -> {})
                  .ifPresent(mismatch -> {
                    throw new IllegalStateException(mismatch.toString());
                  });
              return validator.steps();
            }));
  }
}
