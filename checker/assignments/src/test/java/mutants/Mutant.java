package mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;

/// A source file in which the text from `start` to `end` is replaced.
public record Mutant(Path file, String source, int start, int end, String replacement) {
  /// Returns the text that is replaced.
  public String original() {
    return source.substring(start, end);
  }

  /// Compiles the mutant with further files into an empty directory. Returns a class loader that
  /// prefers these classes, or nothing if they do not compile.
  public Optional<URLClassLoader> compile(List<Path> others, Path directory) throws IOException {
    var text = source.substring(0, start) + replacement + source.substring(end);
    var copy = Files.writeString(directory.resolve(file.getFileName()), text);
    var classPath = System.getProperty("java.class.path");
    var arguments = new ArrayList<>(List.of("-proc:none", "-encoding", UTF_8.name()));
    arguments.addAll(List.of("-cp", classPath, "-d", directory.toString(), copy.toString()));
    others.forEach(it -> arguments.add(it.toString()));
    var messages = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));
    return status == 0 ? Optional.of(new ChildFirstLoader(directory)) : Optional.empty();
  }

  /// Calls the constructor that has as many parameters as there are arguments.
  public static Object construct(ClassLoader loader, String name, Object... arguments)
      throws ReflectiveOperationException {
    for (var constructor : loader.loadClass(name).getDeclaredConstructors()) {
      if (constructor.getParameterCount() == arguments.length) {
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
      }
    }
    throw new NoSuchMethodException(name);
  }

  @Override
  public String toString() {
    long line = source.substring(0, start).chars().filter(it -> it == '\n').count() + 1;
    return "%s:%d: %s becomes %s"
        .formatted(file.getFileName(), line, original(), replacement)
        .replaceAll("\\s+", " ");
  }

  private static final class ChildFirstLoader extends URLClassLoader {
    ChildFirstLoader(Path directory) throws IOException {
      super(new URL[] {directory.toUri().toURL()}, Mutant.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (findResource(name.replace('.', '/') + ".class") == null) {
        return super.loadClass(name, resolve);
      }
      var loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
