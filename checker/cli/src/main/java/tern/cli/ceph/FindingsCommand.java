package tern.cli.ceph;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Detail;
import tern.binding.Installation;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.findings.Unmodelled;
import tern.ceph.trace.format.TraceFormat;
import tern.cli.command.FormatOptions;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.report.Paper;
import tern.harness.Verdict;
import tern.kernel.Repair;
import tern.lab.crash.Symptoms;
import tern.lab.report.Advice;
import tern.lab.report.BugReport;
import tern.lab.report.FindingsList;
import tern.lab.report.FindingsText;
import tern.support.StatusLine;
import tern.support.UserError;

/// The command `tern findings`, which lists, shows or regenerates the counterexamples found in the
/// model of Ceph.
@Command(
    name = "findings",
    description = {
      "Lists the bugs found in the model of Ceph, or shows one.",
      "Each such bug is called a finding. The list groups the findings by their evidence on real"
          + " Ceph (see tern ceph reproduce), and then by likelihood in production, as estimated by"
          + " a language model. The command then replays each finding's trace, and checks that each"
          + " repair (Tern's fix for a bug) is necessary.",
      "With NAME, shows one finding's trace, repair and remedy; --verbose adds its evidence, its"
          + " plan for real Ceph, its likelihood and its history upstream. With other"
          + " text, lists the candidates for that symptom, and the evidence that would confirm each.",
      "Exit code: 0 the results match spec/findings.json; 1 that file claims that a "
          + "repair is necessary, but the check does not confirm it; 2 bad input.",
    },
    footer = {
      "  tern findings                      list and replay all findings",
      "  tern findings unknown-cancel       show one finding as a sequence diagram",
      "  tern findings up:resolve           list the candidates for a symptom",
      "  tern findings early-ack --report   write a bug report for Ceph's developers",
      "  tern findings --write              regenerate the stored traces",
    })
