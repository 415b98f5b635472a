package tern.cli.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.ceph.fuzz.FindingBenchmark;
import tern.ceph.fuzz.generated.LargeFuzz;
import tern.ceph.trace.format.TraceFormat;
import tern.checker.engine.Strategy;
import tern.cli.command.StopOptions.Until;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.explore.Limits;
import tern.engine.fuzz.CampaignSettings;
import tern.harness.Fault;
import tern.support.OutputFile;
import tern.support.TextFiles;
import tern.support.UserError;

/// The options of `tern fuzz` that apply both to Ceph's models and to a user's class.
final class FuzzOptions {
  private static final Duration DEFAULT_TIME = Duration.ofSeconds(30);

  @Topic(Heading.LIMITS)
  @Option(
      names = "--time",
      paramLabel = "TIME",
      description =
          "Stop after TIME in total, such as 90s, 10m or 2h (default: 30s; no limit with --events).")
  private @Nullable Duration time;

  @Topic(Heading.LIMITS)
  @Option(
      names = "--events",
      paramLabel = "N",
      description =
          "Stop after N steps in each model (default: no limit; "
              + FindingBenchmark.EVENTS
              + " with --findings).")
  private @Nullable Long events;

  @Topic(Heading.SEARCH)
  @Option(
      names = "--random-seed",
      paramLabel = "N",
      description =
          "Use N as the random seed. Two runs find the same violations if they have the"
              + " same N, --events, --threads and --corpus contents (default: a new random seed, which "
              + "is printed).")
  private @Nullable Long seed;

  @Topic(Heading.SEARCH)
  @Option(
      names = "--threads",
      paramLabel = "N",
      description =
          "Fuzz with N threads, or with N tasks on Spark (default: 1; on Spark, one per core).")
  private @Nullable Integer threads;

  @Topic(Heading.LIMITS)
  @Option(
      names = {"--steps", "--max-steps"},
      paramLabel = "N",
      description =
          "End each random walk after at most N steps (default: "
              + CampaignSettings.DEFAULT_STEPS
              + "; "
              + LargeFuzz.STEPS
              + " with --ranks).")
  private @Nullable Integer steps;

  @Topic(Heading.SEARCH)
  @Option(
      names = "--scheduler",
      paramLabel = "NAME",
      description =
          "Choose steps with the scheduler NAME. 'guided' shares its work among several kinds "
              + "of random walk, some from saved states that showed new behaviour, and a search "
              + "that holds back messages. 'replay' also returns "
              + "to states that showed new behaviour, but by repeating the steps that led there, so"
              + " it need not copy states. 'uniform' starts every walk in the initial state, and "
              + "picks each enabled step with equal probability. 'partitions' and 'slow-nodes' "
              + "also start in the initial state; for random periods, they hold back the messages "
              + "between two groups of nodes, or all steps of one node (default: guided).")
  private Strategy strategy = Strategy.GUIDED;

  @Topic(Heading.LIMITS)
  @Option(
      names = "--until",
      paramLabel = "first|all",
      description =
          "'first' stops at the first violation; 'all' keeps collecting violations until a "
              + "time or step limit is reached (default: all).")
  private Until until = Until.ALL;

