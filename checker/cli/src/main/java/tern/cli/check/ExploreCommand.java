package tern.cli.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Binding;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.Installation;
import tern.binding.RunningCheck;
import tern.binding.report.Units;
import tern.binding.user.ClassBinding;
import tern.binding.user.SpecBinding;
import tern.ceph.CephBinding;
import tern.cli.command.FormatOptions;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.NotOnSpark;
import tern.cli.command.OptionFilters;
import tern.cli.command.ProtocolCommand;
import tern.cli.command.SkipOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.command.UntilHint;
import tern.cli.html.Browser;
import tern.cli.html.PageHint;
import tern.engine.explore.Limits;
import tern.engine.explore.Stop;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.harness.Result;
import tern.harness.Verdict;
import tern.support.OutputFile;
import tern.support.UserError;

/// The command `tern explore`, which checks the safety properties of a model in Java, without TLC.
@Command(
    name = "explore",
    description = {
      "Checks properties in every reachable state.",
      "Visits every reachable state of a model, and checks the invariants, "
          + "action properties and assertions, including each INVARIANT of a .cfg file. It does not check the liveness of a Ceph model: "
          + "see tern liveness. If a limit stops the search, prints the limit and a command to "
          + "continue. For your own Java class, also checks liveness if the search is complete. For "
          + "FILE.tla, Tern evaluates the spec itself; TLC recomputes a sample and each counterexample, "
          + "and checks liveness.",
      "Exit code: 0 every property holds; 1 a violation was found; 2 bad input, interrupted, or not "
          + "decided, for example because a limit or a reduction has left a property open.",
    },
    footer = {
      "  tern explore paxos --set skipsFirstPhase=true",
      "  tern explore src/main/java/org/example/Lock.java --set clients=3",
      "  tern explore attempts --protocol sound",
      "  tern explore Lock.tla --config Small.cfg --set Clients=3",
      "  tern explore cancel --set MaxStops=0 --dot cancel.dot",
      "  tern explore handover --set MaxPins=4 --max-states 1000000 --time 5m",
      "  tern explore bound-all --set MaxExports=3 --max-memory 8g --checkpoint b.ckpt",
      "  tern explore --resume b.ckpt",
      "  tern explore late-large --spark spark://head:7077 --work-dir hdfs:///tern/late",
    })
public final class ExploreCommand extends ProtocolCommand {
  /// The upper limit for `--threads`, chosen to exceed any useful value.
  private static final int MAX_THREADS = 1024;

  @Parameters(
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      arity = "0..1",
      description =
          "A model name that 'tern models' lists, a .cfg file, an example such as paxos, a TLA+ spec FILE.tla, or "
              + "your own protocol as FILE.java or as a class name. Optional with --resume.")
  private String name = ""; // empty if only --resume names the model

  @Topic(Heading.OUTPUT)
  @NotOnSpark
  @Option(
      names = "--dot",
      paramLabel = "FILE",
      description =
          "Also write the state graph to FILE for Graphviz; the model may have at most "
              + Binding.MAX_DRAWN_STATES
              + " states (default: no graph).")
  private @Nullable Path dot;

  @Topic(Heading.SEARCH)
  @NotOnSpark
  @Option(
      names = "--threads",
      paramLabel = "NUMBER",
      description = "Explore with NUMBER threads (default: one per processor).")
  private int threads = CORES;

  @Mixin private SkipOption skip = new SkipOption();
  @Mixin private SymmetryOption symmetry = new SymmetryOption();
  @Mixin private DropStaleOption dropStale = new DropStaleOption();
  @Mixin private ExploreLimits limitOptions = new ExploreLimits();
  @Mixin private CheckpointOptions checkpointOptions = new CheckpointOptions();
  @Mixin private SparkExploreOptions spark = new SparkExploreOptions();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  /// Whether the search runs on Spark, which [#run] decides first.
  private boolean onSpark;

  @Override
  protected Verdict run() {
    onSpark = spark.check();
    if (onSpark) {
      refuseIf(OptionFilters.notOnSpark(), "%s cannot be combined with --spark");
      models.skipOwnInvariants();
    }
    Units.within("--threads", threads, 1, MAX_THREADS);
    var _ = limitOptions.earlyStop(); // validate before any file is written
    formats.check(json);
    OutputFile.checkAny(dot);
    if (dot != null && (symmetry.wanted || dropStale.wanted)) {
      throw new UserError(
          "--dot draws every state, so it cannot be combined with "
              + (symmetry.wanted ? "--symmetry" : "--drop-stale"));
    }
    var resumeFile = checkpointOptions.check(name, skip);
    if (isUserProtocol(name)) {
      return switch (load(name, models.set.over(Map.of()))) {
        case ClassBinding it -> explore(dropStale.applyTo(symmetry.applyTo(it)));
        case SpecBinding it -> explore(symmetry.applyTo(it));
      };
    }
    if (resumeFile.isEmpty()) {
      return explore(bind(models, name));
    }
    refuseClassOptions();
    var _ = limitOptions.limits(Limits.NONE); // validate before renaming an old checkpoint
    return explore(checkpointOptions.resume(models, name, resumeFile.get()));
  }

