package tern.ceph.codec;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Inspects the kernel's records and sealed interfaces by reflection.
///
/// No other class of the codec inspects them by reflection, because reflection is not available in
/// the browser. The build of `tern:page` replaces this class with a generated one, whose methods
/// return precomputed results.
public final class KernelReflection {
  /// The parts of each record. Java generates code for every new accessor, so codecs share them.
  private static final Map<Class<?>, Parts> PARTS = new ConcurrentHashMap<>();

  private KernelReflection() {}

  /// A component of a record.
  public record Component(
      String name, JavaType type, Function<Object, @Nullable Object> accessor) {}

  /// The components of a record in declaration order, and its canonical constructor. An exception
  /// from the record's constructor propagates unwrapped.
  public record Parts(
      List<Component> components, Function<@Nullable Object[], Object> constructor) {}

  public static boolean isRecord(Class<?> type) {
    return type.isRecord();
  }

  public static Parts parts(Class<?> record) {
    return PARTS.computeIfAbsent(record, KernelReflection::inspect);
  }

  private static Parts inspect(Class<?> record) {
    var components = record.getRecordComponents();
    return new Parts(
        Arrays.stream(components).map(KernelReflection::component).toList(),
        constructor(
            record,
            Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new)));
  }

  /// Returns the records that a sealed interface permits, directly or indirectly, or an empty list
  /// if the type is not sealed.
  public static List<Class<?>> alternatives(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses())
            .flatMap(permitted ->
                permitted.isSealed() ? alternatives(permitted).stream() : Stream.of(permitted))
            .distinct()
            .toList()
        : List.of();
  }

  private static Component component(RecordComponent component) {
    var accessor = component.getAccessor();
    accessor.setAccessible(true); // spares the access check in each call
    return new Component(
        component.getName(), type(component.getGenericType()), owner -> call(accessor, owner));
  }

  private static JavaType type(Type type) {
    return switch (type) {
      case ParameterizedType generic ->
          new JavaType(
              (Class<?>) generic.getRawType(),
              Arrays.stream(generic.getActualTypeArguments()).map(KernelReflection::type).toList());
      case Class<?> plain -> JavaType.of(plain);
      default -> throw new CodecException("no TLA+ encoding for the type " + type.getTypeName());
    };
  }

  private static @Nullable Object call(Method accessor, Object owner) {
    try {
      return accessor.invoke(owner);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(accessor + " cannot be called", e);
    }
  }

  private static Function<@Nullable Object[], Object> constructor(
      Class<?> record, Class<?>... types) {
    try {
      var constructor = record.getConstructor(types);
      return arguments -> call(constructor, arguments);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(record + " is not public", e);
    }
  }

  private static Object call(Constructor<?> constructor, @Nullable Object[] arguments) {
    try {
      return constructor.newInstance(arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException refusal
          ? refusal
          : new IllegalStateException(constructor + " cannot be called", e);
    } catch (InstantiationException | IllegalAccessException e) {
      throw new IllegalStateException(constructor + " cannot be called", e);
    }
  }
}
