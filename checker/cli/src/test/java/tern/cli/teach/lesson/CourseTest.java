package tern.cli.teach.lesson;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.Binding;
import tern.binding.Installation;
import tern.binding.load.ClassPath;
import tern.binding.user.ClassBinding;
import tern.checker.engine.Step;
import tern.cli.command.ModelOptions;
import tern.harness.StateMachine;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.databind.json.JsonMapper;

/// Reads and checks lessons. Most are variations of one example.
final class CourseTest {
  private static final String EXAMPLE =
      """
      # Waiting for the coordinator

      Two managers vote on a transaction, and the coordinator decides.

      ## Try it

      - goal: AllCommitted holds

      Get both managers to commit.

      > The coordinator needed both votes.

      ## Predict

      - begin: manager1: Prepare
      - goal: manager.manager1 = "ABORTED"
      - answer: yes

      manager1 has voted yes. Can it still abort?

      > A vote is a promise to obey the coordinator, who may decide either way.

      ## Break it

      - set: commitsOnMajority=true; managers=3
      - rule: The coordinator waits for every vote.
      - goal: Consistent fails

      Make one manager commit and another abort.

      > A manager that refuses has aborted already, so one missing vote is enough.

      ## Concept: atomic commitment

      Either all participants commit, or none does.
      """;
  private static final String CEPH =
      """
      # Order
      ## Break it
      - model: cancel
      - set: MaxStops=0; MaxLocks=0
      - repairs: all -IgnoreUnknownCancel
      - rules: Order
      - begin: ExportDir(r0,/a,r1)
      - goal: r1 aborted

      Crash r1.
      """;

  @TempDir private Path directory = Path.of("");

  public record Count(int n) {}

  /// Appends bits to a number while it is below `most`, and may jump from the start to near the
  /// end.
  public record Counter(int most) implements StateMachine<Count, String> {
    public Counter() {
      this(1_000_000);
    }

    @Override
    public Count initial() {
      return new Count(1);
    }

    @Override
    public List<Step<Count, String>> steps(Count at) {
      var steps =
          List.of(
              new Step<>("Zero", new Count(2 * at.n())),
              new Step<>("One", new Count(2 * at.n() + 1)),
              new Step<>("Jump", new Count(most - 1)));
      return steps.subList(0, at.n() == 1 ? 3 : at.n() < most ? 2 : 0);
    }
  }

  private static Binding<?, ?, ?> load(String name, SortedMap<String, String> set) {
    return ClassPath.isClassName(name, false)
        ? ClassBinding.load(name, ClassPath.parse("."), set)
        : ModelOptions.with(name, set);
  }

