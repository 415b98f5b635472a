package tern.engine.system;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.ValueType;

/// A total order on a user's values that is the same in every JVM: by type, and then part by part.
/// Only equal values have the same position.
final class JavaValueOrder {
  private JavaValueOrder() {}

  /// Compares two values. Throws an [InvalidProtocolException] if they differ only in identity.
  static int compare(@Nullable Object a, @Nullable Object b) {
    if (a == null || b == null) {
      return Boolean.compare(a != null, b != null);
    }
    if (a.equals(b)) {
      return 0;
    }
    int order = typeName(a).compareTo(typeName(b));
    if (order == 0) {
      order = compareParts(a, b);
    }
    if (order == 0) {
      order = ownText(a).compareTo(ownText(b));
    }
    if (order == 0 && !ValueType.of(a).byIdentity()) {
      order = Integer.compare(a.hashCode(), b.hashCode());
    }
    if (order == 0) {
      throw new InvalidProtocolException(
          "two messages in an unordered channel cannot be sorted, as they differ only inside a "
              + a.getClass().getName(),
          "use records, enums, lists and sets in messages");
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

  @SuppressWarnings("unchecked") // both values are of one class
  private static int compareParts(Object a, Object b) {
    if (ValueType.isAtom(a)) {
      return ((Comparable<Object>) a).compareTo(b);
    }
    return Arrays.compare(parts(a), parts(b), JavaValueOrder::compare);
  }

  private static @Nullable Object[] parts(Object value) {
    var type = ValueType.of(value);
    var parts = new ArrayList<@Nullable Object>();
    if (!type.byIdentity() || type.fields().isEmpty()) { // other fields may form a cycle
      type.parts(value).forEach(parts::add);
    }
    if (type.ignoresOrder()) {
      parts.sort(JavaValueOrder::compare);
    }
    return parts.toArray();
  }

  /// Returns a value's `toString`, or an empty string if that is inherited from `Object`.
  private static String ownText(Object value) {
    var text = value.toString();
    return text.startsWith(value.getClass().getName() + "@") ? "" : text;
  }
}
