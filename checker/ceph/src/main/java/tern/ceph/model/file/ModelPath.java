package tern.ceph.model.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.binding.Installation;
import tern.support.OutputFile;
import tern.tla.trace.TraceHeader;

/// Converts between the path of a user's `.cfg` file on the command line and its path in a stored
/// file, such as a trace. A stored path is relative to the file that holds it, so the two files can
/// be opened from any directory and moved together. The name of a built-in model stays as it is.
public final class ModelPath {
  private ModelPath() {}

  /// Returns `head` with its model named as in [#stored(String, Path)].
  public static TraceHeader stored(TraceHeader head, @Nullable Path file) {
    var model = head.model() == null ? null : stored(head.model(), file);
    return new TraceHeader(
        model, head.protocol(), head.repairs(), head.set(), head.violates(), head.revision());
  }

  /// Returns the name under which `file` refers to `model`.
  ///
  /// @param file null for standard output; the path is then absolute, as it is for a pipe
  public static String stored(String model, @Nullable Path file) {
    try {
      if (!ModelFile.isPath(model) || !Files.isRegularFile(Path.of(model))) {
        return model;
      }
      var given = Path.of(model);
      var absolute = OutputFile.directory(given).toRealPath().resolve(OutputFile.name(given));
      if (file == null || OutputFile.isStream(file)) {
        return absolute.toString();
      }
      var relative = directory(file).relativize(absolute).toString();
      return ModelFile.isPath(relative) ? relative : "./" + relative;
    } catch (IOException | InvalidPathException _) {
      return model; // writing the file will report the problem
    }
  }

  /// Returns the name that selects, on the command line, the model that `file` refers to as
  /// `model`. Returns `model` if no such file is found.
  ///
  /// Tries the path from the directory of `file`, and then from the working directory, to which
  /// earlier releases made it relative. After that, looks for ever shorter ends of the path in the
  /// directory of `file` and in the directories above it. If all that fails, tries the same with
  /// the path [in this system's form][#local].
  ///
  /// @param note receives a sentence if the model was found only by that search
  public static String resolve(String model, Path file, Consumer<String> note) {
    return locate(model, file, note).or(() -> locate(local(model), file, note)).orElse(model);
  }

  /// Returns a stored path with slashes in place of the backslashes that earlier releases wrote on
  /// Windows. The path of an existing file stays as it is, since Unix allows a backslash in a name.
  public static String local(String model) {
    return new File(model).exists() ? model : model.replace('\\', '/');
  }

  private static Optional<String> locate(String model, Path file, Consumer<String> note) {
    if (!ModelFile.isPath(model)) {
      return Optional.empty();
    }
    try {
      var given = Path.of(model);
      var directory = directory(file);
      if (Files.isRegularFile(directory.resolve(given))) {
        return Optional.of(shown(directory.resolve(given)));
      }
      if (ModelFile.isThere(Installation.models(), model)) {
        return Optional.of(model);
      }
      var found = search(given, directory).map(ModelPath::shown);
      found.ifPresent(
          it -> note.accept("%s names the model %s; using %s".formatted(file, model, it)));
      return found;
    } catch (IOException | InvalidPathException _) {
      return Optional.empty(); // choosing the model will report the problem
    }
  }

  private static Optional<Path> search(Path model, Path directory) {
    for (int first = 0; first < model.getNameCount(); first++) {
      for (var above = directory; above != null; above = above.getParent()) {
        var candidate = above.resolve(model.subpath(first, model.getNameCount()));
        if (Files.isRegularFile(candidate)) {
          return Optional.of(candidate);
        }
      }
    }
    return Optional.empty();
  }

  private static Path directory(Path file) throws IOException {
    return OutputFile.directory(OutputFile.target(file)).toRealPath();
  }

  /// Returns an absolute path as text, relative to the working directory if it lies within that.
  private static String shown(Path model) {
    var here = Path.of("").toAbsolutePath();
    var normal = model.normalize();
    var text = (normal.startsWith(here) ? here.relativize(normal) : normal).toString();
    return ModelFile.isPath(text) ? text : "./" + text;
  }
}
