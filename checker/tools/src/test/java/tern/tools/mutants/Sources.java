package tern.tools.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;
import tern.tools.coverage.AllModels;

/// Reads the kernel's sources, and compiles a copy that contains many mutants, each enabled through
/// [Switch].
final class Sources {
  static final Path KERNEL = AllModels.HOME.resolve("kernel/src/main/java/tern/kernel");
  static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final List<String> OPTIONS =
      List.of("-proc:none", "-encoding", "UTF-8", "-cp", CLASS_PATH);
  private static final Set<String> NOT_PROTOCOL = Set.of("kernel", "cluster", "invariant");

  private Sources() {}

  /// Returns the source files that implement the behaviour of ranks and clients. Files that use
  /// Lombok only define state records, and are skipped.
  static List<Path> protocol() throws IOException {
    var protocol = new ArrayList<Path>();
    try (var files = Files.walk(KERNEL)) {
      for (var file : files.filter(it -> it.toString().endsWith(".java")).sorted().toList()) {
        if (!NOT_PROTOCOL.contains(file.getName(file.getNameCount() - 2).toString())
            && !Files.readString(file).contains("import lombok.")) {
          protocol.add(file);
        }
      }
    }
    return protocol;
  }

  /// Returns all possible mutants of these files.
  static List<Mutant> mutants(List<Path> files) throws IOException {
    var javac = ToolProvider.getSystemJavaCompiler();
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    try (var manager = javac.getStandardFileManager(null, null, UTF_8)) {
      var task =
          (JavacTask)
              javac.getTask(
                  null,
                  manager,
                  diagnostics,
                  OPTIONS,
                  null,
                  manager.getJavaFileObjectsFromPaths(files));
      var units = task.parse();
      task.analyze();
      if (diagnostics.getDiagnostics().stream()
          .anyMatch(it -> it.getKind() == Diagnostic.Kind.ERROR)) {
        throw new IllegalStateException(diagnostics.getDiagnostics().toString());
      }
      var mutants = new ArrayList<Mutant>();
      for (var unit : units) {
        mutants.addAll(Sites.of(Trees.instance(task), unit));
      }
      return mutants;
    }
  }

  /// Compiles the mutated files into a directory. A mutant's number is its index in the list.
  static void compile(List<Mutant> mutants, Path directory) throws IOException {
    var arguments = new ArrayList<>(OPTIONS);
    arguments.addAll(List.of("-d", directory.toString()));
    for (var file : mutants.stream().map(Mutant::file).distinct().toList()) {
      var copy = Files.createTempDirectory(directory, "source").resolve(file.getFileName());
      arguments.add(Files.writeString(copy, instrument(file, mutants)).toString());
    }
    var errors = new ByteArrayOutputStream();
    if (ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new))
        != 0) {
      throw new IllegalStateException(errors.toString(UTF_8));
    }
  }

  /// Returns the file's source with each mutated expression rewritten as `(Switch.on(n) ?
  /// replacement : original)`. Mutated expressions may be nested.
  private static String instrument(Path file, List<Mutant> mutants) throws IOException {
    var insertions = new TreeMap<Integer, String>();
    mutants.stream()
        .filter(mutant -> mutant.file().equals(file))
        .sorted(Comparator.comparingInt(Mutant::end).reversed())
        .forEach(mutant -> {
          var choice =
              "(%s.on(%s) ? %s : "
                  .formatted(Switch.class.getName(), mutants.indexOf(mutant), mutant.replacement());
          insertions.merge(mutant.start(), choice, String::concat);
          insertions.merge(mutant.end(), ")", String::concat);
        });
    var text = new StringBuilder(Files.readString(file));
    insertions.descendingMap().forEach(text::insert);
    return text.toString();
  }
}
