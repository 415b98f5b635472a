package tern.harness;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.engine.Doubt;
import tern.checker.engine.Internal;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Warning;

/// The properties and doubts that a user has left out of a question. The name `Served` also covers
/// a family of properties such as `Served(1)`.
///
/// @param otherProperties the properties that a command checks beside the library's search
@Internal
public record Skips(List<String> names, List<String> otherProperties) implements Serializable {
  public static final Skips NONE = of(List.of());

  public static Skips of(List<String> names) {
    return new Skips(names.stream().distinct().toList(), List.of());
  }

  Skips with(String name) {
    return new Skips(
        of(Copy.with(names, Objects.requireNonNull(name, "name"))).names, otherProperties);
  }

  /// Returns these skips for a protocol that has further properties.
  public Skips knowing(List<String> properties) {
    return new Skips(names, Stream.concat(otherProperties.stream(), properties.stream()).toList());
  }

  /// Whether a property or a doubt is skipped.
  public boolean covers(String name) {
    return names.contains(name) || names.contains(family(name));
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

  /// Throws an `InvalidProtocolException` if a name is that of no property and no doubt.
  public void requireKnown(List<String> properties) {
    var all = knowing(properties).otherProperties;
    var families = all.stream().map(Skips::family).distinct().sorted().toList();
    var doubts = Stream.of(Doubt.values()).map(Doubt::toString).toList();
    for (var name : names) {
      if (!all.contains(name) && !families.contains(name) && !doubts.contains(name)) {
        throw new InvalidProtocolException(
            "cannot skip " + Plain.of(name),
            Plain.of(
                "name a property (%s) or a doubt (%s)"
                    .formatted(String.join(", ", families), String.join(", ", doubts))));
      }
    }
  }
}
