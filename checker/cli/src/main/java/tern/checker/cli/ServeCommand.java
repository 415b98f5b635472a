package tern.checker.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tern.checker.page.Browser;
import tern.checker.page.PageServer;
import tern.tla.UserError;

/// `tern serve`: the page from a server on this machine.
@Command(
    name = "serve",
    description = {
      "Serves the page on 127.0.0.1 and opens it, until Ctrl-C.",
      "Exit code: 0 never, as it does not end by itself; 2 bad input, a port in use, or Ctrl-C.",
    },
    footerHeading = "%nExamples:%n",
    footer = {"  tern serve", "  tern serve --port 0"})
final class ServeCommand implements Callable<Integer> {
  private static final int LAST_PORT = 65_535;

  @Option(
      names = "--port",
      paramLabel = "NUMBER",
      description = "The port, by default ${DEFAULT-VALUE}; 0 is any that is free.")
  private int port = 8376;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    if (port < 0 || port > LAST_PORT) {
      throw new UserError("--port must be from 0 to " + LAST_PORT + ": " + port);
    }
    try (var server = PageServer.start(port)) {
      Browser.open(server.address(), spec.commandLine().getOut());
      Thread.currentThread().join();
    }
    return Main.HOLDS;
  }
}
