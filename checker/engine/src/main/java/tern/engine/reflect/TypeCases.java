package tern.engine.reflect;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists the cases of a user's type of messages or events.
public final class TypeCases {
  private TypeCases() {}

  /// Returns the names of the enum constants and records that a type is known to consist of.
  public static Stream<String> of(Class<?> type) {
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants()).map(Object::toString);
    } else if (type.isSealed()) {
      return Stream.of(type.getPermittedSubclasses()).flatMap(TypeCases::of);
    }
    return type.isRecord() ? Stream.of(type.getSimpleName()) : Stream.empty();
  }

  /// Returns the cases of a type, and of the sealed interfaces that it belongs to.
  public static Stream<String> withSiblings(Class<?> type) {
    var parents = Stream.of(type.getInterfaces()).filter(Class::isSealed);
    return Stream.concat(of(type), parents.flatMap(TypeCases::withSiblings));
  }

  /// Returns the cases of the last type argument with which `owner` implements an interface.
  public static Stream<String> ofLastArgument(Object owner, Class<?> generic) {
    return lastArgument(owner.getClass(), generic).flatMap(TypeCases::raw).stream()
        .flatMap(TypeCases::of);
  }

  private static Optional<Type> lastArgument(Type type, Class<?> generic) {
    var raw = raw(type).orElseThrow();
    List<Type> parameters = List.of(raw.getTypeParameters());
    var supertypes =
        Stream.concat(
            Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()));
    var found =
        raw == generic
            ? Optional.of(parameters.getLast())
            : supertypes.flatMap(it -> lastArgument(it, generic).stream()).findFirst();
    return found.map(it ->
        type instanceof ParameterizedType applied && parameters.contains(it)
            ? applied.getActualTypeArguments()[parameters.indexOf(it)]
            : it);
  }

  private static Optional<Class<?>> raw(Type type) {
    return switch (type) {
      case Class<?> plain -> Optional.of(plain);
      case ParameterizedType applied -> raw(applied.getRawType());
      default -> Optional.empty();
    };
  }
}
