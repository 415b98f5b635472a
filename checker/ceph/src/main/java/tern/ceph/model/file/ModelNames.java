package tern.ceph.model.file;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.SpecProperties.Named;
import tern.checker.value.Value;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours;
import tern.tla.config.ConfigFile;
import tern.tla.config.ConfigFile.Assignment;
import tern.tla.config.ConfigSubset;
import tern.tla.config.ConfigToken;
import tern.tla.syntax.Declaration;
import tern.tla.wire.Condition;

/// Resolves the operator names that a model file uses. An operator is defined either in the spec,
/// or in a module beside the model file with the same base name. The TLA+ Toolbox writes such
/// pairs, as `MC.cfg` and `MC.tla`. Modules are read only when needed.
final class ModelNames {
  private static final Set<String> KERNEL_PROPERTIES =
      Invariants.mustHold()
          .toJavaStream()
          .map(Property::name)
          .collect(Collectors.toCollection(TreeSet::new));

  private final Path spec;
  private final CompanionModule companion;
  private final IntFunction<String> place;
  private @Nullable SpecModules cachedSpecModules;

  /// Creates a resolver for one model file.
  ///
  /// @param spec the directory of the spec
  /// @param beside the module next to the model file, which need not exist
  /// @param place given a line number, returns the prefix for an error message about that line
  ModelNames(Path spec, Path beside, IntFunction<String> place) {
    this.spec = spec;
    this.companion = new CompanionModule(spec, beside);
    this.place = place;
  }

  private SpecModules specModules() {
    if (cachedSpecModules == null) {
      cachedSpecModules = SpecModules.in(spec);
    }
    return cachedSpecModules;
  }

  /// Returns the value of an operator that is defined in the module next to the model file. A
  /// simple literal is read directly; any other definition is evaluated with TLC.
  Value value(ConfigToken name, ConfigFile file) {
    if (!companion.exists()) {
      throw error(
          name,
          "%s must be defined in %s, which does not exist"
              .formatted(name.shown(), companion.file()));
    }
    var definition = companion.modules().operator(name.text());
    if (definition == null) {
      throw error(
          name,
          "%s does not define %s%s"
              .formatted(
                  companion.file(),
                  name.shown(),
                  Suggestions.suggestion(name.text(), companion.modules().names())));
    }
    try {
      return ConfigSubset.literal("", definition.body());
    } catch (UserError _) { // not a literal
      return evaluate(name, ownConstants(file));
    }
  }

  /// Returns what the values of a file's substitutions assume about other constants.
  List<ModelFile.Dependency> dependencies(ConfigFile file, Config config) {
    if (file.assignments().stream().noneMatch(Assignment::isSubstitution)) {
      return List.of(); // without reading the module, which may have an error
    }
    var own = new LinkedHashMap<String, Value>();
    ownConstants(file).forEach(it -> own.put(it.name().text(), config.constant(it.name().text())));
    var all = new ArrayList<ModelFile.Dependency>();
    for (var it : file.assignments()) {
      if (it.isSubstitution()) {
        companion
            .assumedBy(it.value().getLast().text(), own)
            .forEach(
                (used, value) -> all.add(new ModelFile.Dependency(it.name().text(), used, value)));
      }
    }
    return List.copyOf(all);
  }

  /// Returns a file's assignments to names that only the module beside it has.
  private List<Assignment> ownConstants(ConfigFile file) {
    return file.assignments().stream().filter(it -> isOwn(it.name().text())).toList();
  }

  private boolean isOwn(String constant) {
    return !ModelCodec.isConstant(constant)
        && companion.exists()
        && companion.modules().parsed().find(constant).isPresent()
        && specModules().parsed().find(constant).isEmpty();
  }

  private Value evaluate(ConfigToken name, List<Assignment> ownConstants) {
    try {
      return companion.value(name.text(), ownConstants);
    } catch (UserError e) {
      throw new UserError(place.apply(name.line()) + ": " + e.getMessage(), e);
    }
  }

