package tern.cli.lab;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Installation;
import tern.ceph.findings.Findings;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.harness.Verdict;
import tern.lab.crash.Crash;
import tern.lab.crash.CrashReport;
import tern.lab.crash.Diagnosis;
import tern.lab.log.Logs;
import tern.lab.report.Advice;
import tern.support.UserError;

/// The command `tern ceph crash`, which matches crashes of real Ceph to findings.
@Command(
    name = "crash",
    description = {
      "Says which finding a crash of Ceph is, or may be.",
      "Reads the JSON of 'ceph crash info ID' or 'ceph crash ls -f json', or log text around a"
          + " crash. Shows how the finding comes about, which releases have it, and any remedy"
          + " that has worked on a test cluster. The failed function and condition decide, or else"
          + " the stack; a line number never does.",
      "Exit code: 0 every crash is a finding, a candidate or a kill point; 1 a crash is unknown; 2"
          + " bad input, or text without a crash.",
    },
    footer = {
      "  ceph crash ls -f json | tern ceph crash -",
      "  tern ceph crash ceph-mds.a.log.1.gz"
    })
final class CephCrashCommand extends Subcommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "FILE",
      description =
          "Crash reports or logs, which may be compressed with gzip or xz, or directories of logs"
              + " (default: -, which is standard input).")
  private List<Path> files = List.of(Path.of("-"));

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print one line of JSON for each different crash (default: text).")
  private boolean json;

  @Override
  protected Verdict run() {
    var findings = Findings.of(Installation.spec());
    // One failure may have different verdicts in different releases or processes.
    var diagnoses = new HashMap<Crash, Diagnosis>();
    Function<CrashReport, Diagnosis> diagnose =
        it -> diagnoses.computeIfAbsent(it.crash(), crash -> Diagnosis.of(crash, findings));
    var crashes =
        read().stream()
            .collect(
                groupingBy(
                    it -> List.of(it.kind(), diagnose.apply(it).summary()),
                    LinkedHashMap::new,
                    toList()));
    if (crashes.isEmpty() && !json) {
      print("The list has no crashes.");
    }
    boolean known = true;
    for (var reports : crashes.values()) {
      var diagnosis = diagnose.apply(reports.getFirst());
      print(json ? List.of(Advice.json(reports, diagnosis)) : Advice.text(reports, diagnosis));
      known &= diagnosis.verdict() != Diagnosis.Verdict.UNKNOWN;
    }
    return Verdict.of(known);
  }

  private List<CrashReport> read() {
    var reports = new ArrayList<CrashReport>();
    boolean listed = false;
    try (var logs = Logs.open(files, _ -> {})) {
      for (var log : logs.daemons()) {
        boolean isJson = CrashReport.isJson(log);
        reports.addAll(isJson ? CrashReport.readJson(log) : CrashReport.readText(log));
        listed |= isJson;
      }
      if (reports.isEmpty() && !listed && !logs.notes().isEmpty()) {
        throw new UserError("found no crash, but " + logs.notes().getFirst());
      } else if (reports.isEmpty() && !listed) {
        throw new UserError(
            "found no failed assertion, exception, signal or stack in %s; pass the output of ceph crash info ID, or try tern findings with the symptom"
                .formatted(
                    logs.daemons().size() == 1 ? logs.daemons().getFirst().name() : "these files"));
      }
      logs.notes().forEach(line -> note(Plain.of(line)));
    }
    return reports;
  }
}
