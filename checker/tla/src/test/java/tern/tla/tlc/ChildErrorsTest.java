package tern.tla.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.tla.wire.Fault;

final class ChildErrorsTest {
  @TempDir Path directory;

  private String error(String definitions, String lines, int megabytes) throws IOException {
    TlcSpec spec = Specs.own(directory, definitions, lines);
    Verdict verdict = TlcRun.run(Specs.TLC, spec, new TlcOptions(1, false, megabytes)).verdict();
    Fault fault = assertInstanceOf(Verdict.Failed.class, verdict).fault();
    assertEquals(Fault.Kind.SYSTEM, fault.kind(), fault::toString);
    assertEquals(1, fault.message().lines().count(), fault::message);
    return fault.message();
  }

  @Test
  void aJvmThatCannotStartSaysWhy() throws IOException {
    String error = error("", "", 1);
    assertTrue(error.contains("Too small maximum heap"), error);
  }

  @Test
  @Tag("exhaustive")
  void aFullHeapIsNotBlamedOnTheSpec() throws IOException {
    String error = error("Spec == x = <<0>> /\\ [][x' = x \\o x \\o x \\o x]_x", "", 64);
    assertTrue(error.startsWith("TLC ran out of memory"), error);
  }

  @Test
  @Tag("exhaustive")
  void aSearchThatTlcAbandonsDoesNotPass() throws IOException {
    String error = error("Spec == x \\in 0..9 /\\ [][x' = x /\\ TLCSet(\"exit\", TRUE)]_x", "", 0);
    assertEquals("TLC stopped before it had explored every state", error);
  }

  @Test
  @Tag("exhaustive")
  void aLivenessPropertyThatCannotBeEvaluatedInTheInitialStateDoesNotPass() throws IOException {
    String error = error("Spec == x = 0 /\\ [][x' = x]_x\nOdd == <>(x[1] = 2)", "PROPERTY Odd", 0);
    assertTrue(error.contains("was applied as a function"), error);
  }

  @Test
  @Tag("exhaustive")
  void anErrorAfterWhichTlcExitsIsReported() throws IOException {
    // TLC cannot reconstruct a counterexample whose states depend on a counter.
    String definitions =
        """
        ASSUME TLCSet(1, 0)
        Spec == x = 0 /\\ [][TLCSet(1, TLCGet(1) + 1) /\\ x' = TLCGet(1)]_x
        Low == x < 3
        """;
    String error = error(definitions, "INVARIANT Low", 0);
    assertTrue(error.contains("Failed to recover"), error);
  }

  @Test
  void anErrorBeforeTheSearchIsReported() throws IOException {
    String definitions = "Spec == x = 0 /\\ [][x' = x]_x\nOdd == <><<x' = x>>_x";
    String error = error(definitions, "PROPERTY Odd", 0);
    assertTrue(error.contains("Temporal formulas containing actions"), error);
  }
}
