package tern.engine.store;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Calls the code that fills a cache, in a way that the JIT compiler cannot inline. Misses are
/// frequent while a search begins, so the compiler would copy that code into the inner loops, which
/// then take seconds to compile.
public final class SlowPath {
  /// The compiler inlines only constant handles, and an array's element is never a constant.
  private static final MethodHandle[] GET = {lookUp()};

  private SlowPath() {}

  private static MethodHandle lookUp() {
    try {
      return MethodHandles.lookup()
          .findVirtual(Supplier.class, "get", MethodType.methodType(Object.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns `code.get()`, and throws whatever that throws.
  @SuppressWarnings("unchecked") // X is inferred as RuntimeException, and its cast is erased
  public static <T extends @Nullable Object, X extends Throwable> T call(Supplier<T> code)
      throws X {
    try {
      return (T) GET[0].invokeExact(code);
    } catch (Throwable e) {
      throw (X) e;
    }
  }
}
