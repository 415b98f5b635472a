package tern.checker.cli.verify;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tern.checker.binding.report.Deadline;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.CephLiveness;
import tern.checker.ceph.liveness.FairSource;
import tern.checker.cli.MainTest;
import tern.checker.cli.command.ModelOptions;
import tern.engine.warn.Skips;
import tern.tla.UserError;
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
    assertEquals(
        "tern: handover ran out of time; raise the limit with --time\n",
        MainTest.tern("liveness", "handover", "--time", "0s").err());
    var unknown = MainTest.tern("liveness", "handover", "--without", "chanels");
    assertEquals(2, unknown.status());
    assertTrue(
        unknown.err().contains("CHANNELS, QUEUES, JOURNALS, FLUSHES, REQUESTS, MAPS, MONITOR"),
        unknown.err());
    assertEquals(1, unknown.err().lines().count());
  }

  @Test
  void runningOutOfTimeOnSeveralModelsExitsWithTwo() {
    var outcome = MainTest.tern("liveness", "handover", "waits", "--time", "0s");
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("handover ran out of time"), outcome.err());
  }

  @Test
  void theModelsThatWereCheckedInTimeAreReported() {
    var inTime = new ModelOptions().choose("handover");
    var late = new ModelOptions().choose("waits");
    var times = Map.of(inTime.name(), Duration.ofDays(1), late.name(), Duration.ZERO);
    var unfair = List.of(FairSource.CHANNELS);
    Function<CephBinding, CephLiveness> checker =
        model ->
            new CephLiveness(
                model,
                model.liveness(
                    new TreeSet<>(unfair), Deadline.in(requireNonNull(times.get(model.name())))),
                Skips.NONE);
    var out = new StringWriter();
    var table = new LivenessTable(unfair, /* json= */ false, new PrintWriter(out), out::write);

    assertTrue(table.check(List.of(inTime, late), checker).isViolated());

    assertTrue(out.toString().contains("waits ran out of time"), out.toString());
    assertTrue(out.toString().contains("VIOLATED"), out.toString());
    assertThrows(UserError.class, () -> table.check(List.of(late), checker));
  }
}
