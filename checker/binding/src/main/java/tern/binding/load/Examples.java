package tern.binding.load;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tern.binding.Installation;
import tern.support.Suggestions;

/// The example protocols that come with Tern. A command takes them by a short name, in place of a
/// class name.
public final class Examples {
  private static final String PACKAGE = "tern.examples.";
  private static final Map<String, Example> CLASSES =
      Map.of(
          "two-phase-commit", new Example("TwoPhase", "Two-phase commit"),
          "paxos", new Example("Paxos", "Single-decree Paxos"),
          "paxos-retry", new Example("PaxosRetry", "Paxos with proposers that retry"),
          "raft-election", new Example("RaftElection", "Raft's leader election"),
          "raft-log", new Example("RaftLog", "Raft's log replication"),
          "abd-register", new Example("AbdRegister", "A replicated register"));

  /// The short names, in alphabetical order.
  public static final List<String> NAMES = CLASSES.keySet().stream().sorted().toList();

  private record Example(String simpleName, String title) {}

  private Examples() {}

  /// Returns a line with the subject of an example, and the default values of its constants.
  public static String describe(String name) {
    var protocol = ProtocolFactory.create(name, ClassPath.parse(".").load(name), Map.of());
    var constants = String.join(", ", ProtocolFactory.constants(protocol));
    return "%s, with %s.".formatted(title(name), constants);
  }

  /// Returns the subject of an example.
  public static String title(String name) {
    return Objects.requireNonNull(CLASSES.get(name)).title();
  }

  /// Returns the short name that `word` abbreviates or misspells, if there is one.
  public static Optional<String> nearest(String word) {
    return NAMES.stream()
        .filter(name -> name.startsWith(word + "-") || name.equalsIgnoreCase(word))
        .findFirst()
        .or(() -> Suggestions.to(word, NAMES).stream().findFirst());
  }

  /// Returns the class name for a short name. Returns any other name unchanged.
  static String className(String name) {
    var example = CLASSES.get(name);
    return example == null ? name : PACKAGE + "actors." + example.simpleName();
  }

  /// Returns the directory with the TLA+ modules of the examples, if `type` is an example.
  public static Optional<Path> specs(Class<?> type) {
    return type.getName().startsWith(PACKAGE)
        ? Optional.of(Installation.home().resolve("checker/examples/src/main/tla"))
        : Optional.empty();
  }

  /// Returns a loader for a user's class path. A user's own build of an example takes precedence
  /// over the one that comes with Tern. As in a test, `assert` statements are enabled.
  static ClassLoader loader(URL[] classPath) {
    var loader =
        new URLClassLoader(classPath, Examples.class.getClassLoader()) {
          @Override
          protected synchronized Class<?> loadClass(String name, boolean resolve)
              throws ClassNotFoundException {
            boolean isOwn =
                name.startsWith(PACKAGE)
                    && findLoadedClass(name) == null
                    && findResource(name.replace('.', '/') + ".class") != null;
            return isOwn ? findClass(name) : super.loadClass(name, resolve);
          }
        };
    loader.setDefaultAssertionStatus(true);
    return loader;
  }
}
