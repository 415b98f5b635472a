package tern.cli.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.Headers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which requests the page's server accepts.
final class PageServerTest {
  @ParameterizedTest
  @CsvSource({
    "localhost:9000, , true",
    "LOCALHOST, , true",
    "127.0.0.1:9000, http://127.0.0.1:9000, true",
    "[::1]:9000, , true",
    "localhost:9000, http://localhost:9001, false",
    "localhost:9000, http://example.org, false",
    "example.org:9000, , false",
    "localhost.example.org, , false",
    "127.0.0.1.example.org:9000, , false",
    ", , false",
  })
  void onlyALoopbackNameIsAcceptedWhateverItsPort(
      @Nullable String host, @Nullable String origin, boolean accepted) {
    var request = new Headers();
    if (host != null) {
      request.set("Host", host);
    }
    if (origin != null) {
      request.set("Origin", origin);
    }
    assertEquals(accepted, PageServer.isSameOrigin(request));
  }
}
