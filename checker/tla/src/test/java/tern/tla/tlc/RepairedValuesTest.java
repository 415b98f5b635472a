package tern.tla.tlc;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the repairs of the bundled TLC that show in the value of one formula, where `x = 1`.
final class RepairedValuesTest {
  private static final String DEFINITIONS =
      """
      INSTANCE Bags
      INSTANCE FiniteSets
      Spec == x = 1 /\\ [][UNCHANGED x]_x
      Largest == 2147483647
      After(a) == a'
      PrimedUpdate == ENABLED (x' = 2 /\\ [<<x>> EXCEPT ![1] = @ + 1]' = <<3>>)
      PrimedConstant == ENABLED (x' = 2 /\\ [<<5>> EXCEPT ![1] = (@ + x)'] = <<7>>)
      AssigningBody == ENABLED ([n \\in 1..2 |-> x' = n][2] /\\ x' > 1)
      AssigningArgument == LET Of(A) == [n \\in 1..2 |-> A][2] IN ENABLED Of(x' = 2)
      Infinite == ~IsFiniteSet([{x} -> Nat]) /\\ ~IsFiniteSet(Seq({x}))
      """;

  private static SpecService repaired;
  private static SpecService unrepaired;

  enum Case {
    NEGATIVE_DIVISOR("second argument of \\div should be a positive number", "7 \\div (x - 3) < 0"),
    FILTER_OF_PAIRS("TRUE", "{<<a, b>> \\in {<<x, 2>>, <<x, 2, 3>>} : a < b} = {<<x, 2>>}"),
    FILTER_OF_A_PAIR_AS_A_FUNCTION(
        "TRUE", "{<<a, b>> \\in {[i \\in 1..2 |-> i * x]} : a < b} = {<<1, 2>>}"),
    FILTER_OF_NO_TUPLES("cannot decide whether 1 is a tuple", "{<<a, b>> \\in {x} : a < b} = {}"),
    PAIR_AFTER_TWO_ARGUMENTS(
        "TRUE", "DOMAIN [m, n \\in {x}, <<p, q>> \\in {<<5, 6>>} |-> p] = {<<1, 1, <<5, 6>>>>}"),
    TRIPLE_FOR_A_PAIR(
        "its domain contains <<1, 2, 3>>", "[<<a, b>> \\in {<<x, 2, 3>>} |-> a] # <<>>"),
    FUNCTIONS_WITHOUT_ARGUMENTS("TRUE", "IsFiniteSet([{x} \\ {1} -> Nat])"),
    FUNCTIONS_WITH_ONE_RESULT("TRUE", "IsFiniteSet([Nat -> {x}])"),
    NO_RECORDS("TRUE", "IsFiniteSet([a : Nat, b : {x} \\ {1}])"),
    NO_TUPLES("TRUE", "IsFiniteSet(Nat \\X ({x} \\ {1}))"),
    SEQUENCES_OF_NOTHING("TRUE", "IsFiniteSet(Seq({x} \\ {1}))"),
    LAST_INTERVAL("TRUE", "(Largest - x)..Largest \\subseteq {Largest - 1, Largest}"),
    LONG_LAST_INTERVAL("Overflow", "\\A n \\in (Largest - 70000)..Largest : n > x"),
    HEAD_OF_A_STRING("use SubSeq", "Head(ToString(x)) = \"1\""),
    APPEND_TO_A_STRING("use SubSeq", "Len(Append(ToString(x), \"ab\")) = 2"),
    CACHED_ARGUMENT_OF_UNCHANGED(
        "TRUE", "LET Can(v) == v > 0 /\\ ENABLED (x' = 2 /\\ UNCHANGED (v + 0)) IN ~Can(x)"),
    NO_COPIES("TRUE", "BagIn(x, [e \\in {x} |-> 0])"),
    SIZE_OF_A_BAG("Overflow", "BagCardinality([e \\in {x, 2} |-> Largest]) > 0"),
    SUM_OF_BAGS("Overflow", "((x :> Largest) (+) (x :> 1))[x] > 0"),
    UNION_OF_BAGS("Overflow", "BagUnion({x :> Largest, x :> 1})[x] > 0"),
    IMAGE_OF_A_BAG("Overflow", "BagOfAll(LAMBDA e : e - e, [e \\in {x, 2} |-> Largest])[0] > 0"),
    UPDATED_GUARD("TRUE", "ENABLED ([[n \\in 1..2 |-> n = x] EXCEPT ![2] = TRUE][2] /\\ x' = 2)"),
    PRIMED_GUARD("TRUE", "ENABLED (x' = 2 /\\ [n \\in 1..2 |-> n = x]'[2])"),
    PRIMED_OLD_VALUE("cannot prime the @", "ENABLED (x' = 2 /\\ [<<x>> EXCEPT ![1] = @'] = <<2>>)"),
    PRIMED_OLD_VALUE_AS_AN_ARGUMENT(
        "cannot prime the @", "ENABLED (x' = 2 /\\ [<<x>> EXCEPT ![1] = After(@)] = <<2>>)");

    /// The formula's value, or a part of the message with which it is refused.
    private final String right;

    private final String formula;

    Case(String right, String formula) {
      this.right = right;
      this.formula = formula;
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    var cases = Stream.of(Case.values()).map(it -> it + " == " + it.formula).collect(joining("\n"));
    var spec = Specs.own(directory, DEFINITIONS + cases, "");
    repaired = SpecService.openForFewRequests(Specs.TLC, spec);
    unrepaired = SpecService.openForFewRequests(Specs.unrepaired(directory), spec);
  }

  @AfterAll
  static void stop() {
    repaired.close();
    unrepaired.close();
  }

  private static String outcome(SpecService tlc, String name) {
    try {
      return tlc.values(List.of(name), tlc.initialStates().getFirst()).getFirst().toString();
    } catch (TlcException refusal) {
      assertTrue(tlc.isRunning(), refusal::toString);
      return String.valueOf(refusal.getMessage());
    }
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheRepairedTlcIsRight(Case it) {
    var outcome = outcome(repaired, it.name());
    assertTrue(outcome.contains(it.right), outcome);
    assertFalse(outcome(unrepaired, it.name()).contains(it.right));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PrimedUpdate",
        "PrimedConstant",
        "AssigningBody",
        "AssigningArgument",
        "Infinite"
      })
  void aSimilarFormulaStaysTrue(String name) {
    assertEquals("TRUE", outcome(repaired, name));
  }
}
