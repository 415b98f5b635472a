package tern.checker.userclass;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// The file of the TLA+ module that specifies a user's class.
record SpecFile(Path path) {
  private static final String SUFFIX = ".tla";
  private static final List<String> SOURCES = List.of("src/main", "src/test");
  private static final Pattern EXTENDS = Pattern.compile("\\bEXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

  /// Returns the TLA+ module of a user's class: the file `given`, or the result of [#find] if
  /// `given` is null. Throws a [UserError] if no module is found.
  static SpecFile of(ClassBinding protocol, @Nullable Path given) {
    return given != null
        ? new SpecFile(given)
        : find(protocol).orElseThrow(() -> new UserError(missing(protocol)));
  }

  /// Returns the message for a module that was not found.
  static String missing(ClassBinding protocol) {
    return "no %s for %s in src/main/tla, beside its source or class, or in the working directory; give its path with --spec"
        .formatted(fileName(protocol), protocol.name());
  }

  private static String fileName(ClassBinding protocol) {
    var name = protocol.module().isEmpty() ? protocol.simpleName() : protocol.module();
    return name.endsWith(SUFFIX) ? name : name + SUFFIX;
  }

  /// Searches for the TLA+ module of a user's class. If the class does not specify a module,
  /// searches for one with the same name as the class. Looks in the source directories of a Maven
  /// project, beside the class file, and in the working directory.
  static Optional<SpecFile> find(ClassBinding protocol) {
    var file = fileName(protocol);
    var directories = new ArrayList<Path>();
    var folder = protocol.system().getClass().getPackageName().replace('.', '/');
    var entries = protocol.classPath().entries();
    addSources(directories, Path.of(""), folder);
    entries.forEach(entry -> addSources(directories, entry.resolve("../..").normalize(), folder));
    entries.forEach(entry -> directories.addAll(List.of(entry.resolve(folder), entry)));
    directories.add(Path.of(""));
    Examples.specs(protocol.system().getClass()).ifPresent(directories::add);
    return directories.stream()
        .map(directory -> directory.resolve(file))
        .filter(Files::isRegularFile)
        .findFirst()
        .map(SpecFile::new);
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

  /// Returns the `FILE:LINE` at which an operator is defined, or only the file if the definition is
  /// not found.
  String locationOf(String operator) {
    var found = find("^\\s*" + Pattern.quote(operator) + "\\b[^=\n]*==");
    return found == null ? path.toString() : found;
  }

  /// Returns the `FILE:LINE` at which the variables are declared, or only the file if no
  /// declaration is found.
  String locationOfVariables() {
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
        var location = Files.isRegularFile(file) ? new SpecFile(file).find(regex) : null;
        if (location != null) {
          return location;
        }
      }
    }
    return null;
  }
}
