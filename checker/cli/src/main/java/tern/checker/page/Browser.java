package tern.checker.page;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tern.tla.OutputFile;
import tern.tla.TextFiles;

/// Brings a page before its reader.
public final class Browser {
  private Browser() {}

  /// Whether a person reads the standard output: `checker/tern` then sets the property
  /// `tern.paper`.
  public static boolean isWatched() {
    return System.getProperty("tern.paper") != null;
  }

  /// Writes a page to `output`. Without one it goes to a pipe as it is, and on a terminal to a new
  /// file, which is opened.
  public static void deliver(String page, @Nullable Path output, PrintWriter out) {
    if (output != null) {
      OutputFile.write(output, page);
    } else if (isWatched()) {
      saveAndOpen(page, "tern-trace", out);
    } else {
      out.print(page);
      out.flush();
    }
  }

  /// Writes a page to the working directory, under a name that no other file has.
  public static void saveAndOpen(String page, String name, PrintWriter out) {
    var file = Path.of(name + ".html");
    for (int i = 2; Files.exists(file) && !TextFiles.peek(file).equals(page); i++) {
      file = Path.of(name + "-" + i + ".html");
    }
    OutputFile.write(file, page);
    open(file.toUri(), out);
  }

  /// Prints an address, and on a terminal opens it with `$BROWSER` or the system's own browser.
  public static void open(URI address, PrintWriter out) {
    out.println("The page is at " + address);
    out.flush();
    if (!isWatched()) {
      return;
    }
    var opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
    try {
      // The shell ends at once, so that the browser is no child that ends with Tern.
      new ProcessBuilder(
              "sh",
              "-c",
              "${BROWSER:-$1} \"$2\" >/dev/null 2>&1 &",
              "sh",
              opener,
              address.toString())
          .start()
          .onExit()
          .join();
    } catch (IOException _) {
      // The address is printed.
    }
  }
}
