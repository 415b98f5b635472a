package tern.ceph.codec;

import java.util.List;

/// A Java type with its type arguments, such as `TreeMap<Dir, TreeSet<Rank>>`.
public record JavaType(Class<?> raw, List<JavaType> arguments) {
  public JavaType {
    arguments = List.copyOf(arguments);
  }

  /// Returns a type without type arguments.
  public static JavaType of(Class<?> raw) {
    return new JavaType(raw, List.of());
  }

  @Override
  public String toString() {
    return arguments.isEmpty() ? raw.getName() : raw.getName() + arguments;
  }
}
