package tern.ceph.verify.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.conform.GraphDigest;

final class TlcCacheTest {
  @TempDir private Path directory;

  private static String key(int number) {
    return "%064x".formatted(number);
  }

  private static TlcCache.Entry entry(int states) {
    return new TlcCache.Entry(states, 21, 1, 5, 2, 100, new GraphDigest("ab" + states, "cd"));
  }

  @Test
  void anEntryIsReadBackOnlyUnderItsKey() throws IOException {
    new TlcCache(directory).put(key(1), entry(10));
    Files.copy(directory.resolve(key(1)), directory.resolve(key(2)));
    assertEquals(Optional.of(entry(10)), new TlcCache(directory).get(key(1)));
    assertEquals(Optional.empty(), new TlcCache(directory).get(key(2)));
  }

  @Test
  void everyChangedOrTruncatedFileIsAMiss() throws IOException {
    var cache = new TlcCache(directory);
    cache.put(key(1), entry(10));
    var file = directory.resolve(key(1));
    var bytes = Files.readAllBytes(file);
    for (int i = 0; i < bytes.length; i++) {
      var changed = bytes.clone();
      changed[i] ^= 1;
      for (var damaged : List.of(changed, Arrays.copyOf(bytes, i))) {
        Files.write(file, damaged);
        assertEquals(Optional.empty(), cache.get(key(1)), "at byte " + i);
      }
    }
    cache.put(key(1), entry(10));
    assertEquals(Optional.of(entry(10)), cache.get(key(1)));
  }

  @Test
  void aFailedWriteIsReportedAndNotThrown() throws IOException {
    var cache = new TlcCache(Files.createFile(directory.resolve("file")).resolve("tlc"));
    cache.put(key(1), entry(10));
    assertEquals(Optional.empty(), cache.get(key(1)));
    assertTrue(cache.problem().orElseThrow().startsWith("cannot write to the cache in "));
  }

  @Test
  void theLeastRecentlyUsedEntryIsEvictedAndOtherFilesStay() throws IOException {
    var cache = new TlcCache(directory, 2);
    var notes = Files.createFile(directory.resolve("notes.txt"));
    Files.setLastModifiedTime(notes, FileTime.fromMillis(1));
    for (int i = 1; i <= 2; i++) {
      cache.put(key(i), entry(i));
      Files.setLastModifiedTime(directory.resolve(key(i)), FileTime.fromMillis(1000L * i));
    }
    assertTrue(cache.get(key(1)).isPresent());
    cache.put(key(3), entry(3));
    assertEquals(
        List.of(1, 3),
        IntStream.rangeClosed(1, 3).filter(i -> cache.get(key(i)).isPresent()).boxed().toList());
    assertTrue(Files.exists(notes));
  }

  @Test
  @Tag("exhaustive")
  void concurrentUsersReadTheRightEntryOrNone() {
    IntStream.range(0, 2_000)
        .parallel()
        .forEach(round -> {
          var cache = new TlcCache(directory, 3);
          int number = round % 5;
          cache.put(key(number), entry(number));
          cache.get(key(number)).ifPresent(found -> assertEquals(entry(number), found));
        });
    var cache = new TlcCache(directory, 3);
    cache.put(key(9), entry(9));
    assertEquals(3, directory.toFile().list().length);
  }
}
