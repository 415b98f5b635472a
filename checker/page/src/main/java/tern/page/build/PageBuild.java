package tern.page.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.teavm.tooling.TeaVMToolException;
import tern.checker.ceph.check.Futures;
import tern.checker.cli.html.BuiltPage;
import tern.checker.cli.html.PageFile;
import tern.tla.support.OutputFile;

/// Builds the page in three forms: a single HTML file that works offline; the same file without the
/// kernel and the data, for other protocols; and separate files that a server can deliver under a
/// strict content security policy.
public final class PageBuild {
  private static final String LIT = "META-INF/resources/webjars/lit-html/3.3.2/lit-html.js";

  // Patterns for the elements of `index.html` that refer to other files.
  private static final String KERNEL = "<script id=\"kernel\"[^>]*></script>";
  private static final String IMPORT_MAP = "(?s)<script type=\"importmap\">.*?</script>";
  private static final String MAIN = "<script type=\"module\"[^>]*></script>";
  private static final Pattern STYLESHEET =
      Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");

  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cntrl}%#\"\\\\<]");

  /// A pattern for JSDoc comments and indentation, which are stripped when the page is built as a
  /// single HTML file.
  private static final Pattern UNNEEDED = Pattern.compile("(?ms)/\\*\\*\\s.*?\\*/\\s*|^ +");

  private final Path web;
  private final String index;
  private final String kernel;

  private PageBuild(Path web, String kernel) throws IOException {
    this.web = web;
    this.kernel = kernel;
    this.index = Files.readString(web.resolve("index.html"));
  }

  /// Builds the page. The arguments are the repository's root and the build directory; the output
  /// goes to the subdirectory `page`.
  public static void main(String[] args) throws IOException, TeaVMToolException {
    var home = Path.of(args[0]);
    var data = CompletableFuture.supplyAsync(() -> PageData.of(home).toString());
    var kernel = KernelScript.compile(Path.of(args[1], "kernel"));
    write(home, kernel, Futures.await(data), Path.of(args[1], "page"));
  }

  /// Writes the page to `out`, first as separate files and then as a single HTML file. The single
  /// file comes last, because the launcher treats its existence as proof that the build is
  /// complete.
  static void write(Path home, String kernel, String data, Path out) throws IOException {
    var build = new PageBuild(home.resolve("checker/page/src/main/web"), kernel);
    build.site(Files.createDirectories(out.resolve(BuiltPage.SITE)), data);
    var page = build.inlined();
    OutputFile.write(out.resolve(BuiltPage.VIEWER), page.replaceFirst(KERNEL, ""));
    OutputFile.write(
        out.resolve(BuiltPage.FILE), PageFile.with(build.withKernel(page), "data", data));
  }

  private static String lit() throws IOException {
    try (var lit = PageBuild.class.getClassLoader().getResourceAsStream(LIT)) {
      if (lit == null) {
        throw new IOException(LIT + " is not on the class path");
      }
      return new String(lit.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /// Returns the source of each JavaScript module, by the name under which it is imported.
  private Map<String, String> modules() throws IOException {
    var modules = new TreeMap<String, String>();
    modules.put("lit-html", lit());
    try (var files = Files.list(web)) {
      for (var file : files.filter(f -> f.toString().endsWith(".js")).toList()) {
        modules.put(
            "tern/" + file.getFileName(), UNNEEDED.matcher(Files.readString(file)).replaceAll(""));
      }
    }
    modules.remove("tern/worker.js"); // a classic script, not a module
    modules.remove("tern/live.js"); // works only with the server of `tern run --page`
    return modules;
  }

  /// Returns `index.html` with its stylesheets and modules inside it.
  private String inlined() throws IOException {
    var imports =
        modules().entrySet().stream()
            .map(module -> "\"%s\":\"%s\"".formatted(module.getKey(), url(module.getValue())))
            .collect(Collectors.joining(",", "{\"imports\":{", "}}"));
    var page = index;
    for (var link : STYLESHEET.matcher(index).results().toList()) {
      page = page.replace(link.group(), "<style>" + escaped(read(link.group(1))) + "</style>");
    }
    page = replace(page, IMPORT_MAP, script("type=\"importmap\"", imports));
    return replace(page, MAIN, script("type=\"module\"", "import 'tern/main.js';"));
  }

  private String withKernel(String page) throws IOException {
    var worker = script("type=\"text/plain\" id=\"worker\"", read("worker.js"));
    return replace(page, KERNEL, script("type=\"text/plain\" id=\"kernel\"", kernel) + worker);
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

  private String read(String name) throws IOException {
    return Files.readString(web.resolve(name));
  }

  private void site(Path out, String data) throws IOException {
    Files.writeString(out.resolve("index.html"), PageFile.with(index, "data", data));
    Files.writeString(out.resolve("kernel-classes.js"), kernel);
    Files.writeString(out.resolve("live.html"), read("live.html"));
    Files.writeString(out.resolve("lit-html.js"), lit());
    try (var files = Files.list(web)) {
      for (var file : files.filter(it -> it.toString().matches(".*\\.(js|css)")).toList()) {
        Files.writeString(out.resolve(file.getFileName()), Files.readString(file));
      }
    }
  }
}
