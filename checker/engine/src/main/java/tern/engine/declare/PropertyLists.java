package tern.engine.declare;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tern.checker.engine.NodeSystem;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.system.PropertyGuard;
import tern.harness.Promises;
import tern.harness.Property;

/// Joins and filters lists of properties.
public final class PropertyLists {
  private PropertyLists() {}

  /// Returns the properties that a protocol declares through [Promises], if it does.
  @SuppressWarnings("unchecked")
  public // a protocol declares properties of its own state type
  static <S> List<Property<S>> declaredBy(NodeSystem<S, ?, ?, ?> protocol) {
    if (!(protocol instanceof Promises<?> promises)) {
      return List.of();
    }
    var declared = ((Promises<S>) promises).properties();
    if (declared == null || declared.stream().anyMatch(Objects::isNull)) {
      throw Mistakes.withoutRemedy(Guard.name(protocol) + " returns null from properties()");
    }
    return declared;
  }

  /// Returns the properties that a protocol declares, followed by `others`.
  public static <S> List<Property<S>> all(
      NodeSystem<S, ?, ?, ?> protocol, List<Property<S>> others) {
    return union(declaredBy(protocol), others);
  }

  /// Joins two lists of properties. A property that is in both lists counts once.
  ///
  /// @throws tern.checker.engine.InvalidProtocolException if two other properties have one name
  public static <S> List<Property<S>> union(List<Property<S>> first, List<Property<S>> more) {
    var all =
        Stream.concat(first.stream(), more.stream().filter(it -> !first.contains(it))).toList();
    PropertyGuard.requireDistinct(names(all));
    return all;
  }

  public static <S> List<String> names(List<Property<S>> properties) {
    return properties.stream().map(Property::name).toList();
  }

  public static <S> List<Property<S>> liveness(List<Property<S>> properties) {
    return properties.stream().filter(it -> it.kind().isLiveness()).toList();
  }

  public static <S> List<Property<S>> withoutLiveness(List<Property<S>> properties) {
    return properties.stream().filter(it -> !it.kind().isLiveness()).toList();
  }
}
