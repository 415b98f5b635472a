package tern.cli.lab;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Installation;
import tern.ceph.findings.Findings;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.harness.Verdict;
import tern.lab.crash.Symptoms;
import tern.lab.log.LogReport;
import tern.lab.log.Logs;
import tern.lab.validate.LogCheck;
import tern.support.OutputFile;
import tern.support.StatusLine;
import tern.support.UserError;

/// The command `tern ceph log`, which lists the migrations in the logs of metadata servers.
@Command(
    name = "log",
    description = {
      "Lists the migrations in MDS logs, and their waits.",
      "Reads any excerpt, of one rank or several. Phases need debug_mds 7, and waits debug_mds 10.",
      "Exit code: 0 no migration is known to be stuck, or with --check, the run is exact; 1"
          + " otherwise; 2 bad input, or not decided because a file is cut off.",
    },
    footer = {
      "  tern ceph log /var/log/ceph",
      "  tern ceph log mds.a.log mds.b.log.1.gz --json",
      "  tern ceph log logs --check --trace run.ndjson"
    })
final class CephLogCommand extends Subcommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "A log (text, gzip or xz), a directory of logs, or - for standard input.")
  private List<Path> files = List.of();

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print one line of JSON for each migration, or for --check (default: text).")
  private boolean json;

  @Option(
      names = "--check",
      description =
          "Say instead whether the run is a behaviour of the kernel. Needs the logs of all ranks from"
              + " the creation of the file system, with debug_ms 1 and debug_mds 10 (default: off).")
  private boolean check;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description =
          "With --check, write the steps before the first departure to FILE, for tern explain and"
              + " tern replay (default: no file).")
  private @Nullable Path trace;

  @Override
  protected Verdict run() {
    if (trace != null && !check) {
      throw new UserError("--trace needs --check");
    }
    OutputFile.checkAny(trace);
    try (var progress = new StatusLine();
        var logs = Logs.open(files, done -> progress.show(() -> CephInstallCommand.bar(done)))) {
      if (check) {
        var result = check(logs);
        progress.clear();
        logs.notes().forEach(line -> note(Plain.of(line)));
        report(result);
        return conclude(result.differs(), logs);
      }
      var report =
          new LogReport(
              sign -> Symptoms.withSign(Findings.of(Installation.spec()), sign),
              json,
              line -> {
                progress.clear();
                out().println(line);
              });
      boolean isStuck =
          !report.write(
              logs,
              line -> {
                progress.clear();
                note(Plain.of(line));
              });
      progress.clear();
      return conclude(isStuck, logs);
    }
  }

  private Verdict conclude(boolean isViolated, Logs logs) {
    var doubt =
        Warning.unfinished(
            "not decided, since a log could not be read to its end; copy it again, or unpack its readable part");
    var judgement = isViolated ? Judgement.violated() : Judgement.passed();
    return conclude(judgement.with(logs.isCutOff() ? List.of(doubt) : List.of()));
  }

  private static LogCheck check(Logs logs) {
    try {
      return new LogCheck(logs);
    } catch (OutOfMemoryError _) {
      throw new UserError(
          "out of memory, since --check keeps every step of the logs; enlarge the heap with TERN_OPTS=-Xmx..., or record a shorter run");
    }
  }

  private void report(LogCheck result) {
    if (json) {
      print(result.json().toString());
    } else {
      result.text().forEach(line -> print(Plain.of(line)));
    }
    if (trace != null) {
      OutputFile.write(trace, result.trace());
    }
  }
}
