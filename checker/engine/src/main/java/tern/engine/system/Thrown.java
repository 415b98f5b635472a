package tern.engine.system;

import static java.util.stream.Collectors.joining;

import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.ClosedPackageException;
import tern.engine.store.TooLargeException;
import tern.engine.usercode.ThrowSite;

/// An exception or error that a user's step or property has thrown, and that counts as a violation.
///
/// @param property the name of the property that threw; [#NO_PROPERTY] if it was the protocol, or a
///   question about several nodes or about steps
/// @param origin the place in the user's code; see [ThrowSite#of]
public record Thrown(String property, Throwable exception, String origin) {

  /// The `property` of an exception that no single property has thrown.
  public static final String NO_PROPERTY = "";

  /// Describes an exception. A class whose initialiser has failed gives the same violation on each
  /// use, although the JVM throws another error after the first.
  public static Thrown of(String property, Throwable e) {
    if (e instanceof NoClassDefFoundError
        && e.getCause() instanceof ExceptionInInitializerError first) {
      return new Thrown(property, first, ThrowSite.of(first));
    }
    return new Thrown(property, e, ThrowSite.of(e));
  }

  /// Describes an exception that no single property has thrown.
  public static Thrown ofProtocol(Throwable e) {
    return of(NO_PROPERTY, e);
  }

  /// Whether the exception comes from the protocol, and not from a single property.
  public boolean isOfProtocol() {
    return property.equals(NO_PROPERTY);
  }

  /// Whether an exception from a user's code is a violation. It is not if the protocol is invalid
  /// or too large, if a value is nested too deeply, if a class cannot be loaded, or if the JVM has
  /// run out of memory.
  public static boolean isViolation(Throwable e) {
    return switch (e) {
      case InvalidProtocolException _ -> false;
      case ClosedPackageException _ -> false;
      case TooLargeException _ -> false;
      case StackOverflowError overflow -> !ThrowSite.isOfDeepValue(overflow);
      case ExceptionInInitializerError _ -> true;
      case LinkageError _ -> e.getCause() instanceof ExceptionInInitializerError;
      default -> !(e instanceof VirtualMachineError);
    };
  }

  /// Returns the violation's name, such as `throws AssertionError`.
  public String name() {
    return (isOfProtocol() ? "" : property + " ") + Subject.thrown(exception);
  }

  /// Returns the exception's class, message and place, such as `AssertionError: lost, at A.java:7`.
  public String description() {
    var shown =
        exception instanceof ExceptionInInitializerError && exception.getCause() != null
            ? exception.getCause()
            : exception;
    return shown.getClass().getSimpleName()
        + (shown.getMessage() == null
            ? ""
            : ": " + shown.getMessage().lines().map(String::strip).collect(joining(" ")))
        + ThrowSite.frames(shown).stream()
            .filter(frame -> frame.getLineNumber() > 0)
            .reduce((callee, caller) -> caller)
            .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
            .orElse("");
  }

  /// Returns a text that two exceptions share if they are the same violation.
  public String key() {
    return name() + origin;
  }
}
