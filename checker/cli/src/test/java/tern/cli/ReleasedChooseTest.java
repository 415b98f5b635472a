package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.tla.eval.TranslatedSpec;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tools.jackson.databind.json.JsonMapper;

/// Tests traces with a `CHOOSE` over strings, which Tern wrote while TLC evaluated every step.
@Tag("exhaustive")
final class ReleasedChooseTest {
  private static final String ROTA = "src/test/resources/released/dca098ff/Rota";

  @Test
  void theTracesOpen() {
    var outcome =
        MainTest.tern("replay", "--model", ROTA + ".tla", ROTA + ".ndjson", ROTA + ".itf.json");
    assertEquals(0, outcome.status(), outcome.toString());
    assertTrue(outcome.out().matches("(?s).*\\b7 steps.*\\b7 steps.*"), outcome.toString());
  }

  /// The evaluator has no fallback here, so TLC cannot make a choice for it.
  @Test
  void theEvaluatorAloneTakesTheStoredSteps() {
    var states = JsonMapper.shared().readTree(Path.of(ROTA + ".itf.json")).required("states");
    var stored = states.valueStream().skip(1).map(it -> it.at("/#meta/action").asString());
    try (var spec = SpecEvaluator.of(Path.of(ROTA + ".tla"), null, List.of(), TlcJar.bundled())) {
      var translated = TranslatedSpec.of(spec.resolved(List.of()).orElseThrow());
      assertEquals(stored.toList(), onlyBehaviour(translated));
    }
  }

  /// Returns the steps of a spec that has at most one step in each state.
  private static List<String> onlyBehaviour(TranslatedSpec spec) {
    var evaluator = spec.evaluator();
    var state = new int[spec.width()];
    evaluator.initialStates().copyState(0, state);
    var steps = new ArrayList<String>();
    for (var next = evaluator.successors(state); next.count() > 0; ) {
      assertEquals(1, next.count());
      steps.add(spec.numbering().action(next.event(0)).toString().replace("\"", ""));
      next.copyState(0, state);
      next = evaluator.successors(state);
    }
    return steps;
  }
}
