package tern.page;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tern.binding.load.Examples;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.Release;
import tern.ceph.play.HintSearch;
import tern.ceph.play.PlayRules;
import tern.ceph.play.PlaySession;
import tern.cli.teach.lesson.Lesson;
import tern.cli.teach.lesson.Task;

/// Checks the words of the built-in lessons against the screen, the hints and the findings.
@Tag("exhaustive")
final class CourseTest {
  private static final List<Lesson> LESSONS = LessonsTest.built("lessons", Lesson.class);

  @Test
  void eachLessonHasThreePartsAShortIntroductionAndAConcept() {
    for (var lesson : LESSONS) {
      assertEquals(List.of("try", "predict", "break"), List.copyOf(lesson.parts().keySet()));
      assertTrue(text(lesson.idea()).length() <= 550, lesson.id());
      assertNotNull(lesson.concept(), lesson.id());
    }
  }

  @TestFactory
  Stream<DynamicTest> aTaskWithItsRuleFitsOnAPhone() {
    return each(
        _ -> true,
        task -> {
          var shown = text(task.rule()) + text(task.text());
          assertTrue(shown.length() <= 200, shown);
        });
  }

  @Test
  void aConceptLinksOnlyToEarlierLessons() {
    var addresses = LESSONS.stream().map(it -> "#lesson=" + it.id()).toList();
    for (int i = 0; i < LESSONS.size(); i++) {
      var earlier = addresses.subList(0, i);
      elements(Objects.requireNonNull(LESSONS.get(i).concept()).text(), "a")
          .forEach(link -> assertTrue(earlier.contains((String) link.get(1)), link::toString));
    }
  }

  @TestFactory
  Stream<DynamicTest> theHintsEndInACrashOnlyIfTheConclusionSaysSo() {
    return each(
        CourseTest::hasHintsOnCeph,
        task ->
            assertEquals(
                text(task.done()).matches("(?s).*\\bcrashe[sd]\\b.*"),
                !hinted(task).last().isAlive(),
                task.goal()));
  }

  @TestFactory
  Stream<DynamicTest> theHintsHaveAtMostThreeStepsInARowWithoutAChoice() {
    return each(
        CourseTest::hasHintsOnCeph,
        task -> {
          var run = hinted(task);
          int forced = 0;
          for (int i = task.begin().size(); i < run.moves().size(); i++) {
            forced = run.possibleSteps(i).size() == 1 ? forced + 1 : 0;
            assertTrue(forced <= 3, run.moves().get(i).title());
          }
        });
  }

  @Test
  void theLastLessonQuotesTheCrashOfRealCeph() {
    var task = breaking("real");
    var block = elements(task.done(), "pre").findFirst().orElseThrow();
    var recorded =
        finding(task).evidence().results().stream()
            .filter(it -> block.get(2).equals("Ceph " + it.release().version()))
            .findFirst()
            .orElseThrow();
    var lines = ((String) block.get(1)).lines().toList();
    assertTrue(lines.getFirst().contains(" " + recorded.function() + "("), lines::getFirst);
    assertEquals(recorded.crash(), lines.get(1));
  }

  @Test
  void theCrashFromBadTimingNamesTheReleasesOnWhichItWasReproduced() {
    var task = breaking("crash");
    var named =
        Pattern.compile("\\d+\\.\\d+\\.\\d+")
            .matcher(text(task.done()).split("real Ceph", 2)[1])
            .results()
            .map(MatchResult::group);
    assertEquals(
        finding(task).evidence().reproducedOn().stream().map(Release::version).toList(),
        named.toList());
  }

  private static Stream<DynamicTest> each(Predicate<Task> filter, Consumer<Task> check) {
    return LESSONS.stream()
        .flatMap(lesson ->
            lesson.parts().entrySet().stream()
                .filter(part -> filter.test(part.getValue()))
                .map(part ->
                    DynamicTest.dynamicTest(
                        lesson.id() + " " + part.getKey(), () -> check.accept(part.getValue()))));
  }

  private static boolean hasHintsOnCeph(Task task) {
    return task.steps() != Task.NEVER && !Examples.NAMES.contains(task.setup().model());
  }

  /// Returns the run of a student who follows every hint.
  private static PlaySession hinted(Task task) {
    var setting =
        PlayRules.of(
            Clone.config(task.setup().model()) + "\n" + task.setup().set(),
            task.setup().repairs(),
            task.setup().rules());
    var run = new PlaySession(setting);
    task.begin().forEach(step -> assertTrue(run.take(step), step));
    HintSearch.find(
            setting, run.last(), setting.situation(task.goal()), HintSearch.LIMIT, (_, _) -> {})
        .path()
        .forEach(move -> assertTrue(run.take(move.title())));
    return run;
  }

  private static Task breaking(String id) {
    var lesson = LESSONS.stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow();
    return Objects.requireNonNull(lesson.parts().get("break"));
  }

  /// Returns the finding whose assertion is the goal of a task, in the same model.
  private static Finding finding(Task task) {
    return Findings.of(Clone.HOME.resolve("spec")).all().stream()
        .filter(it -> it.model().equals(task.setup().model()))
        .filter(it -> task.goal().endsWith(" aborted on " + it.property()))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the text that the page shows for some prose.
  private static String text(List<?> trees) {
    return trees.stream()
        .map(tree ->
            tree instanceof List<?> it
                ? text(it.subList(it.getFirst().equals("a") ? 2 : 1, it.size()))
                : (String) tree)
        .collect(joining());
  }

  /// Returns the elements of some prose that have a tag, at any depth.
  private static Stream<List<?>> elements(List<?> trees, String tag) {
    return trees.stream()
        .flatMap(tree ->
            tree instanceof List<?> it
                ? (it.getFirst().equals(tag) ? Stream.<List<?>>of(it) : elements(it, tag))
                : Stream.empty());
  }
}
