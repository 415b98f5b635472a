package tern.lab;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.function.Executable;
import tern.support.UserError;

/// Shell scripts that stand in for the programs of a machine.
public final class FakePrograms {
  private FakePrograms() {}

  public static void write(Path directory, String name, String script) throws IOException {
    var file = Files.createDirectories(directory).resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /// Checks that an action throws a [UserError] of one line that contains `text`.
  public static void assertRefused(String text, Executable action) {
    var message = String.valueOf(assertThrows(UserError.class, action).getMessage());
    assertTrue(message.contains(text) && !message.contains("\n"), message);
  }
}
