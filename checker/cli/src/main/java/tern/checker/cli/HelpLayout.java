package tern.checker.cli;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import tern.checker.binding.CommandResult;
import tern.harness.Paper;

/// Arranges the help: commands in groups, and options by topic.
final class HelpLayout {
  /// The command groups, each as a heading followed by its commands. A command in no group is
  /// listed in the last group.
  private static final List<String> GROUPS =
      List.of(
          "Verify: check explore find liveness fuzz",
          "Traces: explain replay validate",
          "Learn and run: page assignment run ceph",
          "Reference: findings models properties repairs assertions",
          "Advanced: conform diff killpoints",
          "Other: help version completion serve");

  /// The option topics, each as a heading followed by its options. An option in no topic is listed
  /// in the first topic.
  private static final List<String> TOPICS =
      List.of(
          "Options:",
          "Model: --model --protocol --repair --set --scale --class-path --spec --config --library --without-names",
          "Cluster: --ranks --directories --dirfrags --files --clients --check-every",
          "Faults: --network --kill --pause --stop --kill-monitor --slow-disk --fault",
          "Limits: --time --events --max-states --max-memory --max-steps --until --threads",
          "TLC: --kernel-only --fresh --tlc",
          "Saved state: --checkpoint --checkpoint-interval --resume --corpus",
          "Output: --json --format --output --width --trace --log --dot --junit-xml --as-test",
          "General: --verbose --debug --help --version");

  private HelpLayout() {}

  /// Installs the layout in `tern` and its commands.
  ///
  /// @param all whether to list the commands for maintainers
  static void install(CommandLine tern, boolean all) {
    var sections = new HashMap<>(tern.getHelpSectionMap());
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commands(help, all));
    sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
    tern.setHelpSectionMap(sections);
  }

  private static String commands(Help help, boolean all) {
    var commands = new LinkedHashMap<>(help.commandSpec().subcommands());
    if (commands.isEmpty()) {
      return "";
    }
    if (help.commandSpec().parent() != null) {
      return commands.values().stream()
          .map(HelpLayout::row)
          .collect(Collectors.joining("", heading("Commands:"), ""));
    }
    var text = new StringBuilder();
    for (var group : GROUPS) {
      var names = members(group);
      if (group.equals(GROUPS.getLast())) {
        names =
            commands.entrySet().stream()
                .filter(entry -> !(entry.getValue().getCommand() instanceof ToolCommand))
                .map(Map.Entry::getKey)
                .toList();
      }
      text.append(heading(group));
      names.forEach(name -> text.append(row(Objects.requireNonNull(commands.remove(name)))));
    }
    if (all && !commands.isEmpty()) {
      text.append(heading("For Tern's maintainers:"));
      commands.values().forEach(command -> text.append(row(command)));
    }
    return text.toString();
  }

  private static String row(CommandLine command) {
    var usage = command.getCommandSpec().usageMessage();
    var summary = Stream.of(usage.description()).findFirst().orElse("");
    var line = "  %-10s  %s".formatted(command.getCommandName(), summary);
    return CommandResult.text(Paper.wrap(line, usage.width(), 14));
  }

  private static String options(Help help) {
    var byTopic =
        help.commandSpec().options().stream().collect(Collectors.groupingBy(HelpLayout::topic));
    return TOPICS.stream()
        .filter(byTopic::containsKey)
        .map(topic -> heading(topic) + help.optionListExcludingGroups(byTopic.get(topic)))
        .collect(Collectors.joining());
  }

  private static String topic(OptionSpec option) {
    return TOPICS.stream()
        .filter(topic -> Stream.of(option.names()).anyMatch(members(topic)::contains))
        .findFirst()
        .orElse(TOPICS.getFirst());
  }

  private static String heading(String line) {
    return "\n" + line.substring(0, line.indexOf(':') + 1) + "\n";
  }

  private static List<String> members(String line) {
    return List.of(line.substring(line.indexOf(':') + 1).strip().split(" "));
  }
}
