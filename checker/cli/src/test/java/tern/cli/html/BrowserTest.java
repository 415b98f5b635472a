package tern.cli.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import tern.support.Cleanup;
import tern.support.OutputFile;

final class BrowserTest {
  @Test
  void theAddressOfAServerIsPassedInAPrivateFile() throws IOException {
    var address = URI.create("http://127.0.0.1:8376/0123abcd/live.html");
    var file = Path.of(Browser.withoutSecret(address));
    try {
      assertFalse(file.toString().contains("0123abcd"), file.toString());
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      assertTrue(Files.readString(file).contains("content=\"0; url=" + address + "\""));
    } finally {
      Cleanup.delete(OutputFile.directory(file));
    }
  }

  @Test
  void aSavedPageIsOpenedDirectly() throws IOException {
    var address = Path.of("tern.html").toUri();
    assertEquals(address, Browser.withoutSecret(address));
  }
}