  private static Course course() {
    return new Course(
        load("two-phase-commit", new TreeMap<>(Map.of("managers", "2"))), CourseTest::load);
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private Lesson lesson(String text) throws IOException {
    return course().add(file("a.md", text), "1");
  }

  private static Task part(Lesson lesson, String key) {
    return Objects.requireNonNull(lesson.parts().get(key));
  }

  private String error(Course course, Path file) {
    var message = assertThrows(UserError.class, () -> course.add(file, "1")).getMessage();
    return String.valueOf(message).replace(directory + "/", "");
  }

  private void assertError(String lesson, String old, String changed, String error)
      throws IOException {
    var text = lesson.replace(old.translateEscapes(), changed.translateEscapes());
    assertNotEquals(lesson, text);
    var actual = error(course(), file("a.md", text));
    assertTrue(actual.startsWith("a.md:" + error), actual);
  }

  private static List<String> graphs(Course course) {
    var data = JsonMapper.shared().readTree(course.data().toString());
    return data.path("graphs")
        .valueStream()
        .map(it -> it.path("set").asString() + " " + it.path("whole"))
        .toList();
  }

  private static String manual(String page) {
    return TextFiles.read(Installation.home().resolve("docs").resolve(page));
  }

  private Path fileOfTheManual(String name) throws IOException {
    return file(
        name,
        manual("reference/lessons.md")
            .split("`" + name + "`:\n\n```\\w+\n", 2)[1]
            .split("```", 2)[0]);
  }

  @Test
  void theManualsExampleGivesTheManualsOutput() throws IOException {
    var source = Path.of("../examples/Payment.java").toString();
    var classes = directory.resolve("classes").toString();
    var libraries = System.getProperty("java.class.path");
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", libraries, "-d", classes, source));
    var path = ClassPath.parse(classes);
    var course =
        new Course(
            ClassBinding.load("Payment", path, new TreeMap<>()),
            (name, set) -> ClassBinding.load(name, path, set));
    var summary = course.add(fileOfTheManual("twice.md"), "1").summary();
    assertTrue(
        manual("reference/lessons.md").contains("twice.md: checked by search: " + summary + "\n"),
        summary);
    assertEquals(List.of(" true", "remembers=false true"), graphs(course));
  }

  public record Ballot(String choice, Optional<DayOfWeek> day) {}

  /// Chooses one of two strings, and never a day.
  public record Vote() implements StateMachine<Ballot, String> {
    @Override
    public Ballot initial() {
      return new Ballot("x", Optional.empty());
    }

    @Override
    public List<Step<Ballot, String>> steps(Ballot at) {
      return switch (at.choice()) {
        case "x" -> List.of(to("left"), to("right"));
        case "left" -> List.of(to("plan1"));
        case "right" -> List.of(to("plan2"));
        default -> List.of();
      };
    }

    private static Step<Ballot, String> to(String choice) {
      return new Step<>(choice, new Ballot(choice, Optional.empty()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          choice = "plan2" |
          choice = "undecided" |
          choice = "y" |
          day = {"TUESDAY"} |
          choice = "lfet" | no value "lfet", did you mean "left"?
          day = {"TUSDAY"} | no value "TUSDAY", did you mean "TUESDAY"?
          "friday" \\in day | no value "friday", did you mean "FRIDAY"?
          """)
  void onlyAMisspeltStringIsRefused(String goal, @Nullable String error) throws IOException {
    var course = new Course(load(Vote.class.getName(), new TreeMap<>()), CourseTest::load);
    var file =
        file(
            "a.md",
            "# Vote\n## Predict\n- begin: left\n- answer: no\n- goal: " + goal + "\n\nCan it?");
    if (error == null) {
      assertEquals("Predict's answer is confirmed (no)", course.add(file, "1").summary());
    } else {
      assertEquals("a.md:5: goal: " + error, error(course, file));
    }
  }

  @Test
  void aLessonKeepsItsPartsAndHasAGraphForEachSetting() throws IOException {
    var course = course();
    var lesson = course.add(file("2-blocking.md", EXAMPLE), "1");
    assertEquals("blocking", lesson.id());
    assertEquals(
        "Try it takes 7 steps; Predict's answer is confirmed (yes, after 2 steps); Break it takes 7 steps",
        lesson.summary());
    assertEquals(
        List.of("managers=2 true", "commitsOnMajority=true\nmanagers=3 true"), graphs(course));
    assertEquals(List.of("The coordinator waits for every vote."), part(lesson, "break").rule());
    assertEquals(
        "[[p, The coordinator needed both votes.]]", part(lesson, "try").done().toString());
    assertEquals("atomic commitment", Objects.requireNonNull(lesson.concept()).name());
  }

  @Test
  void aFileAsPeopleSaveItGivesTheSameLesson() throws IOException {
    var clean = lesson(EXAMPLE);
    for (var text :
        List.of(
            "\uFEFF" + EXAMPLE.replace("\n", "\r\n").strip(),
            EXAMPLE.replace("\n", "\r"),
            EXAMPLE.replaceAll("(?m)^- (\\w+): ", "\t*\t$1:\t"),
            EXAMPLE.replaceAll("(?m)^- (goal|set|begin): (.*)", "+ **$1:** `$2`\n"),
            EXAMPLE.replace("\"ABORTED\"", "\n  “ABORTED”").replace("## ", "##\u00a0"),
            EXAMPLE.replaceAll("(?m)^# (.*)", "$1\n===").replaceAll("(?m)^## (.*)", "$1\n---"),
            EXAMPLE.replace("Try it", "TRY IT:").replace("answer: yes", "Answer: Yes"),
            EXAMPLE.replace("\n\n", "\n").replace("## ", "\n***\n### "))) {
      assertEquals(clean, assertDoesNotThrow(() -> lesson(text), text), text);
    }
    assertEquals(
        clean, course().add(Files.writeString(directory.resolve("a.md"), EXAMPLE, UTF_16), "1"));
  }

  @Test
  void aValueIsNotMarkdown() throws IOException {
    var goal = "*a* _b_ \\in <<a, b>> [x](y) \\/ &amp;";
    var file = file("a.md", EXAMPLE.replace("AllCommitted holds", goal));
    assertEquals(
        goal, Objects.requireNonNull(LessonFile.read(file).parts().get("try")).get("goal").value());
  }

  @Test
  void aTextKeepsItsListsAndHasNoHtml() throws IOException {
    var text =
        "- Alice: *one*\n- two\n\n<b>x</b> ![a cat](c.png) [y](file:z)\n[z](#lesson=2)\n\n```log\n## no\n```";
    assertEquals(
        "[[ul, [li, [p, Alice: , [em, one]]], [li, [p, two]]], [p, <b>x</b> a cat y , [a, #lesson=2, z]], [pre, ## no, log]]",
        part(lesson(EXAMPLE.replace("Get both managers to commit.", text)), "try")
            .text()
            .toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      textBlock =
          """
              '# Waiting' | Waiting | 1: a lesson begins with its title
              '## Predict' | ## Perdict | 13: no section Perdict, did you mean Predict?
              '## Predict' | ## Try it | 13: a second section Try it
              ': atomic commitment' | '' | 33: name the concept
              - answer | - anwser | 17: no setting anwser, did you mean answer?
              - answer: | - answer | 17: expected NAME: VALUE, not answer yes
              answer: yes | goal: TRUE | 17: goal: given twice
              '- goal: AllCommitted holds' | '' | 5: no goal
              Get both managers to commit. | '' | 5: no task
              '- answer: yes' | '' | 13: no answer
              answer: yes | answer: maybe | 17: answer: expected yes or no
              answer: yes | answer: no | 17: answer: no is wrong: a shortest way to the goal has 2 steps: coordinator: Abort;
              manager.manager1 = "ABORTED" | Consistent fails | 17: answer: yes is wrong: no order of steps
              answer: yes | steps: never | 17: steps: expected 2, because
              Committed holds | Committed holds\\n- answer: yes | 8: answer: belongs only in ## Predict
              AllCommitted holds | Consistent fails | 7: goal: no order of steps reaches the goal
              AllCommitted holds | Consistent holds | 7: goal: it holds before the first step
              manager.manager1 | manager1 | 16: goal: no variable manager1; write manager.manager1 for the state of that actor, or "manager1" for its address
              manager.manager1 | manger.manager1 | 16: goal: no variable manger, did you mean manager?
              ABORTED | ABORTD | 16: goal: no value "ABORTD", did you mean "ABORTED"?
              '"ABORTED"' | '"manger2"' | 16: goal: no value "manger2", did you mean "manager2"?
              manager.manager1 | manager.manger1 | 16: goal: no field manger1, did you mean manager1
              manager.manager1 | manager.first | 16: goal: no field first; valid names: manager1, manager2
              '"ABORTED"' | 3 | 16: goal: "PREPARED" and 3 cannot be compared
              1: Prepare | 1: Prepare\\n- begin: Nap | 16: begin: step 2, Nap, is not enabled; enabled steps:
              managers=3 | mangers=3 | 25: set: two-phase-commit has no component mangers
          managers=3 | managers=-1 | 25: set: the group manager has -1 actors
              managers=3 | managers=3\\n- model: paxo | 26: model: no model paxo; did you mean the example paxos?
              - rule: | - rules: | 26: rules: applies only to a model of Ceph
          """)
  @Tag("exhaustive")
  void anErrorNamesItsLine(String old, String changed, String error) throws IOException {
    assertError(EXAMPLE, old, changed, error);
  }

  @Test
  void aTaskOnCephKeepsItsSettingsInOrder() throws IOException {
    var task = part(lesson(CEPH), "break");
    assertEquals(
        List.of("MaxStops=0\nMaxLocks=0", "order", List.of("ExportDir(r0, /a, r1)"), 3),
        List.of(task.setup().set(), task.setup().rules(), task.begin(), task.steps()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MaxLocks | MaxLock | 4: set: no constant MaxLock, did you mean MaxLocks
          UnknownCancel | UnknownCancl | 5: repairs: unknown name -IgnoreUnknownCancl, did you mean
          rules: Order | rules: ordre | 6: rules: unknown name ordre, did you mean order?
          /a,r1 | /a,r0 | 7: begin: step 1, ExportDir(r0,/a,r0), is not enabled; enabled steps:
          r1 aborted | r7 aborted | 8: goal:
          all -IgnoreUnknownCancel\\n- rules: Order | all | 7: goal: no order of steps reaches the goal
          """)
  void anErrorInATaskOnCephNamesItsLine(String old, String changed, String error)
      throws IOException {
    assertError(CEPH, old, changed, error);
  }

  @Test
  void aFileThatIsNoLessonIsRefused() throws IOException {
    assertTrue(error(course(), file("a.md", "")).startsWith("a.md:1: a lesson begins with"));
    assertTrue(error(course(), file("a.md", "# A")).startsWith("a.md:1: no task"));
    assertTrue(error(course(), file("a.md", "PK\0\0")).startsWith("a.md:1: this is not a text"));
    assertEquals(
        "d is a directory", error(course(), Files.createDirectory(directory.resolve("d"))));
    assertTrue(
        error(new Course(null, CourseTest::load), file("a.md", EXAMPLE))
            .startsWith("a.md:5: no model"));
  }

  @Test
  void eachLessonNeedsItsOwnAddress() throws IOException {
    for (var name : List.of("1-free.md", "3.md")) {
      assertTrue(error(course(), file(name, EXAMPLE)).endsWith("rename the file"));
    }
    var course = course();
    course.add(file("1-a b.md", EXAMPLE), "1");
    assertTrue(
        error(course, file("2-a b.md", EXAMPLE))
            .startsWith("2-a b.md:1: 1-a b.md has the same address, #lesson=a-b"));
  }

  @Test
  @Tag("exhaustive")
  void aLateStartMakesALargeProtocolFit() throws IOException {
    var course = new Course(load(Counter.class.getName(), new TreeMap<>()), CourseTest::load);
    var text = "# Count\n## Try it\n- goal: n > 1000000\n\nCount.";
    var error = error(course, file("a.md", text));
    assertTrue(
        error.matches("a.md:2: .* is too large for the page: .*most=1000000.* begin"), error);
    course.add(file("b.md", text.replace("- goal", "- begin: Jump\n- goal")), "1");
    assertEquals(List.of(" false"), graphs(course));
  }
}
