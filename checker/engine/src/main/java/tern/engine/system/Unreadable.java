package tern.engine.system;

import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.usercode.ThrowSite;

/// The refusal of a value that Tern cannot read.
public final class Unreadable {
  private Unreadable() {}

  /// Returns the refusal of a class that keeps its content where Tern does not look.
  static InvalidProtocolException hidden(Class<?> type) {
    return refusal(type, "all its fields are transient");
  }

  /// Runs some work, and refuses the protocol if one of its values overflows the stack.
  public static <T> T refusingDeepValues(Supplier<T> work) {
    try {
      return work.get();
    } catch (StackOverflowError e) {
      if (ThrowSite.isOfDeepValue(e)) {
        throw tooDeep("a state, message or event");
      }
      throw e;
    }
  }

  /// Returns the refusal of a value that has overflowed the stack while Tern was reading it.
  public static InvalidProtocolException tooDeep(String what) {
    return new InvalidProtocolException(
        "Tern cannot read %s, as it is nested too deeply".formatted(what),
        "keep a long sequence in a List, and not in a chain or cycle of objects");
  }

  /// Returns the refusal of a value on whose parts Tern has failed. If the value's own `hashCode`
  /// throws, the mistake is the protocol's, and that exception is thrown instead.
  public static RuntimeException failed(Object value, RuntimeException failure) {
    var _ = value.hashCode();
    if (failure instanceof InvalidProtocolException) {
      return failure;
    }
    var thrower =
        Stream.of(failure.getStackTrace())
            .findFirst()
            .map(StackTraceElement::getClassName)
            .orElse("a part of it");
    return refusal(value.getClass(), thrower + " throws " + failure);
  }

  private static InvalidProtocolException refusal(Class<?> type, String reason) {
    return new InvalidProtocolException(
        "Tern cannot read a %s, as %s".formatted(type.getName(), reason),
        "use a record, or a collection of the JDK, vavr or Guava");
  }
}
