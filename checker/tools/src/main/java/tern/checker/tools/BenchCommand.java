package tern.checker.tools;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tern.checker.cli.Main;
import tern.checker.cli.ModelOptions;
import tern.checker.cli.TlcOption;
import tern.checker.cli.ToolCommand;
import tern.checker.tlc.TlcPool;
import tern.checker.tools.bench.Bench;
import tern.checker.tools.bench.CommitBench;
import tern.checker.tools.bench.FuzzBench;
import tern.checker.tools.bench.Results;
import tern.checker.tools.bench.ResultsText;
import tern.tla.UserError;
import tern.tla.support.FilesInUse;
import tern.tla.support.OutputFile;
import tern.tla.support.StatusLine;

/// The command `tern bench`, which runs the benchmarks.
@Command(
    name = "bench",
    description = {
      "Benchmarks TLC and the Java explorer on the same models.",
      "Also measures how the number of states grows with a bound, and the speed of a StateMachine.",
      "A run takes about half an hour and needs an otherwise idle machine.",
      "Exit code: 0 success; 2 bad input, or TLC and the explorer disagree.",
    },
    footerHeading = "%nExample:%n",
    footer = "  tern bench --json-file checker/tools/bench.json")
public final class BenchCommand implements ToolCommand {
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
          "Benchmark only the search and the fuzzer on the example TwoPhaseCommit, which takes a few minutes.")
  private boolean stateMachine;

  @Mixin private TlcOption tlc = new TlcOption();
  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    OutputFile.checkAny(file);
    FilesInUse.reading(ModelOptions.spec(), ".tla");
    var out = spec.commandLine().getOut();
    if (fuzz && stateMachine) {
      throw new UserError("--fuzz and --state-machine select different benchmarks; give only one");
    }
    if (stateMachine) {
      write(CommitBench.run(ModelOptions.spec(), tlc.jar(), out::println));
      return Main.HOLDS;
    }
    if (fuzz) {
      write(FuzzBench.run(ModelOptions.spec(), tlc.jar(), out::println));
      return Main.HOLDS;
    }
    var results = measure();
    write(ResultsText.json(results));
    ResultsText.lines(results).forEach(out::println);
    out.println();
    var _ = CommitBench.run(ModelOptions.spec(), tlc.jar(), out::println);
    out.flush();
    return Main.HOLDS;
  }

  private void write(String json) {
    if (file != null) {
      OutputFile.write(file, json + "\n");
    }
  }

  private Results measure() {
    try (var progress = new StatusLine();
        var pool = new TlcPool(tlc.jar())) {
      return new Bench(ModelOptions.spec(), pool, line -> progress.show(() -> line)).run();
    }
  }
}
