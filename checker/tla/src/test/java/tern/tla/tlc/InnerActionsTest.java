package tern.tla.tlc;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.tlc.CallChain;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Fn;
import tern.checker.value.Value;

/// Tests which actions a step is found to call. The tests share one spec, since TLC takes seconds
/// to start. Each begins in its own [Start], which enables only the actions that it needs.
final class InnerActionsTest {
  /// A value of `x`. The spec has a constant of the same name for each.
  private enum Start {
    PROCESS,
    INBOX,
    MANY_ASSIGNED,
    MANY_TESTED,
    IF_THEN,
    FIRST_ARM,
    SECOND_ARM,
    OTHER_ARM,
    MIXED_TYPES,
    PRIMED,
    HUGE_SET,
    NOT_A_VALUE,
    PLAIN_INSTANCE,
    INSTANCE_WITH_PARAMETER,
    RESTART;

    @SuppressWarnings("EnumOrdinal") // the spec gets these numbers from this method, too
    int x() {
      return 100 * (ordinal() + 1);
    }

    Value state() {
      return Value.record(Map.of("x", Value.of(x())));
    }

    String definition() {
      return name() + " == " + x() + "\n";
    }
  }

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
      first(self) == x = PROCESS /\\ x' = self
      second(self) == x = PROCESS /\\ Set(-self)
      procedure(self) == second(self)
      worker(self) == first(self) \\/ procedure(self)

      Take(m) == x' = m % 2
      Inbox == \\E m \\in {n \\in 1..3 : x = INBOX} : Take(m)

      Low == Set(0)
      High(n) == Set(n)
      Chosen == /\\ x \\in {IF_THEN, FIRST_ARM, SECOND_ARM, OTHER_ARM}
                /\\ LET Local(n) == x' = n
                   IN IF x = IF_THEN THEN Local(x)
                      ELSE CASE x = FIRST_ARM -> Low
                             [] x \\in {FIRST_ARM, SECOND_ARM} -> High(x)
                             [] OTHER -> x' = 0

      Word(w) == x' = w
      Mixed == x = MIXED_TYPES /\\ (Word("none") \\/ Word(3))

      Above(n, least) == x' = n /\\ n > least
      Primed == x = PRIMED /\\ x' \\in 1..3
                /\\ \\E n \\in {x'} : Above(x', 1) /\\ IF x' = 2 THEN Set(n) ELSE TRUE

      Within(S) == x' = 1 /\\ x \\in S
      Apply(F(_)) == x' = F(x)
      Endless == x = NOT_A_VALUE /\\ (Within(Nat) \\/ Apply(LAMBDA n : n + 1))
      Huge == x = HUGE_SET /\\ Within(0..2000000000)

      Many == \\E n \\in {n \\in 1..12 : x = MANY_ASSIGNED} : Set(n)
      Below(n) == x' < n
      Tested == x = MANY_TESTED /\\ x' \\in 1..12 /\\ \\E n \\in {11, 13} : Below(n)

      D == INSTANCE Dial WITH At <- PLAIN_INSTANCE, v <- x
      P(at) == INSTANCE Dial WITH At <- at, v <- x

      Restart == x = RESTART /\\ x' = 0
      Timeout == x > 0 /\\ Restart

