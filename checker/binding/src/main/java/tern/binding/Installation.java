package tern.binding;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tern.support.ClassOrigin;

/// The clone or the unpacked distribution that Tern runs from.
public final class Installation {
  /// The system property that sets [#COMMAND]. The launcher and `tern.jar` both supply it.
  public static final String COMMAND_PROPERTY = "tern.command";

  /// The words that have started Tern, for messages that suggest a command.
  public static final String COMMAND = System.getProperty(COMMAND_PROPERTY, "checker/tern");

  private Installation() {}

  /// Returns the directory that holds `spec` and `docs`: the one that `tern.home` names, or else
  /// the distribution that has this class, or else the working directory.
  public static Path home() {
    var named = System.getProperty("tern.home");
    return named != null ? Path.of(named) : distribution().orElse(Path.of("."));
  }

  /// Returns the directory above that of this class's jar, if it has the spec.
  private static Optional<Path> distribution() {
    return Optional.ofNullable(ClassOrigin.of(Installation.class).getParent())
        .map(Path::getParent)
        .filter(it -> Files.isDirectory(it.resolve("spec")));
  }

  /// Returns the directory of the TLA+ spec.
  public static Path spec() {
    return home().resolve("spec");
  }

  /// Returns the directory of the models.
  public static Path models() {
    return spec().resolve("models");
  }
}
