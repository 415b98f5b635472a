package tern.binding.load;

import static java.util.stream.Collectors.joining;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.engine.text.OneLine;
import tern.support.Suggestions;
import tern.support.UserError;

/// Instantiates a user's protocol class. A record gets its components from `--set`, and those that
/// are not set from its constructor without parameters. Any other class needs such a constructor.
public record ProtocolFactory(String name, Class<?> type, Map<String, String> values) {
  private static final Map<Class<?>, Function<String, Object>> INTEGERS =
      Map.of(
          Integer.class, Integer::valueOf,
          Long.class, Long::valueOf,
          Short.class, Short::valueOf,
          Byte.class, Byte::valueOf,
          BigInteger.class, BigInteger::new);
  private static final Map<Class<?>, Function<String, Object>> DECIMALS =
      Map.of(
          Double.class, text -> new BigDecimal(text).doubleValue(),
          Float.class, text -> new BigDecimal(text).floatValue(),
          BigDecimal.class, BigDecimal::new);

  /// Returns a new instance of `type`; throws a [UserError] if `values` do not fit its components.
  ///
  /// @param name the class name as given on the command line
  public static Object create(String name, Class<?> type, Map<String, String> values) {
    if (type.isInterface() || Modifier.isAbstract(type.getModifiers())) {
      throw new UserError(name + " is abstract: name a concrete subclass");
    }
    return new ProtocolFactory(name, type, values).instantiate();
  }

  /// Returns the value of a record's component.
  public static Object read(RecordComponent component, Object record) {
    try {
      var accessor = component.getAccessor();
      accessor.setAccessible(true); // a record declared in a test is rarely public
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new UserError("cannot read " + component + ": " + e, e);
    }
  }

  /// Returns the components of a protocol that `--set` can change, each as `NAME=VALUE`.
  public static List<String> constants(Object protocol) {
    return Stream.ofNullable(protocol.getClass().getRecordComponents())
        .flatMap(Stream::of)
        .filter(it -> isSettable(boxed(it.getType())))
        .map(it -> it.getName() + "=" + read(it, protocol))
        .toList();
  }

  private static boolean isSettable(Class<?> boxed) {
    return INTEGERS.containsKey(boxed)
        || DECIMALS.containsKey(boxed)
        || boxed == Boolean.class
        || boxed == String.class
        || boxed.isEnum();
  }

  private Object instantiate() {
    var components =
        type.isRecord() ? List.of(type.getRecordComponents()) : List.<RecordComponent>of();
    var names = components.stream().map(RecordComponent::getName).toList();
    for (var given : values.keySet()) {
      if (!names.contains(given)) {
        var hint = Suggestions.suggestionOr(given, names, validNamesClause(components));
        throw new UserError("%s has no component %s%s".formatted(name, OneLine.name(given), hint));
      }
    }
    var types = components.stream().<Class<?>>map(RecordComponent::getType).toList();
    if (hasNoArgConstructor()) {
      var defaults = construct(List.of(), List.of());
      var arguments =
          components.stream()
              .map(it -> values.containsKey(it.getName()) ? parseValue(it) : read(it, defaults));
      return values.isEmpty() ? defaults : construct(types, arguments.toList());
    }
    for (var component : components) {
      if (!values.containsKey(component.getName())) {
        throw new UserError(
            "%s needs --set %s=...%s"
                .formatted(name, component.getName(), validNamesClause(components)));
      }
    }
    if (components.isEmpty() && !type.isRecord()) {
      throw new UserError(
          name + " has no constructor without parameters: add one, or make it a record");
    }
    return construct(types, components.stream().map(this::parseValue).toList());
  }

  public static boolean isInteger(Class<?> type) {
    return INTEGERS.containsKey(boxed(type));
  }

  private static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  private boolean hasNoArgConstructor() {
    return Arrays.stream(type.getDeclaredConstructors())
        .anyMatch(constructor -> constructor.getParameterCount() == 0);
  }

  private static String validNamesClause(List<RecordComponent> components) {
    return components.isEmpty()
        ? "; the class has no record components"
        : components.stream()
            .map(
                component -> component.getName() + " (" + component.getType().getSimpleName() + ")")
            .collect(joining(", ", "; valid names: ", ""));
  }

  /// Parses the value that `--set` gives for a component.
  private Object parseValue(RecordComponent component) {
    var text = String.valueOf(values.get(component.getName()));
    var wanted = component.getType();
    var boxed = boxed(wanted);
    var parser = INTEGERS.containsKey(boxed) ? INTEGERS.get(boxed) : DECIMALS.get(boxed);
    if (parser != null) {
      try {
        return parser.apply(text);
      } catch (NumberFormatException _) {
        throw invalidValue(
            component, text, INTEGERS.containsKey(boxed) ? "an integer" : "a number");
      }
    }
    if (wanted == boolean.class || wanted == Boolean.class) {
      if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
        throw invalidValue(component, text, "true or false");
      }
      return Boolean.valueOf(text);
    }
    return wanted == String.class ? text : enumConstant(component, text);
  }

  /// Returns the constant with the given name or text; throws unless the component is an enum.
  private Object enumConstant(RecordComponent component, String text) {
    var wanted = component.getType();
    var constants = wanted.getEnumConstants();
    if (constants == null) {
      throw new UserError(
          "%s: cannot set %s of type %s, because --set supports only numbers, boolean, String and enums; set it in a constructor without parameters"
              .formatted(name, component.getName(), wanted.getSimpleName()));
    }
    return Arrays.stream(constants)
        .filter(constant ->
            constant.toString().equals(text) || ((Enum<?>) constant).name().equals(text))
        .findFirst()
        .orElseThrow(() ->
            invalidValue(
                component,
                text,
                Arrays.stream(constants).map(Object::toString).collect(joining(" or "))));
  }

  private UserError invalidValue(RecordComponent component, String text, String expected) {
    return new UserError(
        "%s: --set %s=%s: expected %s"
            .formatted(name, component.getName(), OneLine.name(text), expected));
  }

  private Object construct(List<Class<?>> types, List<Object> arguments) {
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types.toArray(new Class<?>[0]));
      constructor.setAccessible(true); // a record declared in a test is rarely public
      return constructor.newInstance(arguments.toArray());
    } catch (InvocationTargetException e) {
      throw UserCodeErrors.toUserError(name, e.getCause() == null ? e : e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new UserError("cannot instantiate " + name + ": " + e.getMessage(), e);
    } catch (LinkageError e) {
      throw UserCodeErrors.toUserError(name, e);
    }
  }
}
