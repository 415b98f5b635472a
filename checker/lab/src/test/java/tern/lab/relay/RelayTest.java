package tern.lab.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RelayTest {
  private static final RelayLink LINK = new RelayLink("a", "b");
  private static final byte[] DISCOVER = Wire.message(Wire.EXPORT_DISCOVER);
  private static final byte[] CANCEL = Wire.message(Wire.EXPORT_CANCEL);

  private final List<String> steps = new CopyOnWriteArrayList<>();
  private final Relay relay = new Relay(steps::add, _ -> {});
  private final Socket a;
  private final Socket b;

  RelayTest() throws IOException {
    try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      a = new Socket(server.getInetAddress(), server.getLocalPort());
      var nearA = server.accept();
      b = new Socket(server.getInetAddress(), server.getLocalPort());
      relay.connect(LINK, nearA, server.accept());
    }
    send(a, Wire.banner(1));
    send(b, Wire.banner(1));
    receive(a, Wire.banner(1));
    receive(b, Wire.banner(1));
  }

  @AfterEach
  void close() throws IOException {
    a.close();
    b.close();
  }

  private static void send(Socket socket, byte[]... frames) throws IOException {
    for (var frame : frames) {
      socket.getOutputStream().write(frame);
    }
  }

  private static void receive(Socket socket, byte[]... frames) throws IOException {
    for (var frame : frames) {
      assertArrayEquals(frame, socket.getInputStream().readNBytes(frame.length));
    }
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(1);
    }
  }

  private Hold holdCancel(int skip) {
    var hold = Hold.from(LINK, MessageType.EXPORT_CANCEL, skip);
    relay.add(hold);
    return hold;
  }

  @Test
  void aHoldStopsOneDirectionFromItsMessageOnAndKeepsTheOrder() throws Exception {
    var hold = holdCancel(0);
    send(a, DISCOVER, CANCEL, DISCOVER);
    receive(b, DISCOVER);
    await(() -> relay.delayed().size() == 2);
    send(b, CANCEL);
    receive(a, CANCEL);
    await(relay::isDrained);
    assertEquals(0, b.getInputStream().available());
    assertEquals(2, relay.count(LINK, MessageType.EXPORT_DISCOVER));
    relay.release(hold);
    receive(b, CANCEL, DISCOVER);
    assertEquals(
        List.of("hold export_cancel from a to b", "release export_cancel from a to b"), steps);
  }

  @Test
  void aHoldCanLetTheFirstMessagesPass() throws Exception {
    var hold = holdCancel(1);
    send(a, CANCEL, DISCOVER);
    receive(b, CANCEL, DISCOVER);
    assertFalse(relay.hasCaught(hold));
    send(a, CANCEL);
    await(() -> relay.hasCaught(hold));
    assertEquals(Set.of(new Relay.Traffic(LINK, MessageType.EXPORT_CANCEL)), relay.delayed());
    relay.release(hold);
  }

  @Test
  void aHeldMessageOutlivesItsSender() throws Exception {
    var hold = holdCancel(0);
    send(a, CANCEL);
    a.close();
    await(() -> relay.hasCaught(hold));
    relay.release(hold);
    receive(b, CANCEL);
    assertEquals(-1, b.getInputStream().read());
  }

  @Test
  void aCutLosesTheHeldMessages() throws Exception {
    var hold = holdCancel(0);
    send(a, CANCEL);
    await(() -> relay.hasCaught(hold));
    relay.cut(LINK.reversed());
    relay.release(hold);
    assertEquals(-1, b.getInputStream().read());
    assertEquals(-1, a.getInputStream().read());
  }
}
