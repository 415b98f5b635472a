package tern.cli.fuzz;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Binding;
import tern.binding.Installation;
import tern.binding.report.Units;
import tern.ceph.CephBinding;
import tern.ceph.findings.Findings;
import tern.ceph.fuzz.FindingBenchmark;
import tern.ceph.fuzz.FindingBenchmarkReport;
import tern.ceph.fuzz.generated.ClusterSize;
import tern.ceph.model.file.ModelFile;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.FuzzTask;
import tern.cli.command.GeneratedModel;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.NotOnSpark;
import tern.cli.command.OptionFilters;
import tern.cli.command.ProtocolCommand;
import tern.cli.command.SkipOption;
import tern.cli.command.SparkOption;
import tern.cli.command.StepsFile;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.command.UntilHint;
import tern.cli.html.Browser;
import tern.cli.html.PageFile;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.verdict.Judgement;
import tern.harness.Verdict;
import tern.support.OutputFile;
import tern.support.TextFiles;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// The command `tern fuzz`, which searches for violations by running a protocol's steps in random
/// orders. It shortens the trace of each violation that it finds.
@Command(
    name = "fuzz",
    description = {
      "Takes steps in random orders, and shrinks each violation found.",
      "Exit code: 0 nothing was found; 1 a violation was found, or a state that satisfies"
          + " the given predicate; 2 bad input, or not decided, for example because no walk reached a sometimes property.",
    },
    footer = {
      "  tern fuzz src/main/java/org/example/Lock.java --set clients=9 --output found",
      "  tern fuzz cancel",
      "  tern fuzz thrash --protocol sound --scale 3 --time 10m --corpus corpus",
      "  tern fuzz handover --protocol sound --network loss",
      "  tern fuzz --ranks 128 --directories 100000 --clients 1000",
      "  tern fuzz --swarm --protocol sound --time 10m --output found",
      "  tern fuzz --findings",
    })
public final class FuzzCommand extends ProtocolCommand {
  private static final int MAX_SCALE = 1_000_000;

  /// Matches trailing arguments that form a predicate, because no model's name looks like them.
  private static final Pattern PREDICATE = Pattern.compile(".*[ =<>].*");

  /// The options that may accompany `--swarm`.
  private static final List<String> WITH_SWARM =
      List.of(
          "--protocol",
          "--repair",
          "--set",
          "--time",
          "--events",
          "--random-seed",
          "--threads",
          "--steps",
          "--scheduler",
          "--until",
          "--output",
          "--json");

  /// The options that may accompany `--ranks`.
  private static final List<String> WITH_RANKS =
      List.of(
          "--directories",
          "--clients",
          "--check-every",
          "--protocol",
          "--repair",
          "--set",
          "--time",
          "--events",
          "--random-seed",
          "--steps",
          "--until",
          "--output",
          "--log",
          "--json");

