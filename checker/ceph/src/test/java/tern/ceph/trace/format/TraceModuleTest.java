package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.report.TraceConclusion;
import tern.ceph.TraceRun;
import tern.checker.value.Value;
import tern.engine.report.Paper;
import tern.tla.config.Config;
import tern.tla.trace.NamedCall;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;

/// Checks that TLC reports for an infinite trace the result that the header of its module
/// announces. The spec is a small stand-in that defines the names which such a module uses.
final class TraceModuleTest {
  private static final String LIVENESS =
      """
      ------------------------------ MODULE Liveness ------------------------------
      EXTENDS Reachability

      (* While there is light, somebody has to open the door. *)
      Channels == []<>(light = "off") \\/ []<><<Open>>_vars
      ExportEndsProp == (light # "off") ~> (light = "off")
      =============================================================================
      """;
  private static final String REACHABILITY =
      """
      ---------------------------- MODULE Reachability ----------------------------
      EXTENDS Naturals
      VARIABLES light, door
      vars == <<light, door>>

      Init == light = "off" /\\ door = "shut"
      Start == light = "off" /\\ light' = "green" /\\ UNCHANGED door
      Turn == light # "off" /\\ light' = (IF light = "red" THEN "green" ELSE "red") /\\ UNCHANGED door
      Open == light # "off" /\\ door' = "open" /\\ UNCHANGED light
      Stop == door = "open" /\\ light' = "off" /\\ UNCHANGED door
      Next == Start \\/ Turn \\/ Open \\/ Stop

      Alive == TRUE
      Quiet == light = "off"
      Owes == light # "off"
      RestInv == TRUE
      =============================================================================
      """;

  @TempDir private Path directory = Path.of("");
  private Path spec = Path.of("");

  @BeforeEach
  void writeSpec() throws Exception {
    spec = Files.createDirectory(directory.resolve("spec"));
    Files.writeString(spec.resolve("Liveness.tla"), LIVENESS);
    Files.writeString(spec.resolve("Reachability.tla"), REACHABILITY);
  }

  /// Returns a trace of the given actions. Its states are arbitrary, because a module ignores them.
  private static ExplainedTrace account(
      String model, OptionalInt repeated, String violated, List<String> fair, String... actions) {
    var moves = new ArrayList<ValuePath.Move>();
    for (String action : actions) {
      moves.add(new ValuePath.Move(new NamedCall(action), Value.of(action)));
    }
    var head = new TraceHeader(model, "seed", List.of(), new TreeMap<>(), null);
    var ending = new TraceConclusion(true, "✗", List.of(), List.of(violated), fair, List.of());
    return new ExplainedTrace(
        head,
        Config.parse("a.cfg", "SPECIFICATION Spec\n"),
        new ValuePath(Value.of("at first"), moves, repeated),
        List.of(),
        ending);
  }

  private String cycle(String violated, List<String> fair, String... actions) throws Exception {
    var account = account("light", OptionalInt.of(2), violated, fair, actions);
    return TraceRun.tlc(account, "Cycle", directory, spec);
  }

  @Test
  @Tag("exhaustive")
  void tlcConfirmsThatAFairCycleViolatesItsProperty() throws Exception {
    String report = cycle("ExportEndsProp", List.of(), "Start", "Turn", "Turn");
    assertTrue(report.contains("Temporal properties were violated"), report);
    assertTrue(report.contains("Back to state"), report);
  }

  @Test
  @Tag("exhaustive")
  void aCycleThatIsNotFairViolatesNothing() throws Exception {
    String report = cycle("ExportEndsProp", List.of("Channels"), "Start", "Turn", "Turn");
    assertTrue(report.contains("No error has been found"), report);
  }

  @Test
  @Tag("exhaustive")
  void aCycleThatTheSpecDoesNotAllowViolatesNothing() throws Exception {
    String report = cycle("ExportEndsProp", List.of(), "Start", "Turn", "Start");
    assertTrue(report.contains("No error has been found"), report);
  }

  @Test
  @Tag("exhaustive")
  void tlcFindsAPathToRestIfOneExists() throws Exception {
    var account =
        account("light", OptionalInt.empty(), "RestReachable", List.of(), "Start", "Turn");
    String report = TraceRun.tlc(account, "Way", directory, spec);
    assertTrue(report.contains("Invariant TraceRestless is violated"), report);
  }

  @Test
  @Tag("exhaustive")
  void aNameCannotBreakOutOfItsComment() throws Exception {
    for (String name :
        List.of("a*)b", "a(*b", "(*)", "*)(*)*)", "a\\b\\* c", "a\n*)\n====\nb", "\\")) {
      var account = account(name, OptionalInt.of(0), "ExportEndsProp", List.of(), "Start");
      String module = TraceFormat.TLA.text(account, "Name", Paper.PLAIN);
      String comment = module.substring(module.indexOf("(*") + 2, module.indexOf("EXTENDS"));
      assertEquals(comment.length() - 3, comment.indexOf("*)"), module);
      assertFalse(comment.contains("(*"), module);
    }
    var account =
        account("a*)(*)\\* \\\n====\nb", OptionalInt.of(0), "ExportEndsProp", List.of(), "Start");
    String report = TraceRun.tlc(account, "Name", directory, spec);
    assertTrue(report.contains("Temporal properties were violated"), report);
    assertTrue(report.contains("Stuttering"), report);
  }
}
