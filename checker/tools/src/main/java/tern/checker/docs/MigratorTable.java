package tern.checker.docs;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.checker.docs.KernelCitations.Citation;
import tern.checker.docs.MigratorFunctions.Function;
import tern.checker.docs.MigratorFunctions.Kind;
import tern.tla.UserError;

/// Generates the table in `spec/coverage/COVERAGE.md`: each function of Ceph's `Migrator.cc` with
/// the TLA+ definitions and kernel methods that model it, or the reason why none does.
final class MigratorTable {
  private static final Pattern DEFINITION =
      Pattern.compile("(?m)^(?:LOCAL )?(?<name>\\w+)(?:\\([^)]*\\))? ==");

  private final Map<String, List<Citation>> kernel;
  private final Map<String, String> modules;

  private MigratorTable(Path home) {
    this.kernel = KernelCitations.read(home);
    this.modules = modules(home.resolve("spec"));
  }

  /// Returns a Markdown table of the functions in Ceph's `Migrator.cc`, each with the TLA+
  /// definitions and kernel methods that model it. `home` is the root directory of the repository.
  static String of(Path home) {
    var table = new MigratorTable(home);
    var text =
        new StringBuilder(
            Tables.head(List.of("line", "function", "TLA+", "kernel", "why not modelled")));
    MigratorFunctions.read(home.resolve("spec/coverage/functions.json"))
        .forEach(function -> text.append(Tables.row(table.row(function))));
    return text.toString();
  }

  private List<String> row(Function function) {
    var citations = kernel.getOrDefault(function.name(), List.of());
    var definitions = citations.stream().flatMap(c -> c.definitions().stream()).distinct();
    return List.of(
        String.valueOf(function.line()),
        "`" + function.name() + "`",
        links(definitions.filter(modules::containsKey).map(this::definition)),
        links(citations.stream().distinct().map(MigratorTable::method)),
        (function.kind() == Kind.OPEN ? "not yet: " : "") + function.why());
  }

  private static String links(Stream<String> links) {
    return links.collect(joining(", "));
  }

  private String definition(String name) {
    return "[`%s`](spec/%s.tla)".formatted(name, modules.get(name));
  }

  private static String method(Citation citation) {
    return "[`%s`](%s)".formatted(citation, citation.file());
  }

  /// Maps the name of each TLA+ definition to the module that defines it. If both an abstract
  /// module (a module without `EXTENDS`) and a concrete module define a name, the concrete module
  /// is chosen.
  private static Map<String, String> modules(Path spec) {
    var modules = new HashMap<String, String>();
    var abstractModules = new HashMap<String, String>();
    try (var files = Files.list(spec)) {
      for (var file : files.filter(f -> f.toString().endsWith(".tla")).sorted().toList()) {
        var module = String.valueOf(file.getFileName()).replace(".tla", "");
        var text = Files.readString(file);
        var found = text.contains("\nEXTENDS ") ? modules : abstractModules;
        DEFINITION
            .matcher(text)
            .results()
            .forEach(definition -> found.putIfAbsent(definition.group("name"), module));
      }
    } catch (IOException e) {
      throw new UserError("cannot read " + spec + ": " + e.getMessage(), e);
    }
    abstractModules.forEach(modules::putIfAbsent);
    return modules;
  }
}
