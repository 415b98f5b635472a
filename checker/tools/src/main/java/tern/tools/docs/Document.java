package tern.tools.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tern.support.OutputFile;
import tern.support.TextFiles;

/// A Markdown file in which some marked sections ("parts") are generated.
///
/// @param home the root directory of the repository
/// @param file the file's path relative to `home`
/// @param contents the expected text of each part, by name. Links are given relative to `home`, and
///   the constructor makes them relative to the file.
public record Document(Path home, Path file, Map<String, String> contents) {
  private static final Pattern LINK =
      Pattern.compile("]\\((?<target>[\\w./-]+)(?<anchor>(?:#[\\w-]+)?)\\)");

  public Document {
    var folder = file.resolveSibling("");
    var relative = new TreeMap<>(contents);
    relative.replaceAll((_, content) -> relativeLinks(folder, content));
    contents = Map.copyOf(relative);
  }

  private static String relativeLinks(Path folder, String content) {
    return LINK.matcher(content)
        .replaceAll(link -> {
          var target = folder.relativize(Path.of(link.group("target")));
          return Matcher.quoteReplacement("](" + target + link.group("anchor") + ")");
        });
  }

  /// Returns the names of the generated sections that are out of date: their text in the file
  /// differs from the expected text.
  public List<String> stale() {
    return parts().stale(contents);
  }

  /// Replaces every generated part in the file with its expected text.
  public void write() {
    var text = parts().with(contents);
    OutputFile.renew(home.resolve(file), text);
  }

  private GeneratedSections parts() {
    return new GeneratedSections(file.toString(), TextFiles.read(home.resolve(file)));
  }
}
