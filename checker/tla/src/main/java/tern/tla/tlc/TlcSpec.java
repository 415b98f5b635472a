package tern.tla.tlc;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import tern.engine.Internal;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.wire.SpecLocation;

/// A TLA+ spec with the configuration that says what to check.
///
/// @param module the root module, a file `NAME.tla`
/// @param config the text of a TLC configuration
/// @param library further directories and jars with modules. TLC looks in the directory of the root
///   module, in these directories, among its standard modules, and then in these jars. The jars are
///   on its class path, so they may override operators in Java.
public record TlcSpec(Path module, String config, List<Path> library) {
  static final String CONFIG_NAME = "Model";

  /// Creates a spec whose modules are all in the directory of the root module.
  public TlcSpec(Path module, String config) {
    this(module, config, List.of());
  }

  public TlcSpec {
    library = checkedLibrary(library);
    module = checkedModule(module);
  }

  /// Returns the absolute paths of the jars in a library, for a spec that has no configuration yet.
  ///
  /// @throws UserError if the constructor would reject the module or the library
  @Internal
  public static List<Path> libraryJars(Path module, List<Path> library) {
    var jars = checkedLibrary(library).stream().filter(Files::isRegularFile).toList();
    var _ = checkedModule(module);
    return jars;
  }

  private static List<Path> checkedLibrary(List<Path> library) {
    library.forEach(TlcSpec::requireLibrary);
    return library.stream().map(path -> path.toAbsolutePath().normalize()).toList();
  }

  private static Path checkedModule(Path module) {
    var file = module.toAbsolutePath().normalize();
    if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".tla") || !Files.isRegularFile(file)) {
      throw new UserError("no such module: " + file);
    }
    return file;
  }

  private static void requireLibrary(Path entry) {
    if (Files.isDirectory(entry)) {
      return;
    }
    if (!Files.exists(entry)) {
      throw new UserError("no such library: " + entry);
    }
    if (entry.toAbsolutePath().toString().contains(File.pathSeparator)) {
      throw new UserError(
          "Java cannot load the library %s, because its path contains '%s'"
              .formatted(entry.toAbsolutePath(), File.pathSeparator));
    }
    try {
      new ZipFile(entry.toFile()).close();
    } catch (ZipException failure) {
      throw new UserError("the library " + entry + " is neither a directory nor a jar", failure);
    } catch (IOException failure) {
      throw TextFiles.unreadable(entry.toString(), failure);
    }
  }

  List<Path> jars() {
    return library.stream().filter(Files::isRegularFile).toList();
  }

  SpecLocation location() {
    String file = module.getFileName().toString();
    return new SpecLocation(
        Stream.concat(Stream.of(directory()), library.stream().filter(Files::isDirectory))
            .map(Path::toString)
            .toList(),
        jars().stream().map(Path::toString).toList(),
        file.substring(0, file.length() - ".tla".length()),
        CONFIG_NAME);
  }

  Path directory() {
    Path parent = module.getParent();
    return parent == null ? Path.of("") : parent;
  }
}
