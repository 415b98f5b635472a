package tern.checker.tlc;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.Fn;
import tern.checker.value.Value;

/// Tests which actions a step is found to call. Each test uses its own value of `x`.
final class InnerActionsTest {
  private static final String DIAL =
      """
      ---- MODULE Dial ----
      EXTENDS Integers
      CONSTANT At
      VARIABLE v
      Turn(n) == v = At /\\ v' = v + n
      Any == \\E n \\in {1, 2} : Turn(n)
      ====
      """;
  private static final String DEFINITIONS =
      """
      Set(n) == x' = n
      first(self) == x = 10 /\\ x' = self
      second(self) == x = 10 /\\ Set(-self)
      procedure(self) == second(self)
      worker(self) == first(self) \\/ procedure(self)

      Take(m) == x' = m % 2
      Inbox == \\E m \\in {n \\in 1..3 : x = 20} : Take(m)

      Low == Set(0)
      High(n) == Set(n)
      Chosen == /\\ x \\in 30..33
                /\\ LET Local(n) == x' = n
                   IN IF x = 30 THEN Local(x)
                      ELSE CASE x = 31 -> Low [] x < 33 -> High(x) [] OTHER -> x' = 0

      Word(w) == x' = w
      Mixed == x = 40 /\\ (Word("none") \\/ Word(3))

      Above(n, least) == x' = n /\\ n > least
      Primed == x = 50 /\\ x' \\in 1..3 /\\ \\E n \\in {x'} : Above(x', 1) /\\ IF x' = 2 THEN Set(n) ELSE TRUE

      Within(S) == x' = 1 /\\ x \\in S
      Apply(F(_)) == x' = F(x)
      Endless == x = 60 /\\ (Within(Nat) \\/ Apply(LAMBDA n : n + 1))
      Huge == x = 65 /\\ Within(0..2000000000)

      Many == \\E n \\in {n \\in 1..12 : x = 100} : Set(n)
      Below(n) == x' < n
      Tested == x = 110 /\\ x' \\in 1..12 /\\ \\E n \\in {11, 13} : Below(n)

      D == INSTANCE Dial WITH At <- 70, v <- x
      P(at) == INSTANCE Dial WITH At <- at, v <- x

      Restart == x = 90 /\\ x' = 0
      Timeout == x > 0 /\\ Restart

      Next == \\/ \\E self \\in {1} : worker(self)
              \\/ Inbox \\/ Chosen \\/ Mixed \\/ Primed \\/ Endless \\/ Huge \\/ Many \\/ Tested
              \\/ D!Any \\/ P(80)!Turn(5) \\/ Restart \\/ Timeout
      Spec == x = 0 /\\ [][Next]_x
      """;

  @SuppressWarnings("NullAway.Init") // set before the first test
  private static SpecService spec;

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("Dial.tla"), DIAL);
    spec = SpecService.open(Specs.TLC, Specs.own(directory, DEFINITIONS, ""), 1);
  }

  @AfterAll
  static void close() {
    spec.close();
  }

  private static Value state(int x) {
    return Value.record(Map.of("x", Value.of(x)));
  }

  /// Returns a line for each step from `x`, with the main action of each chain in brackets.
  private static List<String> steps(int x) {
    return spec.submitDetailed(List.of(state(x))).await().getFirst().stream()
        .map(SpecStep::step)
        .map(step ->
            ((Fn) step.state()).values().getFirst()
                + ": "
                + step.chains().stream().map(InnerActionsTest::text).collect(joining(" or ")))
        .toList();
  }

  private static String text(CallChain chain) {
    return chain.calls().stream()
        .map(call -> call.equals(chain.mainCall()) ? "[" + call + "]" : call.toString())
        .collect(joining(" "));
  }

  @Test
  void aLabelOfAProcessOrProcedureIsTheMainAction() {
    assertEquals(
        List.of("1: worker(1) [first(1)]", "-1: worker(1) procedure(1) [second(1)] Set(-1)"),
        steps(10));
  }

  @Test
  void aQuantifierOverTheStateGivesEveryParameterThatAllowsAStep() {
    var odd = "1: Inbox [Take(1)] or Inbox [Take(3)]";
    assertEquals(List.of(odd, "0: Inbox [Take(2)]", odd), steps(20));
  }

  @Test
  void aQuantifierWithManySuccessorsMayAssignOrOnlyTestThem() {
    assertEquals(
        IntStream.rangeClosed(1, 12).mapToObj("%d: Many [Set(%1$d)]"::formatted).toList(),
        steps(100));
    assertEquals(
        List.of("10: [Tested] Below(11) or [Tested] Below(13)", "11: [Tested] Below(13)"),
        steps(110).subList(9, 11));
  }

  @Test
  void onlyTheChosenArmOfAConditionIsCalled() {
    assertEquals(List.of("30: [Chosen] Local(30)"), steps(30));
    assertEquals(List.of("0: [Chosen] Low Set(0)"), steps(31));
    assertEquals(List.of("32: [Chosen] High(32) Set(32)"), steps(32));
    assertEquals(List.of("0: [Chosen]"), steps(33));
  }

  @Test
  void successorsMayHoldValuesThatTlcCannotCompare() {
    assertEquals(List.of("\"none\": [Mixed] Word(\"none\")", "3: [Mixed] Word(3)"), steps(40));
  }

  @Test
  void setsArgumentsAndConditionsMayDependOnTheSuccessor() {
    assertEquals(List.of("2: [Primed] Above(2, 1) Set(2)", "3: [Primed] Above(3, 1)"), steps(50));
  }

  @Test
  void anActionHasNoParametersIfOneIsAHugeSetOrAnOperator() {
    assertEquals(List.of("1: [Huge] Within"), steps(65));
    assertEquals(List.of("1: [Endless] Within", "61: [Endless] Apply"), steps(60));
  }

  @Test
  void anActionOfAnInstanceAlsoHasItsPlainName() {
    assertEquals(List.of("71: D!Any Any [Turn(1)]", "72: D!Any Any [Turn(2)]"), steps(70));
    assertEquals(List.of("85: P!Turn(80, 5) [Turn(80, 5)]"), steps(80));
  }

  @Test
  void anActionOfNextDoesNotNameTheStepsOfAnotherThatUsesIt() {
    assertEquals(List.of("0: ", "0: [Timeout]"), steps(90));
  }

  @Test
  void stepsHaveChainsOnlyOnRequest() {
    assertEquals(
        spec.submitDetailed(List.of(state(10))).await().getFirst().stream()
            .map(SpecStep::step)
            .map(step -> new TraceStep(step.action(), step.state()))
            .toList(),
        spec.expand(List.of(state(10))).getFirst());
  }
}
