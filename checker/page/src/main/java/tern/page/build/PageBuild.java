package tern.page.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.teavm.tooling.TeaVMToolException;
import tern.ceph.verify.check.Futures;
import tern.cli.html.BuiltPage;
import tern.cli.html.WebSources;
import tern.engine.page.PageHtml;
import tern.support.OutputFile;

/// Builds the page in three forms: a single HTML file that works offline; the same file without the
/// kernel and the data, for other protocols; and separate files that a server can deliver under a
/// strict content security policy.
public final class PageBuild {
  private PageBuild() {}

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
    var web = new WebSources(home);
    writeSite(web, kernel, data, Files.createDirectories(out.resolve(BuiltPage.SITE)));
    OutputFile.write(out.resolve(BuiltPage.VIEWER), web.viewer());
    OutputFile.write(
        out.resolve(BuiltPage.FILE), PageHtml.with(web.withKernel(kernel), "data", data));
  }

  private static void writeSite(WebSources web, String kernel, String data, Path out)
      throws IOException {
    var index = PageHtml.with(web.read("index.html"), "data", data);
    Files.writeString(out.resolve("index.html"), index);
    Files.writeString(out.resolve("kernel-classes.js"), kernel);
    Files.writeString(out.resolve("live.html"), web.read("live.html"));
    Files.writeString(out.resolve("lit-html.js"), WebSources.lit());
    try (var files = Files.list(web.directory())) {
      for (var file : files.filter(it -> it.toString().matches(".*\\.(js|css)")).toList()) {
        Files.writeString(out.resolve(file.getFileName()), Files.readString(file));
      }
    }
  }
}
