package tern.ceph.verify.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.support.Sha256;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// Computes the key of a cache entry: a SHA-256 of everything that TLC's result depends on. The key
/// holds no absolute path, so copies of a spec share their entries.
final class TlcInputs {
  private final List<Path> code;
  private byte @Nullable [] codeHash;

  /// Creates an object that computes the cache keys for one installation of TLC.
  ///
  /// @param code the class path of TLC's process: jars and directories
  TlcInputs(List<Path> code) {
    this.code = List.copyOf(code);
  }

  /// Returns an object that computes the cache keys for runs of the TLC in `jar`. The keys cover
  /// TLC's whole class path.
  static TlcInputs of(TlcJar jar) {
    return new TlcInputs(jar.childClassPath());
  }

  /// Returns the cache key of these runs of TLC, or empty if one of their files cannot be read.
  Optional<String> key(List<TlcSpec> runs) {
    var sha = Sha256.create();
    try {
      add(sha, codeHash());
      for (var run : runs) {
        add(sha, run.config());
        add(sha, String.valueOf(run.module().getFileName()));
        addModules(sha, run.module().resolveSibling(""));
        for (var entry : run.library()) {
          if (Files.isRegularFile(entry)) {
            add(sha, Files.readAllBytes(entry));
          } else {
            addModules(sha, entry);
          }
        }
      }
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
    return Optional.of(HexFormat.of().formatHex(sha.digest()));
  }

  private synchronized byte[] codeHash() throws IOException {
    if (codeHash == null) {
      var sha = Sha256.create();
      for (var entry : code) {
        try (var files = Files.walk(entry.toRealPath())) {
          addFiles(sha, entry.toRealPath(), files);
        }
      }
      codeHash = sha.digest();
    }
    return codeHash;
  }

  /// Adds the TLA+ modules and Java class files in `directory` to the hash `sha`. Class files
  /// matter because they can override a module's operators.
  private static void addModules(MessageDigest sha, Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      addFiles(sha, directory, files.filter(TlcInputs::isModuleOrClass));
    }
  }

  private static boolean isModuleOrClass(Path file) {
    var name = file.toString().toLowerCase(Locale.ROOT);
    return name.endsWith(".tla") || name.endsWith(".class");
  }

  private static void addFiles(MessageDigest sha, Path base, Stream<Path> files)
      throws IOException {
    var sorted = files.filter(Files::isRegularFile).sorted().toList();
    add(sha, Integer.toString(sorted.size()));
    for (var file : sorted) {
      add(sha, base.relativize(file).toString());
      add(sha, Files.readAllBytes(file));
    }
  }

  private static void add(MessageDigest sha, String text) {
    add(sha, text.getBytes(UTF_8));
  }

  private static void add(MessageDigest sha, byte[] bytes) {
    sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
    sha.update(bytes);
  }
}
