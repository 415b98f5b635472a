package tern.checker.conform;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcSpec;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tern.tla.support.TextFiles;

/// The library of a user's spec, in a form that the chosen TLC can load.
///
/// Java overrides that were built for a newer TLC would keep an older one from loading any spec. In
/// that case the modules are unpacked from the jars, so that TLC evaluates their TLA+ definitions.
///
/// @param places the directories and jars to give to TLC
/// @param notes the lines for the certificate
/// @param unpacked the directory of the unpacked modules, which [#close] deletes; null if the jars
///   are used as they are
record SpecLibrary(List<Path> places, List<String> notes, @Nullable Path unpacked)
    implements AutoCloseable {
  private static final String OVERRIDE = "tlc2/overrides/\\w+\\.class";
  private static final String MODULE = "\\w+\\.tla";

  /// Prepares the directories and jars in which `module` finds further modules.
  ///
  /// @throws UserError if a place is neither, or is a TLC
  static SpecLibrary of(Path module, List<Path> places, TlcJar tlc) {
    if (places.isEmpty()) {
      return new SpecLibrary(places, List.of(), /* unpacked= */ null);
    }
    var libraryNote =
        "the library was " + places.stream().map(Path::toString).collect(joining(", "));
    var jars = TlcSpec.libraryJars(module, places);
    try {
      if (canLoad(tlc, jars)) {
        return new SpecLibrary(places, List.of(libraryNote), /* unpacked= */ null);
      }
      var unpacked = unpack(jars);
      return new SpecLibrary(
          Stream.concat(places.stream().filter(Files::isDirectory), Stream.of(unpacked)).toList(),
          List.of(
              libraryNote,
              "the library's Java overrides need a newer TLC, so its TLA+ definitions were used"),
          unpacked);
    } catch (IOException e) {
      throw new UserError("cannot read the library " + jars + ": " + TextFiles.reason(e), e);
    }
  }

  /// Whether TLC has the classes that the overrides in `jars` need. Runs none of their code.
  private static boolean canLoad(TlcJar tlc, List<Path> jars) throws IOException {
    var urls = new ArrayList<>(List.of(tlc.path().toUri().toURL()));
    var classes = new ArrayList<String>();
    for (var jar : jars) {
      urls.add(jar.toUri().toURL());
      try (var zip = new ZipFile(jar.toFile())) {
        if (zip.getEntry("tlc2/TLC.class") != null) {
          throw new UserError(
              "the library %s contains TLC: name it with --tlc or SameGraph's tlc(...)"
                  .formatted(jar));
        }
        classes.addAll(entries(zip, OVERRIDE));
      }
    }
    try (var loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      return classes.stream().noneMatch(file -> needsNewerTlc(file, loader));
    }
  }

  private static boolean needsNewerTlc(String file, ClassLoader loader) {
    try {
      var name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
      var unused = loader.loadClass(name).getDeclaredMethods(); // links the class
      return false;
    } catch (ClassNotFoundException | LinkageError e) {
      // Another missing class may be optional. If it is not, TLC reports it.
      return String.valueOf(e.getMessage()).startsWith("tlc2/");
    }
  }

  private static Path unpack(List<Path> jars) throws IOException {
    var directory = Cleanup.temporaryDirectory();
    for (var jar : jars.reversed()) { // the module of an earlier jar replaces that of a later one
      try (var zip = new ZipFile(jar.toFile())) {
        for (var name : entries(zip, MODULE)) {
          Files.write(
              directory.resolve(name), zip.getInputStream(zip.getEntry(name)).readAllBytes());
        }
      }
    }
    return directory;
  }

  private static List<String> entries(ZipFile zip, String pattern) {
    return zip.stream().map(ZipEntry::getName).filter(name -> name.matches(pattern)).toList();
  }

  @Override
  public void close() {
    if (unpacked != null) {
      Cleanup.delete(unpacked);
    }
  }
}