      Next == \\/ \\E self \\in {1} : worker(self)
              \\/ Inbox \\/ Chosen \\/ Mixed \\/ Primed \\/ Endless \\/ Huge \\/ Many \\/ Tested
              \\/ D!Any \\/ P(INSTANCE_WITH_PARAMETER)!Turn(5)
              \\/ Restart \\/ Timeout
      Spec == x = 0 /\\ [][Next]_x
      """;

  @SuppressWarnings("NullAway.Init") // set before the first test
  private static SpecService spec;

  @BeforeAll
  static void open(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("Dial.tla"), DIAL);
    var starts = Stream.of(Start.values()).map(Start::definition).collect(joining());
    spec = SpecService.open(Specs.TLC, Specs.own(directory, starts + DEFINITIONS, ""), 1);
  }

  @AfterAll
  static void close() {
    spec.close();
  }

  /// Returns a line for each step from `start`, with the main action of each chain in brackets.
  private static List<String> steps(Start start) {
    return spec.submitDetailed(List.of(start.state())).await().getFirst().stream()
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
        steps(Start.PROCESS));
  }

  @Test
  void aQuantifierOverTheStateGivesEveryParameterThatAllowsAStep() {
    var odd = "1: Inbox [Take(1)] or Inbox [Take(3)]";
    assertEquals(List.of(odd, "0: Inbox [Take(2)]", odd), steps(Start.INBOX));
  }

  @Test
  void aQuantifierWithManySuccessorsMayAssignOrOnlyTestThem() {
    assertEquals(
        IntStream.rangeClosed(1, 12).mapToObj("%d: Many [Set(%1$d)]"::formatted).toList(),
        steps(Start.MANY_ASSIGNED));
    assertEquals(
        List.of("10: [Tested] Below(11) or [Tested] Below(13)", "11: [Tested] Below(13)"),
        steps(Start.MANY_TESTED).subList(9, 11));
  }

  @Test
  void onlyTheChosenArmOfAConditionIsCalled() {
    assertEquals(
        List.of("%d: [Chosen] Local(%1$d)".formatted(Start.IF_THEN.x())), steps(Start.IF_THEN));
    assertEquals(List.of("0: [Chosen] Low Set(0)"), steps(Start.FIRST_ARM));
    assertEquals(
        List.of("%d: [Chosen] High(%1$d) Set(%1$d)".formatted(Start.SECOND_ARM.x())),
        steps(Start.SECOND_ARM));
    assertEquals(List.of("0: [Chosen]"), steps(Start.OTHER_ARM));
  }

  @Test
  void successorsMayHoldValuesThatTlcCannotCompare() {
    assertEquals(
        List.of("\"none\": [Mixed] Word(\"none\")", "3: [Mixed] Word(3)"),
        steps(Start.MIXED_TYPES));
  }

  @Test
  void setsArgumentsAndConditionsMayDependOnTheSuccessor() {
    assertEquals(
        List.of("2: [Primed] Above(2, 1) Set(2)", "3: [Primed] Above(3, 1)"), steps(Start.PRIMED));
  }

  @Test
  void anActionWithAHugeSetOrAnOperatorAppearsWithoutParametersAndAsWritten() {
    assertEquals(List.of("1: [Huge] Within Within(\"0 .. 2000000000\")"), steps(Start.HUGE_SET));
    assertEquals(
        List.of(
            "1: [Endless] Within Within(\"Nat\")",
            (Start.NOT_A_VALUE.x() + 1) + ": [Endless] Apply Apply(\"LAMBDA n : n + 1\")"),
        steps(Start.NOT_A_VALUE));
  }

  @Test
  void anActionOfAnInstanceAlsoHasItsPlainName() {
    int x = Start.PLAIN_INSTANCE.x();
    assertEquals(
        List.of((x + 1) + ": D!Any Any [Turn(1)]", (x + 2) + ": D!Any Any [Turn(2)]"),
        steps(Start.PLAIN_INSTANCE));
    int at = Start.INSTANCE_WITH_PARAMETER.x();
    assertEquals(
        List.of("%d: P!Turn(%d, 5) [Turn(%2$d, 5)]".formatted(at + 5, at)),
        steps(Start.INSTANCE_WITH_PARAMETER));
  }

  @Test
  void anActionOfNextDoesNotNameTheStepsOfAnotherThatUsesIt() {
    assertEquals(List.of("0: ", "0: [Timeout]"), steps(Start.RESTART));
  }

  @Test
  void stepsHaveChainsOnlyOnRequest() {
    assertEquals(
        spec.submitDetailed(List.of(Start.PROCESS.state())).await().getFirst().stream()
            .map(SpecStep::step)
            .map(step -> new TraceStep(step.action(), step.state()))
            .toList(),
        spec.expand(List.of(Start.PROCESS.state())).getFirst());
  }
}
