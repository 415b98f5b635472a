package tern.binding.referee;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.spec.SpecMachine;
import tern.binding.user.SpecBinding;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.value.Value;
import tern.engine.report.Paper;
import tern.engine.run.CheckListener;
import tern.engine.run.FuzzListener;
import tern.engine.run.FuzzOutcome;
import tern.engine.verdict.Judgement;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Verdict;
import tern.harness.Violation;
import tern.support.UserError;
import tern.tla.formula.Formula;
import tern.tla.formula.Symbol;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// Tests the referee with an evaluator that takes one definition for another. All tests share one
/// TLC, and change its constants.
@Tag("exhaustive")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RefereeTest {
  private static final String MODULE =
      """
      ---- MODULE Grid ----
      EXTENDS Integers, TLC
      CONSTANTS N, Flaw
      VARIABLES x, y
      Yes == TRUE
      No == FALSE
      Assumed == N > 0
      ASSUME Assumed
      Start == x = 0
      TwoStarts == x \\in {0, 1}
      Init == Start /\\ y = 0
      Stride == 1
      Two == 2
      AtEnd == x = N /\\ y = N
      Rarely == x = 17 /\\ y = 23
      Risky == IF x = 2 /\\ Flaw = "error" THEN 1 \\div 0 > 0
               ELSE Assert(x # 2 \\/ Flaw # "assert", "two")
      Right == x < N /\\ Risky /\\ x' = x + Stride /\\ y' = y
      Jump == x < N /\\ x' = x + 1 /\\ y' = y + 1
      Up == y <= N /\\ y' = y + 1 /\\ x' = x
      Seldom == Rarely
      Stay == Seldom /\\ UNCHANGED <<x, y>>
      Stays == x = 5 /\\ y = 31
      Next == Right \\/ Up \\/ Stay
      Low == y <= N
      Lower == y < N
      Safe == ~(Flaw = "unsafe" /\\ x = 1 /\\ y = 1) /\\ ~(Flaw = "beyond" /\\ y > N)
      Left == x < 2
      Grows == x' >= x /\\ (Flaw = "step" => y' < 2)
      Flat == y' = y
      Monotonic == [][Grows]_<<x, y>>
      Actions == ENABLED (Next \\/ Jump \\/ Grows \\/ Flat)
      Beyond == x > N
      Drawn == RandomElement({TRUE})
      ====
      """;

  private static final String CONFIG =
      "INIT Init NEXT Next CONSTANTS N = 3 Flaw = \"none\" CONSTRAINT Low INVARIANT Safe PROPERTY Monotonic";

  private SpecEvaluator spec;

  /// The violations that the last search has printed at once.
  private final List<String> printed = new ArrayList<>();

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    var module = Files.writeString(directory.resolve("Grid.tla"), MODULE);
    spec = SpecEvaluator.of(new TlcSpec(module, CONFIG), TlcJar.bundled());
  }

  @AfterAll
  void stop() {
    spec.close();
  }

  /// Binds the spec with an evaluator that takes the definition `name` for `other`.
  private SpecBinding mistaking(String name, String other, String flaw, int size) {
    spec.service().setConstants(Map.of("N", Value.of(size), "Flaw", Value.of(flaw)));
    // Only a state function can be requested by its name.
    var resolved = spec.resolved(List.of(name, other, "Actions")).orElseThrow();
    var definitions = new HashMap<String, Symbol.Definition>();
    resolved.formulas().values().forEach(it -> collect(it, definitions));
    requireNonNull(definitions.get(name)).define(requireNonNull(definitions.get(other)).body());
    var machine = new SpecMachine(spec, Optional.of(resolved));
    return new SpecBinding("Grid.tla", machine, new TreeMap<>(), List.of());
  }

  private SpecBinding faithful(String flaw, int size) {
    return mistaking("Yes", "Yes", flaw, size);
  }

  private static void collect(Formula formula, Map<String, Symbol.Definition> definitions) {
    if (formula instanceof Formula.Call call) {
      call.arguments().forEach(it -> collect(it, definitions));
      if (call.symbol() instanceof Symbol.Definition it) {
        definitions.put(it.name(), it);
        collect(it.body(), definitions);
      }
    }
  }

  private CommandResult explore(SpecBinding binding) {
    return explore(binding, binding.check());
  }

  private CommandResult explore(SpecBinding binding, Check<Object, Object> search) {
    printed.clear();
    try (var check = binding.beginCheck(binding.limits(), Skips.NONE)) {
      var listener =
          new CheckListener<Object, Object>() {
            @Override
            public void at(int states, int waiting, long transitions, int depth) {}

            @Override
            public void found(Violation<Object, Object> violation) {
              if (check.confirms(violation)) {
                printed.add(violation.property());
              }
            }
          };
      return check.finish(check.extend(search).run(listener), /* seconds= */ 0);
    }
  }

  private static FuzzOutcome<Object, Object> fuzz(SpecBinding binding) {
    var target = binding.fuzz(/* situation= */ "", List.of(), /* maxFaults= */ 0, Skips.NONE);
    return target.fuzz().seed(1).events(500).run(new FuzzListener<>() {});
  }

  private static void assertDiffers(String expected, Judgement judgement) {
    assertEquals(Verdict.NOT_DECIDED, judgement.verdict());
    var doubt = judgement.doubts().getFirst();
    assertEquals(List.of("evaluators-differ"), doubt.names());
    assertTrue(doubt.text().contains(expected), doubt.text());
  }

  @Test
  void aPassOfASmallGraphIsRecomputedInFull() {
    var result = explore(faithful("none", 3));
    assertEquals(Verdict.PASSED, result.judgement().verdict());
    var text = result.text(Paper.PLAIN, Detail.BRIEF);
    assertTrue(text.contains("TLC agrees on all 16 states.\n"), text);
    assertEquals(16, result.json().path("refereeSample").asInt());
    assertFalse(result.json().has("leftToTlc"));
  }

  @ParameterizedTest
  @CsvSource({"unsafe, Safe", "beyond, Safe", "step, Monotonic", "assert, throws TlcException"})
  void aRealViolationIsConfirmed(String flaw, String property) {
    assertEquals(Verdict.VIOLATED, explore(faithful(flaw, 3)).judgement().verdict());
    assertEquals(1, printed.size());
    assertEquals(property, printed.getFirst());
    assertEquals(Verdict.VIOLATED, fuzz(faithful(flaw, 3)).judgement().verdict());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "Assumed; No; none; on an ASSUME: the evaluator gives FALSE, and TLC gives TRUE",
        "Start; TwoStarts; none; on the initial predicate in the state [x |-> 1, y |-> 0]: the evaluator gives TRUE",
        "Stride; Two; none; on Right in the state [x |-> 0, y |-> 0]: the evaluator gives (x: 0 → 2), and TLC gives (x: 0 → 1)",
        "Right; No; none; the evaluator gives no step, and TLC gives (x: 0 → 1)",
        "Low; Lower; none; the evaluator gives (y: 2 → 3) beyond the constraints, and TLC gives (y: 2 → 3)",
        "Safe; Yes; unsafe; on Safe in the state [x |-> 1, y |-> 1]: the evaluator gives TRUE, and TLC gives FALSE",
        "Safe; Yes; beyond; y |-> 4]: the evaluator gives TRUE, and TLC gives FALSE",
        "Grows; Yes; step; on Monotonic for the step to ",
        "Risky; Yes; assert; on an Assert in the state [x |-> 2, ",
        // The evaluator finds a violation in each of these.
        "Safe; Left; none; the evaluator gives FALSE, and TLC gives TRUE",
        "Grows; Flat; none; the evaluator gives FALSE, and TLC gives TRUE",
        "Up; No; none; on Up in the state [x |-> 3, y |-> 0]: the evaluator gives no step",
      })
  void aWrongAnswerDecidesNothing(String name, String other, String flaw, String expected) {
    var result = explore(mistaking(name, other, flaw, 3));
    assertDiffers(expected, result.judgement());
    assertEquals(List.of(), printed);
    assertEquals(Optional.empty(), result.counterexample());
    assertFalse(result.json().has("refereeSample"));
    assertTrue(
        result
            .json()
            .withArray("properties")
            .valueStream()
            .noneMatch(it -> it.path("decided").asBoolean()));
    var fuzzed = fuzz(mistaking(name, other, flaw, 3));
    assertDiffers("differ on ", fuzzed.judgement());
    assertEquals(List.of(), fuzzed.findings());
  }

  @Test
  void aStepThatTlcLacksRefutesACounterexample() {
    var binding = mistaking("Right", "Jump", "unsafe", 3);
    assertDiffers(
        "on Right in the state [x |-> 0, y |-> 0]: the evaluator gives (x: 0 → 1, y: 0 → 1)",
        explore(binding, binding.check().untilFirst()).judgement());
    assertEquals(List.of(), printed);
  }

  /// As after a fault in a memo, the evaluator is wrong only during the search.
  @ParameterizedTest
  @CsvSource({
    "Stride, Two, none, on Right",
    "Safe, Yes, unsafe, on Safe",
    "Safe, Yes, beyond, on Safe"
  })
  void theGraphMustHaveWhatTlcAgreesOn(String name, String other, String flaw, String expected) {
    var graph = mistaking(name, other, flaw, 3).check().run().graph();
    var referee =
        new Referee(new SpecMachine(spec), /* properties= */ List.of(), /* operators= */ List.of());
    referee.review(graph);
    assertTrue(referee.doubt().orElseThrow().text().contains(expected), referee.doubt()::toString);
  }

  @Test
  void aViolationWithoutATraceIsRecomputedInItsState() {
    var machine = new SpecMachine(spec);
    var referee = new Referee(machine, /* properties= */ List.of(), /* operators= */ List.of());
    assertFalse(referee.confirms("Safe", machine.initial()));
    assertTrue(referee.doubt().orElseThrow().text().contains("on Safe in the state"));
  }

  @Test
  void theErrorOfTlcIsReportedWithItsTrace() {
    var expected = explore(faithful("error", 3));
    var result = explore(mistaking("Risky", "Yes", "error", 3));
    assertEquals(Verdict.NOT_DECIDED, result.judgement().verdict());
    assertEquals(expected.text(Paper.PLAIN, Detail.BRIEF), result.text(Paper.PLAIN, Detail.BRIEF));
    assertEquals(expected.judgement().reasonOfCommand(), result.judgement().reasonOfCommand());
    assertEquals(expected.json().get("error"), result.json().get("error"));
    assertThrows(InvalidProtocolException.class, () -> fuzz(mistaking("Risky", "Yes", "error", 3)));
  }

  @Test
  void theSampleOfALargeGraphHasEveryDepthAndActionWithAnyNumberOfThreads() {
    var samples = new ArrayList<List<?>>();
    for (int threads : List.of(1, 3)) {
      var graph = faithful("none", 99).check().threads(threads).run().graph();
      var sample = GraphSample.of(graph, it -> !it.variables().toString().endsWith("100]"));
      assertEquals(1_000, sample.size());
      assertEquals(
          199, sample.keySet().stream().map(it -> graph.path(it).length()).distinct().count());
      samples.add(List.copyOf(sample.values()));
    }
    assertEquals(samples.getFirst(), samples.getLast());
    var text = explore(faithful("none", 99)).text(Paper.PLAIN, Detail.BRIEF);
    assertTrue(text.contains("TLC agrees on a sample of 1,000 states.\n"), text);
    // This action has one step among 10,000 states, and that leads to no new state.
    assertDiffers(
        "on Stay in the state [x |-> 5, y |-> 31]",
        explore(mistaking("Seldom", "Stays", "none", 99)).judgement());
  }

  @Test
  void findHasItsStateAndItsFailureRecomputed() {
    var binding = faithful("none", 3);
    var none = binding.find(binding.situation("Beyond"));
    assertEquals(List.of("TLC agrees on all 16 states."), none.referee().orElseThrow().lines());
    assertEquals(6, binding.find(binding.situation("AtEnd")).path().orElseThrow().length());
    assertFindDiffers("on Right", mistaking("Stride", "Two", "none", 3), "x = 2");
    assertFindDiffers("on Right", mistaking("Stride", "Two", "none", 3), "x = 1");
    assertFindDiffers("on Beyond", mistaking("Beyond", "AtEnd", "none", 3), "Beyond");
  }

  private static void assertFindDiffers(String expected, SpecBinding binding, String goal) {
    var error = assertThrows(UserError.class, () -> binding.find(binding.situation(goal)));
    assertTrue(String.valueOf(error.getMessage()).contains(expected), error::getMessage);
  }

  @Test
  void aResultSaysWhyTlcHasDoneMostOfTheWork() {
    var result = explore(mistaking("Risky", "Drawn", "none", 3));
    var text = result.text(Paper.PLAIN, Detail.BRIEF);
    assertTrue(text.contains("TLC has done most of the work, because of RandomElement.\n"), text);
    assertEquals("RandomElement", result.json().path("leftToTlc").asString());
  }
}
