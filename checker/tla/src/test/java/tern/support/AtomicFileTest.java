package tern.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  @Test
  void theDirectoryIsSyncedAfterTheRename(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("file"), "old");
    var synced = new ArrayList<List<Object>>();
    try (var draft = AtomicFile.of(file, "new")) {
      AtomicFile.publish(List.of(draft), it -> synced.add(List.of(it, Files.readString(file))));
    }
    assertEquals(List.of(List.of(directory, "new")), synced);
  }
}