public final class FindingsCommand extends Subcommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "The name of the finding (bug) to show, or a symptom in quotes (default: list all findings).")
  private @Nullable String name;

  @Option(
      names = "--write",
      description =
          "Regenerate the stored traces: search for a shortest trace of each finding, and "
              + "write spec/findings/NAME.ndjson and NAME.txt. A trace that is marked as not the "
              + "shortest is kept (default: off).")
  private boolean write;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--report",
      description =
          "With NAME: print a bug report for Ceph's developers, in Markdown, or write it to the "
              + "--output file. Tern sends it nowhere (default: off).")
  private boolean report;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print each finding as JSON, one per line (default: text).")
  private boolean json;

  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected Verdict run() {
    checkOptions();
    var findings = Findings.of(Installation.spec());
    if (write) {
      regenerate(name == null ? findings.all() : List.of(findings.named(name, this::note)));
      return Verdict.PASSED;
    }
    if (name != null) {
      lookUp(findings, name);
      return Verdict.PASSED;
    }
    if (!json) {
      printList(findings);
    }
    return Verdict.of(checkRepairs(findings, replayAll(findings)));
  }

  private void checkOptions() {
    if (report) {
      allowOnly("--report", List.of("--output"));
      if (name == null) {
        throw new UserError("--report needs the name of a finding; tern findings lists them");
      }
    }
    boolean showsOne = name != null && !write;
    formats.check(/* json= */ json && showsOne);
    if (!showsOne) {
      formats.checkTable("name a finding, without --write");
    }
  }

  /// Shows the bug that `text` names, or else the candidates for `text` as a symptom.
  private void lookUp(Findings findings, String text) {
    var unmodelled =
        findings.unmodelled().stream().filter(it -> it.name().equals(text)).findFirst();
    if (unmodelled.isPresent()) {
      showUnmodelled(findings, unmodelled.get());
    } else if (report || findings.has(text)) {
      showFinding(findings, text);
    } else {
      lookUpSymptom(findings, text);
    }
  }

  private void showFinding(Findings findings, String findingName) {
    var finding = findings.named(findingName, this::note);
    var model = FindingTraces.model(finding);
    var replayed = FindingTraces.replay(finding, model);
    if (report) {
      formats.print(_ -> BugReport.of(Installation.spec(), findings, replayed), out());
    } else if (json) {
      print(FindingsText.json(replayed));
    } else if (formats.format() == TraceFormat.TERMINAL && detail() == Detail.BRIEF) {
      formats.print(FindingTraces.briefView(model, replayed), out());
    } else {
      formats.print(FindingTraces.fullView(model, replayed), out());
    }
  }

  private void showUnmodelled(Findings findings, Unmodelled bug) {
    if (report) {
      formats.print(_ -> BugReport.of(findings, bug), out());
    } else {
      formats.checkTable("name a finding that has a trace");
      print(json ? List.of(Advice.json(bug, /* isMatch= */ true).toString()) : Advice.text(bug));
    }
  }

  /// Prints the candidates for a symptom. A single word that matches no symptom is looked up as a
  /// name instead, because it may be a mistyped one.
  private void lookUpSymptom(Findings findings, String text) {
    var candidates = Symptoms.search(findings, text);
    if (!candidates.isEmpty()) {
      formats.checkTable("name a finding");
      print(
          json
              ? candidates.stream()
                  .map(it -> Advice.json(it, /* isMatch= */ false).toString())
                  .toList()
              : Advice.candidates(candidates));
    } else if (text.matches("[\\w-]*")) {
      showFinding(findings, text);
    } else {
      throw new UserError(
          "no finding has this symptom; try fewer words, or tern ceph crash FILE for a crash");
    }
  }

  private void printList(Findings findings) {
    print(FindingsList.of(findings));
    print(
        List.of(
            "",
            "To see one finding: %s findings NAME".formatted(Installation.COMMAND),
            "Replaying each trace, and checking that each repair is necessary unless others supersede it; this takes a minute or more."));
  }

  /// Replays the trace of each finding. With `--json`, also prints each result.
  private List<ReplayedFinding> replayAll(Findings findings) {
    var replayed =
        StatusLine.during(
            "replaying the traces", () -> ReplayedFinding.all(Installation.spec(), findings));
    if (json) {
      print(replayed.stream().map(FindingsText::json).toList());
    }
    return replayed;
  }

  /// Returns whether each repair is necessary, and reports those that are not.
  private boolean checkRepairs(Findings findings, List<ReplayedFinding> replayed) {
    var unconfirmed =
        findings.needs().stream()
            .filter(need -> replayed.stream().noneMatch(it -> it.shows(need, Installation.spec())))
            .filter(need -> !FindingTraces.isConfirmedBySearch(need))
            .toList();
    for (var need : unconfirmed) {
      note(
          "with all repairs except %s, expected a shortest violation of %s in %s steps in model %s, but found none of that length; update spec/findings.json"
              .formatted(need.repair(), need.property(), need.steps(), need.model()));
    }
    if (!json) {
      findings.needs().stream().filter(need -> !need.kept().isEmpty()).forEach(this::printKept);
      print("%s findings, %s repairs".formatted(replayed.size(), Repair.values().length));
    }
    return unconfirmed.isEmpty();
  }

  private void printKept(Findings.Need need) {
    var text =
        "%s prevents a known violation only without %s. %s"
            .formatted(need.repair(), String.join(" and ", need.supersededBy()), need.kept());
    print(Paper.wrap(text, Paper.PLAIN.width(), 2));
  }

  private void regenerate(List<Finding> findings) {
    findings.forEach(FindingTraces::requireWritable);
    for (var finding : findings) {
      var replayed = FindingTraces.regenerate(finding);
      print(
          json
              ? FindingsText.json(replayed)
              : "%s: %s steps".formatted(finding.name(), replayed.behaviour().moves().size()));
    }
  }
}
