package tern.binding.load;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.system.ExplorationException;
import tern.engine.usercode.HangException;
import tern.harness.UnboundedException;
import tern.support.UserError;
import tern.tla.tlc.TlcException;

/// Turns an exception thrown by a user's class into a one-line error with the source location.
public final class UserCodeErrors {
  /// Matches the part of a qualified class name that follows the package.
  private static final Pattern CLASS = Pattern.compile("\\p{Lu}.*|[^.]*$");

  private UserCodeErrors() {}

  /// Runs a command. If the user's class throws, or turns out to be invalid (impure or unbounded,
  /// for example), throws a [UserError] so that the failure is not reported as a bug in Tern.
  ///
  /// @param loaded returns the name of the user's class, or an empty string if none was loaded
  public static <T> T guard(Supplier<String> loaded, Supplier<T> command) {
    try {
      return command.get();
    } catch (UserError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      var name = loaded.get();
      if (name.isEmpty() || e instanceof OutOfMemoryError) {
        throw e;
      }
      if (e instanceof InvalidProtocolException
          || e instanceof HangException
          || e instanceof TlcException) {
        throw new UserError(name + ": " + e.getMessage(), e);
      }
      if (e instanceof ExplorationException
          || e instanceof LinkageError
          || e instanceof StackOverflowError
          || location(name, e).isPresent()) {
        throw toUserError(name, e);
      }
      if (e instanceof UnboundedException || e instanceof IllegalArgumentException) {
        throw new UserError(name + ": " + e.getMessage(), e);
      }
      throw e;
    }
  }

  static UserError toUserError(String name, Throwable failure) {
    var cause = failure;
    while ((cause instanceof ExplorationException
            || cause.getCause() instanceof ExceptionInInitializerError
            || cause instanceof ExceptionInInitializerError)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    var message = location(name, cause).orElse(name) + ": " + describe(cause);
    var place = failure instanceof ExplorationException e ? e.place() : "";
    return new UserError(message + place, failure);
  }

  private static String describe(Throwable cause) {
    if (cause instanceof NoClassDefFoundError) {
      return "the required class %s is not on the class path"
          .formatted(String.valueOf(cause.getMessage()).replace('/', '.'));
    }
    if (cause instanceof IncompatibleClassChangeError) {
      return "it was compiled against another version of Tern or of a library (%s); compile it again"
          .formatted(cause.getMessage());
    }
    var message = cause.getMessage();
    var type = cause.getClass().getSimpleName();
    if (message == null) {
      return type;
    }
    return cause instanceof UserError ? message : type + ": " + message;
  }

  /// Returns the `FILE:LINE` of the innermost stack frame in the user's code, which is the package
  /// of the class `name` and its subpackages.
  private static Optional<String> location(String name, Throwable cause) {
    var packagePrefix = CLASS.matcher(SourceFile.className(name)).replaceFirst("");
    return Arrays.stream(cause.getStackTrace())
        .filter(frame -> frame.getLineNumber() > 0)
        .filter(frame ->
            packagePrefix.isEmpty()
                ? frame.getClassName().indexOf('.') < 0
                : frame.getClassName().startsWith(packagePrefix))
        .findFirst()
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
  }
}
