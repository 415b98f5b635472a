package tern.tools.docs;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.tools.coverage.AllModels.HOME;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.cli.InProcess;
import tern.support.TextFiles;

/// Checks the links and the tables of contents of the README and the manual.
final class ManualTest {
  private static final Pattern LINK =
      Pattern.compile("]\\((?!\\w+:)(?<file>[^)#\\s]*)(?:#(?<anchor>[^)\\s]+))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (?<title>.*)$");
  private static final Pattern INCLUDE = Pattern.compile("<include>(.*)</include>");

  /// A relative link.
  ///
  /// @param target the linked file, relative to the repository's root
  /// @param anchor the linked heading; empty if there is none
  private record Link(Page page, Path target, String anchor) {}

  private static Stream<Link> links(Page page) {
    return LINK.matcher(page.prose())
        .results()
        .map(link ->
            new Link(
                page,
                link.group("file").isEmpty()
                    ? page.file()
                    : page.file().resolveSibling(link.group("file")).normalize(),
                link.group("anchor") == null ? "" : link.group("anchor")));
  }

  private static List<Link> links() {
    return Page.all().stream().flatMap(ManualTest::links).toList();
  }

  /// Returns the anchors that GitHub gives to the headings of a page.
  private static Set<String> anchors(Path file) {
    return HEADING
        .matcher(Page.read(file).prose())
        .results()
        .map(heading -> heading.group("title").toLowerCase(Locale.ROOT))
        .map(title -> title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .collect(toSet());
  }

  @Test
  @Tag("exhaustive")
  void everyRelativeLinkLeadsToAFileAndAHeading() {
    var links = links();
    assertEquals(
        List.of(),
        links.stream()
            .filter(link ->
                !Files.exists(HOME.resolve(link.target()))
                    || !(link.anchor().isEmpty() || anchors(link.target()).contains(link.anchor())))
            .toList());
    assertTrue(links.size() > 100, "only " + links.size() + " links are recognised");
  }

  /// The distribution has the repository's layout, so a link works there if the assembly includes
  /// its target. The same holds for the files that sample commands read.
  @Test
  void theDistributionHasEveryFileThatTheManualUses() {
    var assembly = TextFiles.read(HOME.resolve("checker/page/src/main/assembly/distribution.xml"));
    var includes =
        INCLUDE
            .matcher(assembly)
            .results()
            .map(include -> FileSystems.getDefault().getPathMatcher("glob:" + include.group(1)))
            .toList();
    var read =
        Page.all().stream()
            .flatMap(page -> ShownCommand.on(page).stream())
            .flatMap(command -> command.arguments().stream())
            .filter(word -> word.matches("(spec|checker)/.*\\.\\w+|checker/.*/resources/.*"))
            .map(Path::of);
    assertEquals(
        List.of(),
        Stream.concat(links().stream().map(Link::target), read)
            .distinct()
            .map(file -> Files.isDirectory(HOME.resolve(file)) ? file.resolve("any") : file)
            .filter(file -> includes.stream().noneMatch(include -> include.matches(file)))
            .toList());
  }

  @Test
  void theIndexListsEveryPage() {
    var index = Page.read(Path.of("docs/README.md"));
    var readme = Page.read(Path.of("README.md"));
    var toIndex = links(readme).filter(link -> link.target().equals(index.file()));
    var listed = Stream.concat(toIndex, links(index)).map(Link::target).collect(toSet());
    assertEquals(
        List.of(),
        Page.all().stream()
            .map(Page::file)
            .filter(file -> file.startsWith("docs") && !listed.contains(file))
            .toList());
  }

  @Test
  void theCommandLinePageListsEveryCommand() {
    var page = Page.read(Path.of("docs/cli.md")).prose();
    assertEquals(
        List.of(),
        InProcess.commandLine().getSubcommands().keySet().stream()
            .filter(name -> !Pattern.compile("(?m)^\\|[^|]*`" + name + "[ `]").matcher(page).find())
            .toList());
  }
}
