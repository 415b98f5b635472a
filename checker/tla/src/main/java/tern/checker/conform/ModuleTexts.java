package tern.checker.conform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.TextFiles;

/// The text of each module file that TLC may read for a spec: the root, and every module whose name
/// occurs in another of these texts. No form of import can escape that rule.
record ModuleTexts(Map<Path, String> byFile) {
  private static final String SUFFIX = ".tla";
  private static final Pattern HEADER = Pattern.compile("----\\s*MODULE");

  /// Reads the modules beside `root`, and in the directories of a library.
  static ModuleTexts of(Path root, List<Path> library) {
    var module = root.toAbsolutePath();
    var unread = new HashSet<Path>();
    Stream.concat(Stream.of(module.resolveSibling("")), library.stream())
        .forEach(it -> addModules(it, unread));
    var texts = new HashMap<Path, String>();
    for (var open = new ArrayDeque<>(List.of(module)); !open.isEmpty(); ) {
      var file = open.remove();
      var text = text(file);
      texts.put(file, text);
      unread.remove(file);
      var named = unread.stream().filter(it -> text.contains(name(it))).toList();
      named.forEach(unread::remove);
      open.addAll(named);
    }
    return new ModuleTexts(texts);
  }

  /// Whether a file may have a module inside another.
  boolean hasInnerModule() {
    return byFile.values().stream().anyMatch(it -> HEADER.matcher(it).results().count() > 1);
  }

  private static void addModules(Path directory, Set<Path> files) {
    try (var modules = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
      modules.forEach(files::add);
    } catch (IOException e) {
      throw TextFiles.unreadable(directory.toString(), e);
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName()).replace(SUFFIX, "");
  }

  private static String text(Path file) {
    try {
      return TextFiles.decode(Files.readAllBytes(file));
    } catch (IOException _) {
      return ""; // TLC reports the file, if the spec needs it
    }
  }
}
