package tern.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import tern.cli.command.Release;
import tern.support.UserError;

public final class MainTest {
  /// The exit code, standard output and standard error of a command.
  public record Outcome(int status, String out, String err) {}

  @Command(name = "fail")
  static final class Fail implements Callable<Integer> {
    private final RuntimeException failure;

    Fail(RuntimeException failure) {
      this.failure = failure;
    }

    @Override
    public Integer call() {
      throw failure;
    }
  }

  @Command(name = "deep")
  static final class Deep implements Callable<Integer> {
    @Override
    public Integer call() {
      throw new StackOverflowError();
    }
  }

  static Outcome tern(Object command, String... args) {
    var out = new StringWriter();
    var err = new StringWriter();
    var tern = Main.commandLine(args).addSubcommand(command);
    tern.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return new Outcome(Main.execute(tern, args), out.toString(), err.toString());
  }

  public static Outcome tern(String... args) {
    return tern(new Fail(new UserError("unused")), args);
  }

  /// Runs a command line in which `TMP` stands for `directory`, and asserts its exit code.
  static Outcome tern(int status, String command, Path directory) {
    var outcome =
        tern(
            TranscriptTest.split(command).stream()
                .map(it -> it.replace("TMP", directory.toString()))
                .toArray(String[]::new));
    assertEquals(status, outcome.status(), command + ": " + outcome);
    return outcome;
  }

  @Test
  void aUserErrorIsOneLineAndExitsWithTwo() {
    assertEquals(
        new Outcome(2, "", "tern: no model Foo\n"),
        tern(new Fail(new UserError("no model Foo")), "fail"));
  }

  @Test
  void anInternalErrorIsOneLineWithoutDebug() {
    var fail = new Fail(new IllegalStateException("a\nb"));
    assertEquals(
        new Outcome(
            2,
            "",
            "tern: internal error: java.lang.IllegalStateException: a b (run with --debug for"
                + " details)\n"),
        tern(fail, "fail"));
    assertTrue(tern(fail, "fail", "--debug").err().contains("\tat tern.cli.MainTest"));
    assertTrue(tern(fail, "--debug", "fail").err().contains("\tat tern.cli.MainTest"));
  }

  @Test
  void userInputIsEscapedAndTruncatedInErrors() {
    var outcome = tern("\u001B[2J" + "x".repeat(100_000));
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().startsWith("tern: no such command: \\u001b[2Jx"), outcome.err());
    assertTrue(outcome.err().length() < 1000, outcome.err());
    var escape = new Fail(new IllegalStateException("\u001B[2J"));
    assertEquals(-1, tern(escape, "fail", "--debug").err().indexOf('\u001B'));
  }

  @Test
  void aStackOverflowIsReportedAsBadInput() {
    assertEquals(
        new Outcome(
            2,
            "",
            "tern: the input is nested too deeply; simplify it, or enlarge the stack with TERN_OPTS=-Xss...\n"),
        tern(new Deep(), "deep"));
  }

  @Test
  void aWrongOptionIsOneLineAndExitsWithTwo() {
    assertEquals(
        new Outcome(2, "", "tern: Unknown option: '--nope' (see tern version --help)\n"),
        tern("version", "--nope"));
  }

  @Test
  void aBadOptionValueIsReportedWithoutJavaTerms() {
    for (var value : List.of("x", "1e6", "5000000000")) {
      assertEquals(
          "tern: Invalid value for option '--max-states': '%s' is not a whole number up to 2,147,483,647 (see tern explore --help)\n"
              .formatted(value),
          tern("explore", "late", "--max-states", value).err());
    }
    assertEquals(
        "tern: Invalid value for option '--dot': the file name is empty (see tern explore --help)\n",
        tern("explore", "late", "--dot=").err());
    assertEquals(
        "tern: expected NAME=VALUE, such as MaxPins=2, not MaxPins\n",
        tern("explore", "late", "--set", "MaxPins").err());
  }

  @Test
  void aMistypedCommandGetsASuggestion() {
    var outcome = tern("versin");
    assertEquals(2, outcome.status());
    assertTrue(
        outcome.err().startsWith("tern: no such command: versin, did you mean version"),
        outcome.err());
  }

  @Test
  void everyCommandExplainsItselfWithAnExample() {
    assertAll(
        Main.commandLine().getSubcommands().values().stream()
            .map(command ->
                () -> {
                  var usage = command.getUsageMessage();
                  assertTrue(command.getCommandSpec().usageMessage().description().length > 0);
                  assertTrue(usage.toLowerCase(Locale.ROOT).contains("example"), usage);
                  assertTrue(usage.contains("--help"), usage);
                  assertTrue(usage.contains("Exit code: 0"), usage);
                }));
  }

  @Test
  void theVersionIsThatOfThePom() throws Exception {
    var pom = Files.readString(Path.of(System.getProperty("tern.home"), "pom.xml"));
    assertTrue(pom.contains("<revision>" + Release.VERSION + "</revision>"));
    var tutorial = Path.of(System.getProperty("tern.home"), "docs/your-protocol.md");
    assertTrue(Files.readString(tutorial).contains("<version>" + Release.VERSION + "</version>"));
  }

  @Command(name = "unlinked")
  static final class Unlinked implements Callable<Integer> {
    @Override
    public Integer call() {
      throw new NoClassDefFoundError("a/B");
    }
  }

  @Test
  void aMissingClassIsNotReportedAsAViolation() {
    var outcome = tern(new Unlinked(), "unlinked");
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().matches("tern: internal error: .*a/B.*\n"), outcome.err());
  }
}
