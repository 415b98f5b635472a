package tern.tools.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import tern.ceph.model.file.ModelFile;
import tern.checker.value.Value;
import tern.engine.text.Text;
import tern.kernel.Repair;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.Property.Kind;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;

/// The benchmark that compares the TLC model checker with Tern's state-space explorer. It runs its
/// measurements in sequence, and needs an otherwise idle machine.
///
/// @param spec the directory of the TLA+ spec
/// @param progress receives a description of the current measurement
public record Bench(Path spec, TlcJar tlc, Consumer<String> progress) {
  /// A model of a million states, on which the JIT compiler takes much of the time.
  private static final BenchModel MEDIUM =
      new BenchModel(
          "bound-all",
          Map.of("MaxExports", 3, "MaxPins", 1, "MaxWaiters", 2, "MaxTrims", 2, "MaxLocks", 1));

  /// The model that measures the explorer's states per second. It has more than twenty million
  /// states, so the JIT compiler's work at the start is negligible.
  private static final BenchModel LARGE = new BenchModel("attempts-large", Map.of("MaxExports", 6));

  /// The model that measures memory use: more than a hundred million states.
  private static final BenchModel HUGE =
      new BenchModel(
          "attempts-large", Map.of("MaxExports", 6, "MaxPins", 3, "MaxTrims", 3, "MaxLocks", 3));

  /// The model on which spec and kernel are compared state by state.
  private static final BenchModel COMPARED = new BenchModel("attempts-all", Map.of());

  /// A model so small that the start of the process takes most of the time.
  private static final BenchModel SMALL = new BenchModel("handover", Map.of());

  /// The model whose growth is measured, as [#GROWING_BOUND] rises step by step.
  private static final BenchModel LADDER =
      new BenchModel("attempts-all", Map.of("MaxPins", 1, "MaxLocks", 1, "MaxTrims", 1));

  private static final String GROWING_BOUND = "MaxExports";
  private static final int MIN_BOUND = 1;
  private static final int MAX_BOUND = 6;

  private static final int THREADS = 2;

  /// How long TLC searches [#LARGE]. The whole search would take it hours.
  private static final Duration TLC_TIME = Duration.ofMinutes(2);

  /// Runs all measurements and returns their results.
  public Results run() {
    var machine = Hardware.here();
    var small = explore(SMALL, THREADS);
    var medium = explore(MEDIUM, 1);
    var large = new Results.Rates(explore(LARGE, 1), explore(LARGE, THREADS));
    var together = exploreTwice(LARGE);
    var ladder = ladder();
    var huge = explore(HUGE, THREADS);
    var comparison =
        new Results.Comparison(
            COMPARED.toString(), compare(COMPARED), runTlc(COMPARED, 1, Duration.ofHours(1)));
    requireEqual(comparison.tlc(), comparison.conform());
    var both =
        new Results.TlcAndExplorer(LARGE.toString(), runTlc(LARGE, THREADS, TLC_TIME), large);
    return new Results(
        machine,
        both,
        new Results.Large(LARGE.toString(), large, together),
        new Results.SingleRun(HUGE.toString(), huge),
        comparison,
        new Results.SingleRun(MEDIUM.toString(), medium),
        new Results.SingleRun(SMALL.toString(), small),
        ladder);
  }

  private Sample explore(BenchModel model, int threads) {
    progress.accept("exploring %s (threads: %s)".formatted(model, threads));
    return TernProcess.run(model.command("explore", "--threads", "" + threads, "--json"))
        .explored();
  }

  /// Explores a model in two concurrent single-threaded processes, and returns both measurements.
  private List<Sample> exploreTwice(BenchModel model) {
    var first = CompletableFuture.supplyAsync(() -> explore(model, 1));
    var second = explore(model, 1);
    return List.of(first.join(), second);
  }

  private Results.Ladder ladder() {
    var rungs = new ArrayList<Results.Rung>();
    var points = new ArrayList<Growth.Point>();
    for (int bound = MIN_BOUND; bound <= MAX_BOUND; bound++) {
      var sample = explore(LADDER.with(GROWING_BOUND, bound), THREADS);
      rungs.add(new Results.Rung(bound, sample));
      points.add(new Growth.Point(bound, sample.states()));
    }
    // Fit only the last three points: the lower bounds give too few states to show the trend.
    var growth = Growth.fit(points.subList(points.size() - 3, points.size()));
    return new Results.Ladder(LADDER.toString(), GROWING_BOUND, rungs, growth);
  }

  private Sample compare(BenchModel model) {
    progress.accept("comparing %s with the spec".formatted(model));
    var run = TernProcess.run(model.command("conform", "--json"));
    var json = run.json();
    if (!json.path("equal").asBoolean()) {
      throw new UserError(
          "spec and kernel differ on " + model + "; run tern conform on it to see where");
    }
    return Sample.withoutMemory(
        json.path("states").asLong(),
        json.path("transitions").asLong(),
        json.path("seconds").asDouble(),
        run.ended().wall(),
        run.ended().processor());
  }

  /// Measures how fast TLC alone checks all invariants and action properties of a model. The Java
  /// implementation of the protocol (the kernel) is not run.
  private Sample runTlc(BenchModel model, int workers, Duration limit) {
    progress.accept("running TLC on %s (workers: %s)".formatted(model, workers));
    var config = config(model).checking(names(Kind.INV), names(Kind.PROP));
    var plain =
        new PlainTlc(tlc, spec.resolve("Reachability.tla"), /* definitions= */ "", config.text());
    return plain.search(workers, limit).sample();
  }

  private static List<String> names(Kind kind) {
    return Invariants.mustHold().filter(it -> it.kind() == kind).map(Property::name).asJava();
  }

  private Config config(BenchModel model) {
    var config = ModelFile.find(spec.resolve("models"), model.name()).config();
    for (var change : model.set().entrySet()) {
      config = config.set(change.getKey() + "=" + change.getValue());
    }
    var repairs = Arrays.stream(Repair.values()).map(repair -> Value.of(repair.name())).toList();
    return config.with("Repairs", Value.set(repairs));
  }

  private static void requireEqual(Sample tlc, Sample kernel) {
    if (tlc.states() != kernel.states() || tlc.transitions() != kernel.transitions()) {
      throw new UserError(
          Text.format(
              "TLC finds %,d states and %,d transitions, but Tern finds %,d and %,d",
              tlc.states(), tlc.transitions(), kernel.states(), kernel.transitions()));
    }
  }
}
