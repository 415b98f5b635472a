package tern.binding.load;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import tern.engine.text.Plain;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;

/// A Java source file that a command takes in place of a class.
///
/// @param packageName the package that the file declares; empty if it declares none
public record SourceFile(Path path, String packageName) {
  private static final String SUFFIX = ".java";
  private static final Pattern PACKAGE =
      Pattern.compile("(?s)(?:\\s|//[^\\r\\n]*|/\\*.*?\\*/)*+package\\s+([^;\\s]+)");
  private static final String OPTIONS = "-g -parameters -proc:none -nowarn -Xprefer:source";
  private static final String PREVIEW = "--enable-preview";

  /// Whether a command-line argument names a source file.
  public static boolean isNamedBy(String word) {
    return word.endsWith(SUFFIX);
  }

  /// Reads the package declaration of a file.
  public static SourceFile read(String file) {
    var declaration = PACKAGE.matcher(TextFiles.read(Path.of(file)));
    return new SourceFile(Path.of(file), declaration.lookingAt() ? declaration.group(1) : "");
  }

  /// Returns the name of the class in a source file. Returns any other name unchanged.
  public static String className(String name) {
    return isNamedBy(name) ? read(name).unit().className : name;
  }

  /// Returns the directories of a package's sources. In the layout of Maven and Gradle, a test also
  /// sees the main sources.
  private List<Path> directories(String name) {
    var main = sourceRoot().resolve("../../main/java").resolve(name.replace('.', '/')).normalize();
    return sourceRoot().toAbsolutePath().normalize().endsWith(Path.of("src", "test", "java"))
        ? List.of(directory(name), main)
        : List.of(directory(name));
  }

  /// Returns the directory of a package's sources. A file need not lie in a package tree.
  public Path directory(String name) {
    var own = path.resolveSibling("");
    var folder = Path.of("", packageName.split("\\."));
    var up = own.toAbsolutePath().normalize().endsWith(folder) ? folder.getNameCount() : 0;
    return name.equals(packageName)
        ? own
        : own.resolve("../".repeat(up)).resolve(name.replace('.', '/')).normalize();
  }

  /// Returns the directory of the unnamed package.
  public Path sourceRoot() {
    return directory("");
  }

  /// Compiles this file and the sources that it needs into a temporary directory.
  ///
  /// @param errors receives the compiler's messages if it fails
  /// @return `libraries`, preceded by that directory
  public ClassPath compile(ClassPath libraries, Consumer<String> errors) {
    var javac = ToolProvider.getSystemJavaCompiler();
    if (javac == null) {
      throw new UserError("cannot compile " + path + ": this Java has no compiler; use a JDK");
    }
    var classes = Cleanup.temporaryDirectory();
    var visible =
        Stream.concat(
                Stream.of(System.getProperty("java.class.path")), libraries.entries().stream())
            .map(Object::toString)
            .collect(joining(File.pathSeparator));
    Cleanup.deleteEvenIfKilled(classes);
    var options = new ArrayList<>(List.of(OPTIONS.split(" ")));
    options.addAll(List.of("-cp", visible, "-d", classes.toString()));
    if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(PREVIEW)) {
      options.addAll(List.of(PREVIEW, "--source", String.valueOf(Runtime.version().feature())));
    }
    var messages = new StringWriter();
    // Each null selects javac's default, such as its locale and its handling of diagnostics.
    try (var files = new Sources(javac.getStandardFileManager(null, null, null))) {
      var task = javac.getTask(messages, files, null, options, null, List.of(unit()));
      task.setLocale(Locale.ROOT); // English, like Tern's own messages
      if (!task.call()) {
        errors.accept(Plain.of(messages.toString().strip(), "\t\r\n"));
        throw new UserError(path + " does not compile");
      }
    } catch (IOException e) {
      throw new UserError("cannot compile " + path + ": " + TextFiles.reason(e), e);
    }
    if (!Files.exists(classes.resolve(unit().className.replace('.', '/') + ".class"))) {
      throw new UserError(
          "%s declares no class %s; name the file after the protocol's class"
              .formatted(path, unit().className));
    }
    var entries = Stream.concat(Stream.of(classes), libraries.entries().stream());
    return new ClassPath(libraries.text(), entries.toList(), directories(""));
  }

  private Unit unit() {
    return new Unit(path, packageName);
  }

  /// A source as the compiler reads it. Unlike the compiler's own, it may have a byte order mark.
  private static final class Unit extends SimpleJavaFileObject {
    private final Path file;
    private final String className;

    Unit(Path file, String packageName) {
      super(file.toUri(), Kind.SOURCE);
      this.file = file;
      this.className =
          (packageName.isEmpty() ? "" : packageName + ".")
              + String.valueOf(file.getFileName()).replace(SUFFIX, "");
    }

    @Override
    public String getName() {
      return file.toString();
    }

    @Override
    public String getCharContent(boolean ignoreEncodingErrors) {
      return TextFiles.read(file);
    }
  }

  /// Offers the compiler the sources of each package's [#directories].
  private final class Sources extends ForwardingJavaFileManager<JavaFileManager> {
    Sources(JavaFileManager standard) {
      super(standard);
    }

    @Override
    public boolean hasLocation(Location at) {
      return at == StandardLocation.SOURCE_PATH || super.hasLocation(at);
    }

    @Override
    public Iterable<JavaFileObject> list(Location at, String name, Set<Kind> kinds, boolean recurse)
        throws IOException {
      if (at != StandardLocation.SOURCE_PATH) {
        return super.list(at, name, kinds, recurse);
      }
      var units = new ArrayList<JavaFileObject>();
      for (var directory : directories(name)) {
        try (var all = Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>of()) {
          all.filter(it -> isNamedBy(it.toString()) && !it.endsWith("module-info.java"))
              .forEach(it -> units.add(new Unit(it, name)));
        }
      }
      return units;
    }

    @Override
    public String inferBinaryName(Location at, JavaFileObject file) {
      return file instanceof Unit unit ? unit.className : super.inferBinaryName(at, file);
    }
  }
}
