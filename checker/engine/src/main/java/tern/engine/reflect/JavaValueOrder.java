package tern.engine.reflect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An order on a user's values that is the same in every JVM: by type, and then part by part. Only
/// equal values have the same position, and those that differ only in identity.
public final class JavaValueOrder {
  private JavaValueOrder() {}

  static int compare(@Nullable Object a, @Nullable Object b) {
    return compare(a, b, _ -> {});
  }

  /// Compares two values.
  ///
  /// @param onTie receives each part of `a` that differs from that of `b` only in identity
  @SuppressWarnings("unchecked") // both values are of one class
  public static int compare(@Nullable Object a, @Nullable Object b, Consumer<Object> onTie) {
    if (a == null || b == null) {
      return Boolean.compare(a != null, b != null);
    }
    if (a.getClass() == b.getClass() && ValueType.isAtom(a)) {
      return ((Comparable<Object>) a).compareTo(b);
    }
    if (a.equals(b)) {
      return 0;
    }
    int order = a.getClass() == b.getClass() ? 0 : typeName(a).compareTo(typeName(b));
    if (order == 0) {
      order = compareParts(a, b, onTie);
    }
    if (order == 0) {
      order = ownText(a).compareTo(ownText(b));
    }
    if (order == 0 && !ValueType.of(a).byIdentity()) {
      order = Integer.compare(a.hashCode(), b.hashCode());
    }
    if (order == 0) {
      onTie.accept(a);
    }
    return order;
  }

  /// Returns the key by which a value's type is sorted. Equal collections may have different
  /// classes, and the name of a hidden class differs between JVMs, so these get fixed keys.
  private static String typeName(Object value) {
    var type = value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass();
    if (value instanceof Map) {
      return "[";
    } else if (value instanceof Iterable && ValueType.of(value).container() != null) {
      return ValueType.of(value).ignoresOrder() ? "{" : "<";
    }
    return type.isHidden() ? "" : type.getName();
  }

  @SuppressWarnings("unchecked") // both values are of one type
  private static int compareParts(Object a, Object b, Consumer<Object> onTie) {
    if (a instanceof Enum<?>) { // constants with bodies have different classes
      return ((Comparable<Object>) a).compareTo(b);
    }
    return Arrays.compare(parts(a, onTie), parts(b, onTie), (x, y) -> compare(x, y, onTie));
  }

  private static @Nullable Object[] parts(Object value, Consumer<Object> onTie) {
    var type = ValueType.of(value);
    var parts = new ArrayList<@Nullable Object>();
    if (!type.byIdentity() || type.fields().isEmpty()) { // other fields may form a cycle
      type.parts(value).forEach(parts::add);
    }
    if (type.ignoresOrder()) {
      parts.sort((x, y) -> compare(x, y, onTie));
    }
    return parts.toArray();
  }

  /// Returns a value's `toString`, or an empty string if that is inherited from `Object`.
  private static String ownText(Object value) {
    var text = value.toString();
    return text.startsWith(value.getClass().getName() + "@") ? "" : text;
  }
}
