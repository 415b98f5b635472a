package tern.checker.conform;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.TextFiles;
import tern.tla.UserError;
import tern.tla.config.ConfigParser;

/// Builds the TLC configuration for the spec of a protocol written in Java.
public final class Constants {
  private static final Pattern DECLARATION =
      Pattern.compile("\\bCONSTANTS?\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

  private Constants() {}

  /// Returns the TLC configuration for `module`. If a `.cfg` file is beside the module, its text is
  /// returned.
  ///
  /// Otherwise a configuration for the formula `Spec` is generated. Each constant of the module
  /// then takes its value from the record component of the same name in `protocol`.
  public static String config(Path module, Object protocol) {
    var name = String.valueOf(module.getFileName());
    var file = ConfigFile.beside(module);
    if (Files.isRegularFile(file)) {
      var text = TextFiles.read(file);
      requireSame(file, text, protocol);
      return text;
    }
    var config = new StringBuilder("SPECIFICATION Spec\n");
    for (var constant : declared(TextFiles.read(module))) {
      var value = component(protocol, constant, name);
      if (!isLiteral(value)) {
        throw new UserError(
            "%s: TLC cannot read %s = %s in a configuration: define an operator with this value, and write CONSTANT %s <- ItsName in %s"
                .formatted(name, constant, value, constant, file.getFileName()));
      }
      config.append("CONSTANT ").append(constant).append(" = ").append(value).append('\n');
    }
    return config.toString();
  }

  /// Checks that the configuration `text` agrees with the record `protocol`. A constant and a
  /// record component with the same name must have the same value.
  private static void requireSame(Path file, String text, Object protocol) {
    if (!(protocol instanceof Record record)) {
      return;
    }
    for (var assignment : new ConfigFile(file, text).assignments()) {
      Value value;
      Value other;
      try {
        other = new ConfigParser(unused -> "", assignment.value()).parseValue();
        value = new ByName<>().fields(record).getOrDefault(assignment.name(), other);
      } catch (UserError | IllegalArgumentException ignored) {
        continue; // Tern has no value for an operator, a model value, or some Java types
      }
      if (!other.equals(value)) {
        throw new UserError(
            "%s: %s is %s in this file but %s in %s: give both the same value"
                .formatted(
                    file, assignment.name(), other, value, protocol.getClass().getSimpleName()));
      }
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
    if (protocol instanceof Record record) {
      var value = new ByName<>().fields(record).get(name);
      if (value != null) {
        return value;
      }
    }
    throw new IllegalArgumentException(
        "%s declares the constant %s, but %s has no record component of that name: add one, or write a .cfg file beside the module"
            .formatted(module, name, protocol.getClass().getSimpleName()));
  }
}
