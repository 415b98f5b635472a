package tern.checker.conform;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.RecordType;
import tern.checker.engine.usercode.OptionalWork;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.UserError;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.support.TextFiles;
import tern.tla.syntax.Declaration.Kind;
import tern.tla.syntax.ParsedSpec;
import tern.tla.trace.ValueReader;

/// Builds the TLC configuration for the spec of a protocol written in Java.
public final class Constants {
  /// The constant that PlusCal declares for variables without an initial value.
  private static final String UNINITIALISED = "defaultInitValue";

  /// The sets that the standard modules define, by module.
  private static final Map<String, Set<String>> STANDARD_SETS =
      Map.of("Naturals", Set.of("Nat"), "Integers", Set.of("Nat", "Int"));

  private Constants() {}

  /// Returns the TLC configuration for `module`. If a `.cfg` file is beside the module, its text is
  /// returned.
  ///
  /// Otherwise a configuration for the formula `Spec` is generated. Each constant of the module
  /// then takes its value from the record component of the same name in `protocol`. A constant
  /// whose value is its own name becomes a model value, unless the spec has that string.
  public static String config(Path module, Object protocol) {
    return config(module, null, List.of(), protocol).text();
  }

  /// Returns the configuration in the file `chosen`, or as [#config(Path, Object)] does if that is
  /// null.
  ///
  /// @param library further directories with modules
  static ConfigFile config(
      Path module, @Nullable Path chosen, List<Path> library, Object protocol) {
    var file = chosen == null ? beside(module) : chosen;
    if (chosen == null && !Files.isRegularFile(file)) {
      return new ConfigFile(place(file), generated(module, library, file, protocol));
    }
    var config = read(file);
    var unused = compareWithComponents(config, protocol); // throws before TLC starts
    return config;
  }

  /// Returns the path of the `.cfg` file that has a module's name.
  static Path beside(Path module) {
    var name = String.valueOf(module.getFileName()).replaceFirst("\\.tla$", "");
    return module.resolveSibling(name + ".cfg");
  }

  static ConfigFile read(Path file) {
    if (file.toString().endsWith(".tla")) {
      throw new UserError(file + " is a TLA+ module, not a configuration: name a .cfg file");
    }
    return new ConfigFile(place(file), TextFiles.read(file));
  }

  static void requireBehaviour(ConfigFile config) {
    if (config.entries(Set.of("SPECIFICATION", "INIT")).isEmpty()) {
      throw new UserError(
          config.place(ConfigFile.WHOLE_FILE)
              + " names no behaviour: add SPECIFICATION, or INIT and NEXT");
    }
  }

  private static IntFunction<String> place(Path file) {
    return line ->
        line == ConfigFile.WHOLE_FILE ? file.toString() : file.getFileName() + ":" + line;
  }

  private static String generated(Path module, List<Path> library, Path file, Object protocol) {
    var name = String.valueOf(module.getFileName());
    var config = new StringBuilder("SPECIFICATION Spec\n");
    var spec = new ParsedSpec(module, library);
    for (var declaration : spec.visible(Kind.CONSTANT)) {
      var constant = declaration.name();
      var value =
          constant.equals(UNINITIALISED) && !hasComponent(protocol, constant)
              ? Value.of(constant)
              : requireComponent(
                  protocol, constant, String.valueOf(declaration.file().getFileName()));
      if (!isLiteral(value)) {
        throw new UserError(
            "%s: TLC cannot read %s = %s in a configuration: define an operator with this value, and write CONSTANT %s <- ItsName in %s"
                .formatted(name, constant, value, constant, file.getFileName()));
      }
      // No model value would equal a string of the spec.
      boolean model = value.equals(Value.of(constant)) && !spec.tokens().contains(value.toString());
      config.append("CONSTANT %s = %s\n".formatted(constant, model ? constant : value));
    }
    return config.toString();
  }

