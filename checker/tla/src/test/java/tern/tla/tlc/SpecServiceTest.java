package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Fn;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.wire.Fault.Kind;
import tern.tla.wire.Fault.Spot;

final class SpecServiceTest {
  private static final int SIZE = 5;
  private static SpecService grid;

  @BeforeAll
  static void open() {
    grid = SpecService.open(Specs.TLC, Specs.grid(SIZE, "INIT Init\nNEXT Next"), 2);
  }

  @AfterAll
  static void close() {
    grid.close();
  }

  private static Value at(int x, int y) {
    return GridByHand.at(x, y);
  }

  @Test
  void theVariablesActionsAndInitialStatesAreReported() {
    assertEquals(List.of("x", "y"), grid.variables());
    assertEquals(
        List.of("Right(1)", "Right(2)", "Up(1)", "Up(2)", "Swap"),
        grid.actions().stream().map(ActionCall::toString).toList());
    assertEquals(Set.of(at(0, 0), at(1, 0)), Set.copyOf(grid.initialStates()));
  }

  @Test
  void everyStateHasTheStepsOfAHandWrittenModel() {
    List<Value> states = new ArrayList<>();
    List<List<TraceStep>> expected = new ArrayList<>();
    for (int x = 0; x <= SIZE; x++) {
      for (int y = 0; y <= SIZE; y++) {
        states.add(at(x, y));
        expected.add(GridByHand.steps(SIZE, x, y));
      }
    }
    assertEquals(expected, grid.expand(states));
    assertEquals(expected, grid.submit(states).await());
  }

  @Test
  void constantsAndConstantOperatorsHaveValues() {
    assertEquals(Value.of(SIZE), grid.constant("Size"));
    assertEquals(Value.set(Value.of(1), Value.of(2)), grid.constant("Steps"));
    TlcException unknown = assertThrows(TlcException.class, () -> grid.constant("Nowhere"));
    assertEquals("the spec defines no operator Nowhere", unknown.getMessage());
    TlcException state = assertThrows(TlcException.class, () -> grid.constant("DiagonalInv"));
    assertEquals(Kind.EVALUATION, state.fault().kind());
  }

  @Test
  void aBehaviourIsValidatedStepByStep() {
    assertEquals(
        List.of(
            List.of(ActionCall.INIT),
            List.of(new ActionCall("Right", List.of(Value.of(2)))),
            List.of(new ActionCall("Swap", List.of())),
            List.of(ActionCall.STUTTER),
            List.of()),
        grid.validate(List.of(at(0, 0), at(2, 0), at(0, 2), at(0, 2), at(5, 5))));
    assertEquals(List.of(List.of()), grid.validate(List.of(at(3, 3))));
    assertEquals(List.of(), grid.validate(List.of()));
  }

  @Test
  void aMalformedStateIsReported() {
    TlcException missing =
        assertThrows(
            TlcException.class,
            () -> grid.submit(List.of(Value.record(Map.of("x", Value.of(1))))).await());
    assertEquals("the given state assigns no value to: y", missing.getMessage());
    TlcException foreign =
        assertThrows(
            TlcException.class,
            () -> grid.submit(List.of(Value.record(Map.of("z", Value.of(1))))).await());
    assertEquals("the spec has no variable z", foreign.getMessage());
  }

  @Test
  void anErrorInAnActionNamesTheStateAndThePosition() {
    try (SpecService falling =
        SpecService.open(Specs.TLC, Specs.grid(SIZE, "INIT Init\nNEXT FallingNext"), 1)) {
      TlcException failure =
          assertThrows(
              TlcException.class,
              () -> falling.submit(List.of(at(0, 0), at(SIZE, SIZE), at(1, 1))).await());
      assertEquals(Kind.EVALUATION, failure.fault().kind());
      assertEquals(at(SIZE, SIZE), failure.state());
      assertEquals(new Spot("Grid", 13, 38), failure.fault().spots().getLast());
      // The service still works after the failure.
      assertEquals(1, falling.submit(List.of(at(0, 0))).await().size());
    }
  }

  /// The action meets TLC's issue 1302, unless that is repaired.
  @Test
  @Tag("exhaustive")
  void anExceptionInsideTlcNamesTheActionAndTheState(@TempDir Path directory) throws IOException {
    var definitions =
        """
        Read(f) == IF DOMAIN TLCEval([f EXCEPT ![{x}] = 2]) = {} THEN 0 ELSE f[{}]
        Move(n) == x' = Read([[s \\in SUBSET {x} |-> 0] EXCEPT ![{}] = n])
        Spec == x = 0 /\\ [][\\E n \\in {7} : Move(n)]_x
        """;
    try (var service =
        SpecService.open(Specs.unrepaired(directory), Specs.own(directory, definitions, ""), 1)) {
      var start = service.initialStates();
      var failure = assertThrows(TlcException.class, () -> service.expand(start));
      assertEquals(start.getFirst(), failure.state());
      assertTrue(
          String.valueOf(failure.getMessage())
              .matches(
                  ".*TLC threw java.* while evaluating Move\\(7\\) in the state \\[x \\|-> 0]"),
          failure::toString);
    }
  }

