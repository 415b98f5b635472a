package tern.checker.userclass;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tern.checker.engine.ExplorationException;
import tern.harness.UnboundedException;
import tern.tla.UserError;

/// What goes wrong in a class of the user's, as one line that says where.
public final class UserCodeErrors {
  /// What comes after the package in the name of a class.
  private static final Pattern CLASS = Pattern.compile("\\p{Lu}.*|[^.]*$");

  private UserCodeErrors() {}

  /// Runs a command; failures of the class, and what the harness finds wrong with it, are the
  /// user's to put right.
  ///
  /// @param loaded returns the name of the user's class, or an empty string if none was loaded
  public static int guard(Supplier<String> loaded, IntSupplier command) {
    try {
      return command.getAsInt();
    } catch (UserError e) {
      throw e;
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      var name = loaded.get();
      if (name.isEmpty()) {
        throw e;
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
    boolean wrapped =
        failure instanceof ExplorationException || failure instanceof ExceptionInInitializerError;
    var cause = wrapped && failure.getCause() != null ? failure.getCause() : failure;
    var message = location(name, cause).orElse(name) + ": " + describe(cause);
    return new UserError(message + path(failure), failure);
  }

  private static String describe(Throwable cause) {
    if (cause instanceof NoClassDefFoundError) {
      return "the required class %s is not on the class path"
          .formatted(String.valueOf(cause.getMessage()).replace('/', '.'));
    }
    var message = cause.getMessage();
    var type = cause.getClass().getSimpleName();
    return message == null ? type : cause instanceof UserError ? message : type + ": " + message;
  }

  /// The steps that lead there, which the engine adds to its message.
  private static String path(Throwable failure) {
    var message = String.valueOf(failure.getMessage());
    int path = message.lastIndexOf(", after ");
    if (!(failure instanceof ExplorationException) || path < 0) {
      return "";
    }
    var steps = message.substring(path);
    return steps.equals(", after no step") ? ", in the initial state" : steps;
  }

  /// The innermost line of the user's own sources: of the package of the class or below it.
  private static Optional<String> location(String name, Throwable cause) {
    var packagePrefix = CLASS.matcher(name).replaceFirst("");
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
