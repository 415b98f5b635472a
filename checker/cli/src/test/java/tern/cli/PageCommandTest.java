package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Step;
import tern.cli.PageGraphTest.Machine;
import tern.harness.Check;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.Simulation;
import tern.support.TextFiles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the data that commands put into the page. The page itself is built later than this module,
/// so its two files are reduced to their data elements.
@Isolated
final class PageCommandTest {
  private static final String TRACES = "tern.traces";
  private static final String ELEMENT = "<script type=\"application/json\" id=\"%s\"></script>";
  private static final Machine<Integer> COUNTER =
      new Machine<>(0, n -> n < 3 ? List.of(new Step<>("Up", n + 1)) : List.of());

  @TempDir private Path directory = Path.of("");
  private @Nullable TemporaryHome home;

  @BeforeEach
  void installThePage() throws IOException {
    home = new TemporaryHome(directory);
    Files.createDirectory(directory.resolve("page"));
    home.write("page/tern.html", ELEMENT.formatted("trace"));
    home.write("page/viewer.html", ELEMENT.formatted("data"));
    System.setProperty(TRACES, directory.resolve("my traces").toString());
  }

  @AfterEach
  void restore() {
    System.clearProperty(TRACES);
    if (home != null) {
      home.close();
    }
  }

  private JsonNode data(int status, String command) {
    MainTest.tern(status, command + " --output TMP/out.html", directory);
    return parse(TextFiles.read(directory.resolve("out.html")));
  }

  private static JsonNode parse(String page) {
    return JsonMapper.shared().readTree(page.replaceAll("<[^>]*>", ""));
  }

  @Test
  void thePageOpensAfterTheStepsWithTheGoal() {
    var data =
        data(
            0,
            "page two-phase-commit --set managers=1 --steps manager1:Prepare --goal 'AllCommitted holds'");
    assertEquals(
        "#lesson=free&model=two-phase-commit&set=managers%3D1&steps=manager1%3A+Prepare&goal=AllCommitted+holds",
        data.get("open").asString());
    var graph = new PlayedGraph(data.at("/graphs/0"));
    assertEquals("managers=1", graph.packed.get("set").asString());
    assertEquals("[\"AllCommitted holds\"]", graph.json.get("goals").toString());
  }

  @Test
  void aTraceOfAnotherSpecOpensWithoutItsModel() throws IOException {
    Files.writeString(
        directory.resolve("a.itf.json"), "{\"states\":[{\"x\":1},{\"x\":2}],\"loop\":0}");
    Files.writeString(directory.resolve("b.out"), "State 1: <Initial predicate>\nx = 1\n\n");
    assertEquals(2, data(0, "page TMP/a.itf.json").at("/graphs/0/trace/loop").asInt());
    assertEquals("b", data(0, "page TMP/b.out").get("title").asString());
  }

