package tern.checker.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import tern.harness.Paper;
import tern.harness.Plain;
import tools.jackson.databind.json.JsonMapper;

/// How a list of names is printed: the options of every command that prints one.
final class ListOptions {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  @Option(names = "--json", description = "Print one JSON object a line for each name.")
  private boolean json;

  /// A name and what it stands for.
  ///
  /// @param sentence what a reader is told
  /// @param more what programs are told besides, by field
  record Entry(String name, String sentence, Map<String, String> more) {}

  void print(List<Entry> entries, PrintWriter out) {
    if (json) {
      entries.forEach(entry -> out.println(json(entry)));
    } else {
      int longest = entries.stream().mapToInt(entry -> entry.name().length()).max().orElse(0);
      entries.forEach(entry -> text(entry, longest + 2).forEach(out::println));
    }
    out.flush();
  }

  private static String json(Entry entry) {
    var object =
        JSON.createObjectNode().put("name", entry.name()).put("sentence", entry.sentence());
    new TreeMap<>(entry.more()).forEach(object::put);
    return object.toString();
  }

  /// In lines as wide as the terminal; elsewhere in one line, so that `grep` finds all of it.
  private static List<String> text(Entry entry, int indent) {
    var text = Plain.of(entry.name()) + " ".repeat(indent - entry.name().length());
    int columns = Integer.getInteger("tern.paper", 0);
    return columns == 0
        ? List.of(text + Plain.of(entry.sentence()))
        : Paper.wrap(text + entry.sentence(), Math.max(columns, Paper.LEAST), indent);
  }
}
