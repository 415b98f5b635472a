package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.runtime.wire.Bytes;

/// Tests a storage that has only the methods which the first version of [Storage] had.
final class OlderStorageTest {
  /// A storage to which each write adds its bytes. An empty write deletes them all.
  private static final class Older implements Storage {
    private int size;

    @Override
    public void apply(Dir dir, Bytes update) {
      size = update.size() == 0 ? 0 : size + update.size();
    }

    @Override
    public Answer read(Dir dir, Bytes query) {
      return Answer.DONE;
    }

    @Override
    public TreeMap<Dir, Bytes> pack(Predicate<Dir> dirs) {
      return TreeMap.of(Dir.ROOT, Bytes.of(new byte[size])).filterKeys(dirs);
    }

    @Override
    public void unpack(Dir dir, Bytes contents) {
      size = contents.size();
    }

    @Override
    public void retain(Predicate<Dir> dirs) {}
  }

  /// Writes more than an eighth of the heap, and deletes it.
  static void main() {
    var cluster = new MemoryCluster(1, Option.none());
    cluster.storage = Older::new;
    cluster.crash(Rank.ROOT);
    var write = new Operation.Write(Dir.ROOT, Bytes.of(new byte[500_000]));
    for (int i = 0; i < 75; i++) {
      assertEquals(Answer.DONE, cluster.call("r0", write));
      cluster.readies.clear();
    }
    assertEquals(Answer.DONE, cluster.call("r0", new Operation.Write(Dir.ROOT, Bytes.EMPTY)));
  }

  @Test
  void writesToOlderStorageAreNotLimitedToAnEighthOfTheHeap() throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var classes = System.getProperty("java.class.path");
    var process =
        new ProcessBuilder(java, "-Xmx256m", "-cp", classes, getClass().getName())
            .redirectErrorStream(true)
            .start();
    try (var output = process.inputReader()) {
      var text = output.readAllAsString();
      assertEquals(0, process.waitFor(), text);
    }
  }
}
