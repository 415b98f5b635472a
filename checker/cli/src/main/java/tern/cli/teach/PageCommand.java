package tern.cli.teach;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.html.Browser;
import tern.cli.html.PageFile;
import tern.harness.Verdict;
import tern.support.OutputFile;

/// The command `tern page`, which writes the browser lessons as one HTML file, or serves them.
@Command(
    name = "page",
    description = {
      "Opens interactive lessons and free play in a browser.",
      "Writes the page as one HTML file, which needs no server and no network. "
          + "In free play, you choose each step. The page runs Ceph's models itself; "
          + "for an example or a class, it carries all reachable states (for a larger protocol, use tern serve).",
      "Exit code: 0 the file was written; 2 bad input.",
    },
    footer = {
      "  tern page",
      "  tern page --output lessons.html",
      "  tern page two-phase-commit --set crashes=1",
      "  tern page org.example.Lock --class-path target/classes --goal 'Exclusive fails'",
      "  tern page paxos --lesson first.md second.md",
      "  tern page my.cfg --protocol sound",
      "  tern page cancel --steps 'ExportDir(r0, /a, r1); PublishStopping(r1)'",
    })
public final class PageCommand extends AbstractPageCommand {
  @Topic(Heading.OUTPUT)
  @Option(
      names = "--output",
      paramLabel = "FILE",
      description =
          "Write the page to FILE, and do not open it (default: open a new tern.html in the working directory).")
  private @Nullable Path output;

  @Option(
      names = "--serve",
      description =
          "Serve the page on 127.0.0.1 until interrupted, instead of writing a file (default: off).")
  private boolean serve;

  @Override
  protected Verdict run() {
    if (serve) {
      refuse(List.of("--output"), "--serve cannot be combined with %s");
      serve();
    }
    refuse(List.of("--port"), "%s requires --serve");
    OutputFile.checkAny(output);
    var page = Objects.requireNonNullElseGet(page(), PageFile::lessons);
    if (output == null) {
      Browser.saveAndOpen(page, "tern", out());
    } else {
      OutputFile.write(output, page);
    }
    return Verdict.PASSED;
  }
}
