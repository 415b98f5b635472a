package tern.cli;

import java.nio.file.Path;
import tern.binding.Installation;
import tern.engine.text.Shell;

/// The entry point of `java -jar tern.jar`. It sets the system properties that the script
/// `checker/tern` otherwise passes, unless the user has set them.
public final class JarMain {
  /// The width that is assumed for a terminal, which Java cannot measure.
  private static final String COLUMNS = "80";

  private JarMain() {}

  public static void main(String[] args) {
    var properties = System.getProperties();
    var jar = System.getProperty("java.class.path");
    properties.putIfAbsent(Installation.COMMAND_PROPERTY, "java -jar " + Shell.quoted(jar));
    properties.putIfAbsent("tern.cache", cache().toString());
    if (Main.isInteractive() && !"dumb".equals(System.getenv("TERM"))) {
      properties.putIfAbsent("tern.columns", COLUMNS);
      properties.putIfAbsent("tern.paper", COLUMNS);
    }
    Main.main(args);
  }

  /// Returns Tern's directory in the user's cache, as the XDG specification defines it.
  private static Path cache() {
    var chosen = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
    var root = chosen.isAbsolute() ? chosen : Path.of(System.getProperty("user.home"), ".cache");
    return root.resolve("tern");
  }
}
