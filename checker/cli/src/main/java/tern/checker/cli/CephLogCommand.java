package tern.checker.cli;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.findings.Findings;
import tern.checker.lab.crash.Symptoms;
import tern.checker.lab.log.LogReport;
import tern.checker.lab.log.Logs;
import tern.harness.Plain;
import tern.tla.Progress;

/// The command `tern ceph log`, which lists the migrations in the logs of metadata servers.
@Command(
    name = "log",
    description = {
      "Lists the migrations in MDS logs, and their waits.",
      "Reads any excerpt, of one rank or several. Phases need debug_mds 7, and waits debug_mds 10.",
      "Exit code: 0 no migration is known to be stuck; 1 one is stuck; 2 bad input.",
    },
    footer = {"  tern ceph log /var/log/ceph", "  tern ceph log mds.a.log mds.b.log.1.gz --json"})
final class CephLogCommand extends Subcommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "A log (text, gzip or xz), a directory of logs, or - for standard input.")
  private List<Path> files = List.of();

  @Option(
      names = "--json",
      description = "Print one line of JSON for each migration (default: text).")
  private boolean json;

  @Override
  boolean run() {
    try (var progress = new Progress();
        var logs = new Logs(files, done -> progress.show(() -> CephInstallCommand.bar(done)))) {
      var report =
          new LogReport(
              sign -> Symptoms.withSign(Findings.of(ModelOptions.spec()), sign),
              json,
              line -> {
                progress.clear();
                out().println(line);
              });
      return report.write(
          logs,
          line -> {
            progress.clear();
            note(Plain.of(line));
          });
    }
  }
}
