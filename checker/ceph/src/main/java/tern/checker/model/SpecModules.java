package tern.checker.model;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The operators that a model's `.cfg` file can name: the definitions of a root module and of all
/// modules that it extends.
public final class SpecModules {
  /// The name of the spec's root module, which defines or inherits every property.
  public static final String ROOT = "Liveness";

  private static final String SPEC = "Spec";
  private static final String FAIR = "FairSpec";
  private static final Pattern AND = Pattern.compile(" ?/\\\\ ?");
  private static final Pattern FAIRNESS = Pattern.compile("[WS]F_\\w+\\s*\\([^()]*\\)");

  private final String root;
  private final SortedMap<String, TlaModule.Definition> operators = new TreeMap<>();
  private final Set<String> read = new HashSet<>();

  private SpecModules(String root) {
    this.root = root;
  }

  /// Reads the spec in a directory. A module that is not in the directory, such as a standard
  /// module, contributes no operators.
  public static SpecModules in(Path directory) {
    return in(List.of(directory), ROOT);
  }

  /// Reads the module `root` and the modules that it extends, each from the first directory that
  /// has it.
  static SpecModules in(List<Path> directories, String root) {
    var modules = new SpecModules(root);
    modules.add(directories, root);
    return modules;
  }

  /// Returns the name of the module in a file: the file's name without `.tla`.
  static String name(Path file) {
    return file.getFileName().toString().replaceFirst("\\.tla$", "");
  }

  private void add(List<Path> directories, String name) {
    var file =
        directories.stream()
            .map(directory -> directory.resolve(name + ".tla"))
            .filter(Files::isRegularFile)
            .findFirst();
    if (read.add(name) && file.isPresent()) {
      var module = TlaModule.read(file.get());
      for (var definition : module.definitions().values()) {
        if (!definition.local() || name.equals(root)) {
          operators.putIfAbsent(definition.name(), definition);
        }
      }
      module.extended().forEach(other -> add(directories, other));
    }
  }

  /// Returns all operators by name.
  SortedMap<String, TlaModule.Definition> operators() {
    return Collections.unmodifiableSortedMap(operators);
  }

  /// Returns the operator with this name, or null if there is none.
  TlaModule.@Nullable Definition operator(String name) {
    return operators.get(name);
  }

  /// Returns the names of all operators without parameters.
  SortedSet<String> names() {
    var names = new TreeSet<String>();
    for (Map.Entry<String, TlaModule.Definition> operator : operators.entrySet()) {
      if (!operator.getValue().parameters()) {
        names.add(operator.getKey());
      }
    }
    return names;
  }

  /// Whether two operators are equivalent: they are the same operator, the first is an alias of the
  /// second, or both have the same definition.
  boolean same(String name, String original) {
    var operator = operators.get(name);
    var other = operators.get(original);
    return name.equals(original)
        || (operator != null
            && !operator.parameters()
            && (operator.body().equals(original)
                || (other != null && operator.body().equals(other.body()))));
  }

  /// Whether the formula `name` allows the same transitions as `Spec`. That is so if the formula is
  /// `Spec` plus any number of fairness conditions. A fairness condition is a `WF_` or `SF_`
  /// formula, or a conjunct of `FairSpec`.
  boolean sameBehaviours(String name) {
    var operator = operators.get(name);
    if (same(name, SPEC) || operator == null || operator.parameters()) {
      return same(name, SPEC);
    }
    var fair = operators.get(FAIR);
    var known = fair == null ? Set.<String>of() : Set.copyOf(conjuncts(fair));
    var parts = conjuncts(operator);
    return (same(parts.getFirst(), SPEC) || parts.getFirst().equals(FAIR))
        && parts.stream()
            .skip(1)
            .allMatch(part -> known.contains(part) || FAIRNESS.matcher(part).matches());
  }

  private static List<String> conjuncts(TlaModule.Definition operator) {
    var body = operator.body();
    return List.of(AND.split(body.startsWith("/\\") ? body.substring(2).strip() : body));
  }
}
