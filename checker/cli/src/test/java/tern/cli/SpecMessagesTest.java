package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the advice and the verdicts on small specs that plain TLC runs.
final class SpecMessagesTest {
  @TempDir private Path directory;

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private String module(String body) throws IOException {
    return write("Own.tla", "---- MODULE Own ----\nEXTENDS Naturals, TLC\n" + body + "====\n");
  }

  private static String require(int status, String part, String... words) {
    var outcome = MainTest.tern(words);
    var text = outcome.out() + outcome.err();
    assertEquals(status, outcome.status(), text);
    assertTrue(text.contains(part), text);
    return text;
  }

  @Test
  void theAdviceOnAMissingConfigurationKeepsTheFairness() throws IOException {
    require(
        2,
        "SPECIFICATION Spec and the constants, or name another file with --config",
        "explore",
        module(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SPECIFICATION Spec", "SPECIFICATION Spec CONSTANT Nodes = {a, b}"})
  void theConfigurationOfAnotherSpecIsRefusedWithTheRightCommand(String text) throws IOException {
    var config = write("Own.cfg", text);
    require(2, "tern explore FILE.tla --config " + config, "explore", config);
    require(2, "tern explore " + module(""), "explore", config);
  }

  @Test
  @Tag("exhaustive")
  void anUpdateOfAMissingFieldIsOnlyAWarning() throws IOException {
    write("Own.cfg", "INIT Init NEXT Next INVARIANT Small");
    var spec =
        module(
            """
            VARIABLE age
            Init == age = [a |-> 1]
            Renew(c) == age' = [age EXCEPT ![c] = 0]
            Next == \\E c \\in {"a", "b"} : Renew(c)
            Small == age.a < 2
            """);
    var warning = "TLC warns: The EXCEPT was applied to non-existing fields";
    require(0, warning, "explore", spec);
    require(0, warning, "validate", write("log.ndjson", "{\"action\":\"Renew\"}"), "--spec", spec);
  }

  @Test
  @Tag("exhaustive")
  void aViolatedPropertyIsNotSaidToHoldBecauseOfAConstraint() throws IOException {
    write("Own.cfg", "SPECIFICATION Spec CONSTRAINT Small PROPERTY Starts");
    var spec =
        module(
            """
            VARIABLE n
            Spec == n = 0 /\\ [][n' = n + 1]_n
            Small == n < 3
            Starts == <>(n > 0)
            """);
    assertFalse(require(1, "Starts does not hold", "explore", spec).contains("may hold"));
  }

  @Test
  @Tag("exhaustive")
  void aPassNamesUnusedFormulasAndAnActionThatATypoDisables() throws IOException {
    write("Own.cfg", "INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE");
    var spec =
        module(
            """
            VARIABLE phase
            Init == phase = "working"
            Prepare == phase = "working" /\\ phase' = "prepared"
            Commit == phase = "Prepared" /\\ phase' = "committed"
            Abort == phase' = "aborted"
            Busy == <<phase>> = <<"working">>
            vars == <<phase>>
            Next == Prepare \\/ Commit
            Safe == phase # "committed"
            """);
    require(0, "Defined, but not used: Abort, Busy.\nNever happened: Commit.\n", "explore", spec);
    require(0, "\"neverHappened\":[\"Commit\"]", "fuzz", spec, "--events", "50", "--json");
  }
}
