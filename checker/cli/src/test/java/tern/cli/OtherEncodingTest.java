package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that each reader names the cause if a file is in UTF-16, but has no byte order mark.
final class OtherEncodingTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "explore, Own.cfg, SPECIFICATION Spec",
    "explore, Spec.tla, ---- MODULE Spec ----",
    "validate, log.ndjson, {}",
    "ceph crash, crash.txt, FAILED ceph_assert(dir)",
    "ceph log, mds.a.log, mds.0.migrator export_dir"
  })
  void theErrorNamesTheFileAndTheCause(String command, String file, String text)
      throws IOException {
    Files.writeString(directory.resolve(file), text, UTF_16LE);
    Files.writeString(directory.resolve("Spec.cfg"), "SPECIFICATION Spec");
    assertEquals(
        "tern: %s:1: a null character suggests another encoding: save the file as UTF-8\n"
            .formatted(directory.resolve(file)),
        MainTest.tern(2, command + " TMP/" + file, directory).err());
  }
}
