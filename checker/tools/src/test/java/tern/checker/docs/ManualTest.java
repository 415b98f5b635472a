package tern.checker.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tern.checker.coverage.AllModels;

/// The README and the pages under `docs`.
final class ManualTest {
  private static final Path README = AllModels.HOME.resolve("README.md");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```$");
  private static final Pattern LINK =
      Pattern.compile("]\\((?!\\w+:)(?<file>[^)#\\s]*)(?:#(?<anchor>[^)\\s]+))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (?<title>.*)$");

  private static List<Path> pages() throws IOException {
    try (var docs = Files.list(AllModels.HOME.resolve("docs"))) {
      var pages = new ArrayList<>(docs.filter(page -> page.toString().endsWith(".md")).toList());
      pages.add(README);
      return pages;
    }
  }

  private static String text(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }

  /// The anchors that GitHub gives to the headings of a page.
  private static Set<String> anchors(Path page) throws IOException {
    var anchors = new HashSet<String>();
    HEADING
        .matcher(text(page))
        .results()
        .map(heading -> heading.group("title").toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .forEach(anchors::add);
    return anchors;
  }

  @Test
  void everyRelativeLinkLeadsToAFileAndAHeading() throws IOException {
    int links = 0;
    var broken = new ArrayList<String>();
    for (var page : pages()) {
      for (var link : LINK.matcher(text(page)).results().toList()) {
        links++;
        var file = link.group("file").isEmpty() ? page : page.resolveSibling(link.group("file"));
        var anchor = link.group("anchor");
        if (!Files.exists(file) || (anchor != null && !anchors(file).contains(anchor))) {
          broken.add(page.getFileName() + ": " + link.group());
        }
      }
    }
    assertEquals(List.of(), broken);
    assertTrue(links > 100, "only " + links + " links are recognised");
  }

  @Test
  void theReadmeIsShortAndListsEveryPage() throws IOException {
    var readme = Files.readString(README);
    assertTrue(readme.lines().count() <= 150, "the README is for a start, the pages for the rest");
    for (var page : pages()) {
      assertTrue(
          page.equals(README) || readme.contains("(docs/" + page.getFileName() + ")"),
          page + " is not in the README's table");
    }
  }
}
