package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.conform.GraphDigest;
import tern.tla.tlc.TlcSpec;

final class TlcInputsTest {
  @TempDir private Path directory;

  @BeforeEach
  void createTwoCopies() throws IOException {
    for (var copy : List.of("a/", "b/")) {
      for (var name :
          List.of("tlc.jar", "classes/tern/Main.class", "spec/A.tla", "spec/B.tla", "lib/C.tla")) {
        write(copy + name, name);
      }
    }
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private TlcInputs inputs(String copy) {
    var home = directory.resolve(copy);
    return new TlcInputs(List.of(home.resolve("tlc.jar"), home.resolve("classes")));
  }

  private List<TlcSpec> runs(String copy, String root, String config) {
    var home = directory.resolve(copy);
    return List.of(new TlcSpec(home.resolve("spec/" + root), config, List.of(home.resolve("lib"))));
  }

  private String key(String copy) {
    return inputs(copy).key(runs(copy, "A.tla", "")).orElseThrow();
  }

  @Test
  void copiesShareAKeyWhateverElseIsBesideThem() throws IOException {
    write("b/spec/notes.txt", "");
    assertEquals(key("a"), key("b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tlc.jar",
        "classes/tern/Main.class",
        "spec/A.tla",
        "spec/B.tla",
        "spec/Naturals.tla",
        "spec/B.class",
        "lib/C.tla"
      })
  void everyFileThatTlcMayReadChangesTheKey(String name) throws IOException {
    write("b/" + name, "changed");
    assertNotEquals(key("a"), key("b"));
  }

  @Test
  void aJarOfTheLibraryChangesTheKey() throws IOException {
    assertEquals(keyWithJar("a", "D.tla"), keyWithJar("b", "D.tla"));
    assertNotEquals(keyWithJar("a", "D.tla"), keyWithJar("a", "E.tla"));
  }

  private String keyWithJar(String copy, String module) throws IOException {
    var jar = directory.resolve(copy + "/more.jar");
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      var entry = new ZipEntry(module);
      entry.setTime(0);
      out.putNextEntry(entry);
    }
    var spec = new TlcSpec(directory.resolve(copy + "/spec/A.tla"), "", List.of(jar));
    return inputs(copy).key(List.of(spec)).orElseThrow();
  }

  @Test
  void theConfigurationAndTheRootModuleChangeTheKey() {
    assertNotEquals(key("a"), inputs("a").key(runs("a", "A.tla", "INIT Init")).orElseThrow());
    assertNotEquals(key("a"), inputs("a").key(runs("a", "B.tla", "")).orElseThrow());
  }

  @Test
  void aResultIsNotStoredIfAModuleWasEditedMeanwhile() throws IOException {
    var cache = directory.resolve("cache");
    var use = new TlcUse.Cached(new TlcCache(cache), false);
    var slot = CacheSlot.of(use, inputs("a"), runs("a", "A.tla", "")).orElseThrow();
    write("a/spec/B.tla", "changed");
    slot.write(new TlcCache.Entry(1, 1, 1, 1, 0, 0, new GraphDigest("ab", "cd")));
    assertFalse(Files.exists(cache));
  }
}
