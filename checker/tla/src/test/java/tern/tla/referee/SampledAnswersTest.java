package tern.tla.referee;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.spec.Spec;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.TlcJar;
import tern.tla.wire.StepDetail;

/// Compares the answers that a driver gets with those of TLC alone, on a spec that is large enough
/// for the evaluator.
@Tag("exhaustive")
final class SampledAnswersTest {
  /// `Shift` has choices that depend on a branch, `Late` chooses after it has assigned every
  /// variable, and the argument of `Guarded` depends on the state.
  private static final String MODULE =
      """
      ---- MODULE Mixed ----
      EXTENDS Naturals
      VARIABLES net, n
      Init == net = {} /\\ n = 0
      Put(m) == net' = net \\cup {m}
      Send(m) == Put(m) /\\ n' = n
      Deliver == \\E m \\in net : net' = net \\ {m} /\\ n' = (n + m) % 60
      Shift == /\\ net' = net
               /\\ IF n % 2 = 0 THEN \\E a \\in {1} : n' = n + a ELSE \\E b \\in {1} : n' = n - b
      Late == n < 50 /\\ net' = net /\\ n' = 50 /\\ \\E d \\in 0..9 : (n + d) % 10 = n' % 10
      Reset == net = {} /\\ net' = net /\\ n' = 0
      Guarded(k) == k = 7 /\\ Reset
      Next == (\\E m \\in 1..4 : Send(m)) \\/ Deliver \\/ Shift \\/ Late \\/ Guarded(n)
      Double == 2 * n
      Bounded == n # 59 \\/ net # 1..4
      Rises == [][n' = 0 \\/ n' + 56 > n]_n
      ====
      """;

  @TempDir private Path directory = Path.of("");

  private Path module(String checks) throws IOException {
    Files.writeString(directory.resolve("Mixed.cfg"), "INIT Init NEXT Next " + checks);
    return Files.writeString(directory.resolve("Mixed.tla"), MODULE);
  }

  private static Set<List<?>> essence(List<NamedStep> steps) {
    return steps.stream()
        .<List<?>>map(it -> List.of(it.action(), it.name().listed(), it.choices(), it.state()))
        .collect(toSet());
  }

  @Test
  void everyAnswerEqualsThatOfTlc() throws IOException {
    var detail = new StepDetail(/* helpers= */ false, /* choices= */ true, /* enclosed= */ true);
    var module = module("CONSTRAINT Bounded PROPERTY Rises");
    try (var tlc = SpecEvaluator.of(module, /* config= */ null, List.of(), TlcJar.bundled())) {
      var answers = new SampledAnswers(tlc);
      var states = new ArrayList<>(tlc.starts());
      var seen = new HashSet<>(states);
      var names = List.of("Double", "Bounded");
      for (int i = 0; i < states.size(); i++) {
        var state = List.of(states.get(i));
        var steps = answers.steps(state.getFirst(), detail);
        var last = steps.getLast().state();

        assertEquals(essence(tlc.service().namedSteps(state, detail).getFirst()), essence(steps));
        assertEquals(tlc.service().valuesInEach(names, state), answers.values(names, state));
        assertEquals(
            tlc.violatedBy(state.getFirst(), last), answers.violatedBy(state.getFirst(), last));
        steps.stream().map(NamedStep::state).filter(seen::add).forEach(states::add);
      }
      assertEquals(960, states.size());
      assertTrue(answers.confirm(List.of()), "the evaluator was not used");
    }
  }

  /// A driver that is wrong in only one of the 960 states.
  static final class Forgetful {
    private final Set<Integer> net = new HashSet<>();
    private int n;

    void send(int m) {
      net.add(m);
    }

    void deliver(int m) {
      n = n == 57 && net.size() == 4 ? n : (n + m) % 60;
      net.remove(m);
    }

    void shift() {
      n += n % 2 == 0 ? 1 : -1;
    }

    void late() {
      n = 50;
    }

    void guarded(int k) {
      n = k - 7;
    }

    Map<String, ?> observe() {
      return Map.of("net", net, "Double", 2 * n);
    }
  }

  @Test
  void aDriverFailsInAStateThatTheEvaluatorHasComputed() throws IOException {
    var spec = Spec.of(module(""));

    var failure = assertThrows(AssertionError.class, () -> spec.cover(Forgetful::new, 1));

    assertTrue(
        failure.toString().contains("Double: 0 in the spec, 114 in the code"),
        failure.getMessage());
  }
}
