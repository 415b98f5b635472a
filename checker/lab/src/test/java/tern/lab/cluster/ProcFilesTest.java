package tern.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcFilesTest {
  @Test
  void connectionsFromOnePortAreToldApartByTheirTargets(@TempDir Path proc) throws IOException {
    Files.writeString(
        Files.createDirectories(proc.resolve("net")).resolve("tcp"),
        """
        heading
         0: 0100007F:9C40 0100007F:1A90 01 00000000:00000000 00:00000000 00000000 0 0 4711 1
         1: 0100007F:9C40 0100007F:1A91 01 00000000:00000000 00:00000000 00000000 0 0 4712 1
        """);
    assertEquals(
        List.of("4712"),
        new ProcFiles(proc)
            .sockets().stream()
                .filter(socket -> socket.connects(40000, 6801))
                .map(ProcFiles.Socket::inode)
                .toList());
  }
}
