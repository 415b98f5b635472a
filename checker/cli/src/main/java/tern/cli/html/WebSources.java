package tern.cli.html;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Joins the HTML, stylesheets and scripts of the browser page in a clone into one file.
public final class WebSources {
  private static final String LIT = "META-INF/resources/webjars/lit-html/3.3.2/lit-html.js";

  // Patterns for the elements of `index.html` that refer to other files.
  private static final String KERNEL = "<script id=\"kernel\"[^>]*></script>";
  private static final String IMPORT_MAP = "(?s)<script type=\"importmap\">.*?</script>";
  private static final String MAIN = "<script type=\"module\"[^>]*></script>";
  private static final Pattern STYLESHEET =
      Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");

  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cntrl}%#\"\\\\<]");

  /// A pattern for JSDoc comments and indentation, which a single HTML file leaves out.
  private static final Pattern UNNEEDED = Pattern.compile("(?ms)/\\*\\*\\s.*?\\*/\\s*|^ +");

  private final Path directory;

  /// Locates the sources in the clone `home`.
  public WebSources(Path home) {
    this.directory = home.resolve("checker/page/src/main/web");
  }

  public Path directory() {
    return directory;
  }

  /// Returns the page without Ceph's kernel, which shows any other protocol.
  public String viewer() throws IOException {
    return replace(inlined(), KERNEL, "");
  }

  /// Returns the page with `kernel`, the script that is compiled from Ceph's kernel.
  public String withKernel(String kernel) throws IOException {
    var worker = script("type=\"text/plain\" id=\"worker\"", read("worker.js"));
    return replace(inlined(), KERNEL, script("type=\"text/plain\" id=\"kernel\"", kernel) + worker);
  }

  /// Returns the source of the library lit-html.
  public static String lit() throws IOException {
    try (var lit = WebSources.class.getClassLoader().getResourceAsStream(LIT)) {
      if (lit == null) {
        throw new IOException(LIT + " is not on the class path");
      }
      return new String(lit.readAllBytes(), UTF_8);
    }
  }

  public String read(String name) throws IOException {
    return Files.readString(directory.resolve(name));
  }

  /// Returns `index.html` with its stylesheets and modules inside it.
  private String inlined() throws IOException {
    var imports =
        modules().entrySet().stream()
            .map(module -> "\"%s\":\"%s\"".formatted(module.getKey(), url(module.getValue())))
            .collect(joining(",", "{\"imports\":{", "}}"));
    var page = read("index.html");
    for (var link : STYLESHEET.matcher(page).results().toList()) {
      page = page.replace(link.group(), "<style>" + escaped(read(link.group(1))) + "</style>");
    }
    page = replace(page, IMPORT_MAP, script("type=\"importmap\"", imports));
    return replace(page, MAIN, script("type=\"module\"", "import 'tern/main.js';"));
  }

  /// Returns the source of each JavaScript module, by the name under which it is imported.
  private Map<String, String> modules() throws IOException {
    var modules = new TreeMap<String, String>();
    modules.put("lit-html", lit());
    try (var files = Files.list(directory)) {
      for (var file : files.filter(f -> f.toString().endsWith(".js")).toList()) {
        modules.put(
            "tern/" + file.getFileName(), UNNEEDED.matcher(Files.readString(file)).replaceAll(""));
      }
    }
    modules.remove("tern/worker.js"); // a classic script, not a module
    modules.remove("tern/live.js"); // works only with the server of `tern run --page`
    return modules;
  }

  private static String replace(String page, String pattern, String html) {
    return page.replaceFirst(pattern, Matcher.quoteReplacement(html));
  }

  private static String script(String attributes, String text) {
    return "<script " + attributes + ">" + escaped(text) + "</script>";
  }

  /// Escapes `</script` and `<!--`, which could make a browser misread where a script ends.
  private static String escaped(String text) {
    return text.replace("</script", "<\\/script").replace("<!--", "<\\!--");
  }

  /// Returns a script as a `data:` URL. It percent-encodes only the characters that could end the
  /// URL, the enclosing string or the enclosing HTML element. Base64 is avoided because it
  /// compresses badly.
  private static String url(String script) {
    return "data:text/javascript;charset=utf-8,"
        + UNSAFE.matcher(script).replaceAll(it -> "%%%02X".formatted((int) it.group().charAt(0)));
  }
}
