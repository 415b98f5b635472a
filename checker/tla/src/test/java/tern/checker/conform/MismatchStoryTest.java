package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Difference;
import tern.checker.value.Value;

class MismatchStoryTest {
  private static final Value STATE = Value.tuple();
  private static final ActionCall EXPORT = call("ExportDir", Value.of(0), Value.of("/a"));
  private static final ActionCall PIN = call("AuthPin", Value.of(0), Value.of("/a"));
  private static final List<Difference> PHASE =
      List.of(
          new Difference("mds[0].exports[\"/a\"].state", Value.of("FREEZING"), null),
          new Difference("mds[0].lastTid", Value.of(1), Value.of(2)));

  private static ActionCall call(String name, Value... parameters) {
    return new ActionCall(name, List.of(parameters));
  }

  private static void assertStory(Mismatch mismatch, String story) {
    assertEquals(story, String.join("\n", MismatchStory.tell(mismatch)) + "\n");
  }

  @Test
  void differentSuccessorsAreReportedFieldByField() {
    assertStory(
        new Mismatch.Steps(
            List.of(PIN, EXPORT), STATE, List.of(new ExtraStep(Side.SPEC, PIN, PIN, PHASE))),
        """
           1  AuthPin(0, "/a")
           2  ExportDir(0, "/a")
        Then AuthPin(0, "/a") gives different states:
          mds[0].exports["/a"].state: spec "FREEZING", kernel nothing
          mds[0].lastTid: spec 1, kernel 2
        """);
  }

  @Test
  void anExtraStepIsReportedWithTheClosestStepOfTheOtherSide() {
    var far = call("AuthPin", Value.of(1), Value.of("/a"));
    assertStory(
        new Mismatch.Steps(
            List.of(),
            STATE,
            List.of(
                new ExtraStep(Side.KERNEL, PIN, far, PHASE.subList(1, 2)),
                new ExtraStep(Side.SPEC, far, PIN, List.of()),
                new ExtraStep(Side.SPEC, EXPORT, null, List.of()))),
        """
        In the initial state:
        Then only the kernel allows AuthPin(0, "/a").
          The closest step that the spec allows is AuthPin(1, "/a"):
          mds[0].lastTid: spec 1, kernel 2
        Then only the spec allows AuthPin(1, "/a").
          The closest step that the kernel allows is AuthPin(0, "/a"), which gives the same state.
        Then only the spec allows ExportDir(0, "/a").
        """);
  }

  @Test
  void aPredicateOnWhichTheSidesDisagreeIsReported() {
    assertStory(
        new Mismatch.Truth(List.of(PIN), STATE, "AuditInv", true, false),
        """
           1  AuthPin(0, "/a")
        AuditInv is true in the spec and false in the kernel.
        """);
  }

  @Test
  void differentInitialStatesAreReported() {
    assertStory(
        new Mismatch.Beginning(List.of(STATE), STATE, PHASE.subList(1, 2)),
        """
        The spec and the kernel have different initial states:
          mds[0].lastTid: spec 1, kernel 2
        """);
  }

  @Test
  void anEvaluationErrorOfTheSpecIsReported() {
    assertStory(
        new Mismatch.Unevaluated(List.of(PIN), STATE, "Exporting.tla:3:4: no field\n  x"),
        """
           1  AuthPin(0, "/a")
        TLC cannot evaluate the spec in this state:
          Exporting.tla:3:4: no field
          x
        """);
  }
}
