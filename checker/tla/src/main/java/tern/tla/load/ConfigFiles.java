package tern.tla.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tern.engine.usercode.OptionalWork;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.syntax.Declaration.Kind;
import tern.tla.syntax.ParsedSpec;

/// Finds and reads the `.cfg` file of a spec, and tests whether it is usable.
public final class ConfigFiles {
  /// The sets that the standard modules define, by module.
  private static final Map<String, Set<String>> STANDARD_SETS =
      Map.of("Naturals", Set.of("Nat"), "Integers", Set.of("Nat", "Int"));

  private ConfigFiles() {}

  /// Returns the path of the `.cfg` file that has a module's name.
  public static Path beside(Path module) {
    var name = String.valueOf(module.getFileName()).replaceFirst("(?i)\\.tla$", "");
    return module.resolveSibling(name + ".cfg");
  }

  public static ConfigFile read(Path file) {
    if (file.toString().toLowerCase(Locale.ROOT).endsWith(".tla")) {
      throw new UserError(file + " is a TLA+ module, not a configuration: name a .cfg file");
    }
    return new ConfigFile(place(file), TextFiles.read(file));
  }

  /// Returns the configuration that stands for a missing file.
  public static ConfigFile generated(Path file) {
    return new ConfigFile(place(file), "SPECIFICATION Spec");
  }

  public static void requireBehaviour(ConfigFile config) {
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

  /// Returns the warnings about the constants of a spec's configuration.
  public static List<String> doubts(ConfigFile config, Path module, List<Path> library) {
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
}
