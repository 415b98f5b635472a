package tern.engine.verdict;

import static java.util.stream.Collectors.joining;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.text.Doubt;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.harness.Copy;

/// The properties and doubts that a user has left out of a question. The name `Served` also covers
/// a family of properties such as `Served(1)`.
///
/// @param otherProperties the properties that a command checks beside the library's search
public record Skips(List<String> names, List<String> otherProperties) implements Serializable {
  public static final Skips NONE = of(List.of());

  public static Skips of(List<String> names) {
    return new Skips(names.stream().distinct().toList(), List.of());
  }

  public Skips with(String name) {
    return new Skips(
        of(Copy.with(names, Objects.requireNonNull(name, "name"))).names, otherProperties);
  }

  /// Returns these skips for a protocol that has further properties.
  public Skips knowing(List<String> properties) {
    return new Skips(names, Stream.concat(otherProperties.stream(), properties.stream()).toList());
  }

  /// Whether a property or a doubt is skipped.
  public boolean covers(String name) {
    return names.stream().anyMatch(it -> name.equals(it) || isMember(name, it));
  }

  private static boolean isMember(String name, String family) {
    return name.startsWith(family + "(") && name.endsWith(")");
  }

  /// Returns the name of a property without the member for which it stands.
  static String family(String name) {
    int bracket = name.indexOf('(');
    return bracket > 0 && name.endsWith(")") ? name.substring(0, bracket) : name;
  }

  /// Returns the line of a result that lists the names, if there are any.
  public Optional<String> line() {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Plain.of("Skipped: " + String.join(", ", names) + "."));
  }

  /// Turns a doubt into a note if it is skipped.
  Warning applyTo(Warning warning) {
    boolean isSkipped =
        !warning.names().isEmpty() && warning.names().stream().allMatch(this::covers);
    return isSkipped ? warning.asNote() : warning;
  }

  /// Throws an `InvalidProtocolException` unless each name is either a property's or a doubt's.
  public void requireKnown(List<String> properties) {
    var all = knowing(properties).otherProperties;
    var doubts = Stream.of(Doubt.values()).map(Doubt::toString).toList();
    for (var name : names) {
      boolean isProperty = all.stream().anyMatch(it -> it.equals(name) || isMember(it, name));
      if (isProperty == doubts.contains(name)) {
        var families = all.stream().map(Skips::family).distinct().sorted().collect(joining(", "));
        var remedy =
            !isProperty
                ? "name a property (%s) or a doubt (%s)"
                    .formatted(families, String.join(", ", doubts))
                : "rename the property, since a doubt has the same name";
        throw new InvalidProtocolException("cannot skip " + Plain.of(name), Plain.of(remedy));
      }
    }
  }
}
