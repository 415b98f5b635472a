package tern.checker.conform;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.harness.Check;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.spec.Spec;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;

/// Replays the spec of a store that takes writes until it is frozen.
final class SpecReplayTest {
  private static final String MODULE =
      """
      ---- MODULE Gate ----
      EXTENDS Naturals
      CONSTANTS Max, Thaws
      VARIABLES frozen, writes
      Init == frozen = FALSE /\\ writes = 0
      Freeze == ~frozen /\\ frozen' = TRUE /\\ UNCHANGED writes
      Thaw == frozen /\\ frozen' = ~Thaws /\\ UNCHANGED writes
      Write == ~frozen /\\ writes < Max /\\ writes' = writes + 1 /\\ UNCHANGED frozen
      Next == Freeze \\/ Thaw \\/ Write
      Spec == Init /\\ [][Next]_<<frozen, writes>>
      Few == writes < 2
      Stays == [][frozen => frozen']_frozen
      Never == FALSE
      ====
      """;

  private static final String TRACE =
      """
      Error: Invariant Few is violated.
      Error: The behavior up to this point is:
      State 1: <Initial predicate>
      /\\ frozen = FALSE
      /\\ writes = 0

      State 2: <Write line 8, col 10 to line 8, col 78 of module Gate>
      /\\ frozen = FALSE
      /\\ writes = 1

      State 3: <Freeze line 6, col 10 to line 6, col 78 of module Gate>
      /\\ frozen = TRUE
      /\\ writes = 1

      State 4: <Thaw line 7, col 10 to line 7, col 78 of module Gate>
      /\\ frozen = FALSE
      /\\ writes = 1

      State 5: <Write line 8, col 10 to line 8, col 78 of module Gate>
      /\\ frozen = FALSE
      /\\ writes = 2
      """;

  @TempDir private static Path directory;
  private static Path module;
  private static Path trace;

  enum Planted {
    NONE,
    LEAKS,
    STICKS,
    FORGETS,
    THROWS,
    MISJUDGES
  }

  record State(boolean frozen, int writes) {}

  enum Event {
    Freeze,
    Thaw,
    Write
  }

  /// The spec's protocol. A planted difference shows only after three writes.
  record Gate(int Max, boolean Thaws, Planted planted) implements StateMachine<State, Event> {
    Gate(int writes) {
      this(writes, true, Planted.NONE);
    }

    private boolean has(Planted difference, State state) {
      return planted == difference && state.writes >= 3;
    }

    @Override
    public State initial() {
      return new State(false, 0);
    }

    @Override
    public List<Step<State, Event>> steps(State now) {
      var steps = new ArrayList<Step<State, Event>>();
      if (!now.frozen) {
        steps.add(new Step<>(Event.Freeze, new State(true, now.writes)));
      } else if (has(Planted.THROWS, now)) {
        throw new IllegalStateException("no key");
      } else if (!has(Planted.STICKS, now)) {
        steps.add(
            new Step<>(Event.Thaw, new State(!Thaws, has(Planted.FORGETS, now) ? 0 : now.writes)));
      }
      if ((!now.frozen || has(Planted.LEAKS, now)) && now.writes < Max) {
        steps.add(new Step<>(Event.Write, new State(now.frozen, now.writes + 1)));
      }
      return steps;
    }

    @Override
    public List<Property<State>> properties() {
      return List.of(
          Property.always("Few", it -> it.writes < 2 || (it.frozen && has(Planted.MISJUDGES, it))));
    }
  }

  @BeforeAll
  static void write() throws IOException {
    module = Files.writeString(directory.resolve("Gate.tla"), MODULE);
    trace = Files.writeString(directory.resolve("few.out"), TRACE);
  }

  private static SameGraph<State, Event> configured(Gate gate, String entries) throws IOException {
    var file = Files.createTempFile(directory, "Gate", ".cfg");
    return SameGraph.of(gate, module)
        .config(Files.writeString(file, "SPECIFICATION Spec\n" + entries));
  }

  private static SameGraph<State, Event> withoutFew(Gate gate) {
    return SameGraph.of(gate, module).skip("Few");
  }

  private static String headline(Executable replay) {
    return Failures.text(assertThrows(AssertionError.class, replay))
        .lines()
        .findFirst()
        .orElseThrow();
  }

