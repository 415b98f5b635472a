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

/// What modules define, as far as a configuration can name it: the operators that the root module
/// has.
public final class SpecModules {
  /// The root module, which has every property.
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

  /// Those of the spec in a directory; modules that are not there, such as the standard ones, have
  /// nothing.
  public static SpecModules in(Path directory) {
    return in(List.of(directory), ROOT);
  }

  /// Those of another root module; the first directory that has a module counts.
  static SpecModules in(List<Path> directories, String root) {
    var modules = new SpecModules(root);
    modules.add(directories, root);
    return modules;
  }

  /// The name of the module in a file.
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

  /// All operators by name.
  SortedMap<String, TlaModule.Definition> operators() {
    return Collections.unmodifiableSortedMap(operators);
  }

  /// The operator with this name, null if there is none.
  TlaModule.@Nullable Definition operator(String name) {
    return operators.get(name);
  }

  /// The names of all operators without parameters.
  SortedSet<String> names() {
    var names = new TreeSet<String>();
    for (Map.Entry<String, TlaModule.Definition> operator : operators.entrySet()) {
      if (!operator.getValue().parameters()) {
        names.add(operator.getKey());
      }
    }
    return names;
  }

  /// Whether an operator is another name of `original`, or defined in the same words.
  boolean same(String name, String original) {
    var operator = operators.get(name);
    var other = operators.get(original);
    return name.equals(original)
        || (operator != null
            && !operator.parameters()
            && (operator.body().equals(original)
                || (other != null && operator.body().equals(other.body()))));
  }

  /// Whether a formula has the steps of `Spec`: it is `Spec`, or `Spec` with fairness, which is
  /// `WF_`, `SF_`, or any part of what makes up the fair specification.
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
