package tern.checker.tlc;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tern.checker.tlc.wire.SpecHead;
import tern.tla.UserError;

/// A TLA+ spec with the configuration that says what to check.
///
/// @param module the root module, a file `NAME.tla`
/// @param config the text of a TLC configuration
/// @param library further directories in which to look for modules, after that of the root module
public record TlcSpec(Path module, String config, List<Path> library) {
  static final String CONFIG_NAME = "Model";

  /// Creates a spec whose modules are all in the directory of the root module.
  public TlcSpec(Path module, String config) {
    this(module, config, List.of());
  }

  public TlcSpec {
    library = library.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    module = module.toAbsolutePath().normalize();
    if (!module.toString().endsWith(".tla") || !Files.isRegularFile(module)) {
      throw new UserError("no such module: " + module);
    }
  }

  SpecHead head() {
    String file = module.getFileName().toString();
    return new SpecHead(
        Stream.concat(Stream.of(directory()), library.stream()).map(Path::toString).toList(),
        file.substring(0, file.length() - ".tla".length()),
        CONFIG_NAME);
  }

  Path directory() {
    Path parent = module.getParent();
    return parent == null ? Path.of("") : parent;
  }
}
