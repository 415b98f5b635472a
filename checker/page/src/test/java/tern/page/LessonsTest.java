package tern.page;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tern.binding.load.Examples;
import tern.ceph.play.HintSearch;
import tern.ceph.play.PlayRules;
import tern.cli.command.ModelOptions;
import tern.cli.html.PageFile;
import tern.cli.teach.lesson.Course;
import tern.cli.teach.lesson.Lesson;
import tern.cli.teach.lesson.Task;
import tern.kernel.Repair;
import tern.page.build.Exercise;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the built-in course for the properties that the check of a lesson file does not cover.
final class LessonsTest {
  /// Reads a list from the built page, which only the exhaustive tests have.
  static <T> List<T> built(String key, Class<T> type) {
    return read(PageFile.dataOf(PageFile.lessons()), key, type);
  }

  private static <T> List<T> read(JsonNode data, String key, Class<T> type) {
    return data.path(key)
        .valueStream()
        .map(it -> JsonMapper.shared().treeToValue(it, type))
        .toList();
  }

  /// The lessons on Ceph. Checking those of the textbook takes far longer.
  private static List<Lesson> lessonsOnCeph = List.of();

  @BeforeAll
  static void readLessons() throws IOException {
    var course = new Course(null, ModelOptions::with);
    try (var files = Files.list(Clone.HOME.resolve("checker/page/src/main/lessons"))) {
      lessonsOnCeph =
          files
              .filter(it -> it.toString().endsWith(".md"))
              .sorted()
              .map(it -> course.add(it, ""))
              .toList();
    }
  }

  private static boolean isOnCeph(Task task) {
    return !Examples.NAMES.contains(task.setup().model());
  }

  private static PageSession begun(Task task, String repairs, String rules) {
    var session =
        new PageSession(
            PlayRules.of(
                Clone.config(task.setup().model()) + "\n" + task.setup().set(), repairs, rules),
            Map.of());
    task.begin().forEach(step -> assertTrue(session.take(step), step));
    return session;
  }

  private static HintSearch.Result search(PageSession session, String goal) {
    var setting = session.run().rules();
    return HintSearch.find(
        setting, session.run().last(), setting.situation(goal), HintSearch.LIMIT, (_, _) -> {});
  }

  @Test
  @Tag("exhaustive")
  void thePageCanShowEachStepOfEachSolution() {
    Stream.concat(
            built("lessons", Lesson.class).stream().flatMap(it -> it.parts().values().stream()),
            built("findings", Exercise.class).stream().map(Exercise::task))
        .filter(task -> isOnCeph(task) && task.steps() != Task.NEVER)
        .forEach(task -> {
          var session = begun(task, task.setup().repairs(), task.setup().rules());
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
    return lessonsOnCeph.stream()
        .map(lesson -> Map.entry(lesson.id(), Objects.requireNonNull(lesson.parts().get("break"))))
        .map(it ->
            DynamicTest.dynamicTest(
                it.getKey(),
                () -> {
                  var task = it.getValue();
                  var kept =
                      begun(
                          task,
                          task.setup().rules().isEmpty() ? "all" : task.setup().repairs(),
                          "");
                  assertTrue(search(kept, task.goal()).complete());
                  var broken = begun(task, task.setup().repairs(), task.setup().rules());
                  assertTrue(search(broken, "r0 owns / and not r0 owns /").complete());
                }));
  }

  /// The facts that conclusions state beyond their goals, by lesson and part.
  private static final Map<String, String> CLAIMS =
      Map.of(
          "copy break", "r1 aborted on HandleExportCancelUnknown",
          "ask break", "not r0 works in /a",
          "freeze try", "not r0 works in /a",
          "freeze break", "not r1 owns /a",
          "owners try", "/a is frozen at r0 and /a is frozen at r1",
          "bystanders break", "r1 owns /a and not r2 holds /a",
          "journal try", "r0 owns /a",
          "deadlock break", "r0 exporting /a is FREEZING",
          "late break", "not r1 holds /a",
          "leaving break", "r1 is stopped");

  /// The page shows a conclusion in the first state of a run that satisfies the goal.
  @TestFactory
  Stream<DynamicTest> aConclusionIsTrueOnEveryWayToItsGoal() {
    var tasks = new HashMap<String, Task>();
    lessonsOnCeph.forEach(
        it -> it.parts().forEach((part, task) -> tasks.put(it.id() + " " + part, task)));
    return CLAIMS.keySet().stream()
        .sorted()
        .map(it ->
            DynamicTest.dynamicTest(
                it,
                () ->
                    requireClaim(
                        Objects.requireNonNull(tasks.get(it)), CLAIMS.getOrDefault(it, ""))));
  }

  private static void requireClaim(Task task, String claim) {
    var run = begun(task, task.setup().repairs(), task.setup().rules()).run();
    var isGoal = run.rules().situation(task.goal());
    var isTrue = run.rules().situation(claim);
    var ways = new HashMap<>(Map.of(run.last(), ""));
    for (var queue = new ArrayDeque<>(ways.keySet()); !queue.isEmpty(); ) {
      var state = queue.remove();
      if (isGoal.test(state)) {
        assertTrue(isTrue.test(state), ways.get(state));
        continue;
      }
      for (var move : run.rules().moves(state)) {
        if (ways.putIfAbsent(move.next(), ways.get(state) + move.title() + "; ") == null) {
          queue.add(move.next());
        }
      }
    }
  }

  @Test
  @Tag("exhaustive")
  void theTextbookComesFirstAndCephKeepsItsNumbers() {
    var lessons = built("lessons", Lesson.class);
    assertEquals(
        "A B C D E 1 2 3 4 5 6 7 8 9 10 11",
        lessons.stream().map(Lesson::label).collect(joining(" ")));
    assertEquals("freeze", lessons.get(7).id());
  }

  @Test
  @Tag("exhaustive")
  void eachRepairWithAFindingHasAnExerciseAndEachGroupGrowsHarder() {
    var exercises = built("findings", Exercise.class);
    assertEquals(
        Arrays.stream(Repair.values())
            .filter(it -> it != Repair.SkipEmptyParts)
            .map(Repair::toString)
            .sorted()
            .toList(),
        exercises.stream().map(Exercise::id).sorted().toList());
    for (int i = 1; i < exercises.size(); i++) {
      var before = exercises.get(i - 1);
      var next = exercises.get(i);
      assertFalse(before.group().equals(next.group()) && before.level() > next.level(), next.id());
    }
    assertEquals(3, exercises.stream().map(Exercise::level).distinct().count());
  }

  @Test
  @Tag("exhaustive")
  void theBuiltPageHasTheLessons() {
    var built = built("lessons", Lesson.class);
    var onCeph = built.subList(built.size() - lessonsOnCeph.size(), built.size());
    assertEquals(
        lessonsOnCeph.stream().map(Lesson::parts).toList(),
        onCeph.stream().map(Lesson::parts).toList());
    assertEquals(
        lessonsOnCeph.stream().map(Lesson::idea).toList(),
        onCeph.stream().map(Lesson::idea).toList());
  }
}
