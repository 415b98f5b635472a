package tern.checker.conform;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.harness.Property.always;
import static tern.harness.Property.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.checker.engine.Step;
import tern.engine.explore.Limits;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.support.UserError;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;

/// Tests what a comparison of a class with its spec covers, and how it fails.
@Isolated // replaces standard error
final class SpecComparisonTest {
  private static final String UP_TO_THREE =
      """
      Inc == x < 3 /\\ x' = x + 1
      Spec == x = 0 /\\ [][Inc]_x
      """;
  private static final String ENDLESS = UP_TO_THREE.replace("x < 3", "TRUE");
  private static final String VERSION = "TLC " + TlcJar.bundled().version();

  @TempDir private Path directory;

  record State(int x) {}

  record Inc() {}

  record Add(int n) {}

  /// Counts up to `most` from each of `firsts`.
  record Count(Record event, List<Integer> firsts, int most, List<Property<State>> properties)
      implements StateMachine<State, Record> {
    @Override
    public State initial() {
      return initialStates().getFirst();
    }

    @Override
    public List<State> initialStates() {
      return firsts.stream().map(State::new).toList();
    }

    @Override
    public List<Step<State, Record>> steps(State now) {
      return now.x() < most ? List.of(new Step<>(event, new State(now.x() + 1))) : List.of();
    }
  }

  private static Count count(int most, List<Property<State>> properties) {
    return new Count(new Inc(), List.of(0), most, properties);
  }

  private static Count count(int most) {
    return count(most, List.of());
  }

  /// Writes a module whose `definitions` begin on line 4, and a configuration whose `entries` begin
  /// on line 2.
  private Path spec(String definitions, String entries) throws IOException {
    Files.writeString(directory.resolve("Count.cfg"), "SPECIFICATION Spec\n" + entries);
    return Files.writeString(
        directory.resolve("Count.tla"),
        "---- MODULE Count ----\nEXTENDS Naturals, Sequences\nVARIABLE x\n%s\n====\n"
            .formatted(definitions));
  }

  /// Returns the message of the failed assertion, without the line that names TLC.
  private static String failure(Count count, Path module) {
    var error = assertThrows(AssertionError.class, () -> SameGraph.require(count, module));
    var message = Failures.text(error) + "\n";
    assertTrue(message.contains(VERSION + "\n"), message);
    return message.replace(VERSION + "\n", "").replaceFirst("To step through the trace.*\n", "");
  }

  private static String refusal(Count count, Path module) {
    var error = assertThrows(UserError.class, () -> SameGraph.require(count, module));
    return Failures.text(error);
  }

  @Test
  @Tag("exhaustive")
  void everyPropertyOfTheClassIsComparedThoughAnotherHasItsName() throws IOException {
    var module = spec(UP_TO_THREE + "Small == x < 3", "");
    Files.delete(directory.resolve("Count.cfg"));
    Property<State> right = always("Small", state -> state.x() < 3);
    var weak = count(3, List.of(always("Small", _ -> true)));
    var outcome = SameGraph.of(weak, module).check(right).run();
    assertEquals(
        List.of(
            "   1  Inc",
            "   2  Inc",
            "   3  Inc",
            "Small is false in the spec and true in the kernel."),
        MismatchStory.tell(assertInstanceOf(Outcome.Different.class, outcome).mismatch()));
  }

  @Test
  @Tag("exhaustive")
  void aCertificateListsTheComparedAndTheSkippedDefinitions() throws IOException {
    var definitions =
        """
        Small == FALSE  Tiny == x < 3  Done == x = 3
        \\* Hidden == TRUE
        Recovers == []<>(x = 0)
        Low == x < 9
        Forgotten == x < 2
        Parity == x % 2
        """;
    var entries = "INVARIANT Low\nVIEW Parity\nALIAS Parity \\* VIEW\nCONSTANT Small <- Tiny\n";
    var count =
        count(
            3,
            List.of(
                always("Small", state -> state.x() < 3),
                always("Hidden", state -> 1 / state.x() > 0),
                eventually("Done", state -> state.x() == 3),
                eventually("Recovers", state -> state.x() == 0)));
    var it = SameGraph.require(count, spec(UP_TO_THREE + definitions, entries));
    assertEquals(
        """
        Certificate of the same state graph: 4 states, 3 steps
        In every state they agree on Done, Small
        Not compared, only in the class: Hidden
        Not compared, only in the spec: Forgotten, Low
        Not compared: fairness and temporal properties (Recovers)
        TLC checked in the spec: Low
        note: Count.cfg:3: VIEW Parity was left out: states were compared and checked by all their variables
        note: Count.cfg:4: ALIAS Parity was ignored
        note: Count.cfg:5: the spec was compared with its definition of Small replaced
        note: the class's liveness properties assume weak fairness, but the spec has no fairness
        %s
        graph hash %s\
        """
            .formatted(VERSION, it.graphHash()),
        it.toString());
    var plain = new Certificate(4, 3, 0, it.specActions(), it.kernelActions(), it.graphHash());
    assertEquals(plain, it);
    assertEquals(plain.hashCode(), it.hashCode());
  }

