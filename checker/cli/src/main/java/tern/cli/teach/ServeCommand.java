package tern.cli.teach;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tern.binding.Binding;
import tern.binding.user.ServedProtocol;
import tern.binding.user.UserBinding;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.html.PageFile;
import tern.cli.html.PageServer;
import tern.cli.html.SavedTrace;
import tern.cli.traces.TraceOpener;
import tern.cli.traces.TraceOrigin;
import tern.harness.Verdict;
import tern.support.UserError;
import tern.tla.trace.TraceReader;
import tools.jackson.databind.node.ObjectNode;

/// The command `tern serve`, which serves the browser page on the loopback interface.
@Command(
    name = "serve",
    description = {
      "Serves the page on 127.0.0.1, for a protocol of any size.",
      "Opens the page in a browser, and runs until interrupted. The steps of an example, a class "
          + "or a spec are computed as you take them. If you name a trace of one, you can go "
          + "back and take other steps.",
      "Exit code: 0 is never returned, because the server runs until interrupted; 2 bad "
          + "input, port in use, or interrupted.",
    },
    footer = {
      "  tern serve",
      "  tern serve paxos --port 0",
      "  tern serve Raft.java --set elections=3",
      "  tern serve target/tern/Raft-5f0c21aa.json --model Raft.java"
    })
public final class ServeCommand extends AbstractPageCommand {
  private static final Duration REQUEST_TIME = Duration.ofSeconds(10);

  @Topic(Heading.MODEL)
  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "With a trace: compute other steps with MODEL, a Java class, FILE.java or FILE.tla (default: the model that the trace names; the trace of a failed test names none).")
  private @Nullable String model;

  @Override
  protected Verdict run() {
    serve();
    return Verdict.PASSED;
  }

  @Override
  PageServer server(int port) {
    if (name != null && lessons.isEmpty() && mayBeTrace(Path.of(name))) {
      return ofTrace(port, Path.of(name));
    }
    refuse(List.of("--model"), "%s requires a trace, as in tern serve TRACE %1$s MODEL");
    return name != null && lessons.isEmpty() && isUserProtocol(name)
        ? onDemand(port, bind(models, name), List.of())
        : super.server(port);
  }

  private PageServer ofTrace(int port, Path file) {
    var text = TraceReader.text(file);
    boolean saved = TraceOrigin.isSavedPage(text);
    if (model == null && (saved || TraceOrigin.isForeign(text))) {
      var server = super.server(port);
      note("To take other steps than those of the trace, name its protocol with --model.");
      return server;
    }
    refuse(List.of("--steps", "--goal"), "%s cannot be combined with a trace");
    if (saved && model != null) {
      return onDemand(port, bind(models, model), List.of(SavedTrace.read(file)));
    }
    var opened = new TraceOpener(this, models, model).openBound(file);
    var binding = opened.binding();
    var view = view(opened);
    return binding instanceof UserBinding
        ? onDemand(port, binding, List.of(view.page()))
        : PageServer.start(port, PageFile.of(view));
  }

  /// Starts a server that computes steps on demand.
  ///
  /// @param traces the page data of the trace to open, if there is one
  private PageServer onDemand(int port, Binding<?, ?, ?> binding, List<ObjectNode> traces) {
    if (!(binding instanceof UserBinding own)) {
      throw new UserError("--model: the trace of a failed test needs a class or a spec");
    }
    var protocol = new ServedProtocol(own, start(), REQUEST_TIME);
    var data = protocol.page();
    traces.forEach(it -> data.withArray("graphs").addAll(it.withArray("graphs")));
    return PageServer.start(port, PageFile.of(data), protocol);
  }
}
