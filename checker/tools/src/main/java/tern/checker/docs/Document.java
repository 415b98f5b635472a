package tern.checker.docs;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tern.tla.OutputFile;
import tern.tla.TextFiles;

/// A text with generated parts.
///
/// @param home the top of the repository
/// @param file its path from there
/// @param contents what its parts must be; given with links from the top of the repository, which
///   become relative to the file
public record Document(Path home, Path file, Map<String, String> contents) {
  private static final Pattern LINK = Pattern.compile("]\\((?<target>[\\w./-]+)\\)");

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
          return Matcher.quoteReplacement("](" + target + ")");
        });
  }

  /// The parts that are not what they must be.
  public List<String> stale() {
    return parts().stale(contents);
  }

  /// Writes the parts anew.
  public void write() {
    var text = parts().with(contents);
    OutputFile.renew(home.resolve(file), text);
  }

  private Parts parts() {
    return new Parts(file.toString(), TextFiles.read(home.resolve(file)));
  }
}
