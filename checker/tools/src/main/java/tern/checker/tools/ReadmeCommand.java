package tern.checker.tools;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tern.checker.cli.Main;
import tern.checker.cli.ToolCommand;
import tern.checker.docs.Document;
import tern.checker.docs.Documents;
import tern.checker.model.Installation;

/// `tern readme`: checks or regenerates the generated parts of the manual.
@Command(
    name = "readme",
    description = {
      "Reports or regenerates stale generated parts of the manual.",
      "They are in docs/*.md and spec/coverage/COVERAGE.md.",
      "Exit code: 0 nothing is stale, 1 something is, 2 bad input.",
    },
    footerHeading = "%nExample:%n",
    footer = "  tern readme --write")
public final class ReadmeCommand implements ToolCommand {
  @Option(names = "--write", description = "Regenerate the stale parts.")
  private boolean write;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    boolean holds = true;
    for (var document : Documents.of(Installation.home(), Coverages.exploreAll())) {
      holds &= reportOrWrite(document);
    }
    return holds ? Main.HOLDS : Main.VIOLATED;
  }

  /// Prints which parts of a document are stale, and rewrites them if `--write` is given. Returns
  /// whether the document is up to date afterwards.
  private boolean reportOrWrite(Document document) {
    var name = document.file();
    var parts = String.join(", ", document.stale());
    if (parts.isEmpty()) {
      spec.commandLine().getOut().println(name + ": nothing is stale");
    } else if (write) {
      document.write();
      spec.commandLine().getOut().println(name + ": wrote " + parts);
    } else {
      spec.commandLine()
          .getErr()
          .println(name + ": stale: " + parts + " (tern readme --write regenerates them)");
    }
    return parts.isEmpty() || write;
  }
}
