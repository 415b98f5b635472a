package tern.tools;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tern.binding.Installation;
import tern.cli.command.ExitCodes;
import tern.cli.command.TlcOption;
import tern.cli.command.ToolCommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.support.FilesInUse;
import tern.support.OutputFile;
import tern.support.StatusLine;
import tern.support.UserError;
import tern.tools.bench.Bench;
import tern.tools.bench.FuzzBench;
import tern.tools.bench.Results;
import tern.tools.bench.ResultsText;
import tern.tools.bench.UserBench;

/// The command `tern bench`, which runs the benchmarks.
@Command(
    name = "bench",
    description = {
      "Benchmarks TLC and the Java explorer on the same models.",
      "Also measures how the number of states grows with a bound, and the speed of users' protocols, specs and invariants.",
      "A run takes about half an hour and needs an otherwise idle machine.",
      "Exit code: 0 success; 2 bad input, or TLC and the explorer disagree.",
    },
    footerHeading = "%nExample:%n",
    footer = "  tern bench --json-file checker/tools/bench.json")
public final class BenchCommand implements ToolCommand {
  @Topic(Heading.OUTPUT)
  @Option(
      names = {"--json-file", "--json"},
      paramLabel = "FILE",
      description = "Also write the results to FILE as JSON (default: no file).")
  private @Nullable Path file;

  @Option(
      names = "--fuzz",
      description = "Benchmark the commands fuzz and validate instead, which takes a few minutes.")
  private boolean fuzz;

  @Option(
      names = "--state-machine",
      description =
          "Benchmark only state machines, actors, TLA+ specs and a user's invariant, which takes about twenty minutes.")
  private boolean stateMachine;

  @Mixin private TlcOption tlc = new TlcOption();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    OutputFile.checkAny(file);
    FilesInUse.reading(Installation.spec(), ".tla");
    var out = spec.commandLine().getOut();
    if (fuzz && stateMachine) {
      throw new UserError("--fuzz and --state-machine select different benchmarks; give only one");
    }
    var userBench =
        new UserBench(Installation.spec().resolve("..").normalize(), tlc.jar(), out::println);
    if (stateMachine) {
      write(userBench.run());
      return ExitCodes.PASSED;
    }
    if (fuzz) {
      write(FuzzBench.run(Installation.spec(), tlc.jar(), out::println));
      return ExitCodes.PASSED;
    }
    var results = measure();
    write(ResultsText.json(results));
    ResultsText.lines(results).forEach(out::println);
    out.println();
    var _ = userBench.run();
    out.flush();
    return ExitCodes.PASSED;
  }

  private void write(String json) {
    if (file != null) {
      OutputFile.write(file, json + "\n");
    }
  }

  private Results measure() {
    try (var progress = new StatusLine()) {
      return new Bench(Installation.spec(), tlc.jar(), line -> progress.show(() -> line)).run();
    }
  }
}
