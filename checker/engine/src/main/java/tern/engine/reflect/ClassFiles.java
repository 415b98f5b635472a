package tern.engine.reflect;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/// Finds the class files of loaded classes.
final class ClassFiles {
  private ClassFiles() {}

  /// Returns a class's name as class files write it, such as `java/util/List`.
  static String internalName(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  /// Applies `parser` to the class file of `type`. Returns empty if the file is unavailable, or if
  /// the parser throws.
  static <T> Optional<T> parse(Class<?> type, Function<byte[], T> parser) {
    try (var file = type.getResourceAsStream("/" + internalName(type) + ".class")) {
      return file == null ? Optional.empty() : Optional.of(parser.apply(file.readAllBytes()));
    } catch (IOException | RuntimeException ignored) {
      return Optional.empty();
    }
  }
}
