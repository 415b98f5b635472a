package tern.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.cli.RefereeCase.parse;
import static tern.cli.oracle.Machine.pick;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.Tuple.Tuple1;
import net.jqwik.api.lifecycle.AfterContainer;
import tern.binding.Installation;
import tern.cli.oracle.Seeds;
import tern.support.Cleanup;
import tern.testing.Sharded;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;
import tools.jackson.databind.JsonNode;

/// Runs the commands on random small models, and checks the claims of each against the others.
@Tag("exhaustive")
class RefereeProperties {
  private static final Pattern ADVICE =
      Pattern.compile("(?m)(?::|run) (?:checker/)?tern ((?:check|explore|find|liveness) .*)$");

  private static final Pattern REPAIR = Pattern.compile("(?m)^  Repair (\\w+)");
  static final String[] FUZZING = {"--events", "500", "--random-seed", "1"};

  /// Leaves so few frequent events that a short walk reaches a stop or a failure.
  private static final String LITTLE_LOAD =
      " --set MaxExports=1 --set MaxPins=0 --set MaxLocks=0 --set MaxWaiters=0 --set MaxTrims=0";

  /// The first seed that draws an invariant of the user's, which makes a case ten times as slow.
  private static final long SEED_WITH_OWN_INVARIANT = 33;

  private static final TlcPool TLC = new TlcPool(TlcJar.bundled());

  @AfterContainer
  static void stopTlc() {
    TLC.close();
  }

  @Data
  Iterable<Tuple1<Long>> seeds() {
    var seeds = new ArrayList<Tuple1<Long>>();
    Seeds.of(2, 23).forEach(seeds::add);
    if (seeds.size() > 2) {
      seeds.add(Tuple.of(SEED_WITH_OWN_INVARIANT));
    }
    return seeds;
  }

  @Property
  @FromData("seeds")
  @Sharded(4)
  void theCommandsAgreeWithEachOther(@ForAll long seed) throws IOException {
    var directory = Files.createTempDirectory("referee");
    try {
      var drawn = RefereeCase.draw(seed, directory);
      assertAll(
          drawn.toString(),
          () -> adviceShowsWhatItPromises(drawn),
          () -> namedRepairsRemoveTheirTraces(drawn),
          () -> fuzzingALargeClusterReportsWhatItsLogViolates(drawn),
          () -> new VerdictComparison(drawn).requireAgreement(),
          () -> noLostUpdateHoldsOnlyWhereTlcLosesNone(drawn));
    } finally {
      Cleanup.delete(directory);
    }
  }

  private static void adviceShowsWhatItPromises(RefereeCase drawn) {
    var outcomes =
        List.of(
            drawn.run("check", "--verbose"),
            drawn.run("explore"),
            drawn.run("explore", "--max-states", "20"),
            drawn.run("fuzz", FUZZING));
    var commands =
        outcomes.stream()
            .flatMap(it -> ADVICE.matcher(it.out() + it.err()).results())
            .map(it -> TranscriptTest.split(it.group(1)))
            .distinct()
            .toList();
    assertFalse(commands.isEmpty(), "no command gives advice");
    commands.forEach(it -> follow(it, drawn));
  }

  /// Requires that advice is about the same model, and that a search finds the violation again.
  private static void follow(List<String> advice, RefereeCase drawn) {
    var message = "advice " + advice;
    var outcome = drawn.tern(advice);
    assertTrue(
        outcome.status() < 2 || outcome.err().contains("stopped by --max-states"),
        message + ": " + outcome);
    var result = parse(drawn.tern(with(advice, "--json")));
    var explored = drawn.json("explore");
    assertEquals(explored.get("protocol"), result.get("protocol"), message);
    var states = explored.at("/kernel/distinct");
    switch (advice.getFirst()) {
      case "liveness" -> assertEquals(states, result.get("states"), message);
      case "find" -> {
        assertEquals(0, outcome.status(), message);
        var violation =
            explored
                .get("violations")
                .valueStream()
                .filter(it -> advice.getLast().equals(VerdictComparison.predicate(name(it))))
                .findFirst()
                .orElseThrow(() -> new AssertionError(message + " is about no violation"));
        assertEquals(violation.get("steps"), result.get("steps"), message);
      }
      default -> {
        boolean isLimited = advice.contains("--max-states");
        var found = result.at("/kernel/distinct");
        assertTrue(isLimited ? found.asInt() > 21 : found.equals(states), message);
      }
    }
  }

