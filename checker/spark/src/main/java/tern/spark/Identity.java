package tern.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import tern.binding.Binding;
import tern.binding.user.ClassBinding;
import tern.checker.explore.Code;
import tern.harness.Check;
import tern.support.ClassOrigin;
import tern.support.Sha256;
import tern.support.UserError;

/// Describes all that the stored levels of a search depend on.
final class Identity {
  /// The version of the files in a work directory, which includes [Block] and its hash function.
  private static final int FORMAT = 1;

  static final String MODEL = "the model";
  static final String VERSION = "the version of Tern";

  private Identity() {}

  /// Returns the settings and versions by their names in messages, the most telling first.
  static SequencedMap<String, String> of(Binding<?, ?, ?> binding) {
    var identity = new LinkedHashMap<String, String>();
    identity.put(MODEL, binding.title());
    identity.put(VERSION, FORMAT + "-" + Code.hash());
    if (binding instanceof ClassBinding own) {
      identity.put(VERSION, FORMAT + "-" + classes(Check.class, List.of()));
      identity.put("--set", own.set().toString());
      identity.put("--symmetry", own.symmetry() ? "on" : "off");
      identity.put(
          "the hash of the class files",
          classes(own.system().getClass(), own.classPath().entries()));
    } else {
      binding
          .checkpointing()
          .orElseThrow()
          .constants()
          .forEach((name, value) -> identity.put(name, value.toString()));
    }
    return identity;
  }

  /// Hashes the jar or directory of a class, and also `classPath` unless the class is Tern's own.
  private static String classes(Class<?> type, List<Path> classPath) {
    var digest = Sha256.create();
    try {
      var entries = new LinkedHashSet<Path>();
      entries.add(ClassOrigin.of(type));
      if (!Check.class.getClassLoader().equals(type.getClassLoader())) {
        classPath.stream().filter(Files::exists).forEach(entries::add);
      }
      for (var entry : entries) {
        try (var jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
          addClasses(jar == null ? entry : jar.getPath("/"), digest);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new UserError("cannot read the classes of %s: %s".formatted(type.getName(), e), e);
    }
    return HexFormat.of().formatHex(digest.digest(), 0, 16);
  }

  private static void addClasses(Path root, MessageDigest digest) throws IOException {
    try (var files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
      for (var file : files.filter(it -> it.toString().endsWith(".class")).sorted().toList()) {
        digest.update(Files.readAllBytes(file));
      }
    }
  }
}
