package tern.cli.html;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tern.support.Cleanup;
import tern.support.OutputFile;
import tern.support.TextFiles;
import tern.support.UserError;

/// Saves HTML pages and opens them in the user's browser.
public final class Browser {
  private Browser() {}

  /// Whether standard output is a terminal. The launcher `checker/tern` signals this by setting the
  /// system property `tern.paper`.
  public static boolean isTerminal() {
    return System.getProperty("tern.paper") != null;
  }

  /// Writes a page to `output`. If `output` is null, saves the page to a new file and opens it when
  /// standard output is a terminal, and otherwise prints it.
  public static void deliver(String page, @Nullable Path output, PrintWriter out) {
    if (output != null) {
      OutputFile.write(output, page);
    } else if (isTerminal()) {
      saveAndOpen(page, "tern-trace", out);
    } else {
      out.print(page);
      out.flush();
    }
  }

  /// Saves a page in the working directory and opens it. Adds a number to `name` rather than
  /// overwrite a file with different content.
  public static void saveAndOpen(String page, String name, PrintWriter out) {
    var file = Path.of(name + ".html");
    for (int i = 2; Files.exists(file) && !TextFiles.peek(file).equals(page); i++) {
      file = Path.of(name + "-" + i + ".html");
    }
    OutputFile.write(file, page);
    open(file.toUri(), out);
  }

  /// Prints an address and, on a terminal, opens it with `$BROWSER` or the system's default
  /// browser.
  public static void open(URI address, PrintWriter out) {
    out.println("The page is at " + address);
    out.flush();
    if (!isTerminal()) {
      return;
    }
    var opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
    try {
      // The shell starts the browser in the background and exits, so that the browser outlives
      // Tern.
      new ProcessBuilder(
              "sh",
              "-c",
              "${BROWSER:-$1} \"$2\" >/dev/null 2>&1 &",
              "sh",
              opener,
              withoutSecret(address).toString())
          .start()
          .onExit()
          .join();
    } catch (IOException | UserError _) {
      // The user can still open the address that was printed.
    }
  }

  /// Returns an address for the browser's command line, which every user of the machine can read. A
  /// server's address is secret, so a file that only this user can read redirects to it.
  static URI withoutSecret(URI address) throws IOException {
    if ("file".equals(address.getScheme())) {
      return address;
    }
    var file = Files.createTempFile(Cleanup.temporaryDirectory(), "open-", ".html");
    var page =
        """
        <!doctype html>
        <title>Tern</title>
        <meta http-equiv="refresh" content="0; url=%s">
        <a href="%1$s">Open the page</a>
        """
            .formatted(address);
    return Files.writeString(file, page).toUri();
  }
}
