package tern.checker.userclass;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.harness.Promises;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// The TLA+ module of a protocol.
record SpecFile(Path path) {
  private static final String SUFFIX = ".tla";
  private static final List<String> SOURCES = List.of("src/main", "src/test");
  private static final Pattern EXTENDS = Pattern.compile("\\bEXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

  /// The one that is given; else the one that the protocol names or that is named like it: where
  /// Maven projects have sources, beside the class or in the working directory.
  static SpecFile of(ClassBinding protocol, @Nullable Path given) {
    if (given != null) {
      return new SpecFile(given);
    }
    var said = protocol.system() instanceof Promises<?> promises ? promises.module() : "";
    var name = said.isEmpty() ? protocol.simpleName() : said;
    var file = name.endsWith(SUFFIX) ? name : name + SUFFIX;
    var directories = new ArrayList<Path>();
    var folder = protocol.system().getClass().getPackageName().replace('.', '/');
    var entries = protocol.classPath().entries();
    addSources(directories, Path.of(""), folder);
    entries.forEach(entry -> addSources(directories, entry.resolve("../..").normalize(), folder));
    entries.forEach(entry -> directories.addAll(List.of(entry.resolve(folder), entry)));
    directories.add(Path.of(""));
    return directories.stream()
        .map(directory -> directory.resolve(file))
        .filter(Files::isRegularFile)
        .findFirst()
        .map(SpecFile::new)
        .orElseThrow(() ->
            new UserError(
                "no %s for %s in src/main/tla, beside its source or class, or in the working directory: say with --spec where it is"
                    .formatted(file, protocol.name())));
  }

  private static void addSources(List<Path> directories, Path project, String folder) {
    for (var sources : SOURCES) {
      var all = project.resolve(sources);
      directories.add(all.resolve("tla"));
      directories.add(all.resolve("java").resolve(folder));
      directories.add(all.resolve("resources").resolve(folder));
    }
  }

  String name() {
    return String.valueOf(path.getFileName());
  }

  /// Whether it, or a module beside it that it extends, defines an operator.
  boolean defines(String operator) {
    return find("^\\s*" + Pattern.quote(operator) + "\\s*(?:\\([^)]*\\))?\\s*==") != null;
  }

  /// Where an operator is defined, as `FILE:LINE`; the file if that is not known.
  String place(String operator) {
    var found = find("^\\s*" + Pattern.quote(operator) + "\\b[^=\n]*==");
    return found == null ? path.toString() : found;
  }

  /// Where the variables are declared.
  String variables() {
    var found = find("^\\s*VARIABLES?\\b");
    return found == null ? path.toString() : found;
  }

  private @Nullable String find(String regex) {
    var text = TextFiles.read(path);
    var found = Pattern.compile(regex, Pattern.MULTILINE).matcher(text);
    if (found.find()) {
      var before = text.substring(0, found.end());
      return path + ":" + (1 + before.chars().filter(c -> c == '\n').count());
    }
    var extended = EXTENDS.matcher(text);
    if (extended.find()) {
      for (var module : extended.group(1).split("\\s*,\\s*", -1)) {
        var file = path.resolveSibling(module + SUFFIX);
        var there = Files.isRegularFile(file) ? new SpecFile(file).find(regex) : null;
        if (there != null) {
          return there;
        }
      }
    }
    return null;
  }
}
