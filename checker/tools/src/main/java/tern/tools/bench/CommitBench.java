package tern.tools.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import tern.checker.engine.Strategy;
import tern.engine.text.Text;
import tern.examples.TwoPhaseCommit;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;
import tern.tools.bench.FuzzBench.Figure;

/// The benchmark of a user's state machine, the example [TwoPhaseCommit]. It compares [Check] with
/// a plain search, and [Fuzz] with plain walks and TLC's simulator. Each runs on one thread with
/// both properties, after a warm-up. Times are the processor time of a whole process, with its
/// garbage collector.
final class CommitBench {
  /// The number of resource managers in the exhaustive searches.
  static final int SEARCHED = 8;

  private static final int FUZZED_MANAGERS = 10;
  private static final int WALK_STEPS = 100;
  private static final int WARM_UP_EVENTS = 200_000;
  private static final int EVENTS = 1_000_000;

  private final Consumer<String> print;

  /// One complete search, with the heap that its result takes.
  record Search(String what, long states, double seconds, double bytesPerState) {
    @Override
    public String toString() {
      return Text.format(
          "%-49s %6.2f s %,11.0f states/s %5.0f bytes a state",
          what, seconds, states / seconds, bytesPerState);
    }
  }

  private record Timed<T>(T result, double seconds) {
    static <T> Timed<T> of(Supplier<T> work) {
      double begin = TimedProcess.processorOfThisJvm();
      var result = work.get();
      return new Timed<>(result, TimedProcess.processorOfThisJvm() - begin);
    }
  }

  CommitBench(Consumer<String> print) {
    this.print = print;
  }

  /// Measures [Check] and the plain search, each after a warm-up with one manager fewer.
  List<Search> search(int managers) {
    var warmUp = new TwoPhaseCommit(managers - 1);
    var commit = new TwoPhaseCommit(managers);
    var check = measureSearch("Check", warmUp, commit, CommitBench::check);
    var plain = measureSearch("HashMap", warmUp, commit, CommitBench::plainSearch);
    if (check.states != plain.states) {
      throw new UserError(
          Text.format(
              "Check finds %,d states, but the plain search %,d", check.states, plain.states));
    }
    print.accept(
        Text.format(
            "On %,d states, Check runs at %.2f times the rate of a plain search with a HashMap.",
            check.states, plain.seconds / check.seconds));
    return List.of(check, plain);
  }

  /// The result of a search.
  ///
  /// @param paths whatever the search has stored; held only so that its memory can be measured
  private record Found(Object paths, int states) {}

  private Search measureSearch(
      String label,
      TwoPhaseCommit warmUp,
      TwoPhaseCommit commit,
      Function<TwoPhaseCommit, Found> search) {
    var _ = search.apply(warmUp);
    long before = liveHeapBytes();
    var timed = Timed.of(() -> search.apply(commit));
    int states = timed.result.states;
    var what = "two-phase commit, %s managers, %s".formatted(commit.managers(), label);
    try {
      return report(
          new Search(what, states, timed.seconds, (double) (liveHeapBytes() - before) / states));
    } finally {
      Reference.reachabilityFence(timed.result.paths);
    }
  }

  private static Found check(TwoPhaseCommit commit) {
    var graph = Check.of(commit).threads(1).run().requireHolds().graph();
    return new Found(graph, graph.size());
  }

  /// Searches breadth first, as one would without Tern.
  private static Found plainSearch(TwoPhaseCommit commit) {
    var properties = commit.properties();
    var counts = new int[properties.size()];
    var parents = new HashMap<>(Map.of(commit.initial(), commit.initial()));
    for (var queue = new ArrayDeque<>(parents.keySet()); !queue.isEmpty(); ) {
      var state = queue.remove();
      for (int i = 0; i < counts.length; i++) {
        counts[i] += properties.get(i).test().test(state) ? 1 : 0;
      }
      for (var step : commit.steps(state)) {
        if (parents.putIfAbsent(step.next(), state) == null) {
          queue.add(step.next());
        }
      }
    }
    return new Found(List.of(parents, counts), parents.size());
  }

