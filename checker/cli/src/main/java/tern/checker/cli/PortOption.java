package tern.checker.cli;

import java.io.PrintWriter;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Option;
import tern.checker.check.Units;
import tern.checker.page.Browser;
import tern.checker.page.PageServer;

/// The port of the page's server, for `serve` and `page --serve`.
final class PortOption {
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Serve the page on PORT; 0 selects any free port (default: ${DEFAULT-VALUE}).")
  private int port = 8376;

  /// Serves the page and opens it in a browser. Blocks until a signal ends the process.
  void serve(PrintWriter out) {
    try (var server = PageServer.start(Units.within("--port", port, 0, 65_535))) {
      Browser.open(server.address(), out);
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}
