package tern.checker.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.CephTrace;
import tern.checker.page.Browser;
import tern.checker.page.PageFile;
import tern.tla.OutputFile;
import tern.tla.UserError;
import tern.tla.trace.Behaviour;
import tern.words.correction.Corrections;
import tern.words.story.KernelMachine;

/// The command `tern page`, which writes the browser lessons as one HTML file, or serves them.
@Command(
    name = "page",
    description = {
      "Opens interactive lessons and free play in a browser.",
      "Writes the page as one HTML file. The kernel runs in the browser, so the file needs "
          + "no server and no network. In free play, you choose each step of a model.",
      "Exit code: 0 the file was written; 2 bad input.",
    },
    footer = {
      "  tern page",
      "  tern page --output lessons.html",
      "  tern page my.cfg --protocol sound",
      "  tern page cancel --steps 'ExportDir(r0, /a, r1); PublishStopping(r1)'",
    })
final class PageCommand extends Subcommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "Open the page on MODEL, a model name or a .cfg file, so that you can choose each "
              + "step yourself (default: start with the lessons).")
  private @Nullable String name;

  @Option(
      names = {"--steps", "--actions"},
      paramLabel = "EVENTS",
      description =
          "With MODEL: open the page in the state after EVENTS, a list of steps separated by "
              + "semicolons (default: none).")
  private String steps = "";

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

  @Mixin private PortOption port = new PortOption();
  @Mixin private ModelOptions models = new ModelOptions();

  @Override
  boolean run() {
    if (serve) {
      allowOnly("--serve", "--port");
      if (name != null) {
        throw new UserError(
            "--serve does not accept a model; choose the model in the page's free play");
      }
      port.serve(out());
    }
    refuse("--port"::equals, "%s requires --serve");
    OutputFile.checkAny(output);
    if (name == null) {
      refuse(
          option -> !option.equals("--output"),
          "%1$s requires a model, as in tern page MODEL %1$s ...");
    }
    var page = name == null ? PageFile.lessons() : PageFile.of(view(models.choose(name)));
    if (output == null) {
      Browser.saveAndOpen(page, "tern", out());
    } else {
      OutputFile.write(output, page);
    }
    return true;
  }

  private CephTrace view(CephBinding chosen) {
    var machine = new KernelMachine(chosen.model());
    var moves = new ArrayList<Behaviour.Move>();
    for (var step : steps.split(";", -1)) {
      if (!step.isBlank()) {
        var state = moves.isEmpty() ? machine.initial() : moves.getLast().next();
        try {
          moves.add(findEnabled(machine.moves(state), step, moves.size() + 1));
        } catch (UserError e) {
          throw new Corrections(chosen.model(), 0)
              .follow(new Behaviour(machine.initial(), moves))
              .explain(step.strip())
              .map(it -> new UserError("--steps: step " + (moves.size() + 1) + ": " + it, e))
              .orElse(e);
        }
      }
    }
    return chosen.view(new Behaviour(machine.initial(), moves), "", List.of());
  }

  private static Behaviour.Move findEnabled(List<Behaviour.Move> enabled, String step, int number) {
    var titles = enabled.stream().map(move -> String.valueOf(move.call())).toList();
    int found =
        titles.stream()
            .map(PageCommand::withoutWhitespace)
            .toList()
            .indexOf(withoutWhitespace(step));
    if (found < 0) {
      throw new UserError(
          "--steps: step %d, %s, is not enabled; enabled steps: %s"
              .formatted(
                  number, step.strip(), titles.isEmpty() ? "none" : String.join(", ", titles)));
    }
    return enabled.get(found);
  }

  private static String withoutWhitespace(String title) {
    return title.replaceAll("\\s", "");
  }
}
