package tern.ceph.model.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tern.support.Excerpt;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours;
import tern.tla.wire.Condition;

/// The properties that a model's `.cfg` file names and that only TLC can evaluate, because the
/// kernel does not define them. The kernel's own properties are checked in every model, whether the
/// file names them or not.
///
/// @param behaviours the specification formula that the file names; it must include fairness if a
///   liveness property is checked
/// @param all the properties in the order of the file, invariants first
/// @param ofKernel the names of the kernel's own properties that the file names
/// @param aliases for each name in the file that only stands for a property of the spec, the name
///   of that property
/// @param constants the names of the constants that the file sets for `module`
/// @param module the module beside the `.cfg` file, or null if it has none of the properties and
///   constants
public record SpecProperties(
    Behaviours behaviours,
    List<Named> all,
    List<String> ofKernel,
    Map<String, String> aliases,
    List<String> constants,
    @Nullable Path module) {
  /// The value for a model file that names no additional properties and uses the specification
  /// `Spec`.
  public static final SpecProperties NONE =
      new SpecProperties(
          new Behaviours.Specification("Spec"), List.of(), List.of(), Map.of(), List.of(), null);

  /// A property that a `.cfg` file names.
  ///
  /// @param invariant true for an invariant, false for a temporal property
  /// @param place the position of the name, as `file:line`
  /// @param formula the body of its definition; empty for one of the kernel's properties
  /// @param unknownStrings the strings that it compares, and that neither the spec nor the file has
  public record Named(
      String name,
      boolean invariant,
      String place,
      String formula,
      List<Condition> unknownStrings) {
    private static final int MAX_EXCERPT_LENGTH = 1_000;

    public Named(String name, boolean invariant, String place, String formula) {
      this(name, invariant, place, formula, List.of());
    }

    /// Returns the formula, cut off if it is very long.
    public String excerpt() {
      return Excerpt.of(formula, MAX_EXCERPT_LENGTH);
    }
  }

  public SpecProperties {
    all = List.copyOf(all);
    ofKernel = List.copyOf(ofKernel);
    aliases = Map.copyOf(aliases);
    constants = List.copyOf(constants);
  }

  /// Returns the names of the properties that are not invariants.
  public List<String> temporalNames() {
    return all.stream().filter(it -> !it.invariant()).map(Named::name).toList();
  }

  public boolean has(String name) {
    return all.stream().anyMatch(property -> property.name().equals(name));
  }

  /// Returns, for each invariant, the name of a module that defines or imports it.
  public Map<String, String> invariantModules() {
    var name = module == null ? SpecModules.ROOT : SpecModules.name(module);
    return invariants().stream().collect(Collectors.toMap(Named::name, _ -> name));
  }

  /// Returns the names of `module`, and of the user's other modules that it imports.
  ///
  /// @param spec the directory of the spec
  public Set<String> ownModules(Path spec) {
    if (module == null) {
      return Set.of();
    }
    var names = new TreeSet<>(SpecModules.of(module, List.of(spec)).parsed().importedModules());
    names.add(SpecModules.name(module));
    names.removeIf(it -> !Files.exists(module.resolveSibling(it + ".tla")));
    names.removeAll(RootModule.loaded(spec));
    return Collections.unmodifiableSet(names);
  }

  public List<Named> invariants() {
    return all.stream().filter(Named::invariant).toList();
  }

  public List<String> invariantNames() {
    return invariants().stream().map(Named::name).toList();
  }

  /// Returns a text for each invariant that changes whenever its meaning does. It has the start of
  /// the formula, and a hash of all definitions that the invariant uses.
  ///
  /// @param spec the directory of the spec
  public SortedMap<String, String> invariantTexts(Path spec) {
    var texts = new TreeMap<String, String>();
    if (!invariants().isEmpty()) {
      var modules = module == null ? SpecModules.in(spec) : SpecModules.of(module, List.of(spec));
      invariants()
          .forEach(it -> texts.put(it.name(), it.excerpt() + "\n" + modules.hash(it.name())));
    }
    return texts;
  }

  /// Returns the names of the properties, separated by commas.
  public String names() {
    return all.stream().map(Named::name).collect(Collectors.joining(", "));
  }

  /// Returns a copy of the configuration `model` that checks only the given properties.
  public Config only(List<Named> some, Config model) {
    return model
        .over(behaviours)
        .checking(
            some.stream().filter(Named::invariant).map(Named::name).toList(),
            some.stream().filter(property -> !property.invariant()).map(Named::name).toList());
  }
}