  @Test
  void eachStateOfASmallModelIsComparedAndSomeOfALargeOne() {
    for (int max = 0; max < 6; max++) {
      var result = withoutFew(new Gate(max)).replay(1_000, max);
      assertEquals(Check.of(new Gate(max)).run().states(), result.states());
      assertEquals(max == 0 ? List.of("Write") : List.of(), result.neverEnabled());
    }
    assertEquals(50, withoutFew(new Gate(1_000_000)).replay(50, 1).states());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LEAKS     | Step 5, Write, is allowed only by the class
          STICKS    | Step 5, Thaw, is allowed only by the spec
          FORGETS   | Step 5, Thaw, gives different states: writes is 3 in the spec, and 0 in the class
          MISJUDGES | After step 4, Freeze, Few is false in the spec, and true in the class
          THROWS    | After step 4, Freeze, the class throws IllegalStateException: no key
          """)
  void aFailureIsShrunkAndBeginsWithItsStep(Planted planted, String expected) {
    var comparison = withoutFew(new Gate(1_000, true, planted));
    for (long seed : List.of(1L, 2L, 3L)) {
      var line = headline(() -> comparison.replay(200, seed));
      assertTrue(line.startsWith(expected), line);
    }
  }

  @Test
  void otherConstantsKeepTlcButAnEditedModuleDoesNot() throws IOException {
    var copy =
        Files.writeString(
            Files.createDirectory(directory.resolve("copy")).resolve("Gate.tla"), MODULE);
    var processes = new HashSet<Object>();
    for (int max = 1; max < 5; max++) {
      var comparison = new SpecComparison<>(new Gate(max), copy, ComparisonOptions.DEFAULT);
      processes.add(KeptTlc.use(comparison, TlcJar.bundled(), it -> it.spec.service()));
    }
    assertEquals(1, processes.size());
    Files.writeString(copy, MODULE.replace("writes + 1", "writes + 2"));
    var line = headline(() -> SameGraph.of(new Gate(4), copy).replay(10, 1));
    assertTrue(line.startsWith("Step 1, Write, gives different states"), line);
  }

  @Test
  @Tag("exhaustive")
  void theSafetyPropertiesOfTheConfigurationAreChecked() throws IOException {
    var gate = new Gate(1_000);
    assertEquals(
        "After step 2, Write, Few does not hold in the spec",
        headline(() -> configured(gate, "INVARIANT Few CONSTRAINT Few").replay(100, 1)));
    assertEquals(
        "After step 2, Thaw, Stays does not hold in the spec",
        headline(() -> configured(gate, "PROPERTY Stays").skip("Few").replay(100, 1)));
    var bounded = configured(gate, "CONSTRAINT Few");
    assertEquals(4, bounded.skip("Few").replay(100, 1).states());
    assertEquals(
        "After step 2, Write, Few does not hold in the class",
        headline(() -> bounded.replay(100, 1)));
  }

  @Test
  void anInvariantThatIsFalseOnBothSidesFailsTheReplay() {
    assertEquals(
        "After step 2, Write, Few does not hold in the class",
        headline(() -> SameGraph.of(new Gate(1_000), module).replay(100, 1)));
  }

  /// A gate with another property.
  record Asking(int Max, boolean Thaws, Property<State> property)
      implements StateMachine<State, Event> {
    @Override
    public State initial() {
      return new Gate(Max).initial();
    }

    @Override
    public List<Step<State, Event>> steps(State now) {
      return new Gate(Max).steps(now);
    }

    @Override
    public List<Property<State>> properties() {
      return List.of(property);
    }
  }

  @Test
  void theProtocolsPropertiesOfStepsAreChecked() {
    var stays =
        Property.<State>everyStep("Stays", (before, after) -> !before.frozen || after.frozen);
    var comparison = SameGraph.of(new Asking(2, true, stays), module);
    assertEquals(
        "After step 2, Thaw, Stays does not hold in the class",
        headline(() -> comparison.replay(100, 1)));
    assertEquals(List.of("Stays"), comparison.replay(trace).violated());
    assertEquals(6, comparison.skip("Stays").replay(100, 1).states());
  }

  @Test
  @Tag("exhaustive")
  void aPropertyOfTheConfigurationAndADoubtCanBeSkipped() throws IOException {
    var comparison =
        configured(new Gate(2), "INVARIANT Few PROPERTY Stays POSTCONDITION Never")
            .skip("Few")
            .skip("Stays");
    var doubt =
        "Not decided: Tern cannot check the POSTCONDITION Never; remove it, or run TLC itself. To accept this, add .skip(\"Never\")";
    assertEquals(doubt, headline(() -> comparison.replay(100, 1)));
    assertEquals(doubt, headline(() -> comparison.replay(trace)));
    assertEquals(doubt, headline(comparison::require));
    assertEquals(6, comparison.skip("Never").replay(100, 1).states());
    var certificate = comparison.skip("Never").require();
    assertEquals(6, certificate.states());
    assertTrue(certificate.scope().notes().contains("Few was skipped"), certificate::toString);
  }

  @Test
  void anUnknownNameCannotBeSkipped() {
    var comparison = SameGraph.of(new Gate(2), module).skip("Many");
    var refusal = assertThrows(InvalidProtocolException.class, () -> comparison.replay(100, 1));
    assertTrue(refusal.toString().contains("cannot skip Many"), refusal::toString);
    assertThrows(InvalidProtocolException.class, comparison::require);
  }

  @Test
  void aStoredCounterexampleSaysWhatItViolatesOrWhyItHasEnded() {
    var before = SameGraph.of(new Gate(2), module).replay(trace);
    assertEquals(List.of("Few"), before.violated());
    assertEquals("", before.ending());
    var after = SameGraph.of(new Gate(2, false, Planted.NONE), module).replay(trace);
    assertEquals(List.of(), after.violated());
    assertEquals(
        trace
            + ":15: neither side allows step 3, since Thaw leads to a different state: frozen is FALSE in the trace, and TRUE in the spec",
        after.ending());
    var smaller = SameGraph.of(new Gate(1), module).replay(trace).ending();
    assertTrue(smaller.endsWith("step 4, since Write is not enabled; enabled: Freeze"), smaller);
  }

  @Test
  @Tag("exhaustive")
  void aCounterexampleMayEndBeyondAConstraint() throws IOException {
    var result =
        configured(new Gate(2), "INVARIANT Few CONSTRAINT Few PROPERTY Stays").replay(trace);
    assertEquals(List.of("Few", "Stays"), result.violated());
    assertEquals("", result.ending());
  }

  @Test
  void aTraceWithoutStatesIsComparedToo() throws IOException {
    var steps =
        Stream.of("Write", "Write", "Write", "Freeze").map("{\"action\":\"%s\"}\n"::formatted);
    var file =
        Files.writeString(
            directory.resolve("steps.ndjson"), "{\"tern\":1}\n" + steps.collect(joining()));
    assertEquals(5, SameGraph.of(new Gate(9), module).replay(file).states());
    assertEquals(
        "Step 5, Write, is allowed only by the class",
        headline(() -> SameGraph.of(new Gate(9, true, Planted.LEAKS), module).replay(file)));
  }

  @Test
  void aTraceOfAnotherSpecIsRefused() throws IOException {
    var other =
        Files.writeString(
            directory.resolve("other.out"), TRACE.replace("writes = 0", "writes = 7"));
    assertEquals(
        other
            + ":3: the initial state differs from the model's: writes is 7 in the trace, and 0 in the spec",
        assertThrows(UserError.class, () -> SameGraph.of(new Gate(2), module).replay(other))
            .getMessage());
  }

  @Test
  @Tag("exhaustive")
  void theMethodsForDriversPointToTheReplayAndToTheField() throws IOException {
    var config =
        Files.writeString(
            directory.resolve("Fixed.cfg"), "SPECIFICATION Spec CONSTANTS Max = 2 Thaws = FALSE");
    var spec = Spec.of(module, config);
    var refusal =
        assertThrows(UserError.class, () -> spec.behaviour("Write").replayOn(new Gate(2)));
    assertTrue(
        String.valueOf(refusal.getMessage()).contains("SameGraph.of(protocol, module).replay"),
        refusal.getMessage());
    assertEquals(
        trace
            + ":15: this step is not a step of Gate.tla: after Thaw, frozen is FALSE in the trace, and TRUE in the spec",
        assertThrows(UserError.class, () -> spec.behaviour(trace)).getMessage());
  }

  /// A queue that is kept in a linked set, whose spec has only the set.
  record Line(boolean readsOrder) implements StateMachine<Line.Waiting, Record> {
    record Waiting(Set<Integer> ids) {}

    record Join(int id) {}

    record Leave(int id) {}

    @Override
    public Waiting initial() {
      return new Waiting(Set.of());
    }

    @Override
    public List<Step<Waiting, Record>> steps(Waiting now) {
      var steps = new ArrayList<Step<Waiting, Record>>();
      for (int id : List.of(1, 2)) {
        var ids = new LinkedHashSet<>(now.ids);
        if (ids.add(id)) {
          steps.add(new Step<>(new Join(id), new Waiting(ids)));
        }
      }
      if (now.ids.size() == 2) {
        int first = readsOrder ? now.ids.iterator().next() : 1;
        steps.add(new Step<>(new Leave(first), new Waiting(Set.of(3 - first))));
      }
      return steps;
    }
  }

  @Test
  @Tag("exhaustive")
  void aKernelThatReadsTheOrderOfASetIsCaught() throws IOException {
    var line =
        Files.writeString(
            directory.resolve("Line.tla"),
            """
            ---- MODULE Line ----
            VARIABLE ids
            Join(id) == id \\notin ids /\\ ids' = ids \\cup {id}
            Leave(id) == ids = {1, 2} /\\ ids' = ids \\ {id}
            Spec == ids = {} /\\ [][Leave(1) \\/ \\E id \\in {1, 2} : Join(id)]_ids
            ====
            """);
    assertEquals(4, SameGraph.of(new Line(false), line).replay(100, 1).states());
    for (long seed : List.of(1L, 2L, 3L, 4L)) {
      assertEquals(
          "Step 3, Leave(1), is allowed only by the spec",
          headline(() -> SameGraph.of(new Line(true), line).replay(100, seed)));
    }
  }
}
