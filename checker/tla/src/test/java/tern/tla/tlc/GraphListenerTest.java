package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.tla.wire.Fault;
import tern.tla.wire.Fault.Kind;

final class GraphListenerTest {
  private static final String LINES = "INIT Init\nNEXT Next";
  private static final int SIZE = 5;

  /// Records the states that it receives, and stops the search at a limit.
  private static final class Recorder implements GraphListener {
    final List<String> predicates;
    final int limit;
    final List<Value> initial = new ArrayList<>();
    final List<Expansion> expansions = new ArrayList<>();
    @Nullable Value failed;
    @Nullable Fault fault;

    Recorder(int limit, String... predicates) {
      this.limit = limit;
      this.predicates = List.of(predicates);
    }

    @Override
    public List<String> predicates() {
      return predicates;
    }

    @Override
    public boolean begin(List<Value> states) {
      initial.addAll(states);
      return true;
    }

    @Override
    public boolean next(Expansion expansion) {
      expansions.add(expansion);
      return expansions.size() < limit;
    }

    @Override
    public void fail(Value state, Fault why) {
      failed = state;
      fault = why;
    }

    /// Returns every state, in the order in which it was found.
    List<Value> found() {
      Set<Value> found = new LinkedHashSet<>(initial);
      expansions.forEach(at -> at.successors().forEach(step -> found.add(step.state())));
      return List.copyOf(found);
    }

    List<Value> states() {
      return expansions.stream().map(Expansion::state).toList();
    }
  }

  private static TlcResult run(TlcSpec spec, Recorder recorder) {
    try (TlcRun run = TlcRun.start(Specs.TLC, spec, recorder)) {
      return run.await();
    }
  }

  private static Recorder all(String... predicates) {
    return new Recorder(Integer.MAX_VALUE, predicates);
  }

  @Test
  void everyStateIsReportedOnceInTheOrderOfTheSearch() {
    Recorder recorder = all("DiagonalInv", "LowInv");
    TlcResult result = run(Specs.grid(SIZE, LINES), recorder);
    assertEquals(new Verdict.Holds(), result.verdict());
    assertEquals(Set.of(GridByHand.at(0, 0), GridByHand.at(1, 0)), Set.copyOf(recorder.initial));
    assertEquals(result.distinct(), recorder.expansions.size());
    assertEquals(recorder.found(), recorder.states());
    for (int x = 0; x <= SIZE; x++) {
      for (int y = 0; y <= SIZE; y++) {
        var there =
            new Expansion(
                GridByHand.at(x, y), List.of(x != y, x + y < SIZE), GridByHand.steps(SIZE, x, y));
        assertTrue(recorder.expansions.contains(there), there::toString);
      }
    }
  }

  @Test
  @Tag("exhaustive")
  void aStateWithoutStepsIsReportedInTheOrderOfTheSearch() {
    Recorder recorder = all();
    TlcResult result = run(Specs.couriers(false, "SPECIFICATION Spec"), recorder);
    assertEquals(result.distinct(), recorder.expansions.size());
    assertEquals(recorder.found(), recorder.states());
    assertTrue(recorder.expansions.stream().anyMatch(at -> at.successors().isEmpty()));
    assertEquals(
        result.transitions(),
        recorder.expansions.stream().mapToInt(at -> at.successors().size()).sum());
  }

  @Test
  @Tag("exhaustive")
  void anActionThatTlcSplitsFurtherKeepsItsNameAndParameters() {
    TlcSpec spec = Specs.spec("Split", "", LINES);
    Recorder recorder = all();
    assertEquals(new Verdict.Holds(), run(spec, recorder).verdict());
    assertEquals(4, recorder.expansions.size());
    try (SpecService service = SpecService.open(Specs.TLC, spec, 1)) {
      assertEquals(
          service.expand(recorder.states()).stream().map(GraphListenerTest::counted).toList(),
          recorder.expansions.stream().map(at -> counted(at.successors())).toList());
    }
  }

  @Test
  @Tag("exhaustive")
  void aModelValueIsNotMergedWithTheStringOfItsName(@TempDir Path directory) throws IOException {
    String definitions = "CONSTANT None\nSpec == x = None /\\ [][x' = \"None\"]_x";
    TlcSpec spec = Specs.own(directory, definitions, "CONSTANT None = None");
    var failed = assertInstanceOf(Verdict.Failed.class, run(spec, all()).verdict());
    assertEquals(
        "the spec has both the model value None and the string or field \"None\", which are the same in Java: give the model value another name in the .cfg file",
        failed.fault().message());
  }

  @Test
  @Tag("exhaustive")
  void aPredicateFollowsTheSubstitutionsOfTheConfiguration(@TempDir Path directory)
      throws IOException {
    String definitions = "Low == x < 1\nHigh == x > 1\nSpec == x = 0 /\\ [][x' = x]_x";
    Recorder recorder = all("Low");
    var _ = run(Specs.own(directory, definitions, "CONSTANT Low <- High"), recorder);
    assertEquals(List.of(false), recorder.expansions.getFirst().truths());
  }

  private static Object counted(List<TraceStep> steps) {
    return steps.stream().collect(Collectors.groupingBy(step -> step, Collectors.counting()));
  }

  @Test
  @Tag("exhaustive")
  void anInvariantThatTlcChecksIsTrueInEveryReportedState() {
    Recorder recorder = all("LowInv", "DiagonalInv");
    TlcResult result = run(Specs.grid(SIZE, LINES + "\nINVARIANT LowInv"), recorder);
    assertInstanceOf(Verdict.InvariantViolated.class, result.verdict());
    assertTrue(!recorder.expansions.isEmpty());
    for (Expansion at : recorder.expansions) {
      int x = coordinate(at, "x");
      int y = coordinate(at, "y");
      assertTrue(x + y < SIZE);
      assertEquals(List.of(true, x != y), at.truths());
      assertEquals(GridByHand.steps(SIZE, x, y), at.successors());
    }
  }

  private static int coordinate(Expansion at, String name) {
    var state = assertInstanceOf(tern.checker.value.Fn.class, at.state());
    return assertInstanceOf(Int.class, state.field(name)).number();
  }

  @Test
  @Tag("exhaustive")
  void aListenerCanCancelTheSearch() {
    Recorder recorder = new Recorder(3);
    assertEquals(new Verdict.Cancelled(), run(Specs.grid(2000, LINES), recorder).verdict());
    assertEquals(3, recorder.expansions.size());
  }

  @Test
  @Tag("exhaustive")
  void anErrorInAPredicateIsReportedWithItsPositionAfterTheEarlierStates() {
    Recorder recorder = all("EdgeInv");
    assertEquals(new Verdict.Cancelled(), run(Specs.grid(SIZE, LINES), recorder).verdict());
    var failed = assertInstanceOf(Value.class, recorder.failed);
    assertEquals(recorder.found().get(recorder.expansions.size()), failed);
    var fault = assertInstanceOf(Fault.class, recorder.fault);
    assertEquals(Kind.EVALUATION, fault.kind());
    assertEquals("Grid", fault.spots().getLast().module());
  }

  @Test
  @Tag("exhaustive")
  void anUnknownPredicateIsAFailure() {
    var failed =
        assertInstanceOf(Verdict.Failed.class, run(Specs.grid(2, LINES), all("NoInv")).verdict());
    assertEquals("the spec defines no operator NoInv", failed.fault().message());
  }
}
