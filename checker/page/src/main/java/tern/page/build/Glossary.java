package tern.page.build;

import java.nio.file.Path;
import java.util.regex.Pattern;
import tern.tla.TextFiles;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// Ceph's words for the page, from `docs/glossary.md`. Tern's own are left out: most of them are
/// everyday words, such as step.
final class Glossary {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (?<terms>.+?) \\| (?<meaning>.+) \\|$");
  private static final Pattern LINK = Pattern.compile("\\[([^\\]]*)\\]\\([^)]*\\)");

  /// What follows is about Tern.
  private static final String END = "\n## Tern\n";

  private Glossary() {}

  /// A row for each term: several in one cell have the same meaning.
  static ArrayNode read(Path file) {
    var glossary = JsonNodeFactory.instance.arrayNode();
    ROW.matcher(TextFiles.read(file).split(END, 2)[0])
        .results()
        .filter(row -> !row.group("terms").equals("term"))
        .forEach(row -> {
          for (var term : plain(row.group("terms")).split(", ", -1)) {
            glossary.addObject().put("word", term).put("meaning", plain(row.group("meaning")));
          }
        });
    return glossary;
  }

  private static String plain(String markdown) {
    return LINK.matcher(markdown).replaceAll("$1").replaceAll("[*`]", "");
  }
}
