package tern.checker.explore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import tern.ceph.codec.ClusterCodec;
import tern.checker.value.Value;
import tern.engine.explore.Explorer;
import tern.kernel.Kernel;
import tern.support.ClassOrigin;
import tern.support.Sha256;

/// Identifies the version of the code that determines which states are reachable, and how they are
/// numbered and encoded. A checkpoint is resumed only by the version that wrote it.
public final class Code {
  private Code() {}

  /// Returns a hash of the class files of the kernel, the engine, the TLA+ values and codecs, and
  /// this package.
  public static String hash() {
    try {
      var digest = Sha256.create();
      add(Kernel.class, "tern/kernel", digest);
      for (var name : List.of("tern/engine", "tern/checker/engine", "tern/harness")) {
        add(Explorer.class, name, digest);
      }
      add(Value.class, "tern/checker/value", digest);
      add(Code.class, "tern/checker/explore", digest);
      add(ClusterCodec.class, "tern/ceph/codec", digest);
      return HexFormat.of().formatHex(digest.digest(), 0, 16);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Adds the class files of a package and its subpackages to `digest`.
  ///
  /// @param member a class that is in the same directory tree or jar as the package
  /// @param name the package's path, such as `tern/kernel`
  private static void add(Class<?> member, String name, MessageDigest digest) throws IOException {
    var place = ClassOrigin.of(member);
    if (Files.isDirectory(place)) {
      addTree(place.resolve(name), digest);
    } else {
      try (var jar = FileSystems.newFileSystem(place)) {
        addTree(jar.getPath(name), digest);
      }
    }
  }

  private static void addTree(Path root, MessageDigest digest) throws IOException {
    try (var files = Files.walk(root)) {
      for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
        digest.update(Files.readAllBytes(file));
      }
    }
  }
}
