package tern.tla.load;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;
import tern.tla.wire.SpecLocation;

/// The library of a user's spec, in a form that the chosen TLC can load.
///
/// Java overrides that were built for a newer TLC would keep an older one from loading a spec. Such
/// a jar is unpacked, so that TLC finds its modules but not its overrides. The child JVM still
/// reads these, to supply some of them and to warn of the others.
///
/// @param places the directories and jars to give to TLC
/// @param notes the lines for the certificate
/// @param unpacked the directory of the unpacked modules, which [#close] deletes; null if the jars
///   are used as they are
public record SpecLibrary(List<Path> places, List<String> notes, @Nullable Path unpacked)
    implements AutoCloseable {
  private static final String OVERRIDE = "tlc2/overrides/\\w+\\.class";

  /// Matches a module, or the class of the same name that overrides it.
  private static final String MODULE = "[\\w$]+\\.(tla|class)";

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
      var loadable = loadable(tlc, jars);
      if (loadable.equals(jars)) {
        return new SpecLibrary(places, List.of(libraryNote), /* unpacked= */ null);
      }
      var unpacked = Cleanup.temporaryDirectory();
      var usable = new ArrayList<>(places.stream().filter(Files::isDirectory).toList());
      for (var jar : jars) {
        usable.add(unpack(jar, Files.createTempDirectory(unpacked, "jar")));
      }
      usable.addAll(loadable);
      var dropped =
          "the library's Java overrides need a newer TLC, so its TLA+ definitions were used";
      return new SpecLibrary(usable, List.of(libraryNote, dropped), unpacked);
    } catch (IOException e) {
      throw new UserError("cannot read the library " + jars + ": " + TextFiles.reason(e), e);
    }
  }

  /// Returns the jars whose overrides need no class that TLC lacks. Runs none of their code.
  private static List<Path> loadable(TlcJar tlc, List<Path> jars) throws IOException {
    var loadable = new ArrayList<Path>();
    for (var jar : jars) {
      var urls = new ArrayList<>(List.of(tlc.path().toUri().toURL(), jar.toUri().toURL()));
      for (var other : jars) {
        urls.add(other.toUri().toURL());
      }
      try (var loader =
          new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        if (overridesIn(jar).stream().noneMatch(file -> needsNewerTlc(file, loader))) {
          loadable.add(jar);
        }
      }
    }
    return loadable;
  }

  private static List<String> overridesIn(Path jar) throws IOException {
    try (var zip = new ZipFile(jar.toFile())) {
      if (zip.getEntry("tlc2/TLC.class") != null) {
        throw new UserError(
            "the library %s contains TLC: name it with --tlc or SameGraph's tlc(...)"
                .formatted(jar));
      }
      return entries(zip, OVERRIDE);
    }
  }

  private static boolean needsNewerTlc(String file, ClassLoader loader) {
    try {
      var name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
      var _ = loader.loadClass(name).getDeclaredMethods(); // links the class
      return false;
    } catch (ClassNotFoundException | LinkageError e) {
      // Another missing class may be optional. If it is not, TLC reports it.
      return String.valueOf(e.getMessage()).startsWith("tlc2/");
    }
  }

  private static Path unpack(Path jar, Path directory) throws IOException {
    try (var zip = new ZipFile(jar.toFile())) {
      for (var name : entries(zip, MODULE + "|" + OVERRIDE)) {
        var file =
            directory.resolve(name.matches(MODULE) ? "" : SpecLocation.UNLOADED).resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, zip.getInputStream(zip.getEntry(name)).readAllBytes());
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
