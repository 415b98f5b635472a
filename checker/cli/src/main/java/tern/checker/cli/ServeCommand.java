package tern.checker.cli;

import picocli.CommandLine.Command;

/// The command `tern serve`, which serves the browser page on the loopback interface.
@Command(
    name = "serve",
    description = {
      "Serves the page on 127.0.0.1, like tern page --serve.",
      "Opens the page in a browser, and runs until interrupted.",
      "Exit code: 0 is never returned, because the server runs until interrupted; 2 bad "
          + "input, port in use, or interrupted.",
    },
    footer = {"  tern serve", "  tern serve paxos --port 0"})
final class ServeCommand extends AbstractPageCommand {
  @Override
  boolean run() {
    serve();
    return true;
  }
}
