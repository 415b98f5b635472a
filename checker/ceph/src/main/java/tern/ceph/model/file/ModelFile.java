package tern.ceph.model.file;

import static java.util.stream.Collectors.toMap;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.binding.load.Examples;
import tern.ceph.codec.CodecException;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Manifest.Size;
import tern.checker.value.SetOf;
import tern.checker.value.Value;
import tern.kernel.cluster.Model;
import tern.support.Excerpt;
import tern.support.Suggestions;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.config.ConfigFile;
import tern.tla.config.ConfigSubset;

/// A model: a TLC configuration in a file `NAME.cfg`.
///
/// @param config the file's constants, completed with defaults, as a configuration for the formula
///   `Spec`. It names no properties, because all of the kernel's properties are always checked.
/// @param properties the additional properties that the file names
/// @param lines the line number of each constant in the file
/// @param purpose the text of the file's leading comment
/// @param dependencies the values that constants must keep, because operators were evaluated with
///   them
public record ModelFile(
    String name,
    Path path,
    Config config,
    SpecProperties properties,
    Map<String, Integer> lines,
    String purpose,
    List<Dependency> dependencies) {
  private static final String SUFFIX = ".cfg";
  private static final String REPAIRS = "Repairs";
  private static final Pattern MENTIONS_SHAPE = Pattern.compile("\\bShape\\b");

  /// The line number of an error that concerns no particular line.
  private static final int WHOLE_FILE = 0;

  /// An assumption under which the operator that defines a constant was evaluated.
  ///
  /// @param constant the constant that the operator defines
  /// @param used another constant, which the operator reads
  /// @param assumed the value that `used` had during the evaluation
  public record Dependency(String constant, String used, Value assumed) {}

  public ModelFile {
    dependencies = List.copyOf(dependencies);
    lines = Map.copyOf(lines);
  }

  /// Reads a model; throws a [UserError] with `file:line:` if it is malformed.
  ///
  /// @param spec the directory of the spec
  public static ModelFile read(Path path, Path spec) {
    return read(path, spec, ModelNames::properties);
  }

  private static ModelFile read(
      Path path, Path spec, BiFunction<ModelNames, ConfigFile, SpecProperties> resolver) {
    String text = ModelText.read(path);
    try {
      return parse(path, text, spec, resolver);
    } catch (UserError e) {
      throw MENTIONS_SHAPE.matcher(text).find()
          ? e
          : new UserError(withAdviceOnOwnSpec(String.valueOf(e.getMessage()), path), e);
    }
  }

  /// Adds advice to an error about a file without `Shape`, which may configure another spec.
  private static String withAdviceOnOwnSpec(String error, Path path) {
    var module = path.toString().replaceFirst("(?i)\\.cfg$", "") + ".tla";
    var arguments = Files.exists(Path.of(module)) ? module : "FILE.tla --config " + path;
    var advice = " this is not a model of Ceph, name your spec, as in tern explore " + arguments;
    return error + (error.endsWith("?") ? " If" : "; if") + advice;
  }

  private static ModelFile parse(
      Path path,
      String text,
      Path spec,
      BiFunction<ModelNames, ConfigFile, SpecProperties> resolver) {
    String file = String.valueOf(path.getFileName());
    String name = isConfig(file) ? file.substring(0, file.length() - SUFFIX.length()) : file;
    IntFunction<String> place = line -> path + (line == WHOLE_FILE ? "" : ":" + line);
    ModelNames names = new ModelNames(spec, path.resolveSibling(name + ".tla"), place);
    ConfigFile entries = new ConfigFile(place, text);
    Config config = ConfigSubset.of(entries, operator -> names.value(operator, entries));
    SpecProperties properties = resolver.apply(names, entries);
    Config constantsOnly =
        config
            .over(SpecProperties.NONE.behaviours())
            .checking(List.of(), List.of())
            .withDefaults(ModelCodec.DEFAULTS);
    Map<String, Integer> lines =
        entries.assignments().stream()
            .collect(toMap(it -> it.name().text(), it -> it.name().line()));
    String purpose = ModelComment.of(text);
    List<Dependency> dependencies = names.dependencies(entries, config);
    return new ModelFile(name, path, constantsOnly, properties, lines, purpose, dependencies);
  }

  /// Returns the configuration with constants overridden, each as `NAME=VALUE`, and with `repairs`
  /// added.
  public Config changed(Collection<String> assignments, Collection<String> repairs) {
    Config changed = config;
    for (String assignment : assignments) {
      changed = changed.set(assignment);
    }
    Value configured = changed.constant(REPAIRS);
    if (!(configured instanceof SetOf set)) {
      throw new UserError(
          placeInFile(REPAIRS) + ": " + REPAIRS + " must be a set of names, such as {}");
    }
    if (!ModelCodec.areRepairs(set)) {
      throw new UserError(
          place(REPAIRS, changed) + ": " + REPAIRS + ": " + ModelCodec.noRepairs(configured));
    }
    List<Value> names = new ArrayList<>(set.elements());
    repairs.forEach(repair -> names.add(Value.of(repair)));
    return changed.with(REPAIRS, Value.set(names));
  }

  /// Returns the configuration under `protocol`, with constants overridden and `repairs` added.
  public Config changed(
      Collection<String> assignments, Protocol protocol, Collection<String> repairs) {
    Config changed = changed(assignments, protocol == Protocol.SOUND ? Repairs.NAMES : repairs);
    if (protocol != Protocol.REEF) {
      return changed;
    }
    if (assignments.stream().anyMatch(it -> it.matches("\\s*Reef\\s*=\\s*FALSE\\s*"))) {
      throw new UserError(
          "Reef=FALSE contradicts the variant reef; for Nautilus, use --protocol seed");
    }
    return changed.with(ModelCodec.REEF, Value.of(true));
  }

  /// Returns the kernel's model under `protocol`.
  public Model model(Protocol protocol) {
    return model(changed(List.of(), protocol, List.of()));
  }

  /// Converts `changed`, a modified copy of this file's configuration, to the kernel's model. If a
  /// constant is invalid, throws a [UserError] that says where the constant was set.
  public Model model(Config changed) {
    for (var it : dependencies) {
      if (!it.assumed().equals(changed.constants().getOrDefault(it.used(), it.assumed()))) {
        throw new UserError(
            "%s: the operator for %s depends on %s, which must then be %s; write its value in the operator instead"
                .formatted(placeInFile(it.constant()), it.constant(), it.used(), it.assumed()));
      }
    }
    Map<String, Value> ofSpec = new LinkedHashMap<>(changed.constants());
    properties.constants().forEach(ofSpec::remove);
    try {
      return ModelCodec.decode(ofSpec);
    } catch (CodecException e) {
      var message =
          changed.constants().containsKey(e.rootOfPath())
              ? place(e.rootOfPath(), changed) + ": " + e.getMessage()
              : missingConstant(e.rootOfPath());
      throw new UserError(
          ofSpec.containsKey("Shape") ? message : withAdviceOnOwnSpec(message, path), e);
    }
  }

  /// Returns the origin of a constant's value: `file:line`, or `NAME=VALUE` if it was overridden.
  String place(String constant, Config changed) {
    Value value = changed.constants().get(constant);
    return value == null || value.equals(config.constants().get(constant))
        ? placeInFile(constant)
        : constant + "=" + Excerpt.of(value.toString());
  }

  /// Returns `file:line` of a constant, or only the file if it omits the constant.
  private String placeInFile(String constant) {
    Integer line = lines.get(constant);
    return line == null ? path.toString() : path + ":" + line;
  }

  /// Returns the error message for a constant that the model file omits. The message suggests a
  /// line after which to add the constant.
  private String missingConstant(String constant) {
    String what = constant + ": the constant is missing";
    return lines.isEmpty()
        ? path + ": " + what
        : "%s:%s: %s; add it after this line"
            .formatted(path, Collections.max(lines.values()), what);
  }

  /// Returns the models in `manifest.json` whose size class is at most `largest`, sorted by name.
  public static List<ModelFile> upTo(Path directory, Size largest) {
    return Manifest.read(directory.resolve("manifest.json")).models().stream()
        .filter(entry -> entry.size().compareTo(largest) <= 0)
        .map(entry -> find(directory, entry.name()))
        .sorted(Comparator.comparing(ModelFile::name))
        .toList();
  }

  /// Returns all models in a directory, sorted by name.
  public static List<ModelFile> all(Path directory) {
    Path spec = specDirectory(directory);
    return modelFiles(directory).stream().map(file -> read(file, spec)).toList();
  }

  /// Returns the spec's directory, given the directory of its models.
  private static Path specDirectory(Path directory) {
    return directory.resolveSibling("");
  }

  private static boolean isConfig(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
  }

  /// Whether `name` is a file path rather than a model's name.
  public static boolean isPath(String name) {
    return isConfig(name) || name.contains("/") || name.contains(File.separator);
  }

  /// Whether [#find] would locate a file for `name`.
  public static boolean isThere(Path directory, String name) {
    return locate(directory, name).isPresent();
  }

  /// Reads the model that `name` denotes: a model in `directory`, or a file path.
  public static ModelFile find(Path directory, String name) {
    return find(directory, name, ModelNames::properties);
  }

  /// Like [#find(Path, String)], but does not look for the definitions of the file's properties.
  public static ModelFile findUnresolved(Path directory, String name) {
    return find(directory, name, ModelNames::unresolved);
  }

  private static ModelFile find(
      Path directory, String name, BiFunction<ModelNames, ConfigFile, SpecProperties> resolver) {
    if (name.endsWith(".tla")) {
      throw new UserError(
          name + " is a TLA+ spec, which this command does not accept; use tern explore");
    }
    return read(
        locate(directory, name).orElseThrow(() -> noSuchModel(directory, name)),
        specDirectory(directory),
        resolver);
  }

  /// Finds the file for `name`, which is a file path or the name of a model in `directory`. If it
  /// could be either, the file path wins. The file may be a pipe.
  private static Optional<Path> locate(Path directory, String name) {
    try {
      Stream<Path> named = isPath(name) ? Stream.of(Path.of(name)) : Stream.of();
      Stream<Path> model = Stream.of(directory.resolve(name + SUFFIX), directory.resolve(name));
      return Stream.concat(named, model.filter(path -> isConfig(path.toString())))
          .filter(path -> Files.exists(path) && !Files.isDirectory(path))
          .findFirst();
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static UserError noSuchModel(Path directory, String name) {
    if (isPath(name)) {
      boolean isDirectory = isValidPath(name) && Files.isDirectory(Path.of(name));
      return new UserError(
          isDirectory ? name + " is a directory" : "no such file: " + Excerpt.of(name));
    }
    if (!name.isEmpty() && isValidPath(name) && Files.isRegularFile(Path.of(name))) {
      return new UserError(
          "no model %s; to use the file of that name, write ./%1$s".formatted(name));
    }
    List<String> names =
        modelFiles(directory).stream()
            .map(path -> path.getFileName().toString().replace(SUFFIX, ""))
            .toList();
    var choices =
        "; name an example (%s), a model of Ceph from tern models, or your own protocol as FILE.java, FILE.tla or a class on --class-path"
            .formatted(String.join(", ", Examples.NAMES));
    return new UserError(
        "no model " + Excerpt.of(name) + Suggestions.suggestionOr(name, names, choices));
  }

  /// Whether [Path#of] accepts `name`, which it does unless the name has a null character.
  private static boolean isValidPath(String name) {
    return name.indexOf('\0') < 0;
  }

  /// Lists the `.cfg` files in `directory`. Skips those whose names begin with `MC`, because they
  /// configure a TLA+ module such as `MCMigration` and are not models.
  private static List<Path> modelFiles(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(path -> path.toString().endsWith(SUFFIX))
          .filter(path -> !String.valueOf(path.getFileName()).startsWith("MC"))
          .sorted()
          .toList();
    } catch (IOException failure) {
      throw new UserError("cannot list " + directory + ": " + TextFiles.reason(failure), failure);
    }
  }
}
