package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.spec.SmallSpecs.warnings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;

/// Tests that a pass which has checked little or nothing says so.
@Isolated // reads standard error
@SuppressWarnings("unused") // the drivers' methods are found by reflection
final class DriverWarningsTest {
  private static final String NEVER_TOOK = "the code never took some outcomes of ";

  /// A coin that is tossed, and that can be collected only if it shows heads.
  private static final Spec COIN =
      Spec.of(
          "Coin",
          List.of(side("none")),
          state ->
              state.equals(side("heads"))
                  ? List.of(step("Collect", "none"))
                  : List.of(step("Toss", "heads"), step("Toss", "tails")));

  static class Coin {
    final String lands;
    String side = "none";

    Coin(String lands) {
      this.lands = lands;
    }

    void toss() {
      side = lands;
    }

    void collect() {
      side = "none";
    }

    Map<String, ?> observe() {
      return Map.of("side", side);
    }
  }

  static class Bit {
    static final String SPEC = "VARIABLE n \n Init == n = 0 \n Flip == n' = 1 - n \n";
    int n;

    void flip() {
      n = 1 - n;
    }

    Map<String, ?> observe() {
      return Map.of("n", n);
    }
  }

  private static Value side(String side) {
    return Value.record(Map.of("side", Value.of(side)));
  }

  private static TraceStep step(String action, String side) {
    return new TraceStep(new ActionCall(action, List.of()), side(side));
  }

  private static void assertWarns(List<String> beginnings, Runnable test) {
    var lines = warnings(test);
    assertEquals(beginnings.size(), lines.size(), lines::toString);
    for (int i = 0; i < lines.size(); i++) {
      assertTrue(lines.get(i).startsWith("Warning: " + beginnings.get(i)), lines::toString);
    }
  }

  @Test
  void aCompleteCoverHasNoWarning() {
    var loaded =
        Spec.of(
            "Loaded",
            List.of(side("none")),
            state -> List.of(step("Toss", "heads"), step("Collect", "none")));
    assertWarns(List.of(), () -> loaded.cover(() -> new Coin("heads"), 1).requireComplete());
  }

  @Test
  void anOutcomeThatTheCodeNeverTakesIsReportedButLeavesACoverComplete() {
    assertWarns(
        List.of(NEVER_TOOK + "Toss"),
        () -> COIN.cover(() -> new Coin("heads"), 1).requireComplete());
  }

  @Test
  void coverAndTestFailWithoutAStepButAnEmptyBehaviourReplays() {
    var stuck = Spec.of("Stuck", List.of(side("none")), state -> List.of());
    assertThrows(AssertionError.class, () -> stuck.cover(() -> new Coin("heads"), 1));
    assertThrows(AssertionError.class, () -> stuck.test(() -> new Coin("heads"), 10, 1));
    assertWarns(List.of(), () -> stuck.behaviour("").replayOn(new Coin("heads")));
  }

