package tern.checker.cli;

import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tern.checker.check.Units;
import tern.checker.page.Browser;
import tern.checker.page.PageServer;

/// `tern serve`: the page from a server on this machine.
@Command(
    name = "serve",
    description = {
      "Serves the page on 127.0.0.1 and opens it, until Ctrl-C.",
      "Exit code: 0 never, as it does not end by itself; 2 bad input, a port in use, or Ctrl-C.",
    },
    footerHeading = "%nExamples:%n",
    footer = {"  tern serve", "  tern serve --port 0"})
final class ServeCommand extends Subcommand {

  @Option(
      names = "--port",
      paramLabel = "NUMBER",
      description = "The port, by default ${DEFAULT-VALUE}; 0 is any that is free.")
  private int port = 8376;

  @Override
  boolean run() {
    try (var server = PageServer.start(Units.within("--port", port, 0, 65_535))) {
      Browser.open(server.address(), out());
      new Semaphore(0).acquireUninterruptibly(); // until a signal ends the process
    }
    return true;
  }
}
