package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.conform.SameGraph;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.harness.StateMachine;
import tern.tla.trace.ValueReader;

/// Sends model values from TLC as strings, and back.
final class ModelValuesTest {
  @TempDir private Path directory;

  enum Node {
    ANN,
    BOB
  }

  record Held(String owner, Map<Node, Boolean> waits) {}

  record State(Held x) {}

  record Take(Node node) {}

  /// Gives a lock to one of two nodes, once.
  record Lock() implements StateMachine<State, Take> {
    @Override
    public State initial() {
      return held("owner");
    }

    @Override
    public List<Step<State, Take>> steps(State state) {
      return Stream.of(Node.values())
          .filter(node -> state.equals(initial()))
          .map(node -> new Step<>(new Take(node), held(node.name())))
          .toList();
    }

    private static State held(String owner) {
      return new State(
          new Held(owner, Map.of(Node.ANN, !owner.equals("ANN"), Node.BOB, !owner.equals("BOB"))));
    }
  }

  @Test
  @Tag("exhaustive")
  void stringsAndEnumConstantsMatchModelValuesInASpecWithAProofAndAnAlias() throws IOException {
    String definitions =
        """
        INSTANCE TLAPS
        CONSTANTS Nodes, None
        Held(o) == [owner |-> o, waits |-> [n \\in Nodes |-> n # o]]
        Take(n) == x.owner = None /\\ x' = Held(n)
        Spec == x = Held(None) /\\ [][\\E n \\in Nodes : Take(n)]_x
        Shown == [owner |-> x.owner]
        THEOREM Spec => TRUE BY PTL
        """;
    // A model value may have the name of a field.
    var spec =
        Specs.own(directory, definitions, "CONSTANTS Nodes = {BOB, ANN} None = owner ALIAS Shown");
    Files.writeString(directory.resolve("Own.cfg"), spec.config());
    var certificate = SameGraph.require(new Lock(), spec.module());
    assertEquals(List.of(3L, 2L), List.of(certificate.states(), certificate.transitions()));
  }

  @Test
  void aStringFromJavaBecomesTheModelValue() throws IOException {
    String definitions =
        """
        CONSTANTS Nodes, None, Typed, Others, Text
        Take(n) == /\\ x.by[n] = None /\\ x.odd[1][Nodes] = x.odd[2][Typed]
                   /\\ x' = [x EXCEPT !.by[n] = {n, <<n>>}]
        Init == x = [by |-> [n \\in Nodes |-> None], odd |-> <<Nodes :> 1, Typed :> 1>>]
        Spec == Init /\\ [][\\E n \\in Nodes : Take(n)]_x
        Literal == x # "literal" /\\ x # [field |-> 1]
        Keys == <<[field |-> 1], [other \\in Others |-> 1]>>
        Unused == "a"
        Computed == <<<<None>> :> 1, <<ToString(None)>> :> 1>>
        """;
    String constants =
        """
        CONSTANTS Nodes = {b, a} None = None Typed = t_1
          Others = {literal, field, quoted} Text = "quoted"
        INVARIANT Literal
        """;
    try (var spec = SpecService.open(Specs.TLC, Specs.own(directory, definitions, constants), 1)) {
      var take = new ActionCall("Take", List.of(Value.of("b")));
      assertEquals(
          List.of(List.of(new TraceStep(take, state("a", "{b, <<b>>}")))),
          spec.expand(List.of(state("a", "None"))));
      assertEquals(List.of(state("None", "None")), spec.initialStates());
      for (String name : List.of("literal", "field", "quoted")) { // no state has these strings
        assertEquals(1, spec.expand(List.of(state(name, "None"))).getFirst().size());
      }
      assertAmbiguous("field", () -> spec.constant("Keys"));
      assertAmbiguous("None", () -> spec.constant("Computed"));
    }
  }

  @Test
  void aNameHasTheKindThatTheStatesGiveItAtItsPlace() throws IOException {
    String definitions =
        """
        CONSTANTS None, Text, X, Server
        Step(mode) ==
          \\/ x.n = 0 /\\ x' = [n |-> 1, server |-> <<Server, None, "text", X :> 0>>]
          \\/ x.n = 1 /\\ x.server = <<Server, None, "text", X :> 0>> /\\ x' = [n |-> 2]
        Spec == x = [n |-> 0] /\\ [][\\E mode \\in {"none"} : Step(mode)]_x
        Mode == "none"
        """;
    var names = "CONSTANTS None = none Text = text X = x Server = server";
    try (var spec = SpecService.open(Specs.TLC, Specs.own(directory, definitions, names), 1)) {
      assertEquals(Value.of("none"), spec.constant("Mode"));
      var state =
          ValueReader.parse("[x |-> [n |-> 1, server |-> <<server, none, text, [x |-> 0]>>]]");
      var step = new ActionCall("Step", List.of(Value.of("none")));
      assertEquals(
          List.of(List.of(new TraceStep(step, ValueReader.parse("[x |-> [n |-> 2]]")))),
          spec.expand(List.of(state)));
    }
  }

  @Test
  @Tag("exhaustive")
  void aNameIsRefusedIfTheStatesAreTooManyToTellItsKind() throws IOException {
    String definitions =
        """
        CONSTANT None
        Spec == x = 0 /\\ [][x' = IF x < 1000000 THEN x + 1 ELSE "none"]_x
        """;
    var own = Specs.own(directory, definitions, "CONSTANT None = none");
    try (var spec = SpecService.open(Specs.TLC, own, 1)) {
      assertAmbiguous("none", () -> spec.expand(List.of(ValueReader.parse("[x |-> none]"))));
    }
  }

  private static Value state(String a, String b) {
    return ValueReader.parse(
        "[x |-> [by |-> [a |-> %s, b |-> %s], odd |-> <<({a, b} :> 1), (t_1 :> 1)>>]]"
            .formatted(a, b));
  }

  private static void assertAmbiguous(String name, Executable request) {
    String error = String.valueOf(assertThrows(TlcException.class, request).getMessage());
    assertTrue(error.startsWith("the spec has both the model value " + name + " and"), error);
  }
}
