package tern.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import tern.cli.MainTest.Outcome;
import tern.cli.command.AppliesTo;
import tern.cli.command.BindingCommand;
import tern.cli.command.ExitCodes;
import tern.cli.command.OptionFilters;
import tern.cli.command.Release;
import tern.cli.command.ToolCommand;
import tern.cli.command.Topic;

/// Tests `--version`, `tern help` and `tern completion`.
final class HelpTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void theVersionIsOneLine() {
    var version = new Outcome(0, "tern " + Release.VERSION + "\n", "");
    assertEquals(version, MainTest.tern("--version"));
    assertEquals(version, MainTest.tern("-V"));
  }

  @Test
  void theHelpCommandMatchesTheHelpOption() {
    assertEquals(MainTest.tern("--help"), MainTest.tern("help"));
    assertEquals(MainTest.tern("check", "--help"), MainTest.tern("help", "check"));
    assertEquals(MainTest.tern("help", "--help"), MainTest.tern("help", "help"));
    assertEquals(
        new Outcome(2, "", "tern: no such command: chekc, did you mean check? (see tern help)\n"),
        MainTest.tern("help", "chekc"));
  }

  @Command(name = "measure", description = "Measures.")
  static final class Measure implements ToolCommand {
    @Override
    public Integer call() {
      return ExitCodes.PASSED;
    }
  }

  @Test
  void theHelpListsEveryCommandOnceAndToolsOnlyOnRequest() {
    var help = MainTest.tern(new Measure(), "help").out();
    for (var name : Main.commandLine().getSubcommands().keySet()) {
      assertEquals(
          1, help.lines().filter(line -> line.startsWith("  " + name + "  ")).count(), name);
    }
    assertTrue(help.contains("Verify:\n  check "), help);
    assertFalse(help.contains("measure"), help);
    assertTrue(
        MainTest.tern(new Measure(), "help", "--all").out().contains("maintainers:\n  measure "));
  }

  @Test
  void optionsAreListedByTopicAndNoneIsLost() {
    Main.commandLine()
        .getSubcommands()
        .forEach((name, command) -> {
          var help = command.getUsageMessage();
          var list = help.substring(help.indexOf("Exit code"));
          command
              .getCommandSpec()
              .options()
              .forEach(it -> assertTrue(list.contains(it.longestName()), name + " " + it));
        });
    var help = MainTest.tern("help", "explore").out();
    assertTrue(help.matches("(?s).*\nLimits:\n.*--max-depth.*\nSaved state:\n.*--resume.*"), help);
  }

  @Test
  void everyLimitIsListedUnderLimits() {
    for (var command : Main.commandLine().getSubcommands().values()) {
      for (var option : command.getCommandSpec().options()) {
        if (option.longestName().matches("--max-.*|--time|--until")) {
          assertEquals(Topic.Heading.LIMITS, HelpLayout.heading(option), option.longestName());
        }
      }
    }
  }

  @Test
  void everyOptionThatSelectsAVariantOfCephsProtocolIsMarkedAsSuch() {
    var onlyForCeph = OptionFilters.onlyFor(AppliesTo.ProtocolKind.CEPH_MODEL);
    for (var command : Main.commandLine().getSubcommands().values()) {
      for (var option : command.getCommandSpec().options()) {
        if (command.getCommand() instanceof BindingCommand
            && List.of("--protocol", "--repair").contains(option.longestName())) {
          assertTrue(onlyForCeph.test(option), command.getCommandName() + " " + option);
        }
      }
    }
  }

  /// Returns the completions that bash offers for the last of `words`.
  private List<String> completed(String... words) throws Exception {
    var script = directory.resolve("completion");
    Files.writeString(script, MainTest.tern("completion").out());
    var bash =
        """
        . "$0"; compopt() { :; }; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); COMP_LINE="$*"; COMP_POINT=${#COMP_LINE}
        _complete_tern; printf '%s\\n' "${COMPREPLY[@]}"
        """;
    var command = new ArrayList<>(List.of("bash", "-c", bash, script.toString()));
    command.addAll(List.of(words));
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var out = process.inputReader()) {
      var lines = out.readAllAsString().lines().map(String::strip).toList();
      assertTrue(process.waitFor(20, SECONDS));
      return lines;
    }
  }

  @Test
  void bashCompletesCommandsOptionsModelsAndRepairs() throws Exception {
    assertEquals(List.of("conform"), completed("tern", "conf"));
    assertEquals(List.of("--protocol"), completed("tern", "explore", "--prot"));
    assertEquals(List.of("handover", "handover-all"), completed("tern", "explore", "hando"));
    assertEquals(List.of("MatchCancel"), completed("tern", "explore", "--repair", "MatchCan"));
    assertEquals(List.of("sound"), completed("tern", "check", "--protocol", "so"));
  }
}
