package tern.tla.tlc;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/// The specs that the tests run.
final class Specs {
  static final TlcJar TLC = TlcJar.bundled();

  private Specs() {}

  /// Returns the bundled TLC in a jar that Tern does not recognise, and so does not repair.
  static TlcJar unrepaired(Path directory) throws IOException {
    var copy = Files.copy(TLC.path(), directory.resolve("other.jar"));
    try (var entries = FileSystems.newFileSystem(copy)) {
      Files.writeString(entries.getPath("mark"), "");
    }
    return TlcJar.at(copy);
  }

  /// Returns the spec of two couriers and a parcel. `lines` is appended to its configuration.
  static TlcSpec couriers(boolean careful, String lines) {
    return spec(
        "Couriers",
        """
        CONSTANTS
          Couriers = {1, 2}
          Shape = "one"
          MaxSent = 2
          Careful = %s
        """
            .formatted(careful ? "TRUE" : "FALSE"),
        lines);
  }

  /// Returns the spec of a walk on a square grid. `lines` is appended to its configuration.
  static TlcSpec grid(int size, String lines) {
    return spec("Grid", "CONSTANTS Size = " + size + " Steps = {1, 2}\n", lines);
  }

  static TlcSpec spec(String module, String constants, String lines) {
    return new TlcSpec(resource(module + ".tla"), constants + lines + "\n");
  }

  /// Writes the module `Own`, with the variable `x` and these definitions, to `directory`. Returns
  /// it with a configuration that names `Spec`, and to which `lines` is appended.
  static TlcSpec own(Path directory, String definitions, String lines) throws IOException {
    String text =
        "---- MODULE Own ----\nEXTENDS Integers, Sequences, TLC\nVARIABLE x\n"
            + definitions
            + "\n====\n";
    return new TlcSpec(
        Files.writeString(directory.resolve("Own.tla"), text),
        "SPECIFICATION Spec\n" + lines + "\n");
  }

  private static Path resource(String name) {
    URL found = Specs.class.getResource(name);
    if (found == null) {
      throw new IllegalArgumentException("no test resource " + name);
    }
    try {
      return Path.of(found.toURI());
    } catch (URISyntaxException failure) {
      throw new IllegalArgumentException(failure);
    }
  }
}