  /// Returns the warnings about the constants of a spec's configuration.
  static List<String> doubts(ConfigFile config, Path module, List<Path> library) {
    var constants = new AssignedConstants(config);
    var doubts = new ArrayList<>(config.refusedByTlc());
    doubts.addAll(constants.repetitions());
    if (!constants.mistakenModelValues(anyName -> true).isEmpty()) { // most files need no parse
      OptionalWork.attempt(() -> namesWithValues(new ParsedSpec(module, library)))
          .ifPresent(names -> doubts.addAll(constants.mistakenModelValues(names::contains)));
    }
    return doubts;
  }

  /// Returns the names that a user could mean as values: the spec's constants, its operators
  /// without parameters, and the standard sets.
  private static Set<String> namesWithValues(ParsedSpec spec) {
    var names = new HashSet<>(Set.of("BOOLEAN", "STRING"));
    spec.importedModules().forEach(it -> names.addAll(STANDARD_SETS.getOrDefault(it, Set.of())));
    Stream.of(Kind.CONSTANT, Kind.OPERATOR)
        .flatMap(kind -> spec.visible(kind).stream())
        .filter(it -> !it.parameters())
        .forEach(it -> names.add(it.name()));
    return names;
  }

  /// Throws a [UserError] if a constant differs from the record component of its name. For a
  /// difference that Tern 1.6 has [overlooked][#wasAccepted], returns a warning instead.
  static List<String> compareWithComponents(ConfigFile config, Object protocol) {
    var constants = new AssignedConstants(config);
    var warnings = new ArrayList<String>();
    for (var assignment : constants.effective()) {
      Optional<Value> inClass;
      try {
        inClass = component(protocol, assignment.name().text());
      } catch (IllegalArgumentException ignored) {
        continue; // Tern has no value for some Java types
      }
      var inFile = inClass.flatMap(unused -> constants.value(assignment));
      if (!assignment.sign().is("=") || inFile.isEmpty() || inFile.equals(inClass)) {
        continue;
      }
      var difference =
          "%s: %s is %s in this file but %s in %s: %s"
              .formatted(
                  config.place(assignment.name().line()),
                  assignment.name().text(),
                  inFile.get(),
                  inClass.orElseThrow(),
                  protocol.getClass().getSimpleName(),
                  MismatchHints.ofCase(List.of(inFile.get()), List.of(inClass.get())).isEmpty()
                      ? "give both the same value"
                      : "the case of a name must match too");
      if (!wasAccepted(assignment, inClass.get())) {
        throw new UserError(difference);
      }
      warnings.add(difference);
    }
    return warnings;
  }

  /// Whether a value equals a component, or cannot be compared, if each name is read as a string.
  private static boolean wasAccepted(ConfigFile.Assignment assignment, Value component) {
    try {
      return ConfigFile.value(assignment.value()).equals(component);
    } catch (ValueReader.BadText ignored) {
      return true; // such as 0..N
    }
  }

  /// Whether a value can be written directly in a `.cfg` file. In such a file, unlike in a module,
  /// TLC rejects a minus sign and does not decode the backslash escapes of a string.
  private static boolean isLiteral(Value value) {
    return switch (value) {
      case Bool unused -> true;
      case Int integer -> integer.number() >= 0;
      case Str string -> !string.toString().contains("\\");
      case SetOf set -> set.elements().stream().allMatch(Constants::isLiteral);
      case Tuple unused -> false;
      case Fn unused -> false;
    };
  }

  private static Value requireComponent(Object protocol, String name, String module) {
    return component(protocol, name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s declares the constant %s, but %s has no record component of that name: add one, or write a .cfg file beside the module"
                    .formatted(module, name, protocol.getClass().getSimpleName())));
  }

  static boolean hasComponent(Object object, String name) {
    return object instanceof Record && RecordType.of(object.getClass()).names().contains(name);
  }

  /// Returns the value of a record's component; empty if `object` has no such component.
  static Optional<Value> component(Object object, String name) {
    return hasComponent(object, name)
        ? Optional.of(new ByName<>().value(RecordType.components((Record) object).get(name)))
        : Optional.empty();
  }
}
