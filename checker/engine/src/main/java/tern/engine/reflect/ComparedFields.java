package tern.engine.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the fields that a class's hand-written `equals` reads, directly or through other methods
/// of the class. Any other field, such as a cache or a reference to a parent, is no part of the
/// value.
public final class ComparedFields {
  private static final ClassValue<Boolean> HAND_WRITTEN =
      PerClass.of(ComparedFields::declaresEquals);

  private final Set<String> classes = new HashSet<>();
  private final List<MemberUses.Use> uses = new ArrayList<>();
  private final Set<String> called = new HashSet<>();
  private final Set<String> read = new HashSet<>();

  private ComparedFields() {}

  /// Whether a class has an `equals` that is neither `Object`'s nor generated for a record.
  public static boolean isHandWritten(Class<?> type) {
    return HAND_WRITTEN.get(type);
  }

  private static boolean declaresEquals(Class<?> type) {
    var equals = method(type, "equals", Object.class);
    // The method that the compiler generates for a record is final, and names no member.
    return type.isRecord()
        ? !Modifier.isFinal(equals.getModifiers()) || equalsUsesMembers(type)
        : equals.getDeclaringClass() != Object.class;
  }

  /// Whether a class inherits `equals` or `hashCode` from `Object`.
  static boolean usesIdentity(Class<?> type) {
    return method(type, "equals", Object.class).getDeclaringClass() == Object.class
        || method(type, "hashCode").getDeclaringClass() == Object.class;
  }

  private static Method method(Class<?> type, String name, Class<?>... parameters) {
    try {
      return type.getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean equalsUsesMembers(Class<?> type) {
    var search = new ComparedFields();
    return search.load(type) && search.uses.stream().anyMatch(it -> it.method().equals("equals"));
  }

  /// Returns those of `fields` that the `equals` of `type` reads. Returns all of them if `equals`
  /// is not hand-written, if the class file is unavailable, or if `equals` seems to read no field,
  /// as it does if it uses reflection.
  public static List<Field> of(Class<?> type, List<Field> fields) {
    if (!isHandWritten(type)) {
      return fields;
    }
    var search = new ComparedFields();
    for (var at = type; at != null && at != Object.class; at = at.getSuperclass()) {
      if (!search.load(at)) {
        return fields;
      }
    }
    search.follow("equals");
    return search.read.isEmpty()
        ? fields
        : fields.stream().filter(it -> search.read.contains(it.getName())).toList();
  }

  /// Adds the methods of a class, and returns whether its class file could be read.
  private boolean load(Class<?> type) {
    classes.add(ClassFiles.internalName(type));
    return uses.addAll(ClassFiles.parse(type, MemberUses::of).orElse(List.of()));
  }

  /// Records the fields that a method reads, and those of the methods that it calls.
  private void follow(String method) {
    if (!called.add(method)) {
      return;
    }
    for (var use : uses) {
      if (use.method().equals(method) && classes.contains(use.owner())) {
        if (use.isField()) {
          read.add(use.member());
        } else {
          follow(use.member());
        }
      }
    }
  }
}
