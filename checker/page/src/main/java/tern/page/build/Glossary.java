package tern.page.build;

import java.nio.file.Path;
import java.util.regex.Pattern;
import tern.support.TextFiles;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// Reads the definitions of Ceph's terms from `docs/glossary.md`, for the page's tooltips. Tern's
/// own terms are omitted, because most are everyday words, such as "step".
final class Glossary {
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (?<terms>.+?) \\| (?<meaning>.+) \\|$");
  private static final Pattern LINK = Pattern.compile("\\[([^\\]]*)\\]\\([^)]*\\)");

  /// The heading in the glossary file that ends Ceph's terms and begins Tern's own.
  private static final String END = "\n## Tern\n";

  private Glossary() {}

  /// Reads the glossary's Markdown tables, and returns a JSON object with the definition of each
  /// term. If a table row lists several terms, each gets that row's definition.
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
