package tern.cli.ceph;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.harness.Verdict;
import tools.jackson.databind.node.JsonNodeFactory;

/// A command that prints a list of names, each with a description.
abstract class ListCommand extends Subcommand {
  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print the list as JSON, one entry per line (default: text).")
  boolean json;

  /// One entry of the printed list: a name and its description.
  ///
  /// @param sentence the description
  /// @param jsonFields the fields that only the JSON output has, by name
  record Entry(String name, String sentence, Map<String, String> jsonFields) {}

  /// Returns the entries in the order in which they are printed.
  abstract Stream<Entry> entries();

  @Override
  protected Verdict run() {
    list(entries());
    return Verdict.PASSED;
  }

  /// Prints entries, with their descriptions aligned.
  void list(Stream<Entry> all) {
    var entries = all.toList();
    int longest = entries.stream().mapToInt(entry -> entry.name().length()).max().orElse(0);
    entries.forEach(entry -> print(json ? List.of(json(entry)) : text(entry, longest + 2)));
  }

  private static String json(Entry entry) {
    var object = JsonNodeFactory.instance.objectNode();
    object.put("name", entry.name()).put("sentence", entry.sentence());
    new TreeMap<>(entry.jsonFields()).forEach(object::put);
    return object.toString();
  }

  /// Formats an entry. On a terminal the text is wrapped; otherwise it is one line, so that `grep`
  /// prints the whole entry.
  private static List<String> text(Entry entry, int indent) {
    var text = Plain.of(entry.name()) + " ".repeat(indent - entry.name().length());
    int columns = Integer.getInteger("tern.paper", 0);
    return columns == 0
        ? List.of(text + Plain.of(entry.sentence()))
        : Paper.wrap(text + entry.sentence(), Math.max(columns, Paper.LEAST), indent);
  }
}