  @Topic(Heading.SAVED_STATE)
  @Option(
      names = "--corpus",
      paramLabel = "DIR",
      description =
          "Keep the fuzzer's progress in DIR: the violations, and the states that showed new "
              + "behaviour. A later run with the same DIR continues from there. To merge two such "
              + "directories, copy one into the other (default: no corpus).")
  private @Nullable Path corpus;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--network",
      paramLabel = "FAULT",
      split = ",",
      description =
          "Allow the network fault FAULT; separate several with commas. A trace has at most "
              + "one fault; in a model of Ceph, --scale N allows N. The valid names are 'reorder', "
              + "'loss', 'duplication' and 'reset' (default: none).")
  private List<Fault> faults = new ArrayList<>();

  @Topic(Heading.OUTPUT)
  @Option(
      names = {"--output", "--output-dir"},
      paramLabel = "DIR",
      description =
          "Write each violation to DIR as soon as it is found, as a diagram and a trace. Except with "
              + "--ranks, also write a JUnit test and an HTML page. Files of other violations are "
              + "never replaced (default: print the diagram).")
  private @Nullable Path output;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "With 'html': stop at the first violation, and show it as an interactive "
              + "page. --output then names the page's file (default: terminal).")
  private TraceFormat format = TraceFormat.TERMINAL;

  private @Nullable ViolationFiles files;

  /// Returns the settings of the campaign on one model.
  ///
  /// @param models the number of models that share the time limit
  /// @param defaultSteps the default for `--steps`
  CampaignSettings settings(int models, int defaultSteps) {
    seed = seed == null ? CampaignSettings.drawSeed() : seed;
    var defaultTime = events == null ? DEFAULT_TIME : Limits.NONE.time();
    var totalTime = Objects.requireNonNullElse(time, defaultTime);
    try {
      return new CampaignSettings(
          seed,
          events(Long.MAX_VALUE),
          totalTime.dividedBy(models),
          threads == null ? 1 : threads,
          steps == null ? defaultSteps : steps,
          strategy);
    } catch (IllegalArgumentException e) {
      throw new UserError("--" + e.getMessage(), e);
    }
  }

  /// Returns `settings` with a thread for each of a cluster's cores, unless `--threads` is given.
  CampaignSettings spread(CampaignSettings settings, int cores) {
    int tasks = threads == null ? Math.min(cores, CampaignSettings.MAX_THREADS) : threads;
    return new CampaignSettings(
        settings.seed(),
        settings.events(),
        settings.time(),
        tasks,
        settings.steps(),
        settings.strategy());
  }

  long events(long otherwise) {
    return events == null ? otherwise : events;
  }

  boolean untilFirst() {
    return until == Until.FIRST || format == TraceFormat.HTML;
  }

  /// Whether the first violation is wanted as a page. Throws a [UserError] for any other format.
  boolean wantsPage() {
    if (format != TraceFormat.TERMINAL && format != TraceFormat.HTML) {
      throw new UserError(
          "--format must be terminal or html; for %s, save the trace with --output DIR and pass it to tern explain"
              .formatted(format));
    }
    return format == TraceFormat.HTML;
  }

  /// Returns the file for the page of `--format html`, if one is named.
  @Nullable Path page() {
    return output;
  }

  List<Fault> faults() {
    return faults.stream().distinct().sorted().toList();
  }

  /// Returns the subdirectory of `--corpus` that holds a model's corpus, or empty if that option is
  /// not given. The subdirectory's name includes a hash of the model's settings.
  ///
  /// @param keys the model's settings in each format that a release of Tern has hashed, latest
  ///   first, so that older corpora are still found. Each key gives one subdirectory name. The
  ///   first subdirectory that exists is used; if none exists, the first is created.
  Optional<Path> corpus(String model, List<?> keys) {
    if (corpus == null) {
      return Optional.empty();
    }
    var root = createDirectory(corpus);
    var stem = Path.of(model).getFileName();
    var candidates =
        keys.stream()
            .map(key ->
                root.resolve("%s-%08x".formatted(stem, (key.toString() + faults()).hashCode())))
            .toList();
    return Optional.of(
        createDirectory(
            candidates.stream().filter(Files::exists).findFirst().orElse(candidates.getFirst())));
  }

  /// Creates the `--output` directory if it is missing, and checks that it can be written.
  void prepareOutput() {
    if (files == null && output != null && !wantsPage()) {
      files = new ViolationFiles(createDirectory(output));
      OutputFile.check(output.resolve("violation.txt"));
    }
  }

  /// Returns the [prepared][#prepareOutput] `--output` directory, if given.
  Optional<ViolationFiles> output() {
    prepareOutput();
    return Optional.ofNullable(files);
  }

  private static Path createDirectory(Path path) {
    try {
      if (!Files.isWritable(Files.createDirectories(path))) {
        throw new UserError("cannot write to " + path + ": it is write-protected");
      }
      return path;
    } catch (IOException e) {
      var reason = Files.exists(path) ? "it is not a directory" : TextFiles.reason(e);
      throw new UserError("cannot write to " + path + ": " + reason, e);
    }
  }
}
