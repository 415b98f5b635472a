package tern.tools.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.engine.text.Text;
import tern.spec.Spec;
import tern.spec.TraceSeries;
import tern.support.TextFiles;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;
import tern.tools.bench.FuzzBench.Figure;

/// The benchmark of a user's TLA+ spec. It compares replay, `tern explore` and `tern fuzz` with
/// plain TLC, each on one thread. Times are the processor time of all JVMs. Each is the difference
/// between a longer and a shorter run, so that start-up and warm-up do not count.
///
/// @param module a spec with its `.cfg` file beside it
record SpecBench(Path module, TlcJar tlc, Consumer<String> print) {
  private static final Duration TLC_WARM_UP = Duration.ofSeconds(8);
  private static final Duration TLC_TIME = Duration.ofSeconds(20);

  private static final int WARM_UP_STATES = 500_000;
  private static final int STATES = 2_000_000;
  private static final int WARM_UP_BEHAVIOURS = 240;
  private static final int BEHAVIOURS = 480;
  private static final int LENGTH = 100;
  private static final int WARM_UP_WALKS = 2_000;
  private static final int WALKS = 6_000;
  private static final int WARM_UP_EVENTS = 600_000;
  private static final int EVENTS = 1_800_000;

  /// An action constraint that prints a line for every thousand steps. TLC itself counts all
  /// successors that it computes.
  private static final String STEP_COUNTER =
      """
      ASSUME TLCSet(1, 0)
      Counted == TLCSet(1, TLCGet(1) + 1) /\\ (TLCGet(1) % 1000 = 0 => PrintT("1000 steps"))
      """;

  /// A driver that costs nothing, because it shows the states of the behaviour itself.
  private static final class Stub {
    private final Iterator<TraceStep> steps;
    private Value state;

    Stub(List<TraceStep> steps) {
      this.steps = steps.iterator();
      this.state = this.steps.next().state();
    }

    @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // the replay calls it
    void perform(ActionCall call) {
      state = steps.next().state();
    }

    @SuppressWarnings("UnusedMethod") // the replay calls it
    Value observe() {
      return state;
    }
  }

  /// Runs all measurements, prints each as it finishes, and returns them.
  List<Figure> run() {
    var plain = new PlainTlc(tlc, module, /* definitions= */ "", config());
    var first = plain.search(1, TLC_WARM_UP);
    var second = plain.search(1, TLC_TIME);
    var expanded =
        report(
            "states that TLC expands",
            second.expanded() - first.expanded(),
            second.sample().processor() - first.sample().processor());
    var found = gain("states that TLC finds", first.sample(), second.sample());
    var explored = gain("states that explore finds", explore(WARM_UP_STATES), explore(STATES));
    var replayed = replay();
    print.accept(
        Text.format(
            "Replay runs at %.2f times the rate at which TLC expands states, and explore at %.2f times TLC's rate.",
            replayed.rate() / expanded.rate(), explored.rate() / found.rate()));
    var simulated = gain("steps of TLC's simulator", simulate(WARM_UP_WALKS), simulate(WALKS));
    var fuzzed = gain("steps of fuzz", fuzz(WARM_UP_EVENTS), fuzz(EVENTS));
    print.accept(
        Text.format(
            "Fuzzing the spec runs at %.2f times the rate of TLC's simulator.",
            fuzzed.rate() / simulated.rate()));
    return List.of(expanded, found, explored, replayed, simulated, fuzzed);
  }

  private String config() {
    return TextFiles.read(Path.of(module.toString().replaceFirst("\\.tla$", ".cfg")));
  }

  private Sample explore(int states) {
    return TernProcess.onSpec("explore", module, tlc, "--max-states", "" + states).explored();
  }

  private Sample fuzz(int events) {
    var run =
        TernProcess.onSpec(
            "fuzz",
            module,
            tlc,
            "--events",
            "" + events,
            "--steps",
            "" + LENGTH,
            "--random-seed",
            "1");
    return walked(run.json().path("events").asLong(), run.ended());
  }

  private Sample simulate(int walks) {
    var counting =
        new PlainTlc(tlc, module, STEP_COUNTER, config() + "\nACTION_CONSTRAINT Counted");
    var ended = counting.simulate(walks, LENGTH);
    return walked(
        1000 * ended.output().lines().filter(it -> it.contains("1000 steps")).count(), ended);
  }

  /// Returns the sample of random walks, in which each step reaches one state.
  private static Sample walked(long steps, TimedProcess ended) {
    return Sample.withoutMemory(steps, steps, ended.wall(), ended.wall(), ended.processor());
  }

  private Figure replay() {
    try (var series = Spec.of(new TlcSpec(module, config()), tlc).series()) {
      var _ = replay(series, 0, WARM_UP_BEHAVIOURS);
      double begin = TimedProcess.processorOfThisJvm();
      long steps = replay(series, WARM_UP_BEHAVIOURS, BEHAVIOURS);
      return report("steps of random behaviours", steps, TimedProcess.processorOfThisJvm() - begin);
    }
  }

  /// Draws and replays `count` behaviours with consecutive seeds, and returns their steps.
  private static long replay(TraceSeries series, int firstSeed, int count) {
    long steps = 0;
    for (int seed = firstSeed; seed < firstSeed + count; seed++) {
      var behaviour = series.draw(seed, LENGTH);
      behaviour.replayOn(new Stub(behaviour.steps()));
      steps += behaviour.size();
    }
    return steps;
  }

  private Figure gain(String what, Sample shorter, Sample longer) {
    return report(
        what, longer.states() - shorter.states(), longer.processor() - shorter.processor());
  }

  private Figure report(String what, long count, double seconds) {
    var figure = new Figure(module.getFileName() + ", " + what, count, seconds);
    print.accept(figure.toString());
    return figure;
  }
}
