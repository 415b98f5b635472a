package tern.tools;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tern.binding.Installation;
import tern.ceph.model.file.Manifest.Size;
import tern.ceph.model.file.ModelFile;
import tern.cli.command.ExitCodes;
import tern.cli.command.ToolCommand;
import tern.tools.docs.Document;
import tern.tools.docs.Documents;

/// `tern readme`: checks or regenerates the generated parts of the manual.
@Command(
    name = "readme",
    description = {
      "Checks or regenerates the generated tables of the manual.",
      "The tables are in docs/ and spec/. The command explores every"
          + " model that TLC can check, which takes several minutes.",
      "Exit code: 0 all tables are up to date or were rewritten; 1 some are stale; 2 bad "
          + "input.",
    },
    footerHeading = "%nExamples:%n",
    footer = {"  tern readme --write"})
public final class ReadmeCommand implements ToolCommand {
  @Option(names = "--write", description = "Rewrite the stale tables (default: only list them).")
  private boolean write;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    var coverage = CoverageCommand.explore(ModelFile.upTo(Installation.models(), Size.ALL));
    boolean holds = true;
    for (var document : Documents.of(Installation.home(), coverage)) {
      holds &= reportOrWrite(document);
    }
    return holds ? ExitCodes.PASSED : ExitCodes.VIOLATED;
  }

  /// Prints which generated sections of a document are out of date, and rewrites them if `--write`
  /// is given. Returns whether the document is up to date afterwards.
  private boolean reportOrWrite(Document document) {
    var name = document.file();
    var parts = String.join(", ", document.stale());
    if (parts.isEmpty()) {
      spec.commandLine().getOut().println(name + ": up to date");
    } else if (write) {
      document.write();
      spec.commandLine().getOut().println(name + ": regenerated " + parts);
    } else {
      spec.commandLine()
          .getErr()
          .println(name + ": stale parts: " + parts + "; run tern readme --write");
    }
    return parts.isEmpty() || write;
  }
}
