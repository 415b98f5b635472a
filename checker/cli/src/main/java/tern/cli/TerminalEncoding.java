package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import tern.engine.text.Ascii;

/// Converts Tern's output from UTF-8 to a terminal's encoding, with ASCII for what that lacks.
final class TerminalEncoding extends OutputStream {
  private final OutputStream terminal;
  private final Charset charset;
  private final CharsetDecoder decoder =
      UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

  /// The first bytes of a character whose other bytes have yet to be written.
  private ByteBuffer pending = ByteBuffer.allocate(0);

  private TerminalEncoding(OutputStream terminal, Charset charset) {
    this.terminal = terminal;
    this.charset = charset;
  }

  /// Returns a UTF-8 stream whose text is readable in the encoding of `terminal`.
  static PrintStream readable(PrintStream terminal) {
    return terminal.charset().equals(UTF_8)
        ? terminal
        : new PrintStream(
            new TerminalEncoding(terminal, terminal.charset()), /* autoFlush= */ true, UTF_8);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    pending =
        ByteBuffer.allocate(pending.remaining() + length).put(pending).put(bytes, from, length);
    var text = CharBuffer.allocate(pending.flip().remaining());
    decoder.decode(pending, text, /* endOfInput= */ false);
    terminal.write(Ascii.where(charset.newEncoder(), text.flip()).getBytes(charset));
  }

  @Override
  public void flush() throws IOException {
    terminal.flush();
  }
}
