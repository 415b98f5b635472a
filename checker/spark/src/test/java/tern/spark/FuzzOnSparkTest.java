package tern.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Strategy;
import tern.cli.command.ModelOptions;
import tern.engine.explore.Limits;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.fuzz.RemoteBatch;
import tern.engine.verdict.Skips;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests `tern fuzz --spark`.
final class FuzzOnSparkTest {
  private static final String SPARK = " --spark local[2]";

  @TempDir private Path directory = Path.of("");

  private static JsonNode fuzz(String words, String... more) {
    var all = Stream.concat(Stream.of(("fuzz --json " + words).split(" ")), Stream.of(more));
    var result = Cli.run(all.toArray(String[]::new));
    assertNotEquals(2, result.status(), result.err());
    var json = JsonMapper.shared().readTree(result.out());
    assertEquals(json.get("violations").isEmpty() ? 0 : 1, result.status());
    return json;
  }

  private static List<String> violations(JsonNode report) {
    return report
        .get("violations")
        .valueStream()
        .map(it -> it.get("property").asString() + " " + it.get("steps") + " " + it.get("repair"))
        .toList();
  }

  @Test
  void findsEachViolationOfCancelOnceAndItsTraceReplays() {
    var report = fuzz("cancel --events 12001 --random-seed 5" + SPARK, "--output", "" + directory);
    assertEquals(
        List.of(
            "HandleExportCancelUnknown 7 \"IgnoreUnknownCancel\"",
            "StoppedReplicasInv 8 \"DropStoppedReplicas\"",
            "ShutdownPassMigration 10 \"AwaitMigrations\""),
        violations(report));
    assertEquals(12_001, report.get("events").asInt());
    assertEquals(2, report.get("threads").asInt());
    for (var violation : report.get("violations")) {
      var replay = Cli.run("replay", violation.get("file").asString());
      assertNotEquals(2, replay.status(), replay.err());
      assertTrue(replay.out().contains(violation.get("property").asString()), replay.out());
    }
  }

  @Test
  void hasTheFieldsOfALocalReportButCountsNoStates() {
    var words = "cancel --protocol sound --events 500";
    var local = fuzz(words);
    var remote = fuzz(words + SPARK);
    assertEquals(List.copyOf(local.propertyNames()), List.copyOf(remote.propertyNames()));
    assertEquals(
        List.copyOf(local.get("coverage").propertyNames()),
        List.copyOf(remote.get("coverage").propertyNames()));
    assertTrue(remote.at("/coverage/states").isNull());
    assertEquals(List.of(), violations(remote));
  }

  @Test
  void aSeedRepeatsARun() {
    var words = "handover --protocol sound --threads 3 --events 14000" + SPARK + " --random-seed ";
    var first = fuzz(words + 1);
    assertEquals(first, fuzz(words + 1));
    assertNotEquals(first.get("walks"), fuzz(words + 2).get("walks"));
  }

  @Test
  void aLocalRunContinuesFromTheCorpus() {
    var words = "cancel --protocol sound --random-seed 1 --corpus";
    var remote = fuzz("--events 60000" + SPARK + " " + words, "" + directory);
    var local = fuzz("--events 1 " + words, "" + directory);
    assertEquals("[]", local.get("corpusNotes").toString());
    assertTrue(remote.get("corpus").asInt() > 500, remote.toString());
    assertTrue(local.get("corpus").asInt() >= remote.get("corpus").asInt(), local.toString());
  }

  @Test
  void stopsAtTheFirstViolationOrAtTheTimeLimit() {
    assertEquals(1, violations(fuzz("cancel --until first --time 1h" + SPARK)).size());
    assertEquals(List.of(), violations(fuzz("cancel --protocol sound --time 1s" + SPARK)));
  }

  @Test
  void theExecutorsInjectNetworkFaults() {
    var words = "handover --protocol sound --network loss --until first --events 8000";
    var report = fuzz(words + " --random-seed 1" + SPARK);
    assertEquals(1, violations(report).size());
  }

  @Test
  void eachRoundKnowsTheCoverageOfAllEarlierBatches() {
    var binding = ModelOptions.with("cancel", new TreeMap<>());
    var spark = new Commands().fuzz("local[2]", binding, "", List.of(), 1, Skips.NONE);
    Set<Long> merged = new TreeSet<>();
    var starts = new ArrayList<Boolean>();
    var watched =
        new RemoteBatch.Workers() {
          @Override
          public int count() {
            return 2;
          }

          @Override
          public List<RemoteBatch.Result> run(List<RemoteBatch> batches, long[] known) {
            assertEquals(List.copyOf(merged), Arrays.stream(known).sorted().boxed().toList());
            batches.forEach(batch -> starts.add(!batch.starts().isEmpty()));
            var results = spark.run(batches, known);
            var novel =
                results.stream()
                    .flatMap(result -> result.novel().stream())
                    .flatMap(line -> Stream.ofNullable(line.feature()))
                    .toList();
            assertFalse(novel.stream().anyMatch(merged::contains));
            merged.addAll(novel);
            return results;
          }
        };
    var plan =
        new CampaignSettings(
            1, 10_000, Limits.NONE.time(), 2, CampaignSettings.DEFAULT_STEPS, Strategy.GUIDED);
    var campaign =
        new Campaign(
            binding.fuzz("", List.of(), 1, Skips.NONE).fuzz().subject(), plan, null, watched);
    campaign.run(_ -> false);
    assertEquals(List.of(false, false, true, true), starts);
    assertEquals(merged.size(), campaign.statistics().corpus());
  }
}
