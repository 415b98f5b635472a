package tern.binding.user;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.binding.load.Examples;
import tern.binding.load.SourceFile;
import tern.support.UserError;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.Declaration.Kind;
import tern.tla.syntax.ParsedSpec;

/// The file of the TLA+ module that specifies a user's class.
record SpecFile(Path path) {
  private static final String SUFFIX = ".tla";
  private static final List<String> SOURCES = List.of("src/main", "src/test");

  /// Returns the TLA+ module of a user's class: the file `given`, or the result of [#find] if
  /// `given` is null. Throws a [UserError] if no module is found.
  static SpecFile of(ClassBinding binding, @Nullable Path given) {
    return given != null
        ? new SpecFile(given)
        : find(binding).orElseThrow(() -> new UserError(missing(binding)));
  }

  /// Returns the message for a module that was not found.
  static String missing(ClassBinding binding) {
    return "no %s for %s in src/main/tla, beside its source or class, or in the working directory; give its path with --spec"
        .formatted(fileName(binding), binding.name());
  }

  private static String fileName(ClassBinding binding) {
    var name = binding.declaredModule().orElseGet(binding::simpleName);
    return name.endsWith(SUFFIX) ? name : name + SUFFIX;
  }

  /// Searches for the TLA+ module of a user's class. If the class does not specify a module,
  /// searches for one with the same name as the class. Looks in the source directories of a Maven
  /// project, beside the class file, and in the working directory.
  static Optional<SpecFile> find(ClassBinding binding) {
    var file = fileName(binding);
    var directories = new ArrayList<Path>();
    var folder = binding.system().getClass().getPackageName().replace('.', '/');
    var entries = binding.classPath().entries();
    if (SourceFile.isNamedBy(binding.name())) {
      var source = SourceFile.read(binding.name());
      directories.add(source.directory(source.packageName()));
      directories.add(source.sourceRoot().resolve("../tla").normalize());
    }
    directories.addAll(sourceDirectories(Path.of(""), folder));
    for (var entry : entries) { // an entry such as target/classes lies two levels below its project
      directories.addAll(sourceDirectories(entry.resolve("../..").normalize(), folder));
    }
    entries.forEach(entry -> directories.addAll(List.of(entry.resolve(folder), entry)));
    directories.add(Path.of(""));
    Examples.specs(binding.system().getClass()).ifPresent(directories::add);
    return directories.stream()
        .map(directory -> directory.resolve(file))
        .filter(Files::isRegularFile)
        .findFirst()
        .map(SpecFile::new);
  }

  /// Returns the places in a Maven project for the modules of the package in `folder`.
  private static List<Path> sourceDirectories(Path project, String folder) {
    var directories = new ArrayList<Path>();
    for (var sources : SOURCES) {
      var all = project.resolve(sources);
      directories.add(all.resolve("tla"));
      directories.add(all.resolve("java").resolve(folder));
      directories.add(all.resolve("resources").resolve(folder));
    }
    return directories;
  }

  String name() {
    return String.valueOf(path.getFileName());
  }

  /// Returns the `FILE:LINE` at which an operator is defined, or only the file if the definition is
  /// not found.
  String locationOf(String operator) {
    return location(new ParsedSpec(path, List.of()).declarations(operator));
  }

  /// Returns the `FILE:LINE` at which the variables are declared, or only the file if no
  /// declaration is found.
  String locationOfVariables() {
    return location(new ParsedSpec(path, List.of()).visible(Kind.VARIABLE));
  }

  /// Returns the location of the first declaration in the root module, or else in any module.
  private String location(List<Declaration> declarations) {
    return declarations.stream()
        .min(Comparator.comparing(it -> !it.file().equals(path)))
        .map(it -> it.file() + ":" + it.line())
        .orElse(path.toString());
  }
}
