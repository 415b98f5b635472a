package tern.engine.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.engine.system.Question.Kind.INVARIANT;
import static tern.engine.system.Question.Kind.REACH;
import static tern.engine.system.Question.Kind.STEP;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.engine.store.CheckpointFile;
import tern.engine.system.Outline;
import tern.engine.system.Question;
import tern.engine.system.Question.View;
import tern.engine.walk.Walker;

/// The number of questions is not limited by the width of a machine word.
class ManyQuestionsTest {
  private static final Counters SYSTEM = Counters.of(2, 3);
  private static final List<Question<List<Integer>, Integer>> QUESTIONS =
      IntStream.range(0, 130).mapToObj(ManyQuestionsTest::question).toList();

  /// Returns a question whose scope, and whose answers, depend on `number`.
  private static Question<List<Integer>, Integer> question(int number) {
    var name = "Q" + number;
    Integer value = number % 5;
    var absent = new View<Integer, Boolean>(it -> it, all -> !all.contains(value));
    return switch (number % 8) {
      case 0 -> new Question<>(name, INVARIANT, new Question.OfNode<>(it -> it < value));
      case 1 -> new Question<>(name, REACH, new Question.OfNode<>(value::equals));
      case 2 -> new Question<>(name, INVARIANT, new Question.OfNodes<>(absent));
      case 3 -> new Question<>(name, INVARIANT, new Question.WhenQuiet<>(absent));
      case 4 -> new Question<>(name, INVARIANT, new Question.AtRest<>());
      case 5 -> new Question<>(name, INVARIANT, new Question.OfNodeAtRest<>(value::equals));
      case 6 ->
          new Question<>(
              name,
              STEP,
              new Question.OfSteps<>(absent, (before, after) -> !after.contains(value)));
      default -> Question.ofState(name, INVARIANT, state -> !state.contains(value));
    };
  }

  private static StateGraph<List<Integer>, Integer> explore(
      List<Question<List<Integer>, Integer>> questions) {
    return new Explorer(1).explore(SYSTEM, questions, Limits.NONE, ExploreProgress.NONE);
  }

  @Test
  void eachOfManyQuestionsHasTheSameVerdictAsWhenAskedAlone() {
    var all = explore(QUESTIONS);
    for (int i = 0; i < QUESTIONS.size(); i++) {
      var alone = explore(List.of(QUESTIONS.get(i)));
      assertEquals(alone.verdicts().getFirst(), all.verdicts().get(i));
      assertEquals(alone.witness(0), all.witness(i));
      assertEquals(alone.isTrue(0, 7), all.isTrue(i, 7));
    }
  }

  @Test
  void aCheckpointKeepsEveryVerdict(@TempDir Path directory) {
    var file = directory.resolve("checkpoint");
    explore(CheckpointFile.create(file, new TreeMap<>()), new Limits(9, Duration.ofDays(1)));
    assertEquals(
        explore(QUESTIONS).verdicts(), explore(CheckpointFile.open(file), Limits.NONE).verdicts());
  }

  private static StateGraph<List<Integer>, Integer> explore(CheckpointFile file, Limits limits) {
    var checkpoints = new Checkpoints<>(file, TextEncoding.COUNTERS, Duration.ofDays(1), _ -> {});
    return new Explorer(1).explore(SYSTEM, QUESTIONS, limits, ExploreProgress.NONE, checkpoints);
  }

  @Test
  void theFuzzerNamesEveryFalseQuestion() {
    var questions = QUESTIONS.stream().filter(Question::isOfStates).toList();
    var graph = explore(questions);
    var outline =
        new Outline<Integer, Void, Integer>(String::valueOf, _ -> "", _ -> "", String::valueOf);
    assertEquals(
        IntStream.range(0, questions.size())
            .filter(i -> !graph.isTrue(i, StateGraph.INITIAL))
            .mapToObj(i -> questions.get(i).name())
            .toList(),
        new Walker<>(SYSTEM, questions, outline, null).violated());
  }
}
