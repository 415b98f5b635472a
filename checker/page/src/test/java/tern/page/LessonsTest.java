package tern.page;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tern.checker.lesson.Lesson;
import tern.checker.lesson.Task;
import tern.checker.page.PageFile;
import tern.checker.userclass.Examples;
import tern.kernel.Repair;
import tern.page.build.Exercise;
import tern.words.play.Search;
import tern.words.play.Setting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the built course for the properties that the check of a lesson file does not cover.
final class LessonsTest {
  private static final JsonNode DATA = PageFile.dataOf(PageFile.lessons());
  static final List<Lesson> LESSONS = read("lessons", Lesson.class);
  private static final List<Exercise> EXERCISES = read("findings", Exercise.class);

  private static <T> List<T> read(String key, Class<T> type) {
    return DATA.path(key)
        .valueStream()
        .map(it -> JsonMapper.shared().treeToValue(it, type))
        .toList();
  }

  private static boolean isOnCeph(Task task) {
    return !Examples.NAMES.contains(task.model());
  }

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
        setting, session.run().last(), setting.situation(goal), Search.LIMIT, (_, _) -> {});
  }

  @Test
  void thePageCanShowEachStepOfEachSolution() {
    Stream.concat(
            LESSONS.stream().flatMap(it -> it.parts().values().stream()),
            EXERCISES.stream().map(Exercise::task))
        .filter(task -> isOnCeph(task) && task.steps() != Task.NEVER)
        .forEach(task -> {
          var session = begun(task, task.repairs(), task.rules());
          var way = search(session, task.goal()).path();
          assertEquals(task.steps(), way.size(), task.goal());
          for (var move : way) {
            assertTrue(session.take(move.title()));
            int at = session.run().moves().size();
            assertTrue(Json.text(session.look(at)).contains(move.title()));
          }
        });
  }

  /// Checks each "Break it" task. The page can detect every dead end only if its search can exhaust
  /// the states.
  @TestFactory
  Stream<DynamicTest> nothingBreaksWithTheRuleBackAndEveryStateCanBeSearched() {
    return LESSONS.stream()
        .map(lesson -> Map.entry(lesson.id(), Objects.requireNonNull(lesson.parts().get("break"))))
        .filter(it -> isOnCeph(it.getValue()))
        .map(it ->
            DynamicTest.dynamicTest(
                it.getKey(),
                () -> {
                  var task = it.getValue();
                  var kept = begun(task, task.rules().isEmpty() ? "all" : task.repairs(), "");
                  assertTrue(search(kept, task.goal()).complete());
                  var broken = begun(task, task.repairs(), task.rules());
                  assertTrue(search(broken, "r0 owns / and not r0 owns /").complete());
                }));
  }

  @Test
  void theTextbookComesFirstAndCephKeepsItsNumbers() {
    assertEquals(
        "A B C D 1 2 3 4 5 6 7 8 9 10 11",
        LESSONS.stream().map(Lesson::label).collect(joining(" ")));
    assertEquals("freeze", LESSONS.get(6).id());
  }

  @Test
  void eachRepairHasAnExerciseAndEachGroupGrowsHarder() {
    assertEquals(
        Arrays.stream(Repair.values()).map(Repair::toString).sorted().toList(),
        EXERCISES.stream().map(Exercise::id).sorted().toList());
    for (int i = 1; i < EXERCISES.size(); i++) {
      var before = EXERCISES.get(i - 1);
      var next = EXERCISES.get(i);
      assertFalse(before.group().equals(next.group()) && before.level() > next.level(), next.id());
    }
    assertEquals(3, EXERCISES.stream().map(Exercise::level).distinct().count());
  }
}
