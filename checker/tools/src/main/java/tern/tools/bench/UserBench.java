package tern.tools.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tern.tla.tlc.TlcJar;
import tern.tools.bench.FuzzBench.Figure;
import tern.tools.bench.Workload.Timing;
import tools.jackson.databind.json.JsonMapper;

/// The benchmarks of users' protocols and specs. Those that read a file of a clone are skipped in
/// the distribution.
///
/// @param home the directory of Tern's clone
public record UserBench(Path home, TlcJar tlc, Consumer<String> print) {

  /// Runs all measurements, prints each as it finishes, and returns them all as JSON.
  public String run() {
    var machine = Hardware.here();
    print.accept("On " + machine);
    var specs = new ExploreBench(home, tlc, print).run();
    var commit = new CommitBench(print);
    var searches = commit.search(CommitBench.SEARCHED);
    var figures = new ArrayList<>(commit.fuzz(home, tlc));
    figures.addAll(figuresOfClone());
    var all =
        Map.of(
            "machine",
            machine,
            "specs",
            specs,
            "figures",
            figures,
            "searches",
            searches,
            "timings",
            timings());
    return JsonMapper.shared().writeValueAsString(new TreeMap<>(all));
  }

  private List<Figure> figuresOfClone() {
    var module = home.resolve("checker/tools/src/main/tla/KRaft.tla");
    if (!Files.isRegularFile(module)) {
      print.accept("Skipped the spec, the invariant and History: there is no " + module);
      return List.of();
    }
    var figures = new ArrayList<>(new SpecBench(module, tlc, print).run());
    var invariant = new InvariantBench(module.resolveSibling("Paired.cfg"), tlc);
    invariant.run().forEach(it -> figures.add(report(it)));
    figures.add(report(HistoryBench.run(home.resolve("checker/tools/target/history.txt"))));
    return List.copyOf(figures);
  }

  private List<Timing> timings() {
    var timings = new ArrayList<Timing>();
    var model = home.resolve("checker/tools/src/main/promela/TwoPhase.pml");
    if (Files.isRegularFile(model) && Spin.isInstalled()) {
      timings.add(report(Spin.measure(model)));
    } else {
      print.accept("Skipped SPIN: it needs spin, gcc and " + model);
    }
    for (var workload : Workload.values()) {
      timings.add(report(workload.measure()));
    }
    timings.addAll(StyleBench.run(home.resolve("checker/target/guava"), print));
    return timings;
  }

  private <T> T report(T result) {
    print.accept(result.toString());
    return result;
  }
}