  @Test
  @Tag("exhaustive")
  void aGivenPropertyThatTheSpecLacksIsAnError() throws IOException {
    var module = spec(UP_TO_THREE, "");
    assertEquals(
        "the spec defines no state predicate Small",
        assertThrows(
                TlcException.class,
                () -> SameGraph.require(count(3), module, always("Small", _ -> true)))
            .getMessage());
  }

  @Test
  @Tag("exhaustive")
  void aComparisonUsesTheRepairedTlc() throws IOException {
    var module =
        spec(
            """
            Inc == x = 0 /\\ x' = SubSeq([[n \\in 1..3 |-> 1] EXCEPT ![1] = 2], 1, 2)[1]
            Spec == x = 0 /\\ [][Inc]_x
            """,
            "");
    var failure = assertThrows(AssertionError.class, SameGraph.of(count(1), module)::require);
    assertTrue(Failures.text(failure).contains("x: spec 2, class 1"), failure::toString);
  }

  @Test
  @Tag("exhaustive")
  void aViolatedInvariantOfTheSpecIsShownBesideALaterDifference() throws IOException {
    assertEquals(
        """
        Step 4, Inc, is allowed only by the class
        Count and Count.tla differ, after 3 equal states
           1  Inc
           2  Inc
           3  Inc
        Then only the class allows Inc.
          Count.tla:4  x < 3  is false where x = 3
        Low is violated in the spec.
        From the initial state x = 0:
           1  Inc
              • x: 0 → 1
           2  Inc
              • x: 1 → 2
        Count.tla:6  x < 2  is false where x = 2
        """,
        failure(count(4), spec(UP_TO_THREE + "Low == x < 2", "INVARIANT Low")));
  }

  @Test
  @Tag("exhaustive")
  void aViolatedTemporalPropertyOfTheSpecFailsThoughTheGraphsAreEqual() throws IOException {
    var message = failure(count(3), spec(UP_TO_THREE + "Moves == <>(x = 1)", "PROPERTY Moves"));
    assertTrue(message.contains("\nCount and Count.tla have the same state graph: 4 "), message);
    assertEquals(
        """
        Moves is violated in the spec.
        In the initial state x = 0:
        Then the spec stays in this state forever.
        """,
        message.substring(0, message.indexOf("Count and")));
  }

  @Test
  @Tag("exhaustive")
  void aChangeOfASetNamesWhatItGainsAndLoses() throws IOException {
    var module = spec("Inc == x' = {1, 2}\nSpec == x = {0, 1} /\\ [][Inc]_x", "");
    var sets = SameGraph.of(count(1), module).variables(it -> Map.of("x", Set.of(0, 1 + it.x())));
    var message = Failures.text(assertThrows(AssertionError.class, sets.withoutNames()::require));
    assertTrue(message.contains("• x gains 2\n      • x loses 0\n"), message);
  }

  @Test
  @Tag("exhaustive")
  void aDeadlockFailsIfTheConfigurationChecksDeadlocks() throws IOException {
    var message = failure(count(3), spec(UP_TO_THREE, "CHECK_DEADLOCK TRUE"));
    assertTrue(message.startsWith("The spec has a deadlock"), message);
    assertTrue(message.contains("• x: 2 → 3\nCount and"), message);
  }

  @Test
  @Tag("exhaustive")
  void anEndlessClassShowsItsFirstDifference() throws IOException {
    var message = failure(count(Integer.MAX_VALUE), spec(UP_TO_THREE.replace("3", "1500"), ""));
    assertTrue(message.startsWith("Step 1501, Inc, is allowed only by the class\n"));
    assertTrue(message.contains("Count and Count.tla differ, after 1,500 equal states"));
    assertTrue(message.contains("1500  Inc\nThen only the class allows Inc.\n"));
  }

  @Test
  @Tag("exhaustive")
  void twoEndlessSidesEndAtTheLimitWithoutACertificate() throws IOException {
    var result =
        new SpecComparison<>(count(Integer.MAX_VALUE), spec(ENDLESS, ""), ComparisonOptions.DEFAULT)
            .run(TlcJar.bundled(), new Limits(600, Duration.ofDays(1)), ConformProgress.NONE);
    assertEquals(new Outcome.Unfinished(600), result.outcome());
  }

  @Test
  @Tag("exhaustive")
  void aDifferenceNamesTheInitialStateThatLeadsToIt() throws IOException {
    var module = spec(UP_TO_THREE.replace("x = 0", "x \\in {0, 2, 7}"), "");
    assertEquals(
        """
        The initial states differ
        Count and Count.tla differ, after 0 equal states
        Only the spec begins with x = 7.
        """,
        failure(new Count(new Inc(), List.of(0, 2), 3, List.of()), module));
    assertEquals(
        """
        Step 2, Inc, is allowed only by the class
        Count and Count.tla differ, after 4 equal states
        From the initial state x = 2:
           1  Inc
        Then only the class allows Inc.
          Count.tla:4  x < 3  is false where x = 3
        """,
        failure(new Count(new Inc(), List.of(0, 2, 7), 4, List.of()), module));
  }

