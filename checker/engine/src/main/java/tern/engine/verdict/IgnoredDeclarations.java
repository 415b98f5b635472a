package tern.engine.verdict;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.ActorNodes;
import tern.engine.declare.PropertyLists;
import tern.engine.system.Guard;
import tern.harness.ActorSystem;
import tern.harness.Assumes;
import tern.harness.Fairness;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.Unreliable;

/// Refuses a protocol with a declaration that would have no effect, since a check could then pass
/// without testing what its author meant.
public final class IgnoredDeclarations {
  /// The interfaces without which Tern does not call a method such as `properties()`.
  private static final List<Class<?>> INTERFACES =
      List.of(Promises.class, Bounded.class, Assumes.class);

  /// The protocol, without any [Unreliable] around it.
  private final NodeSystem<?, ?, ?, ?> protocol;

  private final List<String> checked;
  private final Set<Assumption> missing;

  /// A kind of declaration other than a property.
  public enum Assumption {
    FAIRNESS,
    BOUND
  }

  private IgnoredDeclarations(
      NodeSystem<?, ?, ?, ?> protocol, List<String> checked, Set<Assumption> missing) {
    this.protocol = protocol;
    this.checked = checked;
    this.missing = missing;
  }

  /// Throws an [InvalidProtocolException] if Tern would not call a method because the class lacks
  /// its interface, or if an overriding method drops a property.
  ///
  /// @param checked the properties that are checked, which may come from such a method
  /// @param missing the kinds of assumption that the check would use, but was not given
  public static <S> void refuse(
      NodeSystem<S, ?, ?, ?> system, List<Property<S>> checked, Set<Assumption> missing) {
    var ignored =
        new IgnoredDeclarations(
            Unreliable.unwrapped(system), PropertyLists.names(checked), missing);
    ignored.refuseUncalledMethods();
    ignored.refuseDroppedProperties();
  }

  private void refuseUncalledMethods() {
    var type = protocol.getClass();
    Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
        .distinct()
        .filter(it -> it.getParameterCount() == 0 && it.getReturnType() == List.class)
        .sorted(Comparator.comparing(Method::getName))
        .forEach(this::refuseIfUncalled);
  }

  private void refuseIfUncalled(Method method) {
    for (var type : INTERFACES) {
      if (!type.isInstance(protocol)
          && declares(type, method.getName())
          && declarationsOf(method).stream().anyMatch(this::isLost)) {
        throw new InvalidProtocolException(
            method.getName() + "() would be ignored",
            "let %s implement %s".formatted(Guard.name(protocol), type.getSimpleName()));
      }
    }
  }

  private static boolean declares(Class<?> type, String method) {
    return Stream.of(type.getDeclaredMethods()).anyMatch(it -> it.getName().equals(method));
  }

  /// Calls a method that returns a list. An empty list from `fairness()` declares that no step is
  /// fair.
  private List<?> declarationsOf(Method method) {
    try {
      method.setAccessible(true);
      var list = (List<?>) method.invoke(protocol);
      return list.isEmpty() && method.getName().equals("fairness")
          ? List.of(Fairness.none())
          : list;
    } catch (ReflectiveOperationException | RuntimeException ignored) {
      return List.of();
    }
  }

  /// Whether the check lacks a property, a fairness condition or a bound.
  private boolean isLost(@Nullable Object declaration) {
    return switch (declaration) {
      case Property<?> property -> !checked.contains(property.name());
      case Fairness<?> _ -> missing.contains(Assumption.FAIRNESS);
      case Predicate<?> _ -> missing.contains(Assumption.BOUND);
      case null, default -> false;
    };
  }

  private void refuseDroppedProperties() {
    if (protocol instanceof ActorSystem<?> system) {
      var kept = system.properties().stream().map(Property::name).toList();
      for (var it : ActorNodes.of(system).actors().properties()) {
        if (isLost(it) && !kept.contains(it.name())) {
          throw new InvalidProtocolException(
              "%s would be ignored, because %s overrides properties()"
                  .formatted(it.name(), Guard.name(protocol)),
              "declare all properties in define()");
        }
      }
    }
  }
}
