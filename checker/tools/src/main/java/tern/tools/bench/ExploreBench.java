package tern.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import tern.engine.text.Text;
import tern.support.Cleanup;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;

/// Compares `tern explore` with plain TLC on Tern's own specs. Each search is a whole command on
/// one thread. Its time is the processor time of all its processes, including their start.
///
/// @param home the directory of Tern's clone
record ExploreBench(Path home, TlcJar tlc, Consumer<String> print) {
  /// A time limit that no search of TLC should reach.
  private static final Duration TLC_TIME = Duration.ofHours(1);

  /// The models of the geometric mean, for each of which TLC needs under a minute.
  private static final List<Model> MEDIUM =
      List.of(
          new Model(
              "checker/tools/src/main/tla/KRaft.tla",
              "N = 2 MaxEpoch = 2 MaxLog = 2",
              "INIT Init NEXT Next CONSTRAINT Bound INVARIANTS OneLeader CommitsAgree"),
          new Model(
              "checker/examples/src/main/tla/TwoPhase.tla",
              "managers = 7 crashes = 1 commitsOnMajority = FALSE",
              "INIT Init NEXT Next INVARIANT Consistent"),
          new Model(
              "checker/examples/src/main/tla/Paxos.tla",
              "proposers = 2 acceptors = 4 skipsFirstPhase = FALSE",
              "INIT Init NEXT Next INVARIANT Agreement"));

  /// A model for which TLC needs minutes, so that the start of the JVMs hardly counts.
  private static final Model LARGE =
      new Model(
          "checker/examples/src/main/tla/Paxos.tla",
          "proposers = 3 acceptors = 3 skipsFirstPhase = FALSE",
          "INIT Init NEXT Next INVARIANT Agreement");

  /// A model that shows the cost of the start alone.
  static final Model TINY =
      new Model(
          "checker/examples/src/main/tla/TwoPhase.tla",
          "managers = 2 crashes = 1 commitsOnMajority = FALSE",
          "INIT Init NEXT Next INVARIANT Consistent");

  /// A spec with a configuration under which its invariants hold.
  ///
  /// @param module the file of the spec, relative to the clone
  /// @param entries the configuration, apart from the constants
  record Model(String module, String constants, String entries) {
    String config() {
      return "CONSTANTS %s\n%s\nCHECK_DEADLOCK FALSE\n".formatted(constants, entries);
    }

    @Override
    public String toString() {
      return Path.of(module).getFileName() + ", " + constants;
    }
  }

  /// Two searches that have found the same number of states.
  record Comparison(String model, long states, double tlcSeconds, double ternSeconds) {
    /// Compares two searches of a model.
    ///
    /// @throws UserError if their numbers of states differ
    static Comparison of(Model model, Sample ofTlc, Sample ofTern) {
      if (ofTlc.states() != ofTern.states()) {
        throw new UserError(
            Text.format(
                "%s: TLC finds %,d states, but explore %,d",
                model, ofTlc.states(), ofTern.states()));
      }
      return new Comparison(
          model.toString(), ofTlc.states(), ofTlc.processor(), ofTern.processor());
    }

    double speed() {
      return tlcSeconds / ternSeconds;
    }

    @Override
    public String toString() {
      return Text.format(
          "%-65s %,11d states  TLC %6.1f s  explore %5.1f s  %4.1f times as fast",
          model, states, tlcSeconds, ternSeconds, speed());
    }
  }

  /// Runs all measurements, prints each as it finishes, and returns them.
  List<Comparison> run() {
    if (!Files.isRegularFile(home.resolve(TINY.module))) {
      print.accept("Skipped the searches of specs: there is no " + home.resolve(TINY.module));
      return List.of();
    }
    var all = new ArrayList<>(List.of(compare(TINY)));
    var medium = MEDIUM.stream().map(this::compare).toList();
    print.accept(
        Text.format(
            "On the last %d models, explore is %.1f times as fast as TLC, as a geometric mean.",
            medium.size(), meanSpeed(medium)));
    all.addAll(medium);
    all.add(compare(LARGE));
    return List.copyOf(all);
  }

  static double meanSpeed(List<Comparison> all) {
    return Math.exp(all.stream().mapToDouble(it -> Math.log(it.speed())).average().orElseThrow());
  }

  private Comparison compare(Model model) {
    var module = home.resolve(model.module);
    var plain = new PlainTlc(tlc, module, /* definitions= */ "", model.config());
    var comparison =
        Comparison.of(model, plain.search(1, TLC_TIME).sample(), explore(module, model.config()));
    print.accept(comparison.toString());
    return comparison;
  }

  private Sample explore(Path module, String config) {
    var directory = Cleanup.temporaryDirectory();
    try {
      var file = Files.writeString(directory.resolve("Bench.cfg"), config);
      return TernProcess.onSpec("explore", module, tlc, "--config", file.toString()).explored();
    } catch (IOException e) {
      throw new UserError("cannot write the benchmark's configuration: " + e, e);
    } finally {
      Cleanup.delete(directory);
    }
  }
}
