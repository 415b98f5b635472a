package tern.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.testing.Sharded;

/// Checks that a command reports an error, and no partial result, when a model does not fit in the
/// heap.
final class FullHeapTest {
  private static final String LARGER = " --set MaxExports=3 --set MaxPins=3 --set MaxTrims=2";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "find attempts-all r0 died of HandleExportCancelState",
        "find attempts-all r0 died of HandleExportCancelState --fewest-faults",
        "liveness attempts-all",
        "diff attempts-all seed sound",
        "check attempts-large --protocol sound",
      })
  @Tag("exhaustive")
  @Sharded(3)
  void aFullHeapIsReportedInOneLine(String command) throws Exception {
    var words = (command + (command.startsWith("check") ? "" : LARGER)).split(" ");
    var run = TernProcess.start(List.of("-Xmx20m", "-XX:+UseParallelGC"), List.of(words));
    try (var out = run.inputReader();
        var err = run.errorReader()) {
      var text = out.readAllAsString();
      assertEquals(
          "tern: out of memory; enlarge the heap with TERN_OPTS=-Xmx..., or use a smaller model\n",
          err.readAllAsString());
      assertTrue(run.waitFor(60, SECONDS));
      assertEquals(2, run.exitValue());
      assertEquals("", rows(text));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"State %d: <Inc>\nx = 1\n\n", "{\"x\":%d},"})
  @Tag("exhaustive")
  void aForeignTraceWithTooManyStepsIsRefused(String step, @TempDir Path directory)
      throws Exception {
    var steps =
        IntStream.rangeClosed(1, 10_000).mapToObj(step::formatted).collect(Collectors.joining());
    var text = step.startsWith("{") ? "{\"states\":[" + steps + "{\"x\":0}]}" : steps;
    var trace = Files.writeString(directory.resolve("long"), text);
    var run = TernProcess.start(List.of("-Xmx64m"), List.of("explain", trace.toString()));
    assertEquals("", run.inputReader().readAllAsString());
    assertTrue(run.errorReader().readAllAsString().contains("is too large to read whole"));
    assertEquals(2, run.waitFor());
  }

  /// Returns the lines of output that mention the model, which leaves out a table's header.
  private static String rows(String text) {
    return Stream.of(text.split("\n"))
        .filter(line -> line.contains("attempts"))
        .collect(Collectors.joining("\n"));
  }
}
