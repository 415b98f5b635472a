package tern.cli.lab;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelPath;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.html.Browser;
import tern.cli.html.PageServer;
import tern.harness.Verdict;
import tern.kernel.Repair;
import tern.lab.servers.ClusterRun;
import tern.lab.servers.Jvm;
import tern.lab.servers.LiveView;
import tern.lab.servers.RunSettings;
import tern.lab.servers.WarmStart;
import tern.support.Cleanup;
import tern.support.OutputFile;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// The command `tern run`, which runs the kernel (Tern's Java version of the protocol) in real
/// processes, with client load and injected failures.
@Command(
    name = "run",
    description = {
      "Runs the kernel in real processes, under load and failures.",
      "The processes are Tern's servers, not Ceph's. After the run, the command verifies "
          + "the files that the clients wrote, and replays every logged step on the kernel.",
      "Exit code: 0 all checks pass, or with --lead, each finding has its expected outcome "
          + "on those processes; 1 otherwise; 2 bad input, a machine that is too slow, or a run "
          + "that tested nothing.",
    },
    footer = {
      "  tern run",
      "  tern run --kill 20 --pause 2 --slow-disk 5 --page",
      "  tern run --fault thawed",
      "  tern run --lead unknown-cancel",
    })
public final class RunCommand extends Subcommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "Take the ranks, directories, clients and exports from MODEL, a model name or a "
              + ".cfg file. The model's limits on the number of events do not apply (default: the "
              + "cluster that the options describe).")
  private @Nullable String name;

  @Option(
      names = "--lead",
      paramLabel = "NAME",
      description =
          "Make the processes follow the trace of NAME, a known bug that 'tern findings' "
              + "lists. The name 'all' runs every such trace (default: a random workload).")
  private @Nullable String findingToFollow;

  @Topic(Heading.MODEL)
  @Option(
      names = "--protocol",
      paramLabel = "PROTOCOL",
      description =
          "Use the variant PROTOCOL: "
              + ModelOptions.PROTOCOLS
              + " (default: 'sound'; 'seed' if --lead is given).")
  private @Nullable Protocol protocol;

  @Topic(Heading.MODEL)
  @Option(
      names = "--repair",
      paramLabel = "NAME",
      description =
          "Switch on the repair NAME, a fix for a bug in the modelled protocol; may be "
              + "repeated. The command tern repairs lists the names (default: none).")
  private List<Repair> repairs = new ArrayList<>();

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "Keep the run's output (the ranks' journals, the clients' files and the combined "
              + "log, merged.log) in DIR, which must be new or empty (default: a temporary "
              + "directory).")
  private @Nullable Path directory;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description =
          "With MODEL: write the steps to FILE, as a trace for tern replay and tern explain (default: no file).")
  private @Nullable Path trace;

  @Topic(Heading.OUTPUT)
  @Option(names = "--page", description = "Also show the run in a browser (default: off).")
  private boolean page;

  @Topic(Heading.OUTPUT)
  @Option(names = "--json", description = "Print only the verdict, as JSON (default: text).")
  private boolean json;

  @Mixin private RunOptions options = new RunOptions();

  @Override
  protected Verdict run() {
    try {
      return Verdict.of(findingToFollow == null ? runWorkload() : runFindings(findingToFollow));
    } catch (IOException e) {
      var fallback =
          directory == null ? System.getProperty("java.io.tmpdir") : directory.toString();
      var file = e instanceof FileSystemException failed ? failed.getFile() : null;
      throw new UserError(
          "cannot write to %s: %s".formatted(file == null ? fallback : file, TextFiles.reason(e)),
          e);
    }
  }

  private boolean runFindings(String finding) throws IOException {
    allowOnly("--lead", List.of("--protocol", "--repair", "--directory", "--json"));
    if (name != null) {
      throw new UserError("--lead uses the model of the finding; remove " + name);
    }
    return new FindingsRun(enabledRepairs(Protocol.SEED), isReef(), json, this::print)
        .run(FindingsRun.chosen(finding, this::note), runDirectory());
  }

  /// Returns all repairs for the protocol `sound`, and otherwise those of `--repair`.
  private TreeSet<Repair> enabledRepairs(Protocol defaultProtocol) {
    return (protocol == null ? defaultProtocol : protocol) == Protocol.SOUND
        ? TreeSet.of(Repair.values())
        : TreeSet.ofAll(repairs);
  }

  private boolean isReef() {
    return protocol == Protocol.REEF;
  }

  private RunSettings settings() {
    if (name == null) {
      if (trace != null) {
        throw new UserError("--trace requires a model, as in tern run back-recovers --trace FILE");
      }
      return options.settings(options.shape(), enabledRepairs(Protocol.SOUND), isReef());
    }
    refuse(
        List.of("--ranks", "--clients", "--dirfrags", "--mkdir"),
        "%s cannot be combined with a model; remove the option or the model");
    var model = new ModelOptions().choose(name).model();
    if (!model.kills().isEmpty() || model.shape().settings().injectSessionRace()) {
      throw new UserError(
          name
              + " uses kill points or delays imports, which tern run does not support; choose another model");
    }
    return options.settings(
        model.shape(),
        enabledRepairs(Protocol.SOUND).addAll(model.repairs()),
        isReef() || model.reef());
  }

  private boolean runWorkload() throws IOException {
    var settings = settings();
    OutputFile.checkAny(trace);
    var runDirectory = runDirectory();
    var out = out();
    var view = new LiveView(json ? new PrintWriter(Writer.nullWriter()) : out);
    try (var server = page ? PageServer.live(view::json) : null;
        view) {
      if (server != null) {
        Browser.open(server.address().resolve("live.html"), json ? err() : out);
        view.awaitViewer();
      }
      int restarts = settings.kills() + settings.pauses();
      var jvm = WarmStart.of(Jvm.of(settings.setup().isSmall()), restarts);
      var outcome = ClusterRun.run(settings, runDirectory, jvm, view::tell, view::show);
      view.end(outcome.lines());
      if (json) {
        out.println(outcome.json());
      }
      if (trace != null) {
        OutputFile.write(trace, outcome.trace(ModelPath.stored(traceHeader(settings), trace)));
      }
      if (outcome.inconclusive().isPresent()) {
        throw new UserError(outcome.inconclusive().get());
      }
      return outcome.isWell();
    }
  }

  /// Returns the header for `--trace`. A run ignores the model's budgets, so the header raises them
  /// far enough for a replay.
  private TraceHeader traceHeader(RunSettings settings) {
    var budgets =
        TreeMap.ofEntries(
            Vector.of("Exports", "Pins", "Failures", "Standbys", "Stops", "Restarts", "Drains")
                .map(it -> Tuple.of("Max" + it, "1000000")));
    var variant = protocol == null ? Protocol.SOUND : protocol;
    return new TraceHeader(
        name,
        variant.toString(),
        variant == Protocol.SOUND
            ? List.of()
            : settings.setup().repairs().map(Repair::toString).toJavaList(),
        budgets.toJavaMap(),
        /* violates= */ null);
  }

  /// Creates the directory for the run's output: `--directory`, or else a temporary one.
  private Path runDirectory() throws IOException {
    if (directory == null) {
      return Cleanup.temporaryDirectory();
    }
    if (Files.isRegularFile(directory)) {
      throw new UserError(directory + " is a file; --directory needs a new or empty directory");
    }
    try (var inside = Files.list(Files.createDirectories(directory))) {
      if (inside.findAny().isPresent()) {
        throw new UserError(
            directory + " is not empty; --directory needs a new or empty directory");
      }
    }
    return directory.toAbsolutePath();
  }
}
