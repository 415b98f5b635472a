package tern.tla.translate;

import static java.util.stream.Collectors.joining;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.engine.reflect.RecordType;
import tern.support.UserError;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.load.ConfigFiles;
import tern.tla.syntax.Declaration.Kind;
import tern.tla.syntax.ParsedSpec;

/// Builds the TLC configuration for the spec of a protocol written in Java.
public final class Constants {
  /// The constant that PlusCal declares for variables without an initial value.
  private static final String UNINITIALISED = "defaultInitValue";

  private Constants() {}

  /// Returns the TLC configuration for a protocol's spec: that in the file `chosen`, or else beside
  /// the module, or else one for the formula `Spec`. Each record component of the protocol sets the
  /// constant of its name, unless the file has a substitution for that.
  ///
  /// @param library further directories with modules
  /// @param notes receives a sentence for each value of the file that is replaced, or nearly so
  public static ConfigFile config(
      Path module,
      @Nullable Path chosen,
      List<Path> library,
      Object protocol,
      Consumer<String> notes) {
    var file = chosen == null ? ConfigFiles.beside(module) : chosen;
    boolean isGenerated = chosen == null && !Files.isRegularFile(file);
    var config = isGenerated ? ConfigFiles.generated(file) : ConfigFiles.read(file);
    var inFile = new AssignedConstants(config);
    if (isGenerated || protocol instanceof Record) {
      config = withMissing(config, new ParsedSpec(module, library), protocol, isGenerated);
    }
    for (var assignment : new AssignedConstants(config).effective()) {
      var name = assignment.name().text();
      var own =
          assignment.sign().is("=") ? translatedComponent(protocol, name) : Optional.<Value>empty();
      var old = inFile.of(name).flatMap(inFile::value);
      if (own.isEmpty()
          || own.equals(old)
          || (inFile.of(name).isEmpty() && assignment.isLiteral())) {
        continue;
      }
      var place = config.place(assignment.name().line());
      var owner = protocol.getClass().getSimpleName();
      if (old.isPresent()) {
        var values =
            "%s is %s in this file but %s in %s".formatted(name, old.get(), own.get(), owner);
        if (old.get().getClass() != own.get().getClass()) {
          throw new UserError(place + ": " + values + ": give both the same type, or rename one");
        }
        notes.accept(place + ": " + values + ", whose value counts");
      }
      boolean hasNames = !assignment.names().isEmpty();
      Predicate<Value> isModelValue =
          it -> hasNames && assignment.value().stream().noneMatch(token -> token.is(it.toString()));
      config = config.with(name, text(name, own.get(), isModelValue, place));
    }
    if (protocol instanceof Record) {
      nearMisses(config, protocol).forEach(notes);
    }
    return config;
  }

  /// Returns a sentence for each component that would set a constant, but for its case.
  private static Stream<String> nearMisses(ConfigFile config, Object protocol) {
    var constants = config.assignments().stream().map(it -> it.name().text()).distinct().toList();
    return RecordType.of(protocol.getClass()).names().stream()
        .filter(component -> !constants.contains(component))
        .flatMap(component ->
            constants.stream()
                .filter(it -> it.equalsIgnoreCase(component) && !hasComponent(protocol, it))
                .map(it ->
                    "the component %s sets no constant, since %s differs from it in case"
                        .formatted(component, it)));
  }

  /// Adds the spec's constants that a configuration lacks, with the values of the protocol's
  /// components. A value that is the constant's own name becomes a model value, unless the spec has
  /// that string.
  ///
  /// @param needsAll whether every constant must have a component
  private static ConfigFile withMissing(
      ConfigFile config, ParsedSpec spec, Object protocol, boolean needsAll) {
    var entries = new ArrayList<String>();
    for (var declaration : spec.visible(Kind.CONSTANT)) {
      var name = declaration.name();
      var module = String.valueOf(declaration.file().getFileName());
      boolean isAssigned = config.assignments().stream().anyMatch(it -> it.name().is(name));
      if (!isAssigned && (needsAll || hasComponent(protocol, name))) {
        var value =
            name.equals(UNINITIALISED) && !hasComponent(protocol, name)
                ? Value.of(name)
                : requireComponent(protocol, name, module);
        // No model value would equal a string of the spec.
        boolean isModelValue =
            value.equals(Value.of(name)) && !spec.tokens().contains(value.toString());
        entries.add(
            "CONSTANT %s = %s".formatted(name, text(name, value, it -> isModelValue, module)));
      }
    }
    return entries.isEmpty() ? config : config.plus(String.join("\n", entries));
  }

  /// Returns the value of the constant `name` as it is written in a configuration. There, unlike in
  /// a module, TLC does not decode the backslash escapes of a string.
  ///
  /// @param isModelValue whether a string that is a name stands for a model value
  /// @param place the beginning of the error for a value that cannot be written
  private static String text(
      String name, Value value, Predicate<Value> isModelValue, String place) {
    Function<List<Value>, String> list =
        all -> all.stream().map(it -> text(name, it, isModelValue, place)).collect(joining(", "));
    return switch (value) {
      case Str(var text) when text.matches("\\w*[a-zA-Z]\\w*") && isModelValue.test(value) -> text;
      case SetOf set -> "{" + list.apply(set.elements()) + "}";
      case Tuple tuple -> "<<" + list.apply(tuple.elements()) + ">>";
      default -> {
        if (value instanceof Fn || value.toString().contains("\\")) {
          throw new UserError(
              "%s: TLC cannot read %s in a configuration: define an operator with the value of %s, and write CONSTANT %3$s <- ItsName in the .cfg file"
                  .formatted(place, value, name));
        }
        yield value.toString();
      }
    };
  }

  private static Value requireComponent(Object protocol, String name, String module) {
    return component(protocol, name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s declares the constant %s, but %s has no record component of that name: add one, or write a .cfg file beside the module"
                    .formatted(module, name, protocol.getClass().getSimpleName())));
  }

  public static boolean hasComponent(Object object, String name) {
    return object instanceof Record && RecordType.of(object.getClass()).names().contains(name);
  }

  /// Returns the value of a record's component; empty if `object` has no such component.
  private static Optional<Value> component(Object object, String name) {
    return hasComponent(object, name)
        ? Optional.of(ByName.ofConstants().value(RecordType.components((Record) object).get(name)))
        : Optional.empty();
  }

  /// Like [#component], but also empty if the component has no TLA+ value.
  private static Optional<Value> translatedComponent(Object object, String name) {
    try {
      return component(object, name);
    } catch (IllegalArgumentException ignored) {
      return Optional.empty();
    }
  }
}
