package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple.Tuple1;
import tern.cli.oracle.Machine;
import tern.cli.oracle.MachineSpec;
import tern.cli.oracle.Seeds;
import tern.support.JavaLauncher;
import tern.testing.Sharded;
import tern.tla.tlc.TlcJar;

/// Compares the verdicts of `tern explore FILE.tla` with those of plain TLC, on random machines
/// with random invariants, properties, constraints and settings of `CHECK_DEADLOCK`.
@Tag("exhaustive")
class ExploreOracleProperties {
  private static final int DEADLOCK = 11;

  /// TLC's exit codes for a violated invariant and a violated property.
  private static final Set<Integer> VIOLATED = Set.of(12, 13);

  /// Temporal formulas, in which `P` and `Q` stand for sets of states.
  private static final List<String> FORMULAS =
      List.of(
          "[](at \\in P)",
          "<>(at \\in P)",
          "[]<>(at \\in P)",
          "<>[](at \\in P)",
          "(at \\in Q) ~> (at \\in P)",
          "[][at' \\in P \\/ at \\in Q]_at",
          "at \\in P /\\ [](at \\in Q => [](at \\in P))",
          "\\A s \\in Q : [](at = s => <>(at \\in P))");

  @Data
  Iterable<Tuple1<Long>> seeds() {
    return Seeds.of(1, 8);
  }

  @Property
  @FromData("seeds")
  @Sharded(2)
  void exploreAndTlcAgreeOnTheVerdict(@ForAll long seed) throws IOException, InterruptedException {
    var machine = Machine.of(seed);
    var random = new SplittableRandom(~seed);
    var deadlock =
        Machine.pick(List.of("", "", "CHECK_DEADLOCK TRUE", "CHECK_DEADLOCK FALSE"), random);
    var entries =
        Machine.some(List.of("INVARIANT Inv", "PROPERTY First", "PROPERTY Second"), random);
    var bound =
        Machine.pick(List.of("", "", "", "CONSTRAINT Within", "ACTION_CONSTRAINT Allowed"), random);
    var definitions = definitions(machine, random);
    try (var files = new MachineSpec(machine, random, definitions + probes(definitions))) {
      files.configure(
          String.join("\n", "SPECIFICATION Spec", String.join("\n", entries), bound, deadlock, ""));
      int status = tlc(files.module());
      boolean warns = status == DEADLOCK && deadlock.isEmpty();
      int verdict = warns ? tlc(files.module(), "-deadlock") : status;
      var tern = MainTest.tern("explore", files.module().toString());
      var context = "TLC: %s\n%s\n%s".formatted(verdict, tern, files);
      assertTrue(verdict == 0 || verdict == DEADLOCK || VIOLATED.contains(verdict), context);
      if (verdict == 0 && tern.out().matches("(?s).*(may hold merely|cannot fail).*")) {
        boolean isCutOff = holds(files, "Spec PROPERTY Impossible " + bound);
        for (var entry : entries) {
          if (!isCutOff && probes(definitions).contains(entry.replace("PROPERTY ", ""))) {
            var probe = entry + "Nowhere " + bound;
            isCutOff = holds(files, "Spec " + probe) && !holds(files, "Unfair " + probe);
          }
        }
        assertEquals(isCutOff ? 2 : 0, tern.status(), context);
      } else {
        assertEquals(verdict == 0 ? 0 : 1, tern.status(), context);
      }
      if (status == 0 || warns) {
        // TLC itself warns of liveness under a constraint, which may also leave no step.
        var warnings =
            tern.out()
                .lines()
                .filter(it -> !it.matches(".*(may hold merely because|took no step).*"));
        assertEquals(warns, warnings.anyMatch(it -> it.contains("Warning")), context);
        assertEquals(warns, tern.out().contains("deadlock"), context);
      }
    }
  }

  private static boolean holds(MachineSpec files, String config)
      throws IOException, InterruptedException {
    files.configure("SPECIFICATION " + config);
    return tlc(files.module(), "-deadlock") == 0;
  }

  /// Returns a copy with an impossible goal of each definition that has a `~>`.
  private static String probes(String definitions) {
    return definitions
        .lines()
        .filter(it -> it.contains("~>"))
        .map(it -> it.replaceFirst(" ==(.*~>).*", "Nowhere ==$1 (at \\\\in {})\n"))
        .collect(Collectors.joining());
  }

  private static String definitions(Machine machine, RandomGenerator random) {
    var fairness =
        Machine.pick(
            List.of("", " /\\ WF_vars(Next)", " /\\ SF_vars(Next /\\ at' > at) /\\ WF_vars(Next)"),
            random);
    return """
    Spec == Init /\\ [][Next]_vars%s
    Unfair == Init /\\ [][Next]_vars
    Inv == at \\in %s
    Within == at \\in {0} \\cup %s
    Allowed == at' \\in %s
    First == %s
    Second == %s
    Impossible == <>(at \\in {})
    """
        .formatted(
            fairness,
            mostStates(machine, random),
            mostStates(machine, random),
            mostStates(machine, random),
            formula(machine, random),
            formula(machine, random));
  }

  private static String formula(Machine machine, RandomGenerator random) {
    return Machine.pick(FORMULAS, random)
        .replace("P", mostStates(machine, random))
        .replace("Q", MachineSpec.set(List.of(Machine.pick(machine.states(), random))));
  }

  /// Returns the set of all states, or of all but one.
  static String mostStates(Machine machine, RandomGenerator random) {
    int missing = random.nextInt(machine.states().size() + 2);
    return MachineSpec.set(machine.states().stream().filter(it -> it != missing).toList());
  }

  /// Runs TLC as a user would, without any of Tern's code, and returns its exit code. Its output
  /// goes to `tlc.log` beside the module.
  static int tlc(Path module, String... options) throws IOException, InterruptedException {
    var scratch = Files.createTempDirectory(module.getParent(), "tlc");
    var command =
        new ArrayList<>(
            List.of(
                JavaLauncher.PATH,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-Djava.io.tmpdir=" + scratch,
                TlcJar.withoutStatistics(scratch),
                "-cp",
                System.getProperty("java.class.path"),
                "tlc2.TLC",
                "-metadir",
                scratch.toString()));
    command.addAll(List.of(options));
    command.add(String.valueOf(module.getFileName()));
    return new ProcessBuilder(command)
        .directory(module.resolveSibling(".").toFile())
        .redirectErrorStream(true)
        .redirectOutput(module.resolveSibling("tlc.log").toFile())
        .start()
        .waitFor();
  }
}