  private static void namedRepairsRemoveTheirTraces(RefereeCase drawn) throws IOException {
    for (var result : List.of(drawn.json("check"), drawn.json("fuzz", FUZZING))) {
      for (var violation : result.get("violations")) {
        var repair = violation.path("repair").asString("");
        requireRemoval(repair, name(violation), violation.get("trace"), drawn);
      }
    }
    for (var violation : drawn.json("explore").get("violations")) {
      var predicate = VerdictComparison.predicate(name(violation));
      if (!predicate.isEmpty()) {
        var ending = drawn.run("find", predicate).out();
        // Of several violations in the last state, the diagram does not say which a repair is for.
        if (ending.lines().filter(it -> it.startsWith("✗")).count() == 1) {
          var repair = REPAIR.matcher(ending).results().map(it -> it.group(1)).findFirst();
          var trace = drawn.json("find", predicate).get("trace");
          requireRemoval(repair.orElse(""), name(violation), trace, drawn);
        }
      }
    }
  }

  private static void requireRemoval(
      String repair, String violated, JsonNode trace, RefereeCase drawn) throws IOException {
    if (repair.isEmpty()) {
      return;
    }
    var lines = new ArrayList<>(List.of("{\"tern\":1}"));
    trace.forEach(step -> lines.add(step.toString()));
    var file = Files.write(Files.createTempFile(drawn.directory, "trace", ".ndjson"), lines);
    var words = new ArrayList<>(List.of("validate", file.toString(), "--kernel-only", "--json"));
    words.add("--model");
    words.addAll(drawn.arguments());
    assertTrue(shows(parse(drawn.tern(words)), violated), "the trace of " + violated);
    assertFalse(
        shows(parse(drawn.tern(with(words, "--repair", repair))), violated),
        "the trace of %s survives the repair %s".formatted(violated, repair));
  }

  private static boolean shows(JsonNode validation, String violated) {
    return validation.get("agrees").asBoolean()
        && (validation.path("assertion").asString("").equals(violated)
            || names(validation).contains(violated));
  }

  /// Runs in one case in four, because the fuzzer takes seconds to shrink a violation.
  private static void fuzzingALargeClusterReportsWhatItsLogViolates(RefereeCase drawn)
      throws IOException {
    var random = drawn.random;
    if (random.nextInt(4) != 0) {
      return;
    }
    var line =
        "fuzz --ranks %s --directories 8 --clients %s --steps 60 --events 600 --check-every %s --random-seed %s --set %s"
            .formatted(
                random.nextInt(2, 4),
                random.nextInt(3),
                pick(List.of(1, 500), random),
                random.nextInt(1_000_000),
                pick(List.of("MaxStops=1 --set MaxDrains=3", "MaxFailures=1"), random));
    compareFuzzerWithLog(line, drawn);
    compareFuzzerWithLog(line + LITTLE_LOAD, drawn);
  }

  private static void compareFuzzerWithLog(String line, RefereeCase drawn) throws IOException {
    var log = Files.createTempFile(drawn.directory, "walk", ".ndjson").toString();
    var words = new ArrayList<>(with(TranscriptTest.split(line), "--log", log));
    words.addAll(drawn.options());
    var fuzzed = drawn.tern(with(words, "--json"));
    if (parse(fuzzed).get("events").asInt() == 0) {
      return; // the budgets allow no step, and validate refuses an empty log
    }
    var reported = names(parse(fuzzed));
    var validated = names(parse(drawn.tern(List.of("validate", log, "--json"))));
    assertTrue(reported.containsAll(validated), line + " misses one of " + validated);
    assertEquals(reported.isEmpty() ? 0 : 1, fuzzed.status(), line);
    var often = parse(fuzzed).at("/established/notes/NoncesInv").asString("");
    var walks = parse(fuzzed).get("walks");
    assertTrue(
        reported.contains("NoncesInv") || often.contains("of %s of %1$s walk".formatted(walks)),
        line + " does not say that it has checked every walk: " + often);
  }

  private static void noLostUpdateHoldsOnlyWhereTlcLosesNone(RefereeCase drawn) {
    var binding = drawn.binding();
    boolean crashes = binding.model().bounds().failures() > 0 || !binding.model().kills().isEmpty();
    if (!crashes || !drawn.guarantees("  holds").contains("no lost update")) {
      return;
    }
    var config =
        binding
            .config()
            .over(new Config.Behaviours.Specification("UpdatesSpec"))
            .checking(List.of("AcknowledgedInv"), List.of());
    var spec = new TlcSpec(Installation.spec().resolve("Updates.tla"), config.text());
    try (var run = TLC.start(spec, /* workers= */ 1, _ -> {})) {
      assertInstanceOf(Verdict.Holds.class, run.await().verdict(), "AcknowledgedInv");
    }
  }

  static String name(JsonNode violation) {
    return violation.get("property").asString();
  }

  static List<String> names(JsonNode result) {
    return result.get("violations").valueStream().map(RefereeProperties::name).toList();
  }

  static List<String> with(List<String> words, String... more) {
    return Stream.concat(words.stream(), Stream.of(more)).toList();
  }
}
