package tern.spec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.tla.support.ClassFileText;

/// The names that occur in the compiled code of a driver, of its superclasses and of their nested
/// types. They show by which names its `perform` knows the actions.
final class StringLiterals {
  private final ClassFileText classFiles;

  StringLiterals(Class<?> driver) {
    var bytes =
        Stream.<Class<?>>iterate(driver, it -> it != Object.class, Class::getSuperclass)
            .flatMap(it -> Stream.concat(Stream.of(it), Stream.of(it.getDeclaredClasses())))
            .map(StringLiterals::classFile)
            .collect(Collectors.joining());
    classFiles = new ClassFileText(bytes);
  }

  /// Whether the code has an action's name as a string, or as the name of a constant or method.
  boolean has(String name) {
    return classFiles.has(name);
  }

  private static String classFile(Class<?> type) {
    try (var in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return in == null ? "" : new String(in.readAllBytes(), ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
