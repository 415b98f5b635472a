package tern.binding;

import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import tern.engine.text.Plain;
import tern.support.UserError;

/// Helpers for the commands that generate Java source files.
public final class JavaSources {
  private static final Pattern SOURCES = Pattern.compile("(?s).*/src/(?:test|main)/java/(.+)");

  private JavaSources() {}

  /// Escapes text for use within one line of a comment. A backslash followed by `u` starts a
  /// Unicode escape anywhere in the source, even there.
  public static String comment(String text) {
    return Plain.of(text).replace("\\", "\\\\");
  }

  /// Returns the Java package that `directory` implies, and throws a [UserError] if it is invalid.
  public static String requirePackage(Path directory) {
    var home = packageOf(directory);
    if (!home.isEmpty() && !SourceVersion.isName(home)) {
      throw new UserError(
          "%s implies the package %s, which is not a valid Java name".formatted(directory, home));
    }
    return home;
  }

  /// Returns the Java package of a directory: its path below `src/test/java` or `src/main/java`, or
  /// an empty string if it is elsewhere.
  public static String packageOf(Path directory) {
    var matcher =
        SOURCES.matcher(directory.toAbsolutePath().normalize().toString().replace('\\', '/'));
    return matcher.matches() ? matcher.group(1).replace('/', '.') : "";
  }
}