  @Test
  @Tag("exhaustive")
  void aSpecWithoutAnInitialStateDiffers() throws IOException {
    assertEquals(
        """
        The initial states differ
        Count and Count.tla differ, after 0 equal states
        Only the class begins with x = 0.
        The spec has no initial state.
        """,
        failure(count(3), spec(UP_TO_THREE.replace("x = 0", "x \\in {}"), "")));
  }

  @Test
  void aMissingModuleIsReportedWithAdvice() throws IOException {
    var module = spec("INSTANCE Folds\n" + UP_TO_THREE, "");
    assertEquals(
        "cannot find the module Folds: put Folds.tla beside the spec, or name its directory or jar with --library or SameGraph's library(...)",
        assertThrows(TlcException.class, () -> SameGraph.require(count(3), module))
            .fault()
            .message());
  }

  @Test
  @Tag("exhaustive")
  void aTranslationMustKeepStatesApart() throws IOException {
    var module = spec("Inc == x' = 1 - x\nSpec == x = 0 /\\ [][Inc]_x", "");
    Files.writeString(module, Files.readString(module).replace("\n", "\r\n"), UTF_16);
    var parity = SameGraph.of(count(3), module).variables(it -> Map.of("x", it.x() % 2));
    assertEquals(
        "two states differ (x: 0 vs 2), but both are translated to [x |-> 0]: each state needs a value of its own",
        assertThrows(IllegalArgumentException.class, parity::require).getMessage());
  }

  @Test
  @Tag("exhaustive")
  void noCharacterOfTheConfigurationHidesAnInvariantFromTlc() throws IOException {
    var definitions = UP_TO_THREE + "Any == x < 9\nSmall == x < 2";
    assertEquals(
        "Count.cfg:2: unexpected ;", refusal(count(3), spec(definitions, "INVARIANT Any; Small")));
    var message = failure(count(3), spec(definitions, "INVARIANT Any\u00a0Small"));
    assertTrue(message.contains("Small is violated in the spec"), message);
  }

  @Test
  @Tag("exhaustive")
  void theCertificateWarnsOfFatalFailures() throws IOException {
    var failing =
        new StateMachine<State, Record>() {
          @Override
          public State initial() {
            return new State(0);
          }

          @Override
          public List<Step<State, Record>> steps(State now) {
            return count(9).steps(now);
          }

          @Override
          public Optional<String> failure(State now) {
            return now.x() == 3 ? Optional.of("Overflow") : Optional.empty();
          }
        };
    assertEquals(
        List.of("the class can fail fatally (Overflow), and the spec merely has no step there"),
        SameGraph.require(failing, spec(UP_TO_THREE, "")).scope().otherWarnings());
  }

  @Test
  @Tag("exhaustive")
  void aComparisonWithRandomStepsIsNotDecided() throws IOException {
    var module = spec("INSTANCE TLC\n" + UP_TO_THREE.replace("+ 1", "+ RandomElement({1})"), "");
    var failure = assertThrows(AssertionError.class, () -> SameGraph.require(count(3), module));
    assertTrue(
        failure.toString().contains("Not decided: Count.tla:5: TLC tries only some"),
        failure::toString);
  }

  @Test
  @Tag("exhaustive")
  void livenessIsNotDecidedIfEveryFairBehaviourLeavesTheConstraint() throws IOException {
    var definitions =
        ENDLESS.replace("]_x", "]_x /\\ WF_x(Inc)") + "Low == x < 3\nEnds == <>(x = 9)\n";
    var module = spec(definitions, "CONSTRAINT Low PROPERTY Ends");
    var failure = assertThrows(AssertionError.class, () -> SameGraph.require(count(9), module));
    assertTrue(failure.toString().contains("Not decided: Ends cannot fail"), failure::toString);
  }

  @Test
  @Tag("exhaustive")
  void aSafetyPropertyBehindAConditionIsViolatedOrNotDecided() throws IOException {
    var definitions =
        UP_TO_THREE + "Small == 3 > 2 => [](x < 2)\nStays == [](x = 1 => [](x = 1))\n";
    var small = SameGraph.of(count(3), spec(definitions, "PROPERTY Small"));
    var replayed = assertThrows(AssertionError.class, () -> small.replay(100, 1));
    assertTrue(Failures.text(replayed).contains("Small is violated"), replayed::toString);
    var required = assertThrows(AssertionError.class, small::require);
    assertTrue(required.toString().contains("Error: Small is violated"), required::toString);
    var stays = SameGraph.of(count(3), spec(definitions, "PROPERTY Stays"));
    var open = assertThrows(AssertionError.class, () -> stays.replay(100, 1));
    assertTrue(open.toString().contains("Not decided: Stays has a safety"), open::toString);
    assertEquals(4, stays.skip("Stays").replay(100, 1).states());
  }

  @Test
  void aConfigurationMustNameABehaviour() throws IOException {
    var module = spec(UP_TO_THREE, "");
    var config = Files.writeString(directory.resolve("Count.cfg"), "\\* SPECIFICATION Spec\n");
    assertEquals(
        config + " names no behaviour: add SPECIFICATION, or INIT and NEXT",
        refusal(count(3), module));
  }
}
