package tern.cli.teach;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Binding;
import tern.binding.Installation;
import tern.binding.PageStart;
import tern.binding.TraceView;
import tern.binding.report.Units;
import tern.ceph.model.file.ModelFile;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.ProtocolCommand;
import tern.cli.html.Browser;
import tern.cli.html.PageFile;
import tern.cli.html.PageServer;
import tern.cli.html.SavedTrace;
import tern.cli.teach.lesson.Course;
import tern.cli.traces.OpenTrace;
import tern.cli.traces.TraceOpener;
import tern.cli.traces.TraceOrigin;
import tern.engine.text.Plain;
import tern.support.StatusLine;
import tern.support.UserError;
import tern.tla.trace.TraceReader;

/// The options that choose the content of the browser page, for `page` and `serve`.
@Command(modelTransformer = AbstractPageCommand.WithoutJson.class)
abstract class AbstractPageCommand extends ProtocolCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "Open the page on MODEL, so that you can choose each step yourself: a "
              + "model name, a .cfg file, a TLA+ spec FILE.tla, an example, a Java class or its source FILE.java. A trace file, also the .json file that a "
              + "failed test has written, opens as a trace (default: start with the "
              + "lessons).")
  @Nullable String name;

  @Option(
      names = {"--steps", "--actions"},
      paramLabel = "EVENTS",
      description =
          "With MODEL: open the page in the state after EVENTS, a list of steps separated by "
              + "semicolons (default: none).")
  private String steps = "";

  @Option(
      names = "--goal",
      paramLabel = "PREDICATE",
      description =
          "With MODEL: set the task of reaching a state that satisfies PREDICATE, "
              + "written as for tern find. A search checks that this is possible "
              + "(default: none).")
  private @Nullable String goal;

  @Option(
      names = "--lesson",
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "Check the lessons in these Markdown files by search, and show them in this order. "
              + "MODEL is the protocol of the tasks that name none (default: Tern's own lessons).")
  List<Path> lessons = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Serve the page on PORT; 0 selects any free port (default: ${DEFAULT-VALUE}).")
  private int port = 8376;

  @Mixin ModelOptions models = new ModelOptions();

  /// Removes the option `--json`, which the other commands for a class have.
  static final class WithoutJson implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      return command.remove(command.findOption("--json"));
    }
  }

  /// Returns the page as one file, or null if the options ask only for Tern's own lessons.
  @Nullable String page() {
    if (!lessons.isEmpty()) {
      return course().page();
    }
    if (name == null) {
      refuseModelOptions();
      return null;
    }
    if (isTrace(Path.of(name))) {
      return pageOfTrace(Path.of(name));
    }
    var binding = bind(models, name);
    return PageFile.of(StatusLine.during("exploring " + name, () -> binding.page(start())));
  }

  private void refuseModelOptions() {
    refuseAllBut(
        List.of("--output", "--serve", "--port"),
        "%1$s requires a model or a class, as in tern " + spec.name() + " MODEL %1$s ...");
  }

  /// Returns the steps and the goal with which the page opens.
  PageStart start() {
    return new PageStart(
        Stream.of(steps.split(";", -1)).filter(it -> !it.isBlank()).toList(), goal);
  }

  /// Whether `file` exists, and its name is not that of a model, a spec or a source.
  static boolean mayBeTrace(Path file) {
    return Files.isRegularFile(file)
        && file.toString().matches(".*[./].*(?<!\\.cfg|\\.tla|\\.java)");
  }

  /// Whether a file is meant as a trace. Any other may be a model's file with an unusual name.
  private static boolean isTrace(Path file) {
    return file.toString().endsWith(".json")
        || (mayBeTrace(file)
            && (file.toString().matches(".*\\.(ndjson|html|mmd|txt|steps)")
                || TraceReader.looksLikeTrace(TraceReader.text(file))));
  }

  private String pageOfTrace(Path file) {
    if (TraceOrigin.isSavedPage(TraceReader.text(file))) {
      refuseModelOptions();
      return PageFile.of(SavedTrace.read(file));
    }
    return switch (new TraceOpener(this, models, /* model= */ null).open(file)) {
      case OpenTrace.Foreign(var view) -> {
        refuseModelOptions();
        yield PageFile.of(view);
      }
      case OpenTrace.Bound bound -> PageFile.of(view(bound));
      case OpenTrace.WithoutModel _ ->
          throw new UserError(
              file + " does not name its model; open it with tern explain --format html");
    };
  }

  /// Replays a trace for the page.
  TraceView view(OpenTrace.Bound opened) {
    refuse(List.of("--steps", "--goal"), "%s cannot be combined with a trace");
    var binding = opened.binding();
    binding.requireViewable(opened.trace());
    binding.requireFitsPage(opened.trace());
    return binding.explainReplay(opened.trace(), opened.replay(this::note));
  }

  /// Returns the class or model that a task of a lesson names. A built-in model takes precedence
  /// over a class of the same name.
  private Binding<?, ?, ?> bindForTask(String model, SortedMap<String, String> set) {
    boolean loadsClass =
        isUserProtocol(model)
            && (ModelFile.isPath(model) || !ModelFile.isThere(Installation.models(), model));
    return loadsClass ? load(model, set) : ModelOptions.with(model, set);
  }

  private Course course() {
    refuse(
        List.of("--steps", "--goal"),
        "%s cannot be combined with --lesson; a task has the settings begin and goal");
    if (name == null) {
      refuse(
          List.of("--set", "--protocol", "--repair"),
          "%s requires a model or a class before --lesson");
    }
    var course = new Course(name == null ? null : bind(models, name), this::bindForTask);
    for (int i = 0; i < lessons.size(); i++) {
      var file = lessons.get(i);
      var label = String.valueOf(i + 1);
      var lesson = StatusLine.during("checking " + file, () -> course.add(file, label));
      err().println(Plain.of(file + ": checked by search: " + lesson.summary()));
      course.takeWarnings().forEach(it -> err().println(Plain.of(it.line())));
      err().flush();
    }
    return course;
  }

  /// Serves the page and opens it in a browser. Blocks until a signal ends the process.
  void serve() {
    try (var server = server(Units.within("--port", port, 0, 65_535))) {
      Browser.open(server.address(), out());
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  /// Starts a server for the [#page].
  PageServer server(int port) {
    var page = page();
    return page == null ? PageServer.start(port) : PageServer.start(port, page);
  }

  @Override
  protected boolean warnsOfConstantsAtOnce() {
    return true;
  }
}
