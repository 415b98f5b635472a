package tern.runtime.local;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.B;
import static tern.runtime.Fixtures.R0;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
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
import tern.runtime.wire.Frames;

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
      var address = ListenAddress.read(home, "r0");
      assertEquals(
          site.journal("r0") + " is in use by another instance",
          assertThrows(StopException.class, () -> site.rank(R0)).getMessage());
      assertEquals(address, ListenAddress.read(home, "r0"));
    }
  }

  /// A disk that notes its syncs. A sync of a file is noted with the file's size.
  private record Noting(Path home, List<String> calls) implements Disk {
    @Override
    public void sync(FileChannel file) throws IOException {
      calls.add(file.size() + " bytes");
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
      if (directory.toRealPath().startsWith(home.toRealPath())) {
        calls.add("/" + home.toRealPath().relativize(directory.toRealPath()));
      }
    }
  }

  @Test
  void aNewJournalIsSyncedThenItsPathThenTheMarkInItsLock(@TempDir Path home) {
    var disk = new Noting(home, new ArrayList<>());
    try (var file = new RecordFile<>(home.resolve("new/cluster/j"), String.class, disk)) {
      file.replace(List.of("one"));
      assertEquals(List.of("35 bytes", "/new/cluster", "/new", "/", "1 bytes"), disk.calls());
      disk.calls().clear();
      file.replace(List.of("two"));
      assertEquals(List.of("35 bytes", "/new/cluster"), disk.calls());
    }
  }

  @Test
  void aNewStoreIsSyncedWithItsPath(@TempDir Path home) throws IOException {
    var disk = new Noting(home, new ArrayList<>());
    FileStorage.create(home.resolve("new/files"), Fixtures.MODEL.rules().tree(), disk);
    assertEquals(List.of("37 bytes", "/new/files", "/new/files/a", "/new", "/"), disk.calls());
  }

  @Test
  void theMarkOfAnExistingStoreNeedNotBeWritable(@TempDir Path home) throws IOException {
    FileStorage.create(home, Fixtures.MODEL.rules().tree());
    FileStorage.create(
        home,
        Fixtures.MODEL.rules().tree(),
        mark -> assertThrows(NonWritableChannelException.class, () -> mark.truncate(100)));
  }

  @Test
  void directoriesAboveAMountPointAreNotSynced() throws IOException {
    var disk = new Noting(Path.of("/"), new ArrayList<>());
    disk.syncAncestors(Path.of("/dev"));
    assertEquals(List.of(), disk.calls());
  }

  @Test
  @Tag("exhaustive")
  void aJournalHoldsARecordOfMoreThan256MiB(@TempDir Path home) {
    try (var file = new RecordFile<>(home.resolve("j"), Bytes.class, _ -> {})) {
      file.replace(List.of(Bytes.of(new byte[Frames.LIMIT + 1])));
      assertEquals(Frames.LIMIT + 1, file.read().single().size());
    }
  }

  @Test
  void aRankWhoseStoreIsLostOrReplacedDoesNotStart(@TempDir Path home) throws IOException {
    var root = home.resolve("files");
    var tree = Fixtures.MODEL.rules().tree();
    FileStorage.create(root, tree);
    var records =
        Vector.ofAll(
            new Node(Fixtures.MODEL, R0, Vector.empty(), new FileStorage(root)).ready().records());
    Executable restart = () -> new Node(Fixtures.MODEL, R0, records, new FileStorage(root));
    FileStorage.create(root, tree);
    assertDoesNotThrow(restart);
    Files.move(root, home.resolve("away"));
    assertTrue(assertThrows(StopException.class, restart).toString().contains("lost the store"));
    assertEquals(
        root.resolve("a") + " is missing; restore it",
        assertThrows(StopException.class, () -> new FileStorage(root).read(A, Bytes.of("f")))
            .getMessage());
    FileStorage.create(root, tree);
    assertTrue(assertThrows(StopException.class, restart).toString().contains("lost the store"));
    var overwrite = FileStorage.write(".tern-store", Bytes.EMPTY);
    assertTrue(new FileStorage(root).objection(Dir.ROOT, overwrite).isDefined());
  }

  @Test
  void theMonitorRefusesTheJournalOfARank(@TempDir Path home) {
    var site = new Site(Fixtures.MODEL, home);
    try (var file = new RecordFile<>(site.journal("monitor"), JournalRecord.class, Disk.PLAIN)) {
      file.replace(
          new Node(Fixtures.MODEL, R0, Vector.empty(), new FileStorage(home)).ready().records());
    }
    var line = assertThrows(StopException.class, () -> site.monitor(_ -> {}).close()).toString();
    assertTrue(line.contains(site.journal("monitor").toString()), line);
  }

  @Test
  void aStoreIsBehindWhileItsDirtyFilesFillAnEighthOfItsCapacity(@TempDir Path home)
      throws IOException {
    FileStorage.create(home, Fixtures.MODEL.rules().tree());
    var storage = new FileStorage(home);
    var half = Bytes.of(new byte[(int) (storage.capacity() / 16)]);
    storage.apply(A, FileStorage.write("f", half));
    storage.apply(A, FileStorage.write("f", half));
    assertFalse(storage.isBehind());
    storage.unpack(B, storage.pack(A::equals).get(A).get());
    assertTrue(storage.isBehind());
    storage.retain(A::equals);
    assertFalse(storage.isBehind());
    storage.apply(B, FileStorage.write("f", half));
    assertTrue(storage.isBehind());
    storage.writeBack(B::equals);
    assertFalse(storage.isBehind());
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