  /// The options that may accompany `--replay`.
  private static final List<String> WITH_REPLAY =
      List.of(
          "--protocol",
          "--repair",
          "--set",
          "--scale",
          "--network",
          "--class-path",
          "--config",
          "--library",
          "--tlc");

  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "The models to fuzz: names that 'tern models' lists, or .cfg files. Alternatively, "
              + "one TLA+ spec FILE.tla, or the name of one Java class that implements your own protocol. If a predicate on "
              + "states follows the models, the fuzzer searches for a state that satisfies it "
              + "instead of for violations; 'tern help find' has the grammar.")
  private List<String> words = List.of();

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--scale",
      paramLabel = "N",
      description =
          "Multiply by N each of the model's limits on how often an event may happen, such as"
              + " MaxFailures (default: 1).")
  private int scale = 1;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--log",
      paramLabel = "FILE",
      description =
          "Write the longest random walk to FILE, as a trace for tern validate (default: no file).")
  private @Nullable Path log;

  @NotOnSpark
  @Option(
      names = "--replay",
      paramLabel = "FILE.steps",
      description =
          "Instead of fuzzing, replay the steps in FILE.steps. A run with --network and "
              + "--output writes such a file for a violation that it finds. The file names its model "
              + "and options, which the command line may override (default: off).")
  private @Nullable Path replay;

  @NotOnSpark
  @Option(
      names = "--findings",
      description =
          "Benchmark the fuzzer: count the steps that it needs to rediscover each known bug "
              + "that 'tern findings' lists. To select some of those bugs, give their names instead"
              + " of MODEL. Exits with 1 if a bug is missed (default: off).")
  private boolean findings;

  @NotOnSpark
  @Option(
      names = "--swarm",
      description =
          "Instead of MODEL, fuzz models with random trees, settings and budgets: a few at "
              + "length, and many briefly. --set fixes a constant in all of them (default: off).")
  private boolean swarm;

  @Mixin private SkipOption skip = new SkipOption();
  @Mixin private GeneratedClusterOptions cluster = new GeneratedClusterOptions();

  @Mixin FuzzOptions options = new FuzzOptions();

  @Mixin SparkOption spark = new SparkOption();

  @Mixin private ModelOptions models = new ModelOptions();

  @Override
  protected Verdict run() {
    Units.within("--scale", scale, 1, MAX_SCALE);
    if (spark.wanted()) {
      refuseIf(OptionFilters.notOnSpark(), "%s does not run on Spark");
      models.skipOwnInvariants();
    }
    if (findings) {
      allowOnly("--findings", List.of("--events", "--scheduler", "--json"));
      return Verdict.of(benchmark());
    }
    return conclude(swarm ? fuzzSwarm() : fuzzClusterOrModels());
  }

  /// Fuzzes the cluster of `--ranks`, or else the named models.
  private Judgement fuzzClusterOrModels() {
    OutputFile.checkAny(log);
    try {
      return cluster.size().map(this::fuzzCluster).orElseGet(this::fuzzModels);
    } catch (UncheckedIOException e) { // thrown when the corpus cannot be read or written
      throw new UserError(
          e.getMessage() + ": " + TextFiles.reason(Objects.requireNonNull(e.getCause())), e);
    }
  }

  FuzzReport.Output output() {
    return new FuzzReport.Output(
        out(), err(), json, detail(), options.output(), new UntilHint(options.untilFirst()));
  }

  /// Measures how quickly the fuzzer rediscovers known bugs: those named on the command line, or
  /// else all of them. Each bug is searched for with several random seeds. Returns true if, for
  /// every bug, most of these searches found it.
  private boolean benchmark() {
    var strategy = options.settings(/* models= */ 1, CampaignSettings.DEFAULT_STEPS).strategy();
    var known = Findings.of(Installation.spec());
    var named = words.stream().map(name -> known.named(name, this::note)).toList();
    if (!json) {
      print(FindingBenchmarkReport.head());
    }
    var trials = new ArrayList<FindingBenchmark>();
    for (var finding : known.all()) {
      if (named.isEmpty() || named.contains(finding)) {
        var trial =
            FindingBenchmark.of(
                Installation.spec(), finding, options.events(FindingBenchmark.EVENTS), strategy);
        trials.add(trial);
        print(json ? FindingBenchmarkReport.json(trial) : FindingBenchmarkReport.row(trial));
      }
    }
    var report = new FindingBenchmarkReport(trials);
    if (!json) {
      print(report.summary());
    }
    return report.found() == trials.size();
  }

  /// Fuzzes random models.
  private Judgement fuzzSwarm() {
    if (!words.isEmpty()) {
      throw new UserError("--swarm draws its own models; remove " + words.getFirst());
    }
    allowOnly("--swarm", WITH_SWARM);
    options.prepareOutput();
    return new SwarmRun(models, this).run();
  }

  /// Fuzzes a generated cluster.
  private Judgement fuzzCluster(ClusterSize size) {
    if (!words.isEmpty()) {
      throw new UserError(
          "--ranks generates its own cluster and takes no model; remove " + words.getFirst());
    }
    allowOnly("--ranks", WITH_RANKS);
    options.prepareOutput();
    return new GeneratedClusterRun(
            GeneratedModel.of(models, size, TraceHeader.UNKNOWN), cluster.checkEvery(), this)
        .run(log);
  }

  /// Fuzzes the named models, or replays a file.
  private Judgement fuzzModels() {
    if (replay != null) {
      return replaySteps(replay) ? Judgement.violated() : Judgement.passed();
    }
    var names = modelNames();
    requireSingleClass(names);
    if (log != null && names.size() > 1) {
      throw new UserError("--log applies to a single model; name only one");
    }
    if (log != null && !options.faults().isEmpty()) {
      throw new UserError(
          "--log cannot be combined with --network, because the spec has no steps for network faults");
    }
    var settings = options.settings(names.size(), CampaignSettings.DEFAULT_STEPS);
    var predicate = wordsFrom(names.size());
    // Prepare all models first, so that bad input is reported before any fuzzing starts.
    var runs = new ArrayDeque<Supplier<FuzzRun>>();
    for (var name : new LinkedHashSet<>(names)) {
      var binding = scaled(bind(models, name));
      var task =
          new FuzzTask(
              binding, predicate, options.faults(), /* maxFaults= */ scale, skip.of(binding));
      var target = task.newTarget();
      runs.add(() -> new FuzzRun(task, target, settings, this));
    }
    if (options.wantsPage() && !options.faults().isEmpty() && !isUserProtocol(names.getFirst())) {
      throw new UserError(
          "the page cannot show network faults of a model; remove --format or --network");
    }
    options.prepareOutput();
    return runInTurn(runs);
  }

  /// Starts one run after another. Each run leaves the queue when it starts, so that its memory is
  /// free for the next.
  private Judgement runInTurn(Queue<Supplier<FuzzRun>> runs) {
    var standardOutput = out();
    if (options.wantsPage()) {
      refuse(List.of("--json"), "%s cannot be combined with --format");
      OutputFile.checkAny(options.page());
      // Without a file, the page takes standard output, so the report goes to standard error.
      spec.commandLine().setOut(options.page() == null ? err() : standardOutput);
    }
    var all = Judgement.passed();
    while (!runs.isEmpty() && !(all.isViolated() && options.untilFirst())) {
      var run = runs.remove().get();
      all = all.and(run.run(log));
      if (options.wantsPage()) {
        run.firstTrace()
            .ifPresent(it -> Browser.deliver(PageFile.of(it), options.page(), standardOutput));
      }
    }
    return all;
  }

  private Binding<?, ?, ?> scaled(Binding<?, ?, ?> binding) {
    return scale == 1 ? binding : binding.scaling().orElseThrow().apply(scale);
  }

  /// Replays a list of steps with the settings in its header, which the command line overrides.
  /// Returns whether they lead to a violation, or to the predicate that was searched for.
  private boolean replaySteps(Path file) {
    allowOnly("--replay", WITH_REPLAY);
    var saved = StepsFile.read(file);
    if (words.isEmpty() && !saved.hasHeader()) {
      throw new UserError(
          file + " does not name its model; use tern fuzz MODEL --network FAULT --replay FILE");
    }
    if (!words.isEmpty() && modelNames().size() > 1) {
      throw new UserError("--replay applies to a single model; name only one");
    }
    var head = saved.head();
    var name =
        words.isEmpty() ? models.resolve(String.valueOf(head.model()), file) : words.getFirst();
    var replay = replayOn(bind(models, name, head), file, saved);
    var released = models.asReleased(head);
    if (released.isPresent()
        && !replay.isPossible()
        && bind(models, name, released.get()) instanceof CephBinding former) {
      var asReleased = replayOn(former, file, saved);
      if (asReleased.isPossible()) {
        models.noteFormerRepairs(file.toString(), former);
        return asReleased.run();
      }
    }
    return replay.run();
  }

  private FuzzReplay replayOn(Binding<?, ?, ?> binding, Path file, StepsFile saved) {
    var task =
        new FuzzTask(
            saved.hasHeader() ? binding : scaled(binding), // a header has the scaled budgets
            words.size() > 1 ? wordsFrom(1) : saved.predicate(),
            options.faults().isEmpty() ? saved.network() : options.faults(),
            /* maxFaults= */ Math.max(scale, saved.faults()),
            skip.of(binding));
    return new FuzzReplay(file, saved, task, this);
  }

  /// Returns the model names among the command-line arguments. The names may be followed by a
  /// [predicate][#PREDICATE] on states, which is left out.
  private List<String> modelNames() {
    if (words.isEmpty()) {
      throw new UserError(
          "no model given; name a model, such as cancel (see tern models), or give --ranks or --findings");
    }
    int end = words.size();
    while (end > 1 && !ModelFile.isThere(Installation.models(), words.get(end - 1))) {
      end--;
    }
    return PREDICATE.matcher(wordsFrom(end)).matches() ? words.subList(0, end) : words;
  }

  /// Joins the command-line arguments from index `first` on.
  private String wordsFrom(int first) {
    return String.join(" ", words.subList(first, words.size()));
  }
}
