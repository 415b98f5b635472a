package tern.tla.child.patch;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.SequencedMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// Carries the classes that [TlcPatches] has changed to a child JVM, as a zip file. Patching takes
/// a third of a child's start, so the parent does it once for all its children.
public final class PatchedClasses {
  /// For each package with a patch, a class that has none, and in whose name others can be defined.
  private static final List<String> NEIGHBOURS =
      List.of(
          "tlc2/value/impl/Applicable",
          "tlc2/module/BuiltInModuleHelper",
          "tlc2/tool/impl/SymbolNodeValueLookupProvider",
          "tlc2/util/IStateWriter",
          "tla2sany/semantic/ASTConstants",
          "tlc2/tool/liveness/ILiveCheck");

  private PatchedClasses() {}

  /// Packs class files by their names, in the order in which they must be defined.
  static byte[] pack(SequencedMap<String, byte[]> classes) throws IOException {
    var out = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(out)) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (var entry : classes.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
      }
    }
    return out.toByteArray();
  }

  /// Defines the classes of [TlcPatches#apply] in this JVM. Fails if one has been loaded already.
  public static void define(byte[] packed) throws IOException, ReflectiveOperationException {
    try (var zip = new ZipInputStream(new ByteArrayInputStream(packed))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        lookupBeside(entry.getName()).defineClass(zip.readAllBytes());
      }
    }
  }

  private static MethodHandles.Lookup lookupBeside(String owner)
      throws ReflectiveOperationException {
    var prefix = owner.substring(0, owner.lastIndexOf('/') + 1);
    for (var neighbour : NEIGHBOURS) {
      if (neighbour.startsWith(prefix)) {
        var type = ClassLoader.getSystemClassLoader().loadClass(neighbour.replace('/', '.'));
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      }
    }
    throw new IllegalArgumentException(owner + " has no neighbour");
  }
}
