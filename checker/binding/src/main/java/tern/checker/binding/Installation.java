package tern.checker.binding;

import java.nio.file.Path;

/// The clone or the unpacked distribution that Tern runs from.
public final class Installation {
  /// The launcher's path relative to [#home], for messages that suggest a command.
  public static final String COMMAND =
      System.getProperty("tern.launcher", "").endsWith("/bin/tern") ? "bin/tern" : "checker/tern";

  private Installation() {}

  /// Returns the directory that holds `spec` and `docs`.
  public static Path home() {
    return Path.of(System.getProperty("tern.home", "."));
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
