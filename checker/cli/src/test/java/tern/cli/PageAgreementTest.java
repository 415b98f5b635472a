package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.example.Maze;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.engine.explore.Limits;
import tern.engine.serve.PageGraph;
import tern.engine.serve.ServedGraph;
import tern.harness.ActorEvent;
import tern.harness.Check;
import tern.harness.Violation;
import tern.harness.World;
import tools.jackson.databind.JsonNode;

/// Crosses each kind of property and step with the page's **Find** and with a lesson's goal, on
/// random protocols. The explorer has the right answers.
final class PageAgreementTest {
  private static final int MAZES = 30;
  private static final List<String> SAFETY = List.of("Safe", "Gentle", "NoDeadlock");
  private static final Pattern TITLE = Pattern.compile("room: Go\\S+");

  @TempDir private Path directory = Path.of("");

  /// The cases that the mazes have had.
  private final Set<String> seen = new TreeSet<>();

  /// A maze with the violations that the explorer finds.
  private record Explored(Maze maze, List<Violation<World<String>, ActorEvent>> violations) {
    Optional<Violation<World<String>, ActorEvent>> violation(String property) {
      return violations.stream().filter(it -> it.property().contains(property)).findFirst();
    }

    boolean hasSeveralStarts() {
      return maze.starts().size() > 1;
    }

    /// Returns the page's steps to a violation, which include the choice of an initial state.
    Optional<Integer> distance(String property) {
      return violation(property).map(it -> it.path().length() + (hasSeveralStarts() ? 1 : 0));
    }

    boolean throwsException() {
      return violation("throws").isPresent();
    }
  }

  @Test
  @Tag("exhaustive")
  void thePageGivesTheExplorersAnswerOrSaysWhatItLeftOut() throws IOException {
    for (int seed = 1; seed <= MAZES; seed++) {
      var maze = new Maze(seed);
      var explored = new Explored(maze, Check.of(maze).run().violations());
      explored.violations().forEach(it -> seen.add(it.property()));
      requireFindAgrees(explored);
      for (var property : SAFETY) {
        requireLessonAgrees(explored, property);
      }
      requireDiagramsReplay(explored);
    }
    assertEquals(
        Set.of(
            "Safe", "Gentle", "NoDeadlock", "Leaves", "throws IllegalStateException", "a choice"),
        seen);
  }

  private static void requireFindAgrees(Explored explored) {
    var graph = new PageGraph<>(explored.maze());
    graph.addStart(List.of());
    var page = new PlayedGraph(graph.json("m", ""));
    var claims = page.json.get("properties");
    var names = claims.findValuesAsString("name");
    for (var property : SAFETY) {
      var expected = explored.distance(property);
      var where = property + " in " + explored.maze();
      int index = names.indexOf(property);
      // After a step that throws, no property has a value.
      Predicate<JsonNode> fails = it -> !it.get("properties").path(index).asBoolean(true);
      assertEquals(expected, page.distance(fails), where);
      var served =
          new ServedGraph<>(explored.maze()).search(List.of(), property + " fails", Limits.NONE);
      assertEquals(expected, Optional.of(served.way().size()).filter(_ -> served.found()), where);
      assertTrue(served.found() || served.threw() == explored.throwsException(), where);
    }
    Predicate<JsonNode> throwing =
        it -> it.get("violated").toString().contains("The protocol throws ");
    // The page also counts the step that throws.
    assertEquals(explored.distance("throws").map(it -> it + 1), page.distance(throwing));
    assertEquals(
        explored.violation("Leaves").isPresent(),
        claims.get(names.indexOf("Leaves")).has("counterexample"));
  }

  private void requireLessonAgrees(Explored explored, String property) throws IOException {
    var steps = explored.distance(property).map(String::valueOf).orElse("never");
    var said = page(explored, "- goal: %s fails\n- steps: %s".formatted(property, steps));
    assertEquals(explored.throwsException(), said.contains("left out steps that throw"), said);
  }

  /// Requires that the titles in the diagram of a violation lead to its last state.
  private void requireDiagramsReplay(Explored explored) throws IOException {
    var violation = explored.violation("Safe").filter(_ -> !explored.hasSeveralStarts());
    if (violation.isPresent()) {
      var titles = new ArrayList<String>();
      TITLE.matcher(violation.get().toString()).results().forEach(it -> titles.add(it.group()));
      var last = titles.removeLast();
      var said =
          page(
              explored,
              "- begin: %s\n- goal: Safe fails\n- steps: 1".formatted(String.join("; ", titles)));
      assertFalse(said.contains("outcomes"), said);
      var graph = new PageGraph<>(explored.maze());
      graph.addGoal("end", (state, _) -> state.equals(violation.get().path().last()));
      titles.add(last);
      assertEquals(Optional.of(List.of()), graph.shortestPath(titles, "end"));
      if (titles.toString().contains("~")) {
        seen.add("a choice");
      }
    }
  }

  @Test
  void aGoalThatNamesALivenessPropertyGetsAWarning() throws IOException {
    var said = page(mazeWithAChoice(), "- goal: Leaves holds and Leaves fails\n- answer: no");
    assertTrue(said.contains("lesson.md:3: goal: Leaves is a liveness property"), said);
  }

  @Test
  void anAmbiguousTitleMeansTheFirstOutcomeAndGetsAWarning() throws IOException {
    var explored = mazeWithAChoice();
    var said = page(explored, "- begin: room: Go(0)\n- goal: room = 0\n- answer: no");
    assertTrue(said.matches("(?s).*lesson.md:3: begin: room: Go\\(0\\) has \\d outcomes.*"), said);
    var graph = new PageGraph<>(explored.maze());
    assertEquals(List.of("room: Go(0)"), graph.addStart(List.of("room: Go(door=0)~1")));
  }

  private static Explored mazeWithAChoice() {
    return IntStream.rangeClosed(1, MAZES)
        .mapToObj(seed -> new Explored(new Maze(seed), List.of()))
        .filter(it -> !it.hasSeveralStarts())
        .filter(it -> new PageGraph<>(it.maze()).meanings(List.of("room: Go(0)")).getFirst() > 1)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aGoalCanAskAboutAMessageInFlight() {
    var message = "[from |-> \"client\", to |-> \"store\", message |-> %d] \\in network";
    assertEquals(0, MainTest.tern("find", "org.example.Mailer", message.formatted(2)).status());
    assertEquals(1, MainTest.tern("find", "org.example.Mailer", message.formatted(3)).status());
  }

  /// Checks a lesson with one prediction, and returns what the command says.
  private String page(Explored explored, String settings) throws IOException {
    Files.writeString(directory.resolve("lesson.md"), "# A\n## Predict\n" + settings + "\n\nWell?");
    var command =
        "page org.example.Maze --set seed=%d --lesson TMP/lesson.md --output TMP/a.html"
            .formatted(explored.maze().seed());
    return MainTest.tern(0, command, directory).err();
  }
}