  @Test
  void aMethodThatNeverRanIsNamedAndMakesTheCoverageIncomplete() {
    assertWarns(
        List.of("MailboxDriver.burn never ran", NEVER_TOOK + "Take"),
        () ->
            assertThrows(
                AssertionError.class,
                MailboxDriver.SPEC.cover(MailboxDriver::new, 1)::requireComplete));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Get(r) == r = n /\\ UNCHANGED n \n Next == Flip",
        "Get(r) == r = n \n Next == Flip \\/ \\E r \\in 0..1 : Get(r) /\\ UNCHANGED n"
      })
  @Tag("exhaustive")
  void aMethodWhoseOperatorIsNoActionOfNextIsNamed(String definitions, @TempDir Path directory)
      throws IOException {
    class Wrong extends Bit {
      int get() {
        return 42;
      }
    }
    var spec = SmallSpecs.of(directory, Bit.SPEC + definitions + "\n");
    assertWarns(
        List.of("Wrong.get never ran: Next must call Get"),
        () -> assertThrows(AssertionError.class, spec.cover(Wrong::new, 1)::requireComplete));
  }

  @Test
  void theSummaryNamesTheActionsThatAreLeftToPerform(@TempDir Path directory) throws IOException {
    class Misnamed extends Bit {
      int getValue() {
        return 42;
      }

      void perform(ActionCall call) {}
    }
    var get = "Get(r) == r = n /\\ UNCHANGED n \n Next == Flip \\/ \\E r \\in 0..1 : Get(r)\n";
    var summary = SmallSpecs.of(directory, Bit.SPEC + get).cover(Misnamed::new, 1).toString();
    assertTrue(summary.endsWith("Every action ran. Left to perform(): Get."), summary);
  }

  @Test
  void aReplayThatBeginsInAnotherInitialStateIsReported() {
    var spec = Spec.of("Coin", List.of(side("none"), side("heads")), state -> List.of());
    assertWarns(
        List.of("the code never began in some of the spec's initial states"),
        () -> spec.behaviour("[side |-> \"heads\"]").replayOn(new Coin("heads")));
  }

  @Test
  @Tag("exhaustive")
  void aHelperThatTakesOverABranchOfAnActionIsNamed(@TempDir Path directory) throws IOException {
    class Helped extends Bit {
      void offer(int unused) {}
    }
    var offer =
        """
        Refuse == n = 1 /\\ UNCHANGED n
        Offer(x) == Flip \\/ Refuse
        Next == Offer(1)
        """;
    var spec = SmallSpecs.of(directory, Bit.SPEC + offer);
    assertWarns(
        List.of("Helped performs some steps of Offer by flip()"), () -> spec.cover(Helped::new, 1));
  }

  @Test
  void twoMembersOfASetThatBecomeOneValueAreReported() {
    var one = Value.record(Map.of("ids", Value.set(Value.of(2))));
    class Twice {
      Map<String, ?> observe() {
        return Map.of("ids", Set.<Number>of(2, 2L));
      }
    }
    assertWarns(
        List.of("two members of a set have the same TLA+ value"),
        () -> Spec.of("Ids", List.of(one), state -> List.of()).behaviour("").replayOn(new Twice()));
  }

  @Test
  void aResultThatATraceOfQuintLacksIsReported(@TempDir Path directory) throws IOException {
    class Returning {
      int flip() {
        return 77;
      }

      Map<String, ?> observe() {
        return Map.of("n", 0);
      }
    }
    var state = "{\"n\":0,\"mbt::actionTaken\":\"flip\",\"mbt::nondetPicks\":{}}";
    var trace = directory.resolve("trace.itf.json");
    Files.writeString(trace, "{\"vars\":[\"n\"],\"states\":[" + state + "," + state + "]}");
    assertWarns(
        List.of("the result of flip is ignored"),
        () -> Behaviour.read(trace).replayOn(new Returning()));
  }

  @Test
  void aMethodThatServesSeveralInstancesIsReported(@TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve("Cell.tla"),
        "---- MODULE Cell ----\nCONSTANT self\nVARIABLE n\nFlip == n' = self\nNext == Flip\n====");
    var cells =
        """
        VARIABLE n
        Node(i) == INSTANCE Cell WITH self <- i
        Init == n = 0
        Next == \\E i \\in 0..1 : Node(i)!Next
        """;
    var spec = SmallSpecs.of(directory, cells);
    assertWarns(
        List.of("Bit performs Node(0)!Flip and Node(1)!Flip in the same way", NEVER_TOOK + "Flip"),
        () -> spec.cover(Bit::new, 1));
  }

  @Test
  @Tag("exhaustive")
  void anActionDoesNotCountAsRunBecauseItsNamesakeHasRun(@TempDir Path directory)
      throws IOException {
    Files.writeString(
        directory.resolve("Cell.tla"),
        "---- MODULE Cell ----\nEXTENDS Integers\n" + Bit.SPEC + "====");
    var definitions =
        """
        VARIABLE n
        Left == INSTANCE Cell
        Init == n = 0
        Flip == n > 1 /\\ n' = 0
        Next == Left!Flip \\/ Flip
        """;
    var text = SmallSpecs.of(directory, definitions).cover(Bit::new, 1).toString();
    assertTrue(text.contains("cannot tell apart the operators named Flip"), text);
  }

  @Test
  @Tag("exhaustive")
  void aHelperMayBeNamedAfterAnActionOfARefinedSpec(@TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve("Cell.tla"),
        "---- MODULE Cell ----\nVARIABLE n\nStore(v) == n' = v\nFlip == Store(0) \\/ Store(1)\n====");
    class Storing {
      int n;

      void flip() {
        store(1 - n);
      }

      void store(int value) {
        n = value;
      }

      Map<String, ?> observe() {
        return Map.of("n", n);
      }
    }
    var spec = SmallSpecs.of(directory, Bit.SPEC + "Next == Flip \n Abstract == INSTANCE Cell\n");
    assertEquals(2, spec.cover(Storing::new, 1).requireComplete().states());
  }

  sealed interface Request {}

  record Ping(int seq) implements Request {}

  @Test
  void aTagThatDiffersFromTheNameOfItsRecordIsReported() {
    var pong = Value.record(Map.of("type", Value.of("Pong"), "seq", Value.of(1)));
    var spec = Spec.of("Echo", List.of(Value.record(Map.of("out", pong))), state -> List.of());
    class Echo {
      Map<String, ?> observe() {
        return Map.of("out", new Ping(1));
      }
    }
    assertWarns(
        List.of("took Ping for the tag \"Pong\""), () -> spec.behaviour("").replayOn(new Echo()));
  }

  @Test
  @Tag("exhaustive")
  void neitherTheEndOfPlusCalNorAnOutcomeBeyondAConstraintMakesACoverIncomplete(
      @TempDir Path directory) throws IOException {
    var _ =
        SmallSpecs.of(
            directory,
            """
            VARIABLE n
            Init == n = 0
            Flip == n' \\in {1 - n, 0}
            Terminating == n = 0 /\\ UNCHANGED n
            Next == Flip \\/ Terminating
            Bound == n = 0
            """);
    Files.writeString(directory.resolve("Small.cfg"), "INIT Init NEXT Next CONSTRAINT Bound");
    assertEquals(
        1, Spec.of(directory.resolve("Small.tla")).cover(Bit::new, 1).requireComplete().edges());
  }

  @Test
  void aStepThatTheCodeHasDisabledIsReportedAsSkipped() {
    assertWarns(
        List.of("skipped 1 step, because the code had taken another outcome"),
        () -> COIN.behaviour("Toss, Collect").replayOn(new Coin("tails")));
  }

  @Test
  void aDriverThatObservesNothingFails() {
    class Blind extends Coin {
      Blind() {
        super("heads");
      }

      @Override
      Map<String, ?> observe() {
        return Map.of();
      }
    }
    var failure = assertThrows(AssertionError.class, () -> COIN.cover(Blind::new, 1)).toString();
    assertTrue(failure.contains("nothing was compared"), failure);
  }
}
