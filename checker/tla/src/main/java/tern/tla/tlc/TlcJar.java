package tern.tla.tlc;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.input.BOMInputStream;
import tern.support.ClassOrigin;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.child.patch.TlcPatches;

/// The jar file of the TLA+ tools, from which TLC is run.
public record TlcJar(Path path) {
  private static final String MAIN = "tlc2/TLC.class";

  /// The CRC-32 of the jar that Tern was built with.
  private static final long BUNDLED_CHECKSUM = 0x595184f6L;

  private static final Map<Path, Boolean> IS_BUNDLED = new ConcurrentHashMap<>();
  private static final Map<Path, byte[]> PATCHED = new ConcurrentHashMap<>();

  /// Returns the jar on the class path. That is the one that Tern was built with, unless a program
  /// has replaced it.
  public static TlcJar bundled() {
    URL found = TlcJar.class.getClassLoader().getResource(MAIN);
    if (found == null) {
      throw new IllegalStateException("the TLA+ tools are not on the class path");
    }
    try {
      URLConnection connection = found.openConnection();
      if (connection instanceof JarURLConnection jar) {
        return new TlcJar(path(jar.getJarFileURL()));
      }
      throw new IllegalStateException("the TLA+ tools are not in a jar: " + found);
    } catch (IOException failure) {
      throw new IllegalStateException("cannot find the TLA+ tools: " + found, failure);
    }
  }

  /// Returns the `tla2tools.jar` at a path that the user has given.
  ///
  /// @throws UserError if the file cannot be read or does not contain TLC
  public static TlcJar at(Path path) {
    if (!Files.isRegularFile(path)) {
      throw new UserError(
          Files.isDirectory(path) ? path + " is a directory" : "no such file: " + path);
    }
    try (ZipFile jar = new ZipFile(path.toFile())) {
      if (jar.getEntry(MAIN) == null) {
        throw new UserError(path + " is not a jar of the TLA+ tools: it has no " + MAIN);
      }
    } catch (ZipException failure) {
      throw new UserError(path + " is not a jar file: " + failure.getMessage(), failure);
    } catch (IOException failure) {
      throw new UserError("cannot read " + path + ": " + TextFiles.reason(failure), failure);
    }
    return new TlcJar(path.toAbsolutePath());
  }

  /// Returns the version that this TLC reports, such as `2.18 of 20 March 2023` or
  /// `2026.04.29.135030`, or `unknown`.
  public String version() {
    // A loader of its own keeps this jar's classes apart from those of the bundled TLC.
    try (var loader =
        new URLClassLoader(
            new URL[] {path.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      return String.valueOf(version(loader)).replaceFirst("^Version ", "");
    } catch (IOException | ReflectiveOperationException | LinkageError ignored) {
      return "unknown";
    }
  }

  /// Whether this is the TLC that Tern was built with, or a copy of it. Only that one is repaired.
  public boolean isBundledVersion() {
    return IS_BUNDLED.computeIfAbsent(path, it -> checksum(it) == BUNDLED_CHECKSUM);
  }

  /// Returns the repaired classes of this jar, which must be [the bundled one][#isBundledVersion].
  byte[] patchedClasses() {
    return PATCHED.computeIfAbsent(path, TlcJar::patch);
  }

  private static byte[] patch(Path file) {
    try {
      return TlcPatches.apply(file);
    } catch (IOException failure) {
      throw TextFiles.unreadable(file.toString(), failure);
    }
  }

  private static long checksum(Path file) {
    try {
      var checksum = new CRC32();
      checksum.update(Files.readAllBytes(file));
      return checksum.getValue();
    } catch (IOException failure) {
      throw TextFiles.unreadable(file.toString(), failure);
    }
  }

  private static Object version(ClassLoader tlc) throws ReflectiveOperationException {
    try {
      return tlc.loadClass("tlc2.TLCGlobals$Version").getMethod("get").invoke(null);
    } catch (ClassNotFoundException ignored) {
      return tlc.loadClass("tlc2.TLCGlobals").getField("versionOfTLC").get(null);
    }
  }

  /// Returns the class path of the process that runs this TLC, without a spec's own jars. That
  /// process reads modules with [TextFiles], and so needs Commons IO.
  public List<Path> childClassPath() {
    return List.of(path, ClassOrigin.of(TlcJar.class), ClassOrigin.of(BOMInputStream.class));
  }

  private static Path path(URL file) {
    try {
      URI uri = file.toURI();
      return Path.of(uri);
    } catch (URISyntaxException failure) {
      throw new IllegalStateException("not a file: " + file, failure);
    }
  }

  /// Returns the JVM option that keeps a current TLC from contacting a server for usage statistics.
  /// The option makes `directory` TLC's home directory, and this method writes TLC's opt-out there.
  public static String withoutStatistics(Path directory) {
    ChildProcess.write(directory, ".tlaplus/esc.txt", "NO_STATISTICS\n");
    return "-Duser.home=" + directory;
  }
}
