package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import tern.ceph.verify.liveness.LivenessProperties;
import tern.cli.command.KnownModels;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tools.jackson.databind.json.JsonMapper;

/// Tests the commands `models`, `properties`, `repairs` and `assertions`.
final class ListsTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private static void assertLists(Stream<?> names, String command) {
    var expected = names.map(Object::toString).toList();
    var text = MainTest.tern(command, "--verbose");
    assertEquals(0, text.status(), text.err());
    var listed = text.out().replaceFirst("(?s)^Examples\n.*\nModels of Ceph\n", "");
    assertEquals(expected, listed.lines().map(line -> line.split(" ", 2)[0]).toList());
    var lines = MainTest.tern(command, "--json").out().lines().map(JSON::readTree).toList();
    assertEquals(expected, lines.stream().map(it -> it.at("/name").stringValue()).toList());
    for (var line : lines) {
      var sentence = line.at("/sentence").stringValue();
      assertTrue(sentence.endsWith("."), line::toString);
      assertTrue(text.out().contains("  " + sentence + "\n"), line::toString);
    }
  }

  @Test
  void everyNameHasASentence() {
    assertLists(StreamSupport.stream(new KnownModels().spliterator(), false), "models");
    assertLists(Arrays.stream(Repair.values()), "repairs");
    assertLists(Arrays.stream(Assertion.values()), "assertions");
    var properties =
        Stream.of(
            Invariants.mustHold().toJavaStream().map(Property::name),
            Arrays.stream(LivenessProperties.Property.values()),
            Invariants.mustBeFound().toJavaStream().map(Property::name));
    assertLists(properties.flatMap(it -> it), "properties");
  }

  @Test
  void aGoalIsDescribedByASentence() {
    var out = MainTest.tern("properties").out();
    for (var line :
        List.of(
            "ReachExportLoggingFinish  An export is in the phase LOGGINGFINISH.",
            "ReachImportAcking         An import is in the phase ACKING.",
            "ReachReplay               A rank is in the recovery state replay.")) {
      assertTrue(out.contains("\n" + line + "\n"), out);
    }
  }

  @Test
  void helpSaysWhereTheRepairsAreInsteadOfListingThem() {
    for (var command : List.of("check", "explore", "find", "conform")) {
      var help = MainTest.tern(command, "--help").out().replaceAll("\\s+", " ");
      assertTrue(help.contains("tern repairs lists the names"), help);
      assertFalse(help.contains("DeclineSecondDiscover"), help);
    }
    assertEquals(
        "tern: Invalid value for option '--repair' (NAME): no repair MatchCancl, did you mean MatchCancel?"
            + " (see tern explore --help)\n",
        MainTest.tern("explore", "late", "--repair", "MatchCancl").err());
  }
}
