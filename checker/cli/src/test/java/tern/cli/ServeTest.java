package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.binding.PageStart;
import tern.binding.load.ClassPath;
import tern.binding.user.ClassBinding;
import tern.binding.user.ServedProtocol;
import tern.cli.html.PageServer;
import tern.support.UserError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the server that computes steps on demand.
final class ServeTest {
  private static final JsonMapper JSON = JsonMapper.shared();

  /// A counter without a bound, which blocks at 30.
  private static final String STALLING = "org.example.Stalling";

  private static ServedProtocol served(String name, Map<String, String> set, int seconds) {
    var binding = ClassBinding.load(name, ClassPath.parse("."), new TreeMap<>(set));
    return new ServedProtocol(binding, new PageStart(List.of(), null), Duration.ofSeconds(seconds));
  }

  private static JsonNode graph(String part) throws IOException {
    var bytes = Base64.getDecoder().decode(JSON.readTree(part).required("packed").stringValue());
    return JSON.readTree(new GZIPInputStream(new ByteArrayInputStream(bytes)));
  }

  @Test
  @Tag("exhaustive")
  void aCallThatHangsIsReportedAndOtherRequestsAreStillAnswered() throws IOException {
    var protocol = served(STALLING, Map.of(), 1);

    var error = assertThrows(UserError.class, () -> protocol.steps(nCopies(30, "Up"), 30));
    long threads = blockedThreads();
    var again = assertThrows(UserError.class, () -> protocol.steps(nCopies(30, "Up"), 30));
    var part = graph(protocol.steps(List.of("Up", "Up", "Down", "Up"), 1));

    assertTrue(
        error.toString().matches(".*has not returned.*Stalling.java:\\d+.*"), error::toString);
    assertEquals(error.getMessage(), again.getMessage());
    assertEquals(threads, blockedThreads());
    assertEquals(3, part.get("states").size(), "the states 1 and 2, and one for all others");
    assertEquals("Small does not hold", part.at("/facts/1/violated/0").stringValue());
  }

  private static long blockedThreads() {
    return Thread.getAllStackTraces().values().stream()
        .filter(it -> List.of(it).toString().contains(STALLING))
        .count();
  }

  @Test
  void aSearchStartsAfterTheGivenSteps() {
    var protocol = served(STALLING, Map.of(), 60);

    for (var goal : List.of("", "Small fails")) {
      assertEquals(
          "[\"Up\"]", JSON.readTree(protocol.search(List.of("Up"), goal)).get("way").toString());
    }
  }

  @Test
  void aSearchOfEveryStateDecidesLiveness() {
    var protocol = served("two-phase-commit", Map.of("crashes", "1"), 60);

    var result = JSON.readTree(protocol.search(List.of(), ""));

    assertFalse(result.has("found"));
    assertTrue(result.has("complete"));
    assertEquals(1, result.findValues("counterexample").size(), result::toString);
  }

  @Test
  void onlyThePagesOwnRequestsOfLimitedSizeAreComputed() throws IOException {
    try (var server = PageServer.start(0, "", served(STALLING, Map.of(), 60))) {
      var own = "Host: localhost";
      var body = "{\"steps\":[\"Up\"],\"known\":1}";

      assertEquals("127.0.0.1", server.address().getHost());
      assertTrue(post(server, own, body).matches("(?s)HTTP/1.1 200.*\"packed\".*"));
      assertTrue(post(server, "Host: example.org", body).startsWith("HTTP/1.1 403"));
      assertTrue(
          post(server, own + "\r\nOrigin: http://example.org", body).startsWith("HTTP/1.1 403"));
      assertTrue(post(server, own, " ".repeat((1 << 20) + 1)).startsWith("HTTP/1.1 413"));
      assertTrue(post(server, own, "{").contains("\"problem\""));
    }
  }

  @Test
  void onlyARequestWithTheSecretOfThisServerIsAnswered() throws IOException {
    var protocol = served(STALLING, Map.of(), 60);
    try (var server = PageServer.start(0, "", protocol);
        var other = PageServer.start(0, "")) {
      var root = server.address().getPath();
      var body = "{\"steps\":[],\"known\":0}";

      assertTrue(root.matches("/\\p{XDigit}{32}/"), root);
      for (var path : List.of("/", other.address().getPath(), root.substring(0, 32) + "/")) {
        var answer = post(server, path, "Host: localhost", body);
        assertTrue(answer.startsWith("HTTP/1.1 403") && !answer.contains(root), answer);
      }
    }
  }

  private static String post(PageServer server, String headers, String body) throws IOException {
    return post(server, server.address().getPath(), headers, body);
  }

  private static String post(PageServer server, String root, String headers, String body)
      throws IOException {
    try (var socket = new Socket(server.address().getHost(), server.address().getPort())) {
      var request =
          "POST %ssteps HTTP/1.1\r\n%s\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(root, headers, body.length(), body);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
