package tern.harness;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.Guard;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.usercode.OptionalWork;

/// Warns of the parts of a protocol's declaration that have no effect, so that a check may pass
/// without testing what its author meant.
final class IgnoredDeclarations {
  /// The interfaces without which Tern does not call a method such as `properties()`.
  private static final List<Class<?>> INTERFACES =
      List.of(Promises.class, Bounded.class, Assumes.class);

  /// The methods that have hung, and so are not called again.
  private static final Set<Method> HANGING = ConcurrentHashMap.newKeySet();

  /// The protocol, without any [Unreliable] around it.
  private final NodeSystem<?, ?, ?, ?> protocol;

  private final List<String> checked;
  private final Set<Assumption> missing;

  /// A kind of declaration other than a property.
  enum Assumption {
    FAIRNESS,
    BOUND
  }

  private IgnoredDeclarations(
      NodeSystem<?, ?, ?, ?> protocol, List<String> checked, Set<Assumption> missing) {
    this.protocol = protocol;
    this.checked = checked;
    this.missing = missing;
  }

  /// Warns of each method that Tern does not call because the class lacks its interface, of each
  /// property that an overriding method drops, and of a faulty network that omits faults.
  ///
  /// @param checked the properties that are checked, which may come from such a method
  /// @param missing the kinds of assumption that the check would use, but was not given
  static <S> List<String> warnings(
      NodeSystem<S, ?, ?, ?> system, List<Property<S>> checked, Set<Assumption> missing) {
    var ignored =
        new IgnoredDeclarations(
            Unreliable.unwrapped(system), PropertyLists.names(checked), missing);
    var warnings = new ArrayList<>(ignored.uncalledMethods());
    warnings.addAll(ignored.droppedProperties());
    if (system instanceof Unreliable<?, ?, ?, ?> it) {
      it.warning().ifPresent(warnings::add);
    }
    return warnings;
  }

  private List<String> uncalledMethods() {
    var type = protocol.getClass();
    return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
        .distinct()
        .filter(it -> it.getParameterCount() == 0 && it.getReturnType() == List.class)
        .flatMap(it -> warningOf(it).stream())
        .sorted()
        .toList();
  }

  private Optional<String> warningOf(Method method) {
    for (var type : INTERFACES) {
      if (!type.isInstance(protocol)
          && declares(type, method.getName())
          && declarationsOf(method).stream().anyMatch(this::isLost)) {
        return Optional.of(
            "%s() is ignored, because %s does not implement %s"
                .formatted(method.getName(), Guard.name(protocol), type.getSimpleName()));
      }
    }
    return Optional.empty();
  }

  private static boolean declares(Class<?> type, String method) {
    return Stream.of(type.getDeclaredMethods()).anyMatch(it -> it.getName().equals(method));
  }

  /// Calls a method that returns a list. An empty list from `fairness()` declares that no step is
  /// fair.
  private List<?> declarationsOf(Method method) {
    var declarations =
        HANGING.contains(method)
            ? Optional.<List<?>>empty()
            : OptionalWork.<List<?>>attempt(() -> call(method));
    if (declarations.isEmpty()) {
      HANGING.add(method);
    }
    return declarations.orElse(List.of());
  }

  private List<?> call(Method method) {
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
      case Fairness<?> unused -> missing.contains(Assumption.FAIRNESS);
      case Predicate<?> unused -> missing.contains(Assumption.BOUND);
      case null, default -> false;
    };
  }

  private List<String> droppedProperties() {
    if (!(protocol instanceof ActorSystem<?> system)) {
      return List.of();
    }
    var kept = system.properties().stream().map(Property::name).toList();
    return ActorNodes.of(system).actors().properties().stream()
        .filter(it -> isLost(it) && !kept.contains(it.name()))
        .map(it -> it.name() + " is ignored, because properties() is overridden")
        .toList();
  }
}
