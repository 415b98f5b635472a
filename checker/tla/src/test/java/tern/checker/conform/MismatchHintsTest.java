package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Tests the hints for a state, 0, in which the two sides allow different outcomes of one action.
final class MismatchHintsTest {
  private static List<TraceStep> lose(int... outcomes) {
    var action = new ActionCall("Lose", List.of());
    return IntStream.of(outcomes).mapToObj(it -> new TraceStep(action, Value.of(it))).toList();
  }

  private static List<String> hints(List<TraceStep> spec, List<TraceStep> java) {
    return MismatchHints.of(
        new Mismatch.Steps(List.of(), Value.of(0), StepComparison.extraSteps(spec, java)),
        new Unmatched(
            spec.stream().filter(it -> !java.contains(it)).toList(),
            java.stream().filter(it -> !spec.contains(it)).toList(),
            false));
  }

  @Test
  void aMissingStepThatChangesNothingIsPointedOut() {
    assertEquals(
        List.of("The class lacks only steps that change nothing."), hints(lose(0), lose()));
    assertEquals(List.of(), hints(lose(0, 1), lose()));
  }

  @Test
  void aMissingOutcomeGetsAHintButAWrongOneDoesNot() {
    assertEquals(
        List.of("Lose has several outcomes here, and the spec lacks one of them."),
        hints(lose(1), lose(1, 2)));
    assertEquals(List.of(), hints(lose(1), lose(2)));
  }
}
