package tern.checker.conform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.TextFiles;
import tern.tla.UserError;
import tern.tla.trace.ValueReader;

/// Builds the TLC configuration for the spec of a protocol written in Java.
public final class Constants {
  private static final Pattern DECLARATION =
      Pattern.compile("\\bCONSTANTS?\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

  /// The constant that PlusCal declares for variables without an initial value.
  private static final String UNINITIALISED = "defaultInitValue";

  private Constants() {}

  /// Returns the TLC configuration for `module`. If a `.cfg` file is beside the module, its text is
  /// returned.
  ///
  /// Otherwise a configuration for the formula `Spec` is generated. Each constant of the module
  /// then takes its value from the record component of the same name in `protocol`. A constant
  /// whose value is its own name becomes a model value, unless the spec has that string.
  public static String config(Path module, Object protocol) {
    return config(module, null, protocol).text();
  }

  /// Returns the configuration in the file `chosen`, or as [#config(Path, Object)] does if that is
  /// null.
  static ConfigFile config(Path module, @Nullable Path chosen, Object protocol) {
    var file = chosen == null ? ConfigFile.beside(module) : chosen;
    if (chosen == null && !Files.isRegularFile(file)) {
      return new ConfigFile(file, generated(module, file, protocol));
    }
    if (file.toString().endsWith(".tla")) {
      throw new UserError(file + " is a TLA+ module, not a configuration: name a .cfg file");
    }
    var config = new ConfigFile(file, TextFiles.read(file));
    config.assignments().forEach(it -> requireSame(file, it, protocol));
    return config;
  }

  private static String generated(Path module, Path file, Object protocol) {
    var name = String.valueOf(module.getFileName());
    var config = new StringBuilder("SPECIFICATION Spec\n");
    for (var constant : declared(TextFiles.read(module))) {
      var value =
          constant.equals(UNINITIALISED) && !ByName.hasComponent(protocol, constant)
              ? Value.of(constant)
              : component(protocol, constant, name);
      if (!isLiteral(value)) {
        throw new UserError(
            "%s: TLC cannot read %s = %s in a configuration: define an operator with this value, and write CONSTANT %s <- ItsName in %s"
                .formatted(name, constant, value, constant, file.getFileName()));
      }
      boolean model = value.equals(Value.of(constant)) && !hasString(module, value);
      config.append("CONSTANT %s = %s\n".formatted(constant, model ? constant : value));
    }
    return config.toString();
  }

  /// Whether `module` or a module beside it contains this string, which no model value would equal.
  private static boolean hasString(Path module, Value string) {
    var directory = module.toAbsolutePath().resolveSibling("");
    try (var files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".tla") && Files.isRegularFile(file))
          .anyMatch(
              file -> TlaText.withoutComments(TlaText.read(file)).contains(string.toString()));
    } catch (IOException e) {
      throw TextFiles.unreadable(directory.toString(), e);
    }
  }

  /// Checks that a constant has the same value as the record component of its name, if `protocol`
  /// has one.
  private static void requireSame(Path file, ConfigFile.Assignment assignment, Object protocol) {
    Value value;
    Value other;
    try {
      other = ValueReader.parse(TlaText.withoutComments(assignment.value()));
      value = ByName.component(protocol, assignment.name()).orElse(other);
    } catch (ValueReader.BadText | IllegalArgumentException ignored) {
      return; // Tern has no value for some Java types, and TLC reports an error in the file
    }
    if (!assignment.substitution() && !other.equals(value)) {
      throw new UserError(
          "%s: %s is %s in this file but %s in %s: %s"
              .formatted(
                  file,
                  assignment.name(),
                  other,
                  value,
                  protocol.getClass().getSimpleName(),
                  Hints.ofCase(List.of(other), List.of(value)).isEmpty()
                      ? "give both the same value"
                      : "the case of a name must match too"));
    }
  }

  private static List<String> declared(String text) {
    var names = new ArrayList<String>();
    DECLARATION
        .matcher(TlaText.code(text))
        .results()
        .forEach(found -> names.addAll(List.of(found.group(1).split("\\s*,\\s*"))));
    return names;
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

  private static Value component(Object protocol, String name, String module) {
    return ByName.component(protocol, name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s declares the constant %s, but %s has no record component of that name: add one, or write a .cfg file beside the module"
                    .formatted(module, name, protocol.getClass().getSimpleName())));
  }
}