  /// Collects the garbage, and returns the bytes that were left.
  private static long liveHeapBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  /// Measures the fuzzer, plain walks and TLC's simulator.
  ///
  /// @param home the directory of Tern's clone
  List<Figure> fuzz(Path home, TlcJar tlc) {
    var commit = new TwoPhaseCommit(FUZZED_MANAGERS);
    var guided = measureFuzzer(commit, Strategy.GUIDED, WARM_UP_EVENTS, EVENTS);
    var uniform = measureFuzzer(commit, Strategy.UNIFORM, WARM_UP_EVENTS, EVENTS);
    var plain = measurePlainWalks(commit, WARM_UP_EVENTS, EVENTS);
    print.accept(
        Text.format(
            "Guided fuzzing takes %.1f times as long as plain random walks.",
            guided.seconds() / plain.seconds()));
    var figures = new ArrayList<>(List.of(guided, uniform, plain));
    var module = home.resolve("checker/examples/src/main/tla/TwoPhaseCommit.tla");
    if (!Files.isRegularFile(module)) {
      print.accept("Skipped TLC's simulator: there is no " + module);
      return figures;
    }
    var simulator =
        new PlainTlc(
            tlc,
            module,
            "Goal == AllCommitted => PrintT(\"all commit\")",
            "SPECIFICATION Spec\nCONSTANT managers = "
                + FUZZED_MANAGERS
                + "\nINVARIANTS Consistent Goal\n");
    var start = simulator.simulate(WARM_UP_EVENTS / WALK_STEPS, WALK_STEPS);
    var whole = simulator.simulate((WARM_UP_EVENTS + EVENTS) / WALK_STEPS, WALK_STEPS);
    boolean allCommit = whole.output().contains("all commit");
    double seconds = whole.processor() - start.processor();
    figures.add(reportWalks("TLC -simulate", allCommit, EVENTS, seconds));
    print.accept(
        Text.format(
            "With %d managers, guided fuzzing runs at %.2f times the rate of TLC's simulator.",
            FUZZED_MANAGERS, figures.getLast().seconds() / guided.seconds()));
    return figures;
  }

  /// Measures a run, and says whether it reaches a commit. Uniform walks seldom do.
  Figure measureFuzzer(TwoPhaseCommit commit, Strategy strategy, int warmUp, int events) {
    var fuzz = Fuzz.of(commit).steps(WALK_STEPS).strategy(strategy);
    var _ = fuzz.seed(2).events(warmUp).run();
    var timed = Timed.of(() -> fuzz.seed(1).events(events).run());
    boolean allCommit = timed.result.unreached().isEmpty();
    return reportWalks(strategy.toString(), allCommit, timed.result.events(), timed.seconds);
  }

  Figure measurePlainWalks(TwoPhaseCommit commit, int warmUp, int events) {
    var _ = plainWalks(commit, warmUp);
    var timed = Timed.of(() -> plainWalks(commit, events));
    return reportWalks("plain walks", timed.result, events, timed.seconds);
  }

  /// Takes random walks, as one would without Tern, and returns whether one has reached the goal.
  private static boolean plainWalks(TwoPhaseCommit commit, int events) {
    var random = new SplittableRandom(1);
    var properties = commit.properties();
    var reached = new BitSet();
    var steps = commit.steps(commit.initial());
    for (int taken = 0, length = 0; taken < events; taken++, length++) {
      if (steps.isEmpty() || length == WALK_STEPS) {
        steps = commit.steps(commit.initial());
        length = 0;
      }
      var state = steps.get(random.nextInt(steps.size())).next();
      for (int i = 0; i < properties.size(); i++) {
        reached.set(i, properties.get(i).test().test(state) || reached.get(i));
      }
      steps = commit.steps(state);
    }
    return reached.cardinality() == properties.size();
  }

  private Figure reportWalks(String label, boolean allCommit, long events, double seconds) {
    var what = "two-phase commit, %s: %s".formatted(label, allCommit ? "all commit" : "no commit");
    return report(new Figure(what, events, seconds));
  }

  private <T> T report(T figure) {
    print.accept(figure.toString());
    return figure;
  }
}
