package tern.cli.html;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_MOVED_TEMP;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tern.binding.user.ServedProtocol;
import tern.support.Sha256;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Serves the browser page on the loopback interface. All files are read into a map at startup, so
/// a request never reaches the file system.
///
/// Every path begins with a random secret, since other users of the machine can reach that
/// interface. The server also rejects a request whose `Host` is not a loopback name or whose
/// `Origin` is another site, and forbids content from other origins.
public final class PageServer implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Pattern LOOPBACK_HOST =
      Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");
  private static final String INDEX = "/index.html";
  private static final int MAX_REQUEST_BYTES = 1 << 20;
  private static final Map<String, String> TYPES =
      Map.of("html", "text/html", "js", "text/javascript", "css", "text/css");

  /// Matches a script or style element, with its attributes and its text.
  private static final Pattern INLINE =
      Pattern.compile("(?s)<(?<tag>script|style)(?<attributes>[^>]*)>(?<text>.*?)</\\k<tag>>");

  /// Matches the attributes of a script element whose text is never run in the page. The kernel's
  /// text is run on first use.
  private static final Pattern INERT = Pattern.compile("src=|application/json|id=\"worker\"");

  private static final int ANY_PORT = 0;
  private static final int DEFAULT_BACKLOG = 0;
  private static final int NO_BODY = -1;

  /// The method and path of a request.
  private record Route(String method, String path) {}

  /// The text of each file, by its path.
  private final Map<String, String> files;

  /// The functions from the body of a request to its answer in JSON.
  private final Map<Route, UnaryOperator<String>> services;

  /// The path of the page, which is the secret between two slashes.
  private final String root = "/" + UUID.randomUUID().toString().replace("-", "") + "/";

  private final String policy;
  private final HttpServer server;

  private PageServer(
      Map<String, String> files, Map<Route, UnaryOperator<String>> services, HttpServer server) {
    this.services = services;
    this.files = files;
    this.policy =
        filePolicy(files.getOrDefault(INDEX, ""), /* isSingleFile= */ files.size() == 1)
            + (services.isEmpty() ? "" : "; connect-src 'self'");
    this.server = server;
  }

  /// Starts a server for Tern's own page, with its lessons. Port 0 selects any free port.
  public static PageServer start(int port) {
    return listen(port, site(), Map.of());
  }

  /// Starts a server for a page that is a single file.
  public static PageServer start(int port, String page) {
    return listen(port, Map.of(INDEX, page), Map.of());
  }

  /// Starts a server for a page that fetches the steps of a protocol, and its searches.
  public static PageServer start(int port, String page, ServedProtocol protocol) {
    return listen(
        port,
        Map.of(INDEX, page),
        Map.of(
            new Route("POST", "/steps"),
                service(it -> protocol.steps(requestedSteps(it), it.required("known").intValue())),
            new Route("POST", "/search"),
                service(
                    it -> protocol.search(requestedSteps(it), it.required("goal").stringValue()))));
  }

  private static List<String> requestedSteps(JsonNode request) {
    return request.required("steps").asArray().valueStream().map(JsonNode::stringValue).toList();
  }

  /// Returns a service that reports its failure as the `problem` of its answer.
  private static UnaryOperator<String> service(Function<JsonNode, String> answer) {
    return body -> {
      try {
        return answer.apply(JsonMapper.shared().readTree(body));
      } catch (RuntimeException | Error e) {
        var problem = e instanceof UserError ? e.getMessage() : e.toString();
        return JsonMapper.shared().createObjectNode().put("problem", problem).toString();
      }
    };
  }

  /// Starts a server for the page on any free port. The server also answers each request for
  /// `/live.json` by calling `json`.
  public static PageServer live(Supplier<String> json) {
    return listen(ANY_PORT, site(), Map.of(new Route("GET", "/live.json"), _ -> json.get()));
  }

  private static PageServer listen(
      int port, Map<String, String> files, Map<Route, UnaryOperator<String>> services) {
    try {
      var address = new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port);
      var server = HttpServer.create(address, DEFAULT_BACKLOG);
      var page = new PageServer(files, services, server);
      server.createContext("/", page::answer);
      server.setExecutor(Thread::startVirtualThread);
      server.start();
      return page;
    } catch (IOException e) {
      throw new UserError(
          "cannot listen on port %s (%s): choose another with --port, or use --port 0 for any free port"
              .formatted(port, TextFiles.reason(e)),
          e);
    }
  }

  private static Map<String, String> site() {
    var site = BuiltPage.directory().resolve(BuiltPage.SITE);
    try (var all = Files.list(site)) {
      return all.collect(Collectors.toMap(file -> "/" + file.getFileName(), TextFiles::read));
    } catch (IOException e) {
      throw new UserError("cannot read " + site + ": " + TextFiles.reason(e), e);
    }
  }

  /// Returns the content security policy. A single file has its modules as `data:` URLs, and makes
  /// its worker from a blob.
  private static String filePolicy(String index, boolean isSingleFile) {
    return "default-src 'none'; script-src "
        + (isSingleFile ? "data:" : "'self'")
        + hashes(index, "script")
        + "; style-src"
        + (isSingleFile ? hashes(index, "style") + "; worker-src blob:" : " 'self'")
        + "; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  }

  /// Returns the policy's sources that allow the inline elements `tag`, to append to a directive.
  private static String hashes(String page, String tag) {
    return INLINE
        .matcher(page)
        .results()
        .filter(it -> it.group("tag").equals(tag) && !INERT.matcher(it.group("attributes")).find())
        .map(it -> Sha256.create().digest(it.group("text").getBytes(UTF_8)))
        .map(hash -> " 'sha256-" + Base64.getEncoder().encodeToString(hash) + "'")
        .collect(joining());
  }

  /// Returns the URL of the page.
  public URI address() {
    return URI.create("http://" + LOOPBACK + ":" + server.getAddress().getPort() + root);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getRawPath();
      if (beginsWithSecret(path + "/") && path.length() < root.length()) {
        exchange.getResponseHeaders().set("Location", root);
        refuse(exchange, HTTP_MOVED_TEMP, "The page is at " + root);
        return;
      } else if (!beginsWithSecret(path)) {
        refuse(
            exchange,
            HTTP_FORBIDDEN,
            "Open the whole address that Tern has printed; it changes each time the server starts");
        return;
      }
      var name = path.equals(root) ? INDEX : "/" + path.substring(root.length());
      var file = files.get(name);
      var method = exchange.getRequestMethod().replace("HEAD", "GET");
      var service = services.get(new Route(method, name));
      if (!isSameOrigin(exchange.getRequestHeaders())) {
        refuse(
            exchange,
            HTTP_FORBIDDEN,
            "This server accepts requests only from its own page, at localhost or 127.0.0.1");
      } else if (service != null) {
        var body = exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES + 1);
        if (body.length > MAX_REQUEST_BYTES) {
          refuse(exchange, HTTP_ENTITY_TOO_LARGE, "The run is too long for this server");
        } else {
          send(exchange, HTTP_OK, "application/json", service.apply(new String(body, UTF_8)));
        }
      } else if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        refuse(exchange, HTTP_BAD_METHOD, "This address accepts only GET and HEAD");
      } else if (file == null) {
        refuse(exchange, HTTP_NOT_FOUND, "File not found: the page is at " + root);
      } else {
        var extension = name.substring(name.lastIndexOf('.') + 1);
        send(exchange, HTTP_OK, TYPES.getOrDefault(extension, "text/plain"), file);
      }
    }
  }

  /// Compares in constant time, so that the time of an answer does not give the secret away.
  private boolean beginsWithSecret(String path) {
    var start = path.substring(0, Math.min(path.length(), root.length()));
    return MessageDigest.isEqual(root.getBytes(UTF_8), start.getBytes(UTF_8));
  }

  /// Whether the `Host` header names the loopback interface, and the `Origin` header, if any, names
  /// the same site. This rejects requests that another website makes through the user's browser,
  /// including by DNS rebinding. The port may be any, because it may be forwarded to this server's.
  static boolean isSameOrigin(Headers request) {
    var host = String.valueOf(request.getFirst("Host"));
    var origin = request.getFirst("Origin");
    return LOOPBACK_HOST.matcher(host).matches()
        && (origin == null || origin.equals("http://" + host));
  }

  private void refuse(HttpExchange exchange, int status, String why) throws IOException {
    send(exchange, status, "text/plain", why + "\n");
  }

  private void send(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    var headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type + "; charset=utf-8");
    headers.set("Content-Security-Policy", policy);
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("Cache-Control", "no-cache");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, NO_BODY);
    } else {
      var body = text.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    // Wait up to a second, since the live response with the final verdict may still be in flight.
    server.stop(services.isEmpty() ? 0 : 1);
  }
}
