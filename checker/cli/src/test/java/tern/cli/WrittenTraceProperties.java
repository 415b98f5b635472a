package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;
import tern.support.Cleanup;

/// Checks that Tern reads every trace that it writes for a class, and finds the same violation at
/// its end.
final class WrittenTraceProperties {
  private Path directory = Path.of("");

  @BeforeTry
  void createDirectory() {
    directory = Cleanup.temporaryDirectory();
  }

  @AfterTry
  void deleteDirectory() {
    Cleanup.delete(directory);
  }

  private String tern(int status, String command) {
    return MainTest.tern(status, command, directory).out();
  }

  @Property(tries = 12, seed = "1", shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  void everyTraceOfAGeneratedProtocolIsRead(@ForAll @IntRange(max = 1_000_000) int seed)
      throws IOException {
    var protocol = "org.example.Generated.Protocol --set seed=" + seed;
    assertViolationsAreRead(protocol, "Low");
    for (var format : List.of("ndjson", "itf")) {
      tern(1, "liveness %s --format %s --output TMP/loop".formatted(protocol, format));
      var replayed = tern(0, "replay TMP/loop --json");
      assertTrue(replayed.contains("\"repeated\":"), replayed);
    }
  }

  @Example
  void aTraceIsReadIfTheStateHidesTheChannels() throws IOException {
    assertViolationsAreRead("org.example.Courier --set lossy=false", "AtMostOne");
  }

  @Example
  void aTraceIsReadIfTheOutcomesOfAnEventDifferOnlyInAHiddenChannel() throws IOException {
    assertViolationsAreRead("org.example.Courier --set lossy=true", "AtMostOne");
  }

  @Example
  void aTraceIsReadIfAnEventHasTwoOutcomesAndALargeNumber() throws IOException {
    assertViolationsAreRead("org.example.Ticker --set period=5000000000", "Led");
  }

  private void assertViolationsAreRead(String protocol, String invariant) throws IOException {
    tern(
        1,
        "fuzz %s --events 300 --steps 8 --random-seed 1 --json --output TMP --log TMP/log"
            .formatted(protocol));
    tern(0, "replay TMP/log");
    tern(0, "find %s %s fails --json --trace TMP/found.ndjson".formatted(protocol, invariant));
    tern(1, "explore %s --threads 1 --format itf --output TMP/explored.json".formatted(protocol));
    tern(0, "explain TMP/explored.json --format ndjson --output TMP/converted.ndjson");
    List<Path> traces;
    try (Stream<Path> files = Files.list(directory)) {
      traces = files.filter(it -> it.toString().endsWith("json")).toList();
    }
    assertEquals(4, traces.size(), traces.toString());
    for (var trace : traces) {
      var diagram = tern(0, "explain " + trace);
      assertTrue(diagram.contains("✗ " + invariant + " does not hold at the end"), diagram);
    }
    // `find` reports no violation, so only `explain` gives the trace an ending.
    var ending = "\"ending\":\"%s does not hold at the end\",".formatted(invariant);
    assertEquals(
        Files.readString(directory.resolve("found.ndjson"))
            .replaceFirst("\"steps\":", ending + "$0"),
        tern(0, "explain TMP/found.ndjson --format ndjson"));
  }
}
