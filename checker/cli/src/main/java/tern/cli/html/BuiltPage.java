package tern.cli.html;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tern.binding.Installation;
import tern.support.Cleanup;
import tern.support.StatusLine;
import tern.support.TextFiles;
import tern.support.UserError;

/// Locates the built files of Tern's browser page. In a Git clone of Tern, the launcher script
/// `checker/tern` builds them on first use.
public final class BuiltPage {
  /// The name of the self-contained HTML file.
  public static final String FILE = "tern.html";

  /// The name of the HTML file without the kernel and the lessons, for a user's protocol.
  public static final String VIEWER = "viewer.html";

  /// The name of the directory that holds the page as separate files, for a web server.
  public static final String SITE = "site";

  private static final String PREFIX = "tern: ";

  private BuiltPage() {}

  /// Returns the directory that contains [#FILE] and [#SITE], building them if needed. Throws a
  /// [UserError] if they are missing and cannot be built.
  public static Path directory() {
    var home = Installation.home();
    if (Files.isRegularFile(home.resolve("page").resolve(FILE))) {
      return home.resolve("page");
    }
    var launcher = System.getProperty("tern.launcher");
    if (launcher != null) {
      build(launcher);
    }
    var built = home.resolve("checker/page/target/page");
    if (!Files.isRegularFile(built.resolve(FILE))) {
      throw new UserError(
          Files.isDirectory(home.resolve("checker/page"))
              ? "the browser page is not built; run checker/tern page in " + home
              : "this copy of Tern does not contain the browser page; use checker/tern in a clone");
    }
    return built;
  }

  /// Returns the HTML of the [#VIEWER], which needs no build.
  public static String viewer() {
    var shipped = Installation.home().resolve("page").resolve(VIEWER);
    if (Files.isRegularFile(shipped)) {
      return TextFiles.read(shipped);
    }
    var sources = new WebSources(Installation.home());
    try {
      return sources.viewer();
    } catch (IOException e) {
      throw TextFiles.unreadable(sources.directory().toString(), e);
    }
  }

  private static void build(String launcher) {
    var builder = new ProcessBuilder("bash", launcher, "--build-page").redirectErrorStream(true);
    builder.environment().put(Cleanup.CHILD, "1");
    try {
      var process = Cleanup.start(builder);
      var error = "the page could not be built";
      try (var output = process.inputReader(UTF_8);
          var progress = new StatusLine()) {
        for (var line = output.readLine(); line != null; line = output.readLine()) {
          if (line.startsWith(PREFIX)) {
            error = line.substring(PREFIX.length());
          } else {
            progress.clear();
            System.err.println(line);
            progress.showTime("building the page");
          }
        }
      }
      if (process.onExit().join().exitValue() != 0) {
        throw new UserError(error);
      }
    } catch (IOException e) {
      throw new UserError("cannot build the page: " + TextFiles.reason(e), e);
    }
  }
}
