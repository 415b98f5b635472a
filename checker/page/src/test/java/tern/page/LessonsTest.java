package tern.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tern.checker.findings.Findings;
import tern.checker.lesson.Lesson;
import tern.checker.lesson.Task;
import tern.kernel.Repair;
import tern.page.build.Exercise;
import tern.words.play.Search;
import tern.words.play.Setting;

/// Checks every goal, answer and step count of the lessons and exercises by a search on the kernel.
final class LessonsTest {
  private static Session begun(Task task, String repairs, String rules) {
    var session =
        new Session(
            Setting.of(Clone.config(task.model()) + "\n" + task.set(), repairs, rules), Map.of());
    task.begin().forEach(step -> assertTrue(session.take(step), step));
    return session;
  }

  private static Search.Result search(Session session, String goal) {
    var setting = session.run().setting();
    return Search.find(
        setting, session.run().last(), setting.situation(goal), 20_000, (_, _) -> {});
  }

  /// Returns the length of a shortest path to the task's goal, and checks that the page can show
  /// each step of it.
  private static int distance(Task task, String repairs, String rules) {
    var session = begun(task, repairs, rules);
    var result = search(session, task.goal());
    assertTrue(result.found() || result.complete(), "too large for a browser");
    for (var move : result.path()) {
      assertTrue(session.take(move.title()));
      int at = session.run().moves().size();
      assertTrue(Json.text(session.look(at)).contains(move.title()));
    }
    return result.found() ? result.path().size() : Task.NEVER;
  }

  @TestFactory
  Stream<DynamicTest> eachGoalIsAsFarAsItsLessonSays() {
    return Lesson.all(Clone.HOME).stream()
        .flatMap(lesson ->
            lesson.parts().entrySet().stream()
                .map(part -> {
                  var task = part.getValue();
                  return DynamicTest.dynamicTest(
                      lesson.id() + " " + part.getKey(),
                      () ->
                          assertEquals(task.steps(), distance(task, task.repairs(), task.rules())));
                }));
  }

  @TestFactory
  Stream<DynamicTest> nothingBreaksWithTheRuleBack() {
    return Lesson.all(Clone.HOME).stream()
        .map(lesson ->
            DynamicTest.dynamicTest(
                lesson.id(),
                () -> {
                  var task = Objects.requireNonNull(lesson.parts().get("break"));
                  assertEquals(
                      Task.NEVER,
                      distance(task, task.rules().isEmpty() ? "all" : task.repairs(), ""));
                }));
  }

  /// Checks that the search can exhaust the states of each "Break it" task, so that the page can
  /// always detect a dead end.
  @TestFactory
  Stream<DynamicTest> everyStateOfABrokenProtocolCanBeSearched() {
    return Lesson.all(Clone.HOME).stream()
        .map(lesson ->
            DynamicTest.dynamicTest(
                lesson.id(),
                () -> {
                  var task = Objects.requireNonNull(lesson.parts().get("break"));
                  assertTrue(
                      search(
                              begun(task, task.repairs(), task.rules()),
                              "r0 owns / and not r0 owns /")
                          .complete());
                }));
  }

  @Test
  void eachRepairHasAnExerciseThatCanBeSolved() {
    var exercises = Exercise.all(Clone.HOME);
    assertEquals(
        Arrays.stream(Repair.values()).map(Repair::toString).sorted().toList(),
        exercises.stream().map(Exercise::id).sorted().toList());
    for (var exercise : exercises) {
      var task = exercise.task();
      int steps = distance(task, task.repairs(), "");
      assertTrue(steps > 0 && steps <= task.steps(), exercise.id() + ": " + steps);
    }
  }

  @Test
  void theStartScreenStatesTheNumberOfFindings() throws IOException {
    var script = Files.readString(Clone.HOME.resolve("checker/page/src/main/web/start.js"));
    var claim = " has " + Findings.of(Clone.HOME.resolve("spec")).all().size() + " findings ";
    assertTrue(script.contains(claim), "start.js should say:" + claim);
  }
}