  /// Writes `--dot`, prepares the checkpoint, and then [searches][#search].
  private <S, N, E> Verdict explore(Binding<S, N, E> binding) {
    var limits = limitOptions.limits(onSpark ? Limits.NONE : binding.limits());
    if (dot != null) {
      OutputFile.write(dot, binding.dot().orElseThrow(() -> tooLargeToDraw(binding)));
    }
    checkpointOptions.begin(binding, err());
    printExpectedSize(binding);
    try (var check = binding.beginCheck(limits, skip.of(binding))) {
      return search(binding, check, limits);
    }
  }

  private static UserError tooLargeToDraw(Binding<?, ?, ?> binding) {
    return new UserError(
        "%s has more than %s states, too many for --dot; lower a bound with --set"
            .formatted(binding.name(), Binding.MAX_DRAWN_STATES));
  }

  private void printExpectedSize(Binding<?, ?, ?> binding) {
    var size = binding.expectedSize();
    if (size.isPresent() && detail() == Detail.FULL && !json && formats.printsDiagram()) {
      print(
          Text.format(
              "Expected for %s %s: %,d states, %,d steps, depth %d",
              binding.name(),
              binding.protocol(),
              size.get().states(),
              size.get().transitions(),
              size.get().depth()));
    }
  }

  /// Runs the search, and prints its result.
  private <S, N, E> Verdict search(
      Binding<S, N, E> binding, RunningCheck<S, E> check, Limits limits) {
    long begin = System.nanoTime();
    var printer =
        new ViolationPrinter<>(
            this, binding, check, formats, new UntilHint(limitOptions.untilFirst()));
    var searched = runCheck(binding, limits, printer);
    var graph = searched.graph();
    var result = check.finish(searched, (System.nanoTime() - begin) / 1e9);
    printer.finish(result);
    var judgement = result.judgement();
    boolean holds = !judgement.isViolated();
    var stop = graph.stopped();
    if (!json && searched.failure().isEmpty()) {
      if (stop.isPresent()) {
        printStop(binding, stop.get(), limits, holds);
        (formats.printsDiagram() ? out() : err()).append(result.results()).flush();
      } else if (holds || formats.printsDiagram()) {
        printConclusion(result);
      } else if (!formats.writesFile()) { // standard output has only the trace
        binding.warnings().forEach(it -> err().println(Plain.of(it.line())));
      }
    }
    if (stop.isPresent() && binding instanceof CephBinding) { // it has no advice of its own
      var limit = limitOptions.limitName(stop.get(), limits);
      var reason =
          Text.format(
              "the search was stopped by %s after %,d states", limit, graph.extent().size());
      return conclude(judgement.with(List.of(Warning.unfinished(reason))));
    }
    return conclude(judgement);
  }

  /// Prints which limit has stopped the search, and how to continue.
  private void printStop(Binding<?, ?, ?> binding, Stop why, Limits limits, boolean holds) {
    var hint = onSpark ? spark.continuationHint() : continuationHint(binding, why, limits);
    var report = formats.printsDiagram() ? out() : err();
    report.println("%nStopped by %s. %s".formatted(limitOptions.limitName(why, limits), hint));
    report.println(
        "The search is INCOMPLETE and found %s.%s"
            .formatted(
                holds ? "no violation so far" : "a violation",
                binding.evaluatesLiveness() ? " Liveness was not checked." : ""));
    if (!holds && !onSpark && !limitOptions.untilFirst()) {
      report.println("To stop at the first violation, add --until first.");
    }
  }

  /// Prints the last lines for a complete search.
  private void printConclusion(CommandResult result) {
    var diagram = result.diagramCommand().filter(_ -> !Browser.isTerminal());
    diagram.map(PageHint::diagram).ifPresent(this::print);
  }

  private <S, N, E> Result<S, E> runCheck(
      Binding<S, N, E> binding, Limits limits, ViolationPrinter<S, E> printer) {
    var check =
        binding
            .check()
            .skipping(skip.of(binding))
            .within(limits)
            .threads(threads)
            .stopping(limitOptions.earlyStop());
    if (onSpark) {
      if (check.space().questions().size() != binding.check().space().questions().size()) {
        throw new UserError("on Spark, --skip takes only the properties that Spark leaves out");
      }
      return printer.run(
          check.distributedBy((_, _, _, _) -> spark.explore(binding, limits, this::note)));
    }
    try {
      return printer.run(checkpointOptions.applyTo(check, binding, printer::note));
    } catch (OutOfMemoryError e) {
      throw new UserError.LimitReached(
          "out of memory. " + continuationHint(binding, Stop.MEMORY, limits), e);
    }
  }

  /// Returns a sentence on how to continue after a limit was reached. If a higher limit can help,
  /// also [ends][CheckpointOptions#endEarly] the saving of checkpoints.
  private String continuationHint(Binding<?, ?, ?> binding, Stop why, Limits limits) {
    if (ExploreLimits.isFinal(why, limits)) {
      return "Lower a bound with --set, or use tern fuzz.";
    }
    var raisedLimit = " " + limitOptions.raisedOption(why, limits);
    return checkpointOptions
        .endEarly()
        .map(command -> command + (why == Stop.MEMORY ? raisedLimit : ""))
        .orElse(
            "To explore further: %s explore %s%s"
                .formatted(Installation.COMMAND, binding.arguments() + skip.words(), raisedLimit));
  }
}
