package tern.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.cli.html.PageFile;
import tern.cli.html.PageServer;
import tern.support.UserError;

/// Tests the built page, both as a single file and through its HTTP server.
final class ServedPageTest {
  private static String answer(PageServer server, String request, String headers)
      throws IOException {
    var address = server.address();
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
      var text =
          request.replaceFirst("/", address.getPath())
              + " HTTP/1.1\r\n"
              + headers.replace("HERE", address.getAuthority())
              + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(text.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String status(PageServer server, String request, String headers)
      throws IOException {
    return answer(server, request, headers).split(" ", 3)[1];
  }

  @Test
  @Tag("exhaustive")
  void theServerAnswersItsOwnPageAlone() throws IOException {
    try (var server = PageServer.start(0)) {
      assertTrue(
          answer(server, "HEAD /", "Host: HERE")
              .contains("default-src 'none'; script-src 'self' 'sha256-"));
      assertEquals("200", status(server, "GET /main.js", "Host: HERE\r\nOrigin: http://HERE"));
      assertEquals("200", status(server, "GET /", "Host: localhost:9000"));
      assertEquals("403", status(server, "GET /", "Host: example.org"));
      assertEquals("403", status(server, "GET /", "Host: HERE\r\nOrigin: http://example.org"));
      assertEquals("405", status(server, "POST /", "Host: HERE"));
      assertEquals("404", status(server, "GET /../tern.html", "Host: HERE"));
    }
  }

  @Test
  void aSingleFileMayRunOnlyItsOwnScripts() throws IOException {
    var page = "<style>a</style><script type=\"application/json\">b</script><script>a</script>";
    var hash = "'sha256-ypeBEsobvcr6wjGzmiPcTaeG7/gUfE5yuYB3ha/uSLs='";
    try (var server = PageServer.start(0, page)) {
      var answer = answer(server, "GET /", "Host: HERE");
      assertTrue(answer.endsWith(page), answer);
      assertTrue(
          answer.contains(
              "script-src data: %1$s; style-src %1$s; worker-src blob:;".formatted(hash)),
          answer);
      assertEquals("403", status(server, "GET /", "Host: example.org"));
      assertEquals("404", status(server, "GET /main.js", "Host: HERE"));
    }
  }

  @Test
  void aPortInUseIsBadInput() {
    try (var server = PageServer.start(0, "")) {
      int port = server.address().getPort();
      var error = assertThrows(UserError.class, () -> PageServer.start(port, ""));
      assertTrue(String.valueOf(error.getMessage()).startsWith("cannot listen on port " + port));
    }
  }

  @Test
  @Tag("exhaustive")
  void theFileIsSmallEnoughToMail() throws IOException {
    var page = PageFile.lessons().getBytes(UTF_8);
    var packed = new ByteArrayOutputStream();
    try (var zip = new GZIPOutputStream(packed)) {
      zip.write(page);
    }
    assertTrue(page.length < 3_000_000, page.length + " bytes");
    assertTrue(packed.size() < 1_000_000, packed.size() + " bytes");
  }
}
