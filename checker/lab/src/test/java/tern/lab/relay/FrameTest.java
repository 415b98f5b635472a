package tern.lab.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class FrameTest {
  private static Frame read(byte[] bytes) throws IOException {
    return Frame.read(new ByteArrayInputStream(bytes));
  }

  @Test
  void aFrameEndsWhereItsPreambleSays() throws IOException {
    for (var frame : new byte[][] {Wire.keepalive(), Wire.message(Wire.EXPORT_CANCEL)}) {
      assertArrayEquals(frame, read(Arrays.copyOf(frame, frame.length + 50)).bytes);
      assertThrows(EOFException.class, () -> read(Arrays.copyOf(frame, frame.length - 1)));
    }
  }

  @Test
  void aMessageIsKnownByItsTypeAndOperation() throws IOException {
    assertNull(read(Wire.keepalive()).message);
    assertEquals(MessageType.EXPORT_CANCEL, read(Wire.message(Wire.EXPORT_CANCEL)).message);
    var active = Wire.buffer(60).putInt(42, 13).array();
    assertEquals(MessageType.BEACON_ACTIVE, read(Wire.message(100, active)).message);
    assertEquals(MessageType.OTHER, read(Wire.message(100, Arrays.copyOf(active, 45))).message);
    assertEquals(MessageType.OTHER, read(Wire.message(9999)).message);
  }

  @Test
  void aProtocolOtherThanMsgr21IsRefused() {
    assertThrows(
        ProtocolException.class, () -> Frame.readBanner(new ByteArrayInputStream(Wire.banner(0))));
    var noise = new byte[64];
    Arrays.fill(noise, (byte) 0xAB);
    assertThrows(ProtocolException.class, () -> read(noise));
  }
}
