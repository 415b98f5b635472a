package tern.checker.conform;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcSpec;
import tern.tla.config.ConfigFile;
import tern.tla.config.ConfigToken;
import tern.tla.support.Cleanup;
import tern.tla.support.OutputFile;

/// The files from which TLC reads a user's spec. [#close] deletes those that are temporary.
///
/// TLC cannot read every [value][ConfigFile.Assignment#needsOperator] in a configuration. Such a
/// value becomes an operator of a generated root module, which extends the user's.
final class TlcInput implements AutoCloseable {
  private static final String ROOT = "TernConfigured";

  /// The module of the values. It is separate, since `Integers` may clash with the user's names.
  private static final String VALUES = "TernValues";

  private final ApartFromClasses apart;
  final SpecLibrary library;
  private @Nullable Path generated;

  TlcInput(Path module, List<Path> library, TlcJar tlc) {
    this.apart = ApartFromClasses.of(module);
    this.library = SpecLibrary.of(module, library, tlc);
  }

  /// Returns the spec with this configuration. All calls must have the same constants.
  synchronized TlcSpec spec(ConfigFile config) {
    var assignments =
        config.assignments().stream().filter(ConfigFile.Assignment::needsOperator).toList();
    if (assignments.isEmpty()) {
      return new TlcSpec(apart.module(), config.text(), library.places());
    }
    // A name in a value is a constant of the configuration, or else a model value.
    var names = assignments.stream().flatMap(ConfigFile.Assignment::names).distinct().toList();
    var constants = config.assignments().stream().map(it -> it.name().text()).toList();
    var modelValues = names.stream().filter(it -> !constants.contains(it)).toList();
    if (generated == null) {
      generated = Cleanup.temporaryDirectory();
      writeModules(generated, assignments, modelValues);
    }
    var changed = config;
    // The last assignment is replaced first, so that the positions of the others stay valid.
    for (int i = assignments.size() - 1; i >= 0; i--) {
      changed = changed.substituting(assignments.get(i), operator(i));
    }
    var text =
        changed.text()
            + modelValues.stream()
                .map(it -> "\nCONSTANT Tern_%s = %1$s".formatted(it))
                .collect(joining());
    var places = new ArrayList<>(library.places());
    places.addFirst(Objects.requireNonNull(apart.module().toAbsolutePath().getParent()));
    return new TlcSpec(generated.resolve(ROOT + ".tla"), text, places);
  }

  private static String operator(int index) {
    return "TernValue" + index;
  }

  private void writeModules(
      Path directory, List<ConfigFile.Assignment> assignments, List<String> modelValues) {
    var values = new ArrayList<>(List.of("EXTENDS Integers"));
    var root = new ArrayList<String>();
    root.add("EXTENDS " + String.valueOf(apart.module().getFileName()).replaceFirst("\\.tla$", ""));
    modelValues.forEach(it -> root.add("CONSTANT Tern_" + it));
    root.add("LOCAL %s == INSTANCE %1$s".formatted(VALUES));
    for (int i = 0; i < assignments.size(); i++) {
      var names = assignments.get(i).names().distinct().toList();
      var arguments =
          names.stream().map(it -> modelValues.contains(it) ? "Tern_" + it : it).toList();
      var value = assignments.get(i).value().stream().map(ConfigToken::text).collect(joining(" "));
      values.add(call(operator(i), names) + " == " + value);
      root.add(operator(i) + " == " + VALUES + "!" + call(operator(i), arguments));
    }
    write(directory, VALUES, values);
    write(directory, ROOT, root);
  }

  private static String call(String operator, List<String> arguments) {
    return arguments.isEmpty() ? operator : operator + "(" + String.join(", ", arguments) + ")";
  }

  private static void write(Path directory, String module, List<String> lines) {
    OutputFile.write(
        directory.resolve(module + ".tla"),
        "---- MODULE %s ----\n%s\n====\n".formatted(module, String.join("\n", lines)));
  }

  @Override
  public synchronized void close() {
    library.close();
    apart.close();
    if (generated != null) {
      Cleanup.delete(generated);
    }
  }
}
