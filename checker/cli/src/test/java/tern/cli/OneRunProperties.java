package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.example.Once;
import org.example.Wanderer;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.Verdict;
import tern.harness.Violation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests that `tern explore` and `tern fuzz` give the results of [Check] and [Fuzz].
final class OneRunProperties {
  private static String output(Verdict verdict, String command) {
    return MainTest.tern(List.of(Verdict.values()).indexOf(verdict), command, Path.of("")).out();
  }

  private static JsonNode json(Verdict verdict, String command) {
    var json = JsonMapper.shared().readTree(output(verdict, command + " --json"));
    assertEquals(verdict.toString(), json.path("result").asString());
    return json;
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asString).toList();
  }

  private static List<String> column(JsonNode array, String field) {
    return array.valueStream().map(it -> it.path(field).asString()).toList();
  }

  @Property(tries = 100)
  void exploreIsCheck(@ForAll @IntRange(max = 1_000_000) int seed, @ForAll boolean symmetry) {
    var check = Check.of(new Wanderer(seed, /* checksSteps= */ !symmetry));
    var result = (symmetry ? check.symmetry() : check).run();
    var command =
        "explore org.example.Wanderer --set seed=%d --set checksSteps=%s".formatted(seed, !symmetry)
            + (symmetry ? " --symmetry" : "");
    var json = json(result.verdict(), command);

    assertEquals(result.states(), json.at("/kernel/distinct").asInt());
    assertEquals(result.cuts(), json.path("cuts").asInt(0));
    assertEquals(result.graph().transitions(), json.at("/kernel/transitions").asLong());
    assertEquals(result.graph().depth(), json.at("/kernel/depth").asInt());
    assertTrue(texts(json.path("warnings")).containsAll(result.warnings()));
    assertEquals(result.neverHappened(), texts(json.path("neverHappened")));
    assertEquals(
        result.violations().stream().map(Violation::what).toList(),
        column(json.path("violations"), "what"));
    var undecided =
        json.path("properties").valueStream().filter(it -> !it.path("decided").asBoolean());
    assertEquals(
        result.undecided(),
        Stream.concat(
                undecided.map(it -> it.path("name").asString()),
                texts(json.path("notChecked")).stream())
            .toList());
    var text = output(result.verdict(), command);
    result.violations().forEach(it -> assertPrintedOnce(it.text() + "\n", text));
  }

  @Property(tries = 100)
  void fuzzIsFuzz(@ForAll @IntRange(max = 1_000_000) int seed, @ForAll boolean untilFirst) {
    var fuzz =
        Fuzz.of(new Wanderer(seed, /* checksSteps= */ true)).seed(seed).events(300).steps(20);
    var result = (untilFirst ? fuzz.untilFirst() : fuzz).run();
    var command =
        "fuzz org.example.Wanderer --set seed=%d --set checksSteps=true --random-seed %1$d --events 300 --steps 20 --until %s"
            .formatted(seed, untilFirst ? "first" : "all");
    var json = json(result.verdict(), command);

    assertEquals(result.events(), json.path("events").asLong());
    assertEquals(result.warnings(), texts(json.path("warnings")));
    assertEquals(result.unreached(), texts(json.path("unreached")));
    assertEquals(result.unchecked(), texts(json.path("notChecked")));
    assertEquals(
        List.copyOf(result.violations().keySet()), column(json.path("violations"), "property"));
    var text = output(result.verdict(), command);
    result.violations().values().forEach(it -> assertTrue(text.contains(it.toString()), text));
  }

  private static void assertPrintedOnce(String part, String text) {
    assertTrue(text.contains(part), () -> part + " is not in " + text);
    assertEquals(text.indexOf(part), text.lastIndexOf(part), text);
  }

  @Example
  void bothSayThatAViolationDoesNotRepeat() {
    var command = "fuzz org.example.Once --random-seed 1 --events 1000";
    Once.SEEN.clear();
    var schedule =
        Fuzz.of(new Once()).seed(1).events(1000).run().violations().firstEntry().getValue();
    assertTrue(
        schedule.toString().contains("The same steps did not fail again"), schedule::toString);

    Once.SEEN.clear();
    var text = output(Verdict.VIOLATED, command);
    assertPrintedOnce(schedule.toString(), text);
    assertTrue(text.contains("✗ Fresh: 12 steps (not confirmed)"), text);

    Once.SEEN.clear();
    var violation = json(Verdict.VIOLATED, command).at("/violations/0");
    assertFalse(violation.path("confirmed").asBoolean(true));
    assertFalse(violation.path("shortest").asBoolean(true));
  }
}
