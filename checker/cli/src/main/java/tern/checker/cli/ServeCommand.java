package tern.checker.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `tern serve`: the page from a server on this machine.
@Command(
    name = "serve",
    description = {
      "Serves the page on 127.0.0.1 and opens it, until Ctrl-C.",
      "Exit code: 0 never, as it does not end by itself; 2 bad input, a port in use, or Ctrl-C.",
    },
    footer = {"  tern serve", "  tern serve --port 0"})
final class ServeCommand extends Subcommand {

  @Mixin private PortOption port = new PortOption();

  @Override
  boolean run() {
    port.serve(out());
    return true;
  }
}
