package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.cli.MainTest.tern;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.Installation;
import tern.binding.load.Examples;
import tools.jackson.databind.json.JsonMapper;

/// Runs commands on the examples that come with Tern.
final class ExamplesTest {
  @Test
  void everyExampleLoadsByItsShortNameAndIsListed() {
    var list = tern("models").out();
    for (var name : Examples.NAMES) {
      var outcome = tern("fuzz", name, "--events", "100", "--random-seed", "1");
      assertTrue(outcome.out().contains("Nothing found."), outcome.toString());
      assertTrue(list.contains("\n" + name + " "), list);
      assertFalse(Files.exists(Installation.models().resolve(name + ".cfg")), name);
    }
    var full = tern("models", "--verbose").out();
    assertTrue(full.contains("with proposers=2, acceptors=3, skipsFirstPhase=false.\n"), full);
  }

  @Test
  @Tag("exhaustive")
  void checkNamesTheGuaranteesAndListsThePropertiesOnlyOnRequest() {
    var brief = tern("check", "cancel", "--kernel-only").out();
    assertTrue(brief.contains("no abort        fails           holds\n"), brief);
    assertFalse(brief.contains("SingleOwnerInv") || brief.contains("agree"), brief);
    var full = tern("check", "cancel", "--kernel-only", "--verbose").out();
    assertTrue(full.contains("SingleOwnerInv"), full);
  }

  /// `DurabilityTest` shows the lost update on this model.
  @Test
  @Tag("exhaustive")
  void aModelThatViolatesOneOwnerAlsoViolatesNoLostUpdate() {
    var brief = tern("check", "recovers-again", "--protocol", "seed", "--kernel-only").out();
    assertTrue(brief.contains("one owner       fails\nno lost update  fails\n"), brief);
    assertTrue(brief.contains("\nDurableOwnerInv "), brief);
  }

  @Test
  void aRefusalQuotesAFileNameWithAPercentSign() {
    var outcome = tern("explore", "a%b.java", "--protocol", "sound");
    assertTrue(outcome.err().endsWith("a%b.java is a class\n"), outcome.toString());
  }

  @Test
  void theListOfModelsFitsAScreen() {
    var list = tern("models").out();
    assertTrue(list.lines().count() < 24 && list.lines().allMatch(it -> it.length() <= 80), list);
    assertTrue(list.contains(" cancel,"), list);
  }

  @Test
  @Tag("exhaustive")
  void anExampleFindsItsSpec() {
    var outcome = tern("conform", "two-phase-commit", "--set", "managers=2");
    assertEquals(0, outcome.status(), outcome.toString());
  }

  @Test
  void aTraceFromAReducedSearchReplays(@TempDir Path directory) throws IOException {
    var found =
        tern(
            "explore",
            "paxos",
            "--set",
            "skipsFirstPhase=true",
            "--symmetry",
            "--format",
            "ndjson");
    assertEquals(1, found.status(), found.toString());
    var trace = Files.writeString(directory.resolve("trace.ndjson"), found.out());
    var explained = tern("explain", trace.toString());
    assertTrue(explained.out().contains("Agreement does not hold"), explained.toString());
  }

  @Test
  void symmetryReducesTheCount() {
    var json = JsonMapper.shared();
    var full = json.readTree(tern("explore", "paxos", "--set", "proposers=1", "--json").out());
    var reduced =
        json.readTree(
            tern("check", "paxos", "--set", "proposers=1", "--json", "--symmetry", "--kernel-only")
                .out());
    assertTrue(reduced.at("/kernel/distinct").intValue() < full.at("/kernel/distinct").intValue());
    assertTrue(reduced.at("/symmetrySample").intValue() > 0);
    assertFalse(full.has("symmetrySample"));
  }

  @Test
  void aPassStatesTheNetworkAndTheBudgets() {
    var outcome =
        tern("explore", "two-phase-commit", "--skip", "NobodyWaits", "--set", "crashes=1");
    assertEquals(0, outcome.status(), outcome.toString());
    assertEquals(
        "The network reorders and repeats messages. Budgets: crashes=1. Tern adds no other fault.",
        outcome.out().lines().findFirst().orElseThrow());
  }

  @Test
  void symmetryLeavesLivenessUndecided() {
    var outcome = tern("explore", "two-phase-commit", "--symmetry");
    assertEquals(2, outcome.status(), outcome.toString());
    assertTrue(
        outcome.out().contains("Consistent holds; AllCommitted is reachable"), outcome.toString());
    assertTrue(outcome.out().contains("; not decided: NobodyWaits"), outcome.toString());
  }

  @Test
  void droppingStaleMessagesReducesTheCountAndAddsToTheJson() {
    var json = JsonMapper.shared();
    var full = json.readTree(tern("explore", "two-phase-commit", "--symmetry", "--json").out());
    var command = "check two-phase-commit --symmetry --drop-stale --kernel-only --json";
    var reduced = json.readTree(tern(command.split(" ")).out());
    assertTrue(reduced.at("/kernel/distinct").intValue() < full.at("/kernel/distinct").intValue());
    assertTrue(reduced.at("/staleMessages/dropped").booleanValue());
    assertEquals(full.get("notChecked"), reduced.get("notChecked"));
    assertFalse(full.has("staleMessages"));
  }

  @Test
  void aPropertyThatAReductionLeavesOutIsASkippedCase(@TempDir Path directory) throws IOException {
    var report = directory.resolve("report.xml");
    var command = "check two-phase-commit --drop-stale --kernel-only --json --junit-xml " + report;
    var result = JsonMapper.shared().readTree(tern(command.split(" ")).out());
    var skipped =
        "name=\"%s\" time=\"0.000\">\n      <skipped"
            .formatted(result.at("/notChecked/0").asString());
    assertTrue(Files.readString(report).contains(skipped), Files.readString(report));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "check paxos --drop-stale | remove --drop-stale, or add --kernel-only",
        "explore cancel --drop-stale | --drop-stale applies only to a protocol written in Java",
        "explore paxos --drop-stale --dot a.dot | cannot be combined with --drop-stale",
        "explore paxos --drop-stale --spark local | --drop-stale cannot be combined with --spark",
        "explore tern.examples.TwoPhaseCommit --set managers=2 --drop-stale | is no ActorSystem",
        "explore raft | did you mean the example raft-election?",
        "check paxos --symmetry | remove --symmetry, or add --kernel-only",
        "explore cancel --symmetry | --symmetry applies only to a protocol written in Java",
        "explore tern.examples.TwoPhaseCommit --set managers=2 --symmetry | declares no symmetry"
      })
  void aMistakeGetsOneLine(String command, String message) {
    var outcome = tern(command.split(" "));
    assertEquals(2, outcome.status(), outcome.toString());
    assertEquals(1, outcome.err().lines().count(), outcome.err());
    assertTrue(outcome.err().contains(message), outcome.err());
  }

  @Test
  void aUsersOwnBuildOfAnExampleIsPreferred(@TempDir Path directory) throws IOException {
    var source =
        Files.writeString(
            directory.resolve("LeaseLock.java"),
            """
            package tern.examples;
            import java.util.List;
            public record LeaseLock() implements tern.harness.StateMachine<Integer, String> {
              public Integer initial() { return 0; }
              public List<tern.checker.engine.Step<Integer, String>> steps(Integer n) {
                return List.of();
              }
            }
            """);
    var classes = directory.toString();
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", classes, source.toString()));
    var outcome = tern("explore", "tern.examples.LeaseLock", "--class-path", classes);
    assertTrue(outcome.out().contains("1 state, 0 steps"), outcome.toString());
  }
}
