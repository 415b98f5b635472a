package tern.tools.docs;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tern.ceph.model.file.SpecModules;
import tern.tla.syntax.ParsedSpec;
import tern.tools.docs.KernelCitations.Citation;
import tern.tools.docs.MigratorFunctions.Function;
import tern.tools.docs.MigratorFunctions.Kind;

/// Generates the table in `spec/coverage/COVERAGE.md`: each function of Ceph's `Migrator.cc` with
/// the TLA+ definitions and kernel methods that model it, or the reason why none does.
record MigratorTable(Map<String, List<Citation>> kernel, ParsedSpec spec) {

  /// Returns a Markdown table of the functions in Ceph's `Migrator.cc`, each with the TLA+
  /// definitions and kernel methods that model it. `home` is the root directory of the repository.
  static String of(Path home) {
    var sources =
        new MigratorTable(
            KernelCitations.read(home), SpecModules.in(home.resolve("spec")).parsed());
    var table = new MarkdownTable("line", "function", "TLA+", "kernel", "why not modelled");
    MigratorFunctions.read(home.resolve("spec/coverage/functions.json"))
        .forEach(function -> table.addRow(sources.row(function)));
    return table.toString();
  }

  private List<String> row(Function function) {
    var citations = kernel.getOrDefault(function.name(), List.of());
    var definitions = citations.stream().flatMap(c -> c.definitions().stream()).distinct();
    return List.of(
        String.valueOf(function.line()),
        "`" + function.name() + "`",
        links(definitions.filter(name -> !spec.declarations(name).isEmpty()).map(this::definition)),
        links(citations.stream().distinct().map(MigratorTable::method)),
        (function.kind() == Kind.OPEN ? "not yet: " : "") + function.why());
  }

  private static String links(Stream<String> links) {
    return links.collect(joining(", "));
  }

  private String definition(String name) {
    // A name that the root module cannot see is LOCAL, or belongs to an abstract module.
    var definition = spec.find(name).orElseGet(() -> spec.declarations(name).getFirst());
    return "[`%s`](spec/%s)".formatted(name, definition.file().getFileName());
  }

  private static String method(Citation citation) {
    return "[`%s`](%s)".formatted(citation, citation.file());
  }
}