  /// Returns the properties that a model file names and that the kernel lacks. Throws a [UserError]
  /// if the file names an undefined operator, if it asks for deadlocks, or if the behaviours that
  /// it specifies differ from those of Tern's spec.
  SpecProperties properties(ConfigFile file) {
    if (file.checksDeadlock()) {
      throw file.error(
          file.after("CHECK_DEADLOCK").getFirst(),
          "every behaviour of a model of Ceph ends, so remove CHECK_DEADLOCK TRUE; a stuck migration violates RestInv");
    }
    var behaviours = behaviours(file);
    var all = new ArrayList<Named>();
    var aliases = new HashMap<String, String>();
    for (var token : file.after("INVARIANT", "INVARIANTS")) {
      var invariant = property(token, /* invariant= */ true, file);
      addIfNew(all, invariant);
      if (!token.is(invariant.name())) {
        aliases.put(token.text(), invariant.name());
      }
    }
    for (var token : file.after("PROPERTY", "PROPERTIES")) {
      addIfNew(all, property(token, /* invariant= */ false, file));
    }
    var ofKernel = all.stream().map(Named::name).filter(KERNEL_PROPERTIES::contains).toList();
    all.removeIf(it -> ofKernel.contains(it.name()));
    var constants = ownConstants(file).stream().map(it -> it.name().text()).toList();
    boolean needsCompanion =
        !constants.isEmpty()
            || all.stream().anyMatch(it -> specModules().operator(it.name()) == null);
    return new SpecProperties(
        behaviours, all, ofKernel, aliases, constants, needsCompanion ? companion.file() : null);
  }

  /// Returns the properties that a file names and the kernel lacks, without their definitions.
  SpecProperties unresolved(ConfigFile file) {
    var invariants = file.after("INVARIANT", "INVARIANTS");
    var all =
        Stream.concat(invariants.stream(), file.after("PROPERTY", "PROPERTIES").stream())
            .filter(it -> !KERNEL_PROPERTIES.contains(it.text()))
            .map(it ->
                new Named(
                    it.text(), invariants.contains(it), place.apply(it.line()), /* formula= */ ""));
    var assigned = file.assignments().stream().map(it -> it.name().text());
    var constants =
        assigned.filter(it -> companion.exists() && !ModelCodec.isConstant(it)).toList();
    return new SpecProperties(
        SpecProperties.NONE.behaviours(),
        all.toList(),
        List.of(),
        Map.of(),
        constants,
        /* module= */ null);
  }

  private Named property(ConfigToken token, boolean invariant, ConfigFile file) {
    requireOneMeaning(token);
    var at = place.apply(token.line());
    if (KERNEL_PROPERTIES.contains(token.text())) {
      return new Named(token.text(), invariant, at, /* formula= */ "");
    }
    var name = resolve(token);
    List<Condition> unknown =
        specModules().operator(name) == null
            ? companion.modules().unknownStrings(name, specModules(), file.text())
            : List.of();
    return new Named(name, invariant, at, requireNonNull(definition(name)).body(), unknown);
  }

  /// Returns the operator with this name in the spec, or else in the module beside the model file.
  private @Nullable Declaration definition(String name) {
    var ofSpec = specModules().operator(name);
    return ofSpec == null && companion.exists() ? companion.modules().operator(name) : ofSpec;
  }

  /// Adds a property to `all`, unless it is listed already.
  private static void addIfNew(List<Named> all, Named property) {
    if (all.stream().noneMatch(it -> it.name().equals(property.name()))) {
      all.add(property);
    }
  }

  /// Rejects a name that has different definitions in the model's own module and in the spec.
  /// Otherwise the spec's definition would silently be checked instead of the user's.
  private void requireOneMeaning(ConfigToken token) {
    var definition = companion.exists() ? companion.modules().operator(token.text()) : null;
    var other = definition == null ? null : specModules().operator(token.text());
    if (definition != null && other != null && !meansTheSame(definition, other)) {
      throw error(
          token,
          "%s has different definitions in %s and in the spec; choose another name"
              .formatted(token.text(), companion.file()));
    }
  }

