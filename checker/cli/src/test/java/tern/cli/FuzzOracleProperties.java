package tern.cli;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple.Tuple1;
import tern.binding.user.SpecBinding;
import tern.cli.oracle.Machine;
import tern.cli.oracle.MachineSpec;
import tern.cli.oracle.Seeds;
import tern.engine.verdict.Skips;
import tern.engine.walk.Walker;
import tern.testing.Sharded;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares `tern fuzz FILE.tla` with `tern explore`, on random machines with random initial
/// states, invariants, assertions, constraints and settings of `CHECK_DEADLOCK`.
@Tag("exhaustive")
class FuzzOracleProperties {
  /// The walks on the evaluator take the first half of these steps, and ordinary walks follow.
  private static final int EVENTS = 4_000;

  @Data
  Iterable<Tuple1<Long>> seeds() {
    return Seeds.of(1, 6);
  }

  @Property
  @FromData("seeds")
  @Sharded(2)
  void walksOnTheEvaluatorFindTheViolationsAndActionsThatExploreFinds(@ForAll long seed)
      throws IOException {
    var machine = Machine.of(seed);
    var random = new SplittableRandom(~seed);
    var entries =
        List.of(
            Machine.pick(List.of("INIT Init", "INIT Anywhere"), random),
            Machine.pick(List.of("NEXT Next", "NEXT Next", "NEXT Asserting"), random),
            Machine.pick(List.of("CHECK_DEADLOCK TRUE", "CHECK_DEADLOCK FALSE"), random),
            String.join("\n", Machine.some(List.of("INVARIANT First", "INVARIANT Second"), random)),
            String.join(
                "\n",
                Machine.some(List.of("CONSTRAINT Within", "ACTION_CONSTRAINT Allowed"), random)));
    try (var files = new MachineSpec(machine, random, definitions(machine, random))) {
      var module = files.configure(String.join("\n", entries)).module();
      var explored = json("explore", module.toString());
      var fuzzed =
          json("fuzz", module.toString(), "--events", "" + EVENTS, "--random-seed", "" + seed);
      var context = "%s\n%s\n%s".formatted(explored, fuzzed, files);
      assertEquals(violations(explored), violations(fuzzed), context);
      for (var violation : fuzzed.path("violations")) {
        assertTrue(violation.path("event").asInt() <= EVENTS / 2, context);
      }
      if (violations(explored).isEmpty()) {
        assertEquals(actions(explored), actionsOfWalks(module, seed), context);
      }
    }
  }

  private static String definitions(Machine machine, RandomGenerator random) {
    return """
    Anywhere == at \\in {0} \\cup %s /\\ box = [tags |-> {}, slots |-> <<>>, trail |-> <<>>]
    Asserting == Assert(at \\in %s, "misplaced") /\\ Next
    First == at \\in %s
    Second == at \\in %s
    Within == at \\in {0} \\cup %s
    Allowed == at' \\in %s
    """
        .formatted(
            MachineSpec.set(Machine.some(machine.states(), random)),
            ExploreOracleProperties.mostStates(machine, random),
            ExploreOracleProperties.mostStates(machine, random),
            ExploreOracleProperties.mostStates(machine, random),
            ExploreOracleProperties.mostStates(machine, random),
            ExploreOracleProperties.mostStates(machine, random));
  }

  private static JsonNode json(String command, String... words) {
    var all = new ArrayList<>(List.of(command, "--json"));
    all.addAll(List.of(words));
    var outcome = MainTest.tern(all.toArray(String[]::new));
    assertTrue(outcome.status() <= 1, outcome.toString());
    return JsonMapper.shared().readTree(outcome.out());
  }

  private static Set<String> violations(JsonNode result) {
    return result
        .path("violations")
        .valueStream()
        .map(it -> it.path("property").asString())
        .collect(toSet());
  }

  private static Set<String> actions(JsonNode explored) {
    var counts = explored.path("actions");
    return counts.propertyNames().stream()
        .filter(it -> counts.path(it).asLong() > 0)
        .collect(toSet());
  }

  private static Set<String> actionsOfWalks(Path module, long seed) {
    try (var spec = SpecEvaluator.of(module, null, List.of(), TlcJar.bundled())) {
      var binding = new SpecBinding("Root", spec, new TreeMap<>(), List.of());
      var subject =
          (Walker<?, ?, ?, ?>) binding.fuzz("", List.of(), 0, Skips.NONE).fuzz().subject();
      var series = Objects.requireNonNull(subject.ownWalks()).walks(seed, 10, subject.properties());
      var actions = new HashSet<String>();
      for (int left = EVENTS; left > 0; ) {
        var batch = series.take(left, Set.of());
        assertEquals(List.of(), batch.suspect());
        actions.addAll(batch.actions());
        left -= batch.steps();
      }
      return actions;
    }
  }
}
