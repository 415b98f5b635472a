package tern.cli.ceph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.CommandResult;
import tern.binding.report.Deadline;
import tern.ceph.CephBinding;
import tern.ceph.CephLiveness;
import tern.ceph.UnfinishedLiveness;
import tern.ceph.verify.liveness.FairSource;
import tern.cli.MainTest;
import tern.cli.command.ModelOptions;
import tern.engine.verdict.Skips;
import tools.jackson.databind.json.JsonMapper;

class LivenessCommandTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  @Test
  void theSoundProtocolSatisfiesEveryLivenessProperty() {
    var outcome = MainTest.tern("liveness", "cancel", "--protocol", "sound", "--json");
    assertEquals(0, outcome.status(), outcome.err());
    var json = JSON.readTree(outcome.out());
    assertEquals("sound", json.at("/protocol").stringValue());
    assertTrue(json.at("/fairness").stringValue().startsWith("weak fairness of each source"));
    assertEquals("RestReachable", json.at("/properties/0/name").stringValue());
    json.at("/properties")
        .forEach(property -> assertEquals("holds", property.at("/answer").stringValue()));
  }

  @Test
  void aViolationHasAStemAndACycle() {
    var outcome = MainTest.tern("liveness", "drain", "--json");
    assertEquals(1, outcome.status(), outcome.err());
    var imports = JSON.readTree(outcome.out()).at("/properties/2");
    assertEquals("ImportEndsProp", imports.at("/name").stringValue());
    assertEquals("VIOLATED", imports.at("/answer").stringValue());
    assertTrue(imports.at("/stem").size() > 10);
    assertEquals(0, imports.at("/cycle").size());
  }

  @Test
  void severalModelsAreATable() {
    var outcome = MainTest.tern("liveness", "handover", "waits", "--without", "monitor");
    assertEquals(1, outcome.status(), outcome.err());
    var lines = outcome.out().lines().toList();
    assertTrue(lines.getFirst().startsWith("model "), outcome.out());
    assertTrue(lines.get(2).endsWith("all but monitor"), outcome.out());
    assertTrue(lines.get(3).startsWith("Bounds of handover: 2 ranks"), outcome.out());
  }

  @Test
  void badInputIsOneLine() {
    assertEquals(
        "tern: no model handovr, did you mean handover?\n",
        MainTest.tern("liveness", "handovr").err());
    var unknown = MainTest.tern("liveness", "handover", "--without", "chanels");
    assertEquals(2, unknown.status());
    assertTrue(
        unknown.err().contains("CHANNELS, QUEUES, JOURNALS, FLUSHES, REQUESTS, MAPS, MONITOR"),
        unknown.err());
    assertEquals(1, unknown.err().lines().count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"handover", "handover waits"})
  void aLimitLeavesEachModelNotDecided(String models) {
    var command = "liveness " + models + " --time 0s";
    var limit = "handover (seed) ran out of time; raise the limit with --time";
    var outcome = MainTest.tern(command.split(" "));
    assertEquals(2, outcome.status());
    assertEquals("tern: " + limit + "\n", outcome.err());
    assertTrue(outcome.out().startsWith("Not decided: " + limit), outcome.out());

    var lines =
        MainTest.tern((command + " --json").split(" ")).out().lines().map(JSON::readTree).toList();
    assertEquals(
        List.of(models.split(" ")), lines.stream().map(it -> it.path("model").asString()).toList());
    lines.forEach(it -> assertEquals("not decided", it.path("result").asString()));
  }

  @Test
  void aViolationDecidesTheResultDespiteALimitInAnotherModel() {
    var inTime = new ModelOptions().choose("handover");
    var late = new ModelOptions().choose("waits");
    var unfair = List.of(FairSource.CHANNELS);
    var report = inTime.liveness(new TreeSet<>(unfair), Deadline.in(Duration.ofDays(1)));
    Function<CephBinding, CommandResult> checker =
        model ->
            model.name().equals(late.name())
                ? new UnfinishedLiveness(model, /* isOutOfTime= */ true, Skips.NONE)
                : new CephLiveness(model, report.orElseThrow(), Skips.NONE);
    var out = new StringWriter();
    var table = new LivenessTable(unfair, /* json= */ false, new PrintWriter(out));

    assertTrue(table.check(List.of(late, inTime), checker).isViolated());

    assertTrue(out.toString().contains("waits (seed) ran out of time"), out.toString());
    assertTrue(out.toString().contains("VIOLATED"), out.toString());
  }
}
