package tern.cli.command;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.binding.load.ClassPath;
import tern.binding.load.SourceFile;
import tern.binding.user.ClassBinding;
import tern.ceph.model.file.ModelFile;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.Topic.Heading;

/// The option `--class-path`, with which a command finds and loads a protocol written in Java.
final class ClassPathOption {
  private static final String VARIABLE = "TERN_CLASS_PATH";

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.JAVA_CLASS)
  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      description =
          "Load a Java class, or the libraries of a source file FILE.java, from PATH, a list of "
              + "directories and jars (default: $"
              + VARIABLE
              + ", or else the working directory).")
  private @Nullable String path;

  /// Whether a command-line argument names a Java class rather than a model. A class name without a
  /// package looks like a model name, so it counts as a class only if a class path is given. If
  /// only the environment gives one, the name must also begin with a capital letter.
  boolean isClass(String word) {
    if (ModelFile.isPath(word) && !SourceFile.isNamedBy(word)) {
      return false;
    }
    boolean mayLackPackage =
        path != null || (System.getenv(VARIABLE) != null && word.matches("\\p{Lu}.*"));
    return ClassPath.isClassName(word, mayLackPackage);
  }

  /// Loads the class `name`, or compiles and loads the source file `name`.
  ///
  /// @param components the values of the record's components
  /// @param time the time after which a class that hangs while it is loaded is given up
  /// @param err the destination of the compiler's messages
  ClassBinding load(
      String name, SortedMap<String, String> components, Duration time, PrintWriter err) {
    var classes =
        ClassPath.parse(path != null ? path : System.getenv().getOrDefault(VARIABLE, "."));
    if (SourceFile.isNamedBy(name)) {
      classes = SourceFile.read(name).compile(classes, err::println);
    }
    return ClassBinding.load(name, classes, components, time);
  }
}
