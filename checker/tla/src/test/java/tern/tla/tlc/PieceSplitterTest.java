package tern.tla.tlc;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.value.Value;
import tern.tla.wire.StepDetail;

/// Tests the steps that TLC computes piece by piece. The reference is the search for all calls
/// among the successors of whole actions.
final class PieceSplitterTest {
  private static final String DIAL =
      """
      ---- MODULE Dial ----
      EXTENDS Integers
      CONSTANT At
      VARIABLE v
      Turn(n) == v >= At /\\ v' = v - n
      Any == \\E n \\in 1..(v % 3) : Turn(n)
      ====
      """;

  @TempDir private Path directory;

  private SpecService open(String definitions) throws IOException {
    Files.writeString(directory.resolve("Dial.tla"), DIAL);
    return SpecService.open(Specs.TLC, Specs.own(directory, definitions, ""), 1);
  }

  private static List<Value> states(int... xs) {
    return IntStream.of(xs).mapToObj(x -> Value.record(Map.of("x", Value.of(x)))).toList();
  }

  /// Returns all that these steps say, apart from the calls of helpers.
  private static Set<List<?>> withoutHelpers(List<NamedStep> steps, Set<String> helpers) {
    return steps.stream()
        .map(step ->
            List.of(
                step.action(),
                step.name().qualifiedListed(),
                helpers.contains(step.name().main().name()) ? step.action() : step.name().main(),
                step.state(),
                step.stutters(),
                step.choices(),
                step.calls().stream().filter(it -> !helpers.contains(it.name())).toList()))
        .collect(toSet());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("exhaustive")
  void leavingOutHelpersChangesNoOtherPartOfAStep(long seed) throws IOException {
    try (var spec = open(RandomRelation.definitions(seed))) {
      var states = states(IntStream.range(0, RandomRelation.STATES).toArray());
      for (boolean choices : List.of(false, true)) {
        boolean enclosed = choices;
        var whole = spec.namedSteps(states, new StepDetail(/* helpers= */ true, choices, enclosed));
        var pieces =
            spec.namedSteps(states, new StepDetail(/* helpers= */ false, choices, enclosed));
        for (int i = 0; i < states.size(); i++) {
          assertEquals(
              withoutHelpers(whole.get(i), spec.helpers()),
              withoutHelpers(pieces.get(i), spec.helpers()));
        }
        assertTrue(whole.stream().mapToInt(List::size).sum() > 100);
      }
    }
  }

  @Test
  void aChainEndsWithItsActionAndAFailingPieceReportsItsPosition() throws IOException {
    var definitions =
        """
        Set(n) == x' = n
        Take(m) == m > 0 /\\ Set((-6) \\div (3 - m))
        Skip == Set(0)
        Next == ((\\E m \\in 1..x : Take(m)) \\/ Skip) /\\ x' # -3
        Spec == x = 0 /\\ [][Next]_x
        """;
    try (var spec = open(definitions)) {
      var steps = spec.namedStepsWithoutHelpers(states(2)).getFirst();
      assertEquals(
          List.of("[Next, Take(2)]", "[Next, Skip]"),
          steps.stream().map(it -> it.calls().toString()).toList());
      assertEquals(Set.of("Set"), spec.helpers());

      var expected = assertThrows(TlcException.class, () -> spec.namedSteps(states(1, 3)));
      var found =
          assertThrows(TlcException.class, () -> spec.namedStepsWithoutHelpers(states(1, 3)));
      assertEquals(expected.fault(), found.fault());
      assertEquals(states(3).getFirst(), found.state());
    }
  }
}
