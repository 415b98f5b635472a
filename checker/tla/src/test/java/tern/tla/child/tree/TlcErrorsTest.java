package tern.tla.child.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class TlcErrorsTest {
  @Test
  void aFullDiskIsReportedOnlyWithItsDirectory() {
    var directory = Path.of("").toAbsolutePath().getParent();
    var full =
        "no space left on the disk that holds TLC's working files, in %s".formatted(directory);
    var cause = new IOException("No space left on device");
    assertEquals(full, TlcErrors.message(cause));
    assertEquals(full, TlcErrors.message(new IllegalStateException(cause)));
    assertEquals(
        full,
        TlcErrors.simplify(
            "TLC threw an unexpected exception.\nThe exception was a java.lang.RuntimeException\n"
                + ": java.io.IOException: No space left on device"));
    assertEquals("something else", TlcErrors.message(new IOException(" something else\n")));
  }
}