  /// Resolves a name in the model file to an operator, and returns the operator's name. Looks in
  /// the spec first, and then in the module next to the model file.
  private String resolve(ConfigToken token) {
    var definition = definition(token.text());
    if (definition == null) {
      throw undefined(token);
    }
    if (definition.parameters()) {
      throw error(token, token.text() + " has parameters: name an operator without parameters");
    }
    // A definition such as `MyInv == TypeOK` only gives another name to an operator of the spec.
    boolean isAlias = specModules().operator(token.text()) == null && isOfSpec(definition.body());
    return isAlias ? definition.body() : token.text();
  }

  /// Returns the error for an undefined name. It suggests a similar name if there is one, and
  /// otherwise the kernel's properties, and says if the module beside the model file is missing.
  private UserError undefined(ConfigToken token) {
    var defined = new TreeSet<>(specModules().names());
    if (companion.exists()) {
      defined.addAll(companion.modules().names());
    }
    boolean hasSimilar = !Suggestions.to(token.text(), defined).isEmpty();
    var hint =
        Suggestions.hint(
            token.text(),
            hasSimilar ? defined : KERNEL_PROPERTIES,
            "the modules " + spec.resolve("PropertiesOf") + "*.tla define");
    var missing = companion.exists() ? "" : companion.file() + " does not exist, and ";
    return error(token, missing + "the spec does not define " + token.shown() + hint);
  }

  /// Whether a name denotes an operator of the spec, wherever the model's own modules use it.
  private boolean isOfSpec(String name) {
    var known = specModules().parsed().declarations(name);
    return specModules().names().contains(name)
        && companion.modules().parsed().declarations(name).stream()
            .allMatch(it -> known.stream().anyMatch(ofSpec -> meansTheSame(it, ofSpec)));
  }

  /// Whether a definition that the model's own module sees is one of the spec. In a module of
  /// another name, the definitions that it uses must be those of the spec, too.
  private boolean meansTheSame(Declaration own, Declaration ofSpec) {
    return own.isLike(ofSpec)
        && (Objects.equals(own.file().getFileName(), ofSpec.file().getFileName())
            || companion.modules().hash(own.name()).equals(specModules().hash(ofSpec.name())));
  }

  private Behaviours behaviours(ConfigFile file) {
    var formula = file.after("SPECIFICATION");
    return formula.isEmpty()
        ? new Behaviours.InitNext(
            requireEquivalent("INIT", "Init", file.after("INIT").getFirst()),
            requireEquivalent("NEXT", "Next", file.after("NEXT").getFirst()))
        : new Behaviours.Specification(
            requireEquivalent("SPECIFICATION", "Spec", formula.getFirst()));
  }

  /// Checks that `token`, a name in the model file, denotes an operator equivalent to the spec's
  /// operator `expected`. Returns the name of the denoted operator, or throws a `UserError` if the
  /// two differ.
  ///
  /// @param keyword the keyword that precedes the name in the file
  /// @param expected the name of the spec's operator, such as `Spec`
  private String requireEquivalent(String keyword, String expected, ConfigToken token) {
    if (token.is(expected)) {
      return expected;
    }
    requireOneMeaning(token);
    var name = resolve(token);
    boolean same =
        expected.equals("Spec")
            ? specModules().sameBehaviours(name)
            : specModules().same(name, expected);
    if (!same) {
      throw error(
          token,
          "%s %s differs from the behaviour that the kernel implements; use %1$s %s"
              .formatted(keyword, token.text(), expected));
    }
    return name;
  }

  private UserError error(ConfigToken at, String message) {
    return new UserError(place.apply(at.line()) + ": " + message);
  }
}
