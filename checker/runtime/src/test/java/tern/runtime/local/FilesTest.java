package tern.runtime.local;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.B;
import static tern.runtime.Fixtures.R0;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.kernel.Dir;
import tern.runtime.Answer;
import tern.runtime.Fixtures;
import tern.runtime.JournalRecord;
import tern.runtime.Node;
import tern.runtime.Server;
import tern.runtime.StopException;
import tern.runtime.TreeChange;
import tern.runtime.wire.Bytes;

class FilesTest {
  private static Path journal(Path home) {
    var path = home.resolve("j");
    try (var file = new RecordFile<>(path, String.class, Disk.PLAIN)) {
      file.replace(List.of("one"));
      file.append(List.of("two", "three"));
    }
    return path;
  }

  private static Vector<String> read(Path path) {
    try (var file = new RecordFile<>(path, String.class, Disk.PLAIN)) {
      return file.read();
    }
  }

  @Test
  void everyCutAndEveryFlippedByteIsRecognised(@TempDir Path home) throws IOException {
    var path = journal(home);
    var whole = Files.readAllBytes(path);
    for (int i = 0; i < whole.length; i++) {
      var flipped = whole.clone();
      flipped[i] ^= 1;
      for (var bytes : List.of(flipped, Arrays.copyOf(whole, i))) {
        Files.write(path, bytes);
        assertTrue(
            assertThrows(StopException.class, () -> read(path))
                .toString()
                .contains(path.toString()));
        assertArrayEquals(bytes, Files.readAllBytes(path));
      }
    }
    Files.delete(path);
    assertEquals(
        path + " is missing", assertThrows(StopException.class, () -> read(path)).getMessage());
  }

  @Test
  void aTornWriteThatWasNeverSyncedIsDropped(@TempDir Path home) throws IOException {
    var path = journal(home);
    Files.write(path, new byte[] {0, 0, 0, 9, 1, 2, 3, 4, 5}, StandardOpenOption.APPEND);
    assertEquals(Vector.of("one", "two", "three"), read(path));
  }

  @Test
  void aFailedSyncStopsTheRankAndKeepsTheJournal(@TempDir Path home) {
    var plain = new Site(Fixtures.MODEL, home);
    var full =
        new Site(
            Fixtures.MODEL,
            home,
            plain.listen(),
            _ -> {
              throw new IOException("No space left on device");
            },
            plain.warnings());
    var records =
        new Node(Fixtures.MODEL, R0, Vector.empty(), new FileStorage(home)).ready().records();
    try (var file = new RecordFile<>(full.journal("r0"), JournalRecord.class, Disk.PLAIN)) {
      file.replace(records);
    }
    try (var seat = full.rank(R0)) {
      var server = new Server(Fixtures.MODEL, R0, seat.host(new FileStorage(home)), _ -> {});
      assertEquals(
          "cannot write " + full.journal("r0") + ": No space left on device",
          assertThrows(StopException.class, server::run).getMessage());
      assertEquals(records, seat.journal().read().toJavaList());
    }
  }

  @Test
  void aSecondInstanceIsRefusedBeforeItTakesTheAddress(@TempDir Path home) {
    var site = new Site(Fixtures.MODEL, home);
    try (var _ = site.rank(R0)) {
      var address = Address.read(home, "r0");
      assertEquals(
          site.journal("r0") + " is in use by another instance",
          assertThrows(StopException.class, () -> site.rank(R0)).getMessage());
      assertEquals(address, Address.read(home, "r0"));
    }
  }

  @Test
  void onlyTheOwnerMayWriteBack(@TempDir Path home) throws IOException {
    FileStorage.create(home, Fixtures.MODEL.rules().tree());
    var exporter = new FileStorage(home);
    var importer = new FileStorage(home);
    exporter.apply(A, FileStorage.write("f", Bytes.of("older")));
    exporter.pack(A::equals).forEach(importer::unpack);
    importer.apply(A, FileStorage.write("f", Bytes.of("new")));
    importer.writeBack(A::equals);
    exporter.writeBack(_ -> false);
    assertEquals("new", Files.readString(home.resolve("a/f")));
    exporter.writeBack(A::equals);
    assertEquals(new Answer.Done(Bytes.of("older")), importer.read(A, Bytes.of("f")));
  }

  @Test
  void filesStayInTheirDirectoryAndMoveWithIt(@TempDir Path home) throws IOException {
    FileStorage.create(home, Fixtures.MODEL.rules().tree());
    var storage = new FileStorage(home);
    for (var name : List.of("", "..", "../x", "n", "x".repeat(256))) {
      assertTrue(storage.objection(A, FileStorage.write(name, Bytes.EMPTY)).isDefined(), name);
    }
    storage.apply(B, FileStorage.write("f", Bytes.of("x")));
    assertEquals(Option.some("/b is not empty"), storage.objection(TreeChange.remove(B)));
    assertTrue(storage.objection(TreeChange.make(new Dir("/b/f"))).isDefined());
    var rename = new TreeChange(B, new Dir("/a/b"));
    storage.reshape(rename);
    storage.reshape(rename);
    storage.writeBack(_ -> true);
    assertEquals("x", Files.readString(home.resolve("a/b/f")));
  }
}
