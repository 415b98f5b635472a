package tern.runtime.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.R0;
import static tern.runtime.Fixtures.R1;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.kernel.Message;
import tern.runtime.Fixtures;
import tern.runtime.Parcel;
import tern.runtime.StopException;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.Frames;

class SocketsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final List<String> warnings = new ArrayList<>();

  private Site site(Path home, int port) {
    return new Site(
        Fixtures.MODEL, home, new InetSocketAddress(LOOPBACK, port), Disk.PLAIN, warnings::add);
  }

  private String refusal(Path home, int version, String name, int keyError, int cut)
      throws IOException {
    try (var seat = site(home, 0).rank(R0)) {
      var address = Objects.requireNonNull(ListenAddress.read(home, "r0"));
      var bytes =
          ByteBuffer.allocate(200)
              .putInt(RecordFile.MAGIC)
              .putInt(version)
              .put(Frames.of(Packet.class, new Packet.Hello(name, address.key() + keyError, 1, 0)))
              .put(Frames.of(Packet.class, new Packet.Posted(new Parcel.Marker(R1, R0, 1))))
              .flip();
      try (var out = SocketChannel.open(new InetSocketAddress(LOOPBACK, address.port()))) {
        out.write(bytes.limit(bytes.limit() - cut));
      }
      for (int i = 0; i < 100 && warnings.isEmpty(); i++) {
        seat.endpoint().await(100);
      }
      assertNull(seat.endpoint().transport().receive());
      return warnings.removeFirst().replaceFirst("^r0 refuses a message from (port \\d+: )?", "");
    }
  }

  @Test
  void badPeersAreRefusedInOneLine(@TempDir Path home) throws IOException {
    assertEquals("the peer uses wire format version 2, not 1", refusal(home, 2, "r1", 0, 0));
    assertEquals("the handshake lacks this process's key", refusal(home, 1, "r1", 1, 0));
    assertEquals(
        "r9: a process of that name may not send this message", refusal(home, 1, "r9", 0, 0));
    assertEquals(
        "r1: the connection closed in the middle of a message", refusal(home, 1, "r1", 0, 3));
  }

  @Test
  void aPortInUseIsRefusedAndTheJournalReleased(@TempDir Path home) {
    try (var _ = site(home, 0).rank(R0)) {
      int port = Objects.requireNonNull(ListenAddress.read(home, "r0")).port();
      assertTrue(
          assertThrows(StopException.class, () -> site(home, port).rank(R1))
              .toString()
              .contains("r1 cannot listen on localhost:" + port));
      site(home, 0).rank(R1).close();
    }
  }

  @Test
  void moreThanASocketHoldsArrivesInOrder(@TempDir Path home) {
    try (var from = site(home, 0).rank(R0);
        var to = site(home, 0).rank(R1)) {
      var sent =
          Vector.range(0, 4)
              .<Parcel>map(i ->
                  new Parcel.Mail(
                      R0,
                      R1,
                      new Message.MExportDirCancel(A, i),
                      TreeMap.of(A, Bytes.of(new byte[3_000_000]))));
      sent.forEach(from.endpoint().transport()::send);
      var arrived = new ArrayList<Parcel>();
      for (int i = 0; i < 10_000 && arrived.size() < sent.size(); i++) {
        from.endpoint().await(0);
        to.endpoint().await(1);
        Optional.ofNullable(to.endpoint().transport().receive()).ifPresent(arrived::add);
      }
      assertEquals(sent.toJavaList(), arrived);
    }
  }
}