  @Test
  void thePageOfACephModelTakesAGoal() {
    var goal = "r0 exporting /a is FREEZING";
    var steps = " --steps 'ExportDir(r0, /a, r1)'";
    assertEquals(goal, data(0, "page tiny --goal '" + goal + "'" + steps).get("goal").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "two-phase-commit --set managers=1 --steps 'manager1: Refuse; Go' | --steps: step 2, Go, is not enabled; enabled steps: coordinator: Abort",
        "two-phase-commit --steps 'manager1: Refuse' --goal 'AllCommitted holds' | --goal: AllCommitted holds cannot be reached from the state after --steps",
        "two-phase-commit --goal 'Consistent holds' | --goal: Consistent holds is already true in the initial state",
        "tiny --goal 'any aborted' | --goal: any aborted cannot be reached from the initial state",
        "two-phase-commit --set managers=9 | two-phase-commit is too large for the page: it has more than 200,000 states; limit any counter or retry that has no bound, choose smaller values with --set (it has managers=9, crashes=0, commitsOnMajority=false), start later with --steps, show only a counterexample with tern check two-phase-commit --set managers=9 --format html, or compute each step on demand with tern serve two-phase-commit --set managers=9",
      })
  void badInputWritesNoPage(String arguments, String error) {
    var outcome = MainTest.tern(2, "page " + arguments + " --output TMP/out.html", directory);
    assertEquals("tern: " + error + "\n", outcome.err());
    assertFalse(Files.exists(directory.resolve("out.html")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check --kernel-only",
        "explore",
        "fuzz --random-seed 1",
        "fuzz --random-seed 1 --network loss --skip NobodyWaits"
      })
  @Tag("exhaustive")
  void aCounterexampleHasOnlyItsOwnStates(String command) {
    var data = data(1, command + " two-phase-commit --set commitsOnMajority=true --format html");
    var graph = new PlayedGraph(data.at("/graphs/0"));
    assertEquals(graph.steps + 1, graph.states.size());
    assertTrue(graph.packed.at("/trace/headline").asString().startsWith("✗ Consistent"));
    assertEquals("[]", graph.packed.at("/trace/lines").toString());
    assertEquals("[true,false,true]", graph.facts(0).get("properties").toString());
    assertEquals("[\"Consistent does not hold\"]", graph.lastFacts().get("violated").toString());
  }

  @Test
  void onlyThePageOfAFuzzerGoesToStandardOutput() {
    var command =
        "fuzz two-phase-commit --set commitsOnMajority=true --random-seed 1 --format html";
    var page = MainTest.tern(1, command, directory).out();
    assertTrue(page.startsWith("<script") && page.endsWith("</script>"), page);
  }

  /// Runs a test that fails, and then the command at the end of its message.
  private PlayedGraph failure(Executable test) {
    var message = String.valueOf(assertThrows(AssertionError.class, test).getMessage());
    var command = message.lines().toList().getLast().split("in a browser: tern ", 2)[1];
    return new PlayedGraph(data(0, command).at("/graphs/0"));
  }

  @Test
  void aFailedCheckSavesItsTrace() {
    var graph = failure(Check.of(COUNTER).eventually("Zero", n -> n == 0)::requireHolds);
    assertEquals(Map.of("Machine.state", "3"), graph.states.getLast());
    assertEquals(0, graph.packed.at("/trace/loop").asInt());
  }

  @Test
  void aFailedFuzzerOrScheduleSavesItsTrace() {
    var fuzz =
        Fuzz.of(COUNTER).seed(1).always("Low", n -> n < 2).sometimes("One", n -> n == 1).events(20);
    for (var graph :
        List.of(failure(fuzz::requireHolds), failure(fuzz.replay("Up", "Up")::requireHolds))) {
      assertEquals("[true,true]", graph.facts(1).get("properties").toString());
      assertEquals("[false,false]", graph.facts(2).get("properties").toString());
    }
  }

  @Test
  void aFailedSimulatorSavesItsViewsAndMessages() {
    var fuzz =
        Fuzz.simulate(
                sim -> {
                  var network = sim.<String>orderedNetwork();
                  network.allow(Fault.DUPLICATION, sim.budget("faults", 1));
                  var log = new ArrayList<String>();
                  var a = sim.node("a");
                  var b = sim.node("b");
                  b.show(() -> List.copyOf(log));
                  network.listen(b, (_, text) -> log.add(text));
                  network.send(a, b, "Hello");
                  return log;
                })
            .always("Once", log -> log.size() < 2);
    assertEquals(
        "[{a>b Hello=*, b.state=<<>>}, {a>b Hello=**, b.state=<<>>},"
            + " {a>b Hello=*, b.state=<<Hello>>}, {b.state=<<Hello, Hello>>}]",
        failure(fuzz.events(200).seed(1)::requireHolds).states.toString());
  }

  @Test
  void aSimulatedStepSaysHowItMovesTheClock() {
    var fuzz =
        Fuzz.simulate(sim -> {
          var log = new ArrayList<String>();
          sim.node("a").schedule("Forget", Duration.ofMillis(4_300), () -> log.add("forgotten"));
          return log;
        });
    var replay = fuzz.always("Kept", List::isEmpty).replay("Timeout(a, Forget)");
    var step = failure(replay::requireHolds).json.at("/actions/1");
    assertEquals("Timeout(a, Forget)", step.get("title").asString());
    assertEquals("clock: 0 → 4,300 ms", step.get("chosen").asString());
  }

  @Test
  void aFailedSimulationSavesItsOutlines() {
    final class Lamp implements Simulation {
      boolean on;

      @Override
      public List<String> enabled() {
        return List.of("Press");
      }

      @Override
      public void take(String step) {
        on = !on;
      }

      @Override
      public String outline() {
        return on ? "on" : "off";
      }
    }
    var schedule = Fuzz.of(Lamp::new).always("Dark", it -> !it.on).replay("Press");
    assertEquals(
        "[{Simulation.outline=off}, {Simulation.outline=on}]",
        failure(schedule::requireHolds).states.toString());
  }

  @Test
  void aDirectoryThatCannotBeWrittenDoesNotHideTheFailure() throws IOException {
    Files.createFile(directory.resolve("my traces"));
    var result = Check.of(COUNTER).always("Low", n -> n < 2).run();
    var message =
        String.valueOf(assertThrows(AssertionError.class, result::requireHolds).getMessage());
    assertTrue(
        message.contains(
            result.toString().lines().toList().getLast() + "\nThe trace was not saved"),
        message);
  }

  @Test
  void aDamagedFileGetsOneLine() throws IOException {
    failure(Check.of(COUNTER).always("Low", n -> n < 2)::requireHolds);
    String text;
    try (var files = Files.list(directory.resolve("my traces"))) {
      text = Files.readString(files.findFirst().orElseThrow());
    }
    var file = directory.resolve("t.json");
    Files.writeString(file, "\uFEFF" + text.replace("\n", "\r\n"));
    assertEquals("Machine", data(0, "page TMP/t.json").get("title").asString());
    var errors =
        Map.of(
            text.substring(0, 200),
            "is damaged",
            text.replaceFirst("(H4sI.{40}).{4}", "$1AAAA"),
            "is damaged",
            text.replace("\"headline\"", "\"h\""),
            "is damaged",
            text.replace("\"ternPage\":1", "\"ternPage\":2"),
            "was written by a later release",
            "[]",
            "not a trace");
    for (var it : errors.entrySet()) {
      Files.writeString(file, it.getKey());
      var error = MainTest.tern(2, "page TMP/t.json --output TMP/out.html", directory).err();
      assertTrue(error.matches("tern: .*t.json(:1:)? " + it.getValue() + ".*\n"), error);
    }
  }
}
