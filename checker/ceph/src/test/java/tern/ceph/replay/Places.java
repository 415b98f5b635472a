package tern.ceph.replay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tern.ceph.codec.SmallModel;
import tern.support.TextFiles;
import tern.tla.tlc.SpecOutline;

/// Finds where spec and kernel define an action or a property, which has one name in both. The
/// fault may lie in any operator or method that this definition calls.
final class Places {
  private static final Path KERNEL =
      SmallModel.SPEC.resolveSibling("kernel/src/main/java/tern/kernel");
  private static final SortedMap<Path, String> SOURCES = sources();

  private Places() {}

  static String inSpec(SpecOutline outline, String name) {
    var spot = Objects.requireNonNull(outline.operators().get(name), name).spot();
    return "%s, spec/%s.tla:%d".formatted(name, spot.module(), spot.line());
  }

  /// Returns the methods of this name. If there is none, returns the places that mention the name.
  static String inKernel(String name) {
    var method = Character.toLowerCase(name.charAt(0)) + name.substring(1);
    var declarations = find(method, "\n  (?:\\w+ )*[\\w.<>]+ %s\\(");
    if (!declarations.isEmpty()) {
      return method + ", " + String.join(" or ", declarations);
    }
    var mentions = find(name, "case Event.%s\\b|TLA\\+: `%s`|\"%s\"");
    return mentions.isEmpty() && name.startsWith("Reach")
        ? "invariant/ReachClaims.java"
        : String.join(" or ", mentions);
  }

  /// Returns the first match in each source file, as `file:line`. In `regex`, `%s` is the word.
  private static List<String> find(String word, String regex) {
    var pattern = Pattern.compile(regex.replace("%s", word));
    var places = new ArrayList<String>();
    SOURCES.forEach((file, text) -> {
      var match = pattern.matcher(text);
      if (text.contains(word) && match.find()) {
        places.add(file + ":" + text.substring(0, match.end()).lines().count());
      }
    });
    return places;
  }

  private static SortedMap<Path, String> sources() {
    var sources = new TreeMap<Path, String>();
    try (var files = Files.walk(KERNEL)) {
      files
          .filter(it -> it.toString().endsWith(".java"))
          .forEach(it -> sources.put(KERNEL.relativize(it), TextFiles.read(it)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sources;
  }
}