  @Test
  void oneActionIsEvaluatedWithoutTheOthers() {
    var steps = grid.expand(List.of(at(1, 2))).getFirst();
    for (var action : grid.actions()) {
      assertEquals(
          steps.stream().filter(it -> it.action().equals(action)).map(TraceStep::state).toList(),
          grid.successors(at(1, 2), action).get());
    }
    assertEquals(List.of(), grid.successors(at(1, 2), new ActionCall("Fly", List.of())).get());
  }

  @Test
  @Tag("exhaustive")
  void newConstantsChangeDefinitionsActionsAndStepProperties(@TempDir Path directory)
      throws IOException {
    var definitions =
        """
        CONSTANT Max
        ASSUME Max > 0
        First == 0
        LOCAL Steps == 1..Max
        Add(n) == x' = x + n
        Spec == x = First /\\ [][\\E n \\in Steps : Add(n)]_x
        Grows == [][x' > x]_x
        Small == [][x' - x \\in Steps]_x
        """;
    var spec =
        Specs.own(directory, definitions, "CONSTANTS Max = 1 First = 0 PROPERTIES Small Grows");
    try (var service = SpecService.open(Specs.TLC, spec, 1)) {
      assertEquals(1, service.namedSteps(List.of(x(0))).getFirst().size());
      var properties = List.of("Small", "Grows");
      assertEquals(List.of("Small"), service.violatedBy(properties, x(0), x(3)));

      service.setConstants(Map.of("Max", Value.of(3), "First", Value.of(5)));

      assertEquals(List.of(x(5)), service.initialStates());
      assertEquals(3, service.namedSteps(List.of(x(0))).getFirst().size());
      assertEquals(List.of(), service.violatedBy(properties, x(0), x(3)));
      assertEquals(properties, service.violatedBy(properties, x(3), x(0)));
      assertEquals(Kind.ASSUMPTION, refusal(service, "Max"));
      assertEquals(Kind.CONFIG, refusal(service, "Steps"));
    }
  }

  private static Value x(int value) {
    return Value.record(Map.of("x", Value.of(value)));
  }

  private static Kind refusal(SpecService service, String constant) {
    return assertThrows(
            TlcException.class, () -> service.setConstants(Map.of(constant, Value.of(0))))
        .fault()
        .kind();
  }

  @Test
  void aSpecThatCannotBeReadIsReported() {
    TlcException parse = assertThrows(TlcException.class, () -> open("Broken").close());
    assertEquals(Kind.PARSE, parse.fault().kind());
    assertTrue(String.valueOf(parse.getMessage()).startsWith("Broken.tla:5:18: "), parse::toString);
  }

  private static SpecService open(String module) {
    String constant = module.equals("Zoo") ? "CONSTANT Start = 1\n" : "";
    return SpecService.open(Specs.TLC, Specs.spec(module, constant, "INIT Init\nNEXT Next"), 1);
  }

  @Test
  @Tag("exhaustive")
  void equalValuesAreDecodedAlikeWhateverTlcsRepresentation() {
    try (SpecService zoo = open("Zoo")) {
      List<Value> animals = assertInstanceOf(Tuple.class, zoo.constant("Animals")).elements();
      Value empty = Value.set();
      assertEquals(List.of(empty, Value.tuple(), Value.tuple()), animals.subList(0, 3));
      assertEquals("{1, 2, 3}", animals.get(4).toString());
      assertEquals(empty, animals.get(5));
      assertEquals(animals.get(4), animals.get(6));
      assertEquals(animals.get(9), animals.get(10));
      assertEquals(animals.get(9), animals.get(11));
      assertEquals("[a |-> \"x\", b |-> 1]", animals.get(12).toString());
      assertEquals(animals.get(12), animals.get(13));
      assertEquals(animals.get(12), animals.get(14));
      assertEquals("(2 :> 7 @@ 3 :> 0 @@ 4 :> 9)", animals.getLast().toString());
      assertEquals(
          animals,
          zoo.submit(animals.stream().map(SpecServiceTest::twins).toList()).await().stream()
              .map(steps -> steps.getFirst().state())
              .map(state -> assertInstanceOf(Fn.class, state).field("animal"))
              .toList());
    }
  }

  private static Value twins(Value animal) {
    return Value.record(Map.of("animal", animal, "twin", animal));
  }

  @Test
  @Tag("exhaustive")
  void aValueSharedByRequestAndReplyIsTheSameObject() {
    try (SpecService zoo = open("Zoo")) {
      Value animal = Value.tuple(Value.set(Value.of(1)), Value.of("x"));
      List<TraceStep> steps = zoo.expand(List.of(twins(animal))).getFirst();
      var kept = assertInstanceOf(Fn.class, steps.getFirst().state());
      assertSame(animal, kept.field("twin"));
    }
  }
}
