package tern.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import tern.binding.CommandResult;
import tern.cli.command.OptionFilters;
import tern.cli.command.ToolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.report.Paper;

/// Arranges the help: commands in groups, and options by topic.
final class HelpLayout {
  private record Group(String heading, List<String> commands) {}

  /// The groups of commands. The commands in no group follow under "Other".
  private static final List<Group> GROUPS =
      List.of(
          new Group("Verify", List.of("check", "explore", "find", "liveness", "fuzz")),
          new Group("Traces", List.of("explain", "replay", "validate")),
          new Group("Learn and run", List.of("page", "assignment", "run", "ceph")),
          new Group(
              "Reference", List.of("findings", "models", "properties", "repairs", "assertions")),
          new Group("Advanced", List.of("conform", "diff", "killpoints")));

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
      return section("Commands", commands.values());
    }
    var text = new StringBuilder();
    for (var group : GROUPS) {
      text.append(section(group.heading, group.commands.stream().map(commands::remove).toList()));
    }
    var tools =
        commands.values().stream().filter(it -> it.getCommand() instanceof ToolCommand).toList();
    commands.values().removeAll(tools);
    text.append(section("Other", commands.values()));
    if (all && !tools.isEmpty()) {
      text.append(section("For Tern's maintainers", tools));
    }
    return text.toString();
  }

  private static String section(String heading, Collection<CommandLine> commands) {
    return commands.stream().map(HelpLayout::row).collect(joining("", "\n" + heading + ":\n", ""));
  }

  private static String row(CommandLine command) {
    var usage = command.getCommandSpec().usageMessage();
    var summary = Stream.of(usage.description()).findFirst().orElse("");
    var line = "  %-10s  %s".formatted(command.getCommandName(), summary);
    return CommandResult.text(Paper.wrap(line, usage.width(), 14));
  }

  private static String options(Help help) {
    var text = new StringBuilder();
    help.commandSpec().options().stream()
        .collect(groupingBy(HelpLayout::heading, TreeMap::new, toList()))
        .forEach((heading, options) ->
            text.append("\n" + heading + ":\n" + help.optionListExcludingGroups(options)));
    return text.toString();
  }

  /// Returns the heading that an option's [Topic] names.
  static Heading heading(OptionSpec option) {
    return OptionFilters.annotation(option, Topic.class).map(Topic::value).orElse(Heading.OPTIONS);
  }
}
