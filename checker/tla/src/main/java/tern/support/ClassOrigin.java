package tern.support;

import java.net.URI;
import java.nio.file.Path;

/// Finds the jar or the directory from which a class was loaded.
public final class ClassOrigin {
  private ClassOrigin() {}

  public static Path of(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
