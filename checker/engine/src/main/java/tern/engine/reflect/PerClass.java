package tern.engine.reflect;

import java.util.function.Function;

/// Creates caches that hold one value for each class.
public final class PerClass {
  private PerClass() {}

  /// Returns a cache that calls `compute` when it is first asked about a class.
  public static <T> ClassValue<T> of(Function<Class<?>, T> compute) {
    return new ClassValue<>() {
      @Override
      protected T computeValue(Class<?> type) {
        return compute.apply(type);
      }
    };
  }
}
