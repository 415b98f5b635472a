package tern.engine.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.ValueType.Kind;

/// Decides whether a user's value is constant: whether neither it nor any part can be modified. The
/// declared types of a class's fields settle this for most parts, which then need not be read.
public final class Immutability {
  private static final ClassValue<Immutability> CLASSES = PerClass.of(Immutability::new);
  private static final ClassValue<Boolean> SIMPLE = PerClass.of(Immutability::isConstantType);

  private static final Set<Class<?>> ATOMS =
      Set.of(Integer.class, String.class, Boolean.class, Long.class, Character.class);
  private static final Class<?>[] COMMON_CONTAINERS =
      Stream.concat(
              Stream.of(CanonicalSet.class, CanonicalMap.class),
              Stream.of(Set.of(), Map.of(), List.of(), Set.of(0), List.of(0), Map.of(0, 0))
                  .map(Object::getClass))
          .toArray(Class<?>[]::new);

  private final Kind kind;
  private final @Nullable Container container;

  /// Whether an instance always keeps the same parts, although these may themselves change.
  private final boolean keepsParts;

  /// The fields that are declared as containers of constants, such as `Set<Integer>`. Only the
  /// container itself can be modifiable, so its elements need not be read.
  final FieldReader[] shallowFields;

  /// The fields whose declared type allows a modifiable value at any depth.
  final FieldReader[] deepFields;

  private Immutability(Class<?> declared) {
    var type = ValueType.ofClass(declared);
    kind = type.kind();
    container = type.container();
    keepsParts =
        container != null
            ? container.isImmutable()
            : kind == Kind.RECORD
                || (kind == Kind.OBJECT
                    && !type.byIdentity()
                    && InstanceFields.areAllFinalContent(declared));
    shallowFields = FieldReader.of(type.fields().stream().filter(Immutability::holdsConstants));
    deepFields =
        FieldReader.of(
            type.fields().stream()
                .filter(it -> !holdsConstants(it) && !isConstantType(it.getType())));
  }

  static Immutability ofClass(Class<?> type) {
    return CLASSES.get(type);
  }

  /// Whether `value` is an atom or a plain record of such values, so that any equal value can stand
  /// in for it.
  public static boolean isSimple(@Nullable Object value) {
    return value != null && (ValueType.isAtom(value) || SIMPLE.get(value.getClass()));
  }

  /// Whether the instances of a class always keep the same parts.
  public static boolean keepsParts(Class<?> type) {
    return ofClass(type).keepsParts;
  }

  /// Whether `value` is known to have no modifiable part.
  public static boolean isConstant(@Nullable Object value) {
    if (value == null || ValueType.isAtom(value)) {
      return true;
    }
    var type = ofClass(value.getClass());
    if (!type.keepsParts) {
      return false;
    } else if (value instanceof Map<?, ?> map) {
      return areConstant(map);
    }
    return type.container != null
        ? areConstant(type.container.parts(value))
        : type.hasConstantFields(value, /* constant= */ null);
  }

  /// Like [#isConstant(Object)], but does not read the parts that `value` shares with a constant.
  @SuppressWarnings("ReferenceEquality") // a step leaves most parts alone
  public static boolean isConstant(@Nullable Object value, @Nullable Object constant) {
    if (value == constant) {
      return true;
    }
    if (value == null || constant == null || value.getClass() != constant.getClass()) {
      return isConstant(value);
    }
    if (isCommonContainer(value) && value instanceof List<?> list) {
      var other = (List<?>) constant;
      for (int i = 0; i < list.size(); i++) {
        if (!isConstant(list.get(i), i < other.size() ? other.get(i) : null)) {
          return false;
        }
      }
      return true;
    }
    var type = ofClass(value.getClass());
    return type.kind == Kind.RECORD ? type.hasConstantFields(value, constant) : isConstant(value);
  }

  private static boolean areConstant(Iterable<?> elements) {
    for (var element : elements) {
      if (!isConstant(element)) {
        return false;
      }
    }
    return true;
  }

  private static boolean areConstant(Map<?, ?> map) {
    for (var entry : map.entrySet()) {
      if (!isConstant(entry.getKey()) || !isConstant(entry.getValue())) {
        return false;
      }
    }
    return true;
  }

  private boolean hasConstantFields(Object value, @Nullable Object constant) {
    for (var field : shallowFields) {
      var it = field.read(value);
      if (it != null && !isCommonContainer(it) && !ofClass(it.getClass()).keepsParts) {
        return false;
      }
    }
    for (var field : deepFields) {
      if (!isConstant(field.read(value), constant == null ? null : field.read(constant))) {
        return false;
      }
    }
    return true;
  }

  /// Whether `value` is of one of the commonest classes of unmodifiable sets, lists and maps.
  public static boolean isCommonContainer(Object value) {
    for (var type : COMMON_CONTAINERS) {
      if (value.getClass() == type) {
        return true;
      }
    }
    return false;
  }

  private static boolean holdsConstants(Field field) {
    var container = Container.of(field.getType());
    return container != null
        && container.isTrusted()
        && field.getGenericType() instanceof ParameterizedType declared
        && Stream.of(declared.getActualTypeArguments()).allMatch(Immutability::isConstantType);
  }

  /// Whether every value of a declared type is constant.
  public static boolean isConstantType(Type declared) {
    return isConstantType(declared, new HashSet<>());
  }

  /// Tests a type, unless it has been `entered` already, as a type may refer to itself.
  private static boolean isConstantType(Type declared, Set<Class<?>> entered) {
    if (!(declared instanceof Class<?> type)) {
      return false;
    }
    if (type.isPrimitive()
        || Enum.class.isAssignableFrom(type)
        || ATOMS.contains(type)
        || !entered.add(type)) {
      return true;
    }
    if (type.isInterface() && type.isSealed()) {
      return Stream.of(type.getPermittedSubclasses()).allMatch(it -> isConstantType(it, entered));
    }
    return type.isRecord()
        && ValueType.ofClass(type).isPlainRecord()
        && Stream.of(type.getRecordComponents())
            .allMatch(it -> isConstantType(it.getType(), entered));
  }
}
