package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.load.ClassPath;
import tern.binding.report.CaseVerdict;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tools.jackson.databind.json.JsonMapper;

/// Compares a class with a spec, or with another class, on the command line.
final class ConformClassTest {
  private static final String CLOCK =
      """
      ---- MODULE Clock ----
      EXTENDS Naturals
      CONSTANT first
      VARIABLES hour, ticked
      Tick == hour < 2 /\\ hour' = hour + 1 /\\ ticked' = TRUE
      Spec == hour \\in {first, 2} /\\ ticked = FALSE /\\ [][Tick]_<<hour, ticked>>
      Still == ~ticked
      ====
      """;

  @TempDir private Path directory;

  private MainTest.Outcome conform(String entries) throws IOException {
    Files.writeString(directory.resolve("Clock.cfg"), "SPECIFICATION Spec\n" + entries);
    var module = Files.writeString(directory.resolve("Clock.tla"), CLOCK).toString();
    return MainTest.tern(
        "conform", "org.example.HourClock", "--set", "hours=2", "--spec", module, "--json");
  }

  @Test
  @Tag("exhaustive")
  void checkDoesNotCallEqualGraphsDifferentIfTheSpecViolatesItsInvariant() throws IOException {
    Files.writeString(
        directory.resolve("Clock.cfg"), "SPECIFICATION Spec\nCONSTANT first = 1\nINVARIANT Still");
    var module = Files.writeString(directory.resolve("Clock.tla"), CLOCK).toString();
    var outcome =
        MainTest.tern(
            "check", "org.example.HourClock", "--set", "hours=2", "--spec", module, "--json");
    assertEquals(1, outcome.status(), outcome.toString());
    var json = JsonMapper.shared().readTree(outcome.out());
    assertTrue(json.at("/equal").booleanValue());
    assertEquals(CaseVerdict.VIOLATED.toString(), json.at("/verdict").stringValue());
  }

  @Test
  @Tag("exhaustive")
  void aViolatedInvariantOfTheSpecExitsWithOne() throws IOException {
    var outcome = conform("CONSTANT first = 1\nINVARIANT Still");
    assertEquals(1, outcome.status(), outcome.toString());
    var json = JsonMapper.shared().readTree(outcome.out());
    assertTrue(json.at("/equal").booleanValue());
    assertEquals(
        """
        {"properties":["Still"],"deadlock":false,"trace":[\
        {"action":"Init","state":{"hour":1,"ticked":false}},\
        {"action":"Tick","state":{"hour":2,"ticked":true}}],\
        "failingPart":"Clock.tla:7  ~(ticked)  is false where ticked = TRUE"}\
        """,
        json.at("/specViolation").toString());
    assertEquals(
        """
        {"compared":[],"javaOnly":["Early"],"specOnly":["Still"],"temporal":[],\
        "fairnessCompared":false,"checkedByTlc":[],"notes":[]}\
        """,
        json.at("/scope").toString());
  }

  @Test
  @Tag("exhaustive")
  void aSpecThatTlcCannotEvaluateGivesOneLine() throws IOException {
    var outcome = conform("CONSTANT first = \"one\"");
    assertEquals(2, outcome.status(), outcome.toString());
    assertEquals(1, outcome.err().lines().count(), outcome.err());
    assertTrue(outcome.err().contains("\"one\""), outcome.err());
  }

  /// Counts to `most`, but its states all have one text.
  public record Opaque(int most) implements StateMachine<Opaque.Count, String> {
    enum Count {
      ZERO,
      ONE,
      TWO;

      @Override
      public String toString() {
        return "count";
      }
    }

    @Override
    public Count initial() {
      return Count.ZERO;
    }

    @Override
    public List<Step<Count, String>> steps(Count now) {
      return now == Count.ZERO
          ? List.of(new Step<>("Inc", Count.ONE))
          : now == Count.ONE && most > 1 ? List.of(new Step<>("Inc", Count.TWO)) : List.of();
    }
  }

  @Test
  void twoClassesAreNotEqualMerelyBecauseTheirStatesLookAlike() {
    var outcome = MainTest.tern("diff", Opaque.class.getName(), "most=1", "most=2");
    assertEquals(2, outcome.status(), outcome.toString());
    assertTrue(outcome.err().contains("are both shown as \"count\""), outcome.err());
  }

  @Test
  void aDirectoryDoesNotHideAClassOfItsNameButAFileDoes() {
    assertTrue(Files.isDirectory(Path.of("src")));
    assertTrue(ClassPath.isClassName("src", true));
    assertFalse(ClassPath.isClassName("pom.xml", true));
  }
}
