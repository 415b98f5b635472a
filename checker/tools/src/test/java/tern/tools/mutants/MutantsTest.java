package tern.tools.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.tools.coverage.AllModels;
import tern.tools.mutants.Outcome.Result;

final class MutantsTest {
  private static final String RULE =
      """
      import tern.kernel.*;
      class Rule {
        Step act(Step t, Rank r, Message m, boolean a, boolean b) {
          if (a || b) {
            return t.die(Assertion.Audit);
          }
          var u = t.check(a || b, Assertion.Audit).with(x -> x.withReadonly(true)).send(r, m);
          return a && b ? u : t;
        }
      }
      """;

  private static List<Mutant> mutants(Path directory, String source) throws IOException {
    return Sources.mutants(List.of(Files.writeString(directory.resolve("Rule.java"), source)));
  }

  private static List<String> names(List<Mutant> mutants) {
    return mutants.stream().map(Mutant::name).toList();
  }

  private static Mutant named(String name) {
    return new Mutant(name, Mutant.Operator.GUARD, Path.of("Rule.java"), 0, 1, "true");
  }

  @Test
  void rulesAreMutatedAndAssertionsAreNot(@TempDir Path directory) throws IOException {
    var mutants = mutants(directory, RULE);
    assertEquals(
        List.of(
            "Rule.act: drop _.send(r, m)",
            "Rule.act: _.send(r, m) before with",
            "Rule.act: drop _.with(x -> x.withReadonly(true))",
            "Rule.act: always a && b",
            "Rule.act: never a && b",
            "Rule.act: always a",
            "Rule.act: always b"),
        names(mutants));
    assertEquals(
        "t.check(a || b, Assertion.Audit).send(r, m).with(x -> x.withReadonly(true))",
        mutants.get(1).replacement());
    assertEquals(
        names(mutants), names(mutants(directory, "\n\n" + RULE.replace(".send", "\n.send"))));
  }

  @Test
  void theDrawDependsOnNamesAndSeedAlone() {
    var all = IntStream.range(0, 100).mapToObj(i -> named("m" + i)).toList();
    var drawn = Mutant.draw(all, 10, 1);
    assertEquals(10, drawn.size());
    assertEquals(drawn, Mutant.draw(all.reversed(), 10, 1));
    assertNotEquals(drawn, Mutant.draw(all, 10, 2));
  }

  @Test
  @Tag("exhaustive")
  void mutantsOfTheKernelAreJudged(@TempDir Path directory) throws Exception {
    var expected =
        Map.of(
            "Discover.findInode: drop _.send(from, discoverAck(message, true))", Result.CAUGHT,
            "Clients.blacklistClient: always k.blacklisted()", Result.GOAL,
            "Discover.handleExportDiscover: never recovers", Result.UNCHANGED,
            "Discover.decline: always erases", Result.UNREACHED,
            "Caps.addImportedCaps: always map.capsOn(d).containsKey(c)", Result.THROWS,
            "Answering.answer: always wantsDir", Result.SILENT);
    var files =
        Stream.of(
                "importing/Discover.java",
                "session/Caps.java",
                "cache/Answering.java",
                "client/Clients.java")
            .map(Sources.KERNEL::resolve)
            .toList();
    var mutants =
        Sources.mutants(files).stream().filter(it -> expected.containsKey(it.name())).toList();
    var found = new HashMap<String, Result>();
    Campaign.run(
            mutants, List.of("client-pair", "client-blacklisted"), directory, Duration.ofMinutes(2))
        .forEach((mutant, outcome) -> found.put(mutant.name(), outcome.result()));
    assertEquals(expected, found);
  }

  @Test
  @Tag("exhaustive")
  void aRunEndsAtItsTimeLimit(@TempDir Path directory) throws IOException {
    var mutants = mutants(directory, RULE);
    assertThrows(
        TimeoutException.class,
        () -> Campaign.run(mutants, List.of("handover"), directory, Duration.ZERO));
  }

  @Test
  void newAndFormerSurvivorsAreReported() {
    var listed = Map.of("same", Result.SILENT, "former", Result.SILENT, "gone", Result.GOAL);
    var survivors = new Survivors(List.of(new Survivors.Reason(listed, "why")));
    var silent = new Outcome(Result.SILENT, "handover", "");
    var outcomes =
        Map.of(
            named("same"),
            silent,
            named("new"),
            silent,
            named("former"),
            new Outcome(Result.CAUGHT, "handover", "RestInv"),
            named("dead"),
            Outcome.UNREACHED);
    assertEquals(
        Set.of(
            "new is SILENT, but is not listed",
            "former is CAUGHT, but is listed as SILENT",
            "gone is listed, but is not in the sample"),
        Set.copyOf(survivors.differences(outcomes, "")));
  }

  @Test
  void everySurvivorHasAReasonAndTheManualCountsThem() throws IOException {
    var survivors = Survivors.read();
    survivors.reasons().forEach(reason -> assertFalse(reason.why().isBlank(), reason.toString()));
    var page = Files.readString(AllModels.HOME.resolve("checker/tools/bench.md"));
    for (var result : List.of(Result.THROWS, Result.GOAL, Result.GROWS, Result.SILENT)) {
      var row =
          "| `%s` | %s |"
              .formatted(result, Collections.frequency(survivors.results().values(), result));
      assertTrue(page.contains(row), row);
    }
  }
}
