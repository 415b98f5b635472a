package tern.cli.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Installation;
import tern.binding.report.Units;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.cli.command.ExitCodes;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.report.Paper;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.harness.Verdict;
import tern.lab.Lab;
import tern.lab.PlanRunner;
import tern.lab.Reproduction;
import tern.lab.cluster.ClusterSetup;
import tern.lab.host.Programs;
import tern.lab.plans.Plan;
import tern.lab.plans.Plans;
import tern.support.UserError;

/// The command `tern ceph reproduce`, which makes findings happen on real Ceph daemons.
@Command(
    name = "reproduce",
    description = {
      "Makes findings happen on a throw-away cluster of real Ceph.",
      "Runs each finding's plan, which delays a few messages, and then its control, which leaves"
          + " out the crucial order. The verdict is confirmed, no symptom, blocked, another crash"
          + " or control failed. After a plan that does not confirm, tests the cluster's health:"
          + " passed, order prevented or still broken. Each cluster runs in namespaces of its own,"
          + " and cannot reach another cluster.",
      "Exit code: 0 every finding was confirmed, and tern ceph crash matches its crashes; 1 not"
          + " so; 2 bad input or environment.",
    },
    footer = {
      "  tern ceph reproduce alone-in-doubt --release reef",
      "  tern ceph reproduce --all --jobs 4 --output logs",
      "  tern ceph reproduce unknown-cancel --mds build/bin/ceph-mds --bisect",
    })
final class CephReproduceCommand extends Subcommand {
  private static final int MAX_JOBS = 64;

  @Parameters(
      arity = "0..*",
      paramLabel = "FINDING",
      description = "The findings to reproduce, as 'tern findings' names them.")
  private List<String> names = List.of();

  @Option(names = "--all", description = "Reproduce every finding that has a plan (default: off).")
  private boolean all;

  @Mixin private CephRootOptions ceph = new CephRootOptions();

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Run up to N clusters at once (default: 1).")
  private int jobs = 1;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--output",
      paramLabel = "DIR",
      description = "Keep the logs and crash reports in DIR/FINDING (default: discard them).")
  private @Nullable Path output;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--json",
      description = "Print one line of JSON for each finding, and no steps (default: text).")
  private boolean json;

  @Option(
      names = "--remedy",
      description =
          "After the symptom, try the finding's remedy. Check that all ranks are active and serve"
              + " every directory, and that a second file system is undisturbed (default: off).")
  private boolean remedy;

  @Topic(Heading.CEPH)
  @Option(
      names = "--set",
      paramLabel = "OPTION=VALUE",
      description = "Set Ceph's OPTION to VALUE in all processes; may be repeated (default: none).")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Topic(Heading.CEPH)
  @Option(
      names = "--mds",
      paramLabel = "FILE",
      description =
          "Run the program FILE instead of the release's ceph-mds. It must be built against that"
              + " release's libraries (default: the release's own).")
  private @Nullable Path mds;

  @Option(
      names = "--bisect",
      description =
          "Use the exit codes of git bisect run: 0 passed; 1 confirmed or still broken; 125 the"
              + " cluster does not start, the control fails or the order is prevented (default: off).")
  private boolean bisect;

  /// The results of [#run], from which [#call] derives the exit code of `--bisect`.
  private List<Reproduction> results = List.of();

  /// Whether a [UserError] is now the fault of the Ceph under test, and not of the command line.
  /// With `--bisect`, such an error skips the commit instead of ending the bisection.
  private boolean blamesCeph;

  @Override
  public Integer call() {
    try {
      int status = super.call();
      return bisect ? bisectStatus() : status;
    } catch (UserError e) {
      if (!bisect || !blamesCeph) {
        throw e;
      }
      note(OneLine.of(String.valueOf(e.getMessage())));
      return Reproduction.NO_VERDICT;
    }
  }

  /// Returns the exit code for `git bisect run`. One bad result outweighs any without a verdict.
  private int bisectStatus() {
    var statuses = results.stream().map(Reproduction::bisectStatus).toList();
    return statuses.contains(ExitCodes.VIOLATED) ? ExitCodes.VIOLATED : Collections.max(statuses);
  }

  @Override
  protected Verdict run() {
    Units.within("--jobs", jobs, 1, MAX_JOBS);
    var findings = Findings.of(Installation.spec());
    var plans = plans(findings);
    // An incomplete --ceph-root is the result of a failed build, not of a bad command line.
    blamesCeph = isGiven("--ceph-root");
    var lab = new Lab(new ClusterSetup(ceph.root(), mds, settings, remedy), Programs.onPath());
    blamesCeph = true;
    if (mds != null && !(Files.isRegularFile(mds) && Files.isExecutable(mds))) {
      throw new UserError("--mds: %s is not an executable file".formatted(mds));
    }
    results =
        new PlanRunner(lab::run, jobs, Optional.ofNullable(output))
            .run(plans, new Printer(findings));
    if (!json && results.size() > 1) {
      printSummary(findings);
    }
    if (all) {
      reportMissingPlans(findings);
    }
    return Verdict.of(results.stream().allMatch(it -> it.isConfirmed() && it.isMatched(findings)));
  }

  /// Counts the confirmed plans, and lists those that are not confirmed or not matched.
  private void printSummary(Findings findings) {
    long confirmed = results.stream().filter(Reproduction::isConfirmed).count();
    print("%s of %s plans confirmed".formatted(confirmed, results.size()));
    for (var result : results) {
      boolean matched = result.isMatched(findings);
      if (!result.isConfirmed() || !matched) {
        var health = result.run().health() == null ? "" : "; " + result.run().health();
        var unmatched = matched ? "" : ", but its crash is not matched";
        print("  " + result.plan().finding() + ": " + result.verdict() + health + unmatched);
      }
    }
  }

  private List<Plan> plans(Findings findings) {
    boolean hasNames = !names.isEmpty();
    if ((all && hasNames) || (!all && !hasNames)) {
      throw new UserError("either name findings, such as alone-in-doubt, or use --all");
    }
    if (all) {
      return findings.bugs().stream().flatMap(it -> Plans.allOf(it.name()).stream()).toList();
    }
    return names.stream()
        .map(name -> Plans.of(name).isPresent() ? name : findings.named(name, this::note).name())
        .distinct()
        .map(name -> Plans.of(name).orElseThrow(() -> new UserError(noPlanMessage(name))))
        .toList();
  }

  private void reportMissingPlans(Findings findings) {
    var missing =
        findings.all().stream().map(Finding::name).filter(it -> Plans.of(it).isEmpty()).toList();
    if (json) {
      missing.forEach(name -> print(Reproduction.withoutPlan(name).toString()));
    } else {
      missing.forEach(name -> printWrapped(noPlanMessage(name)));
    }
  }

  private static String noPlanMessage(String finding) {
    return "%1$s has no plan for real Ceph. %2$sTo see it in the model, run tern findings %1$s"
        .formatted(finding, Plans.whyNoPlan(finding).map(reason -> reason + " ").orElse(""));
  }

  private void printWrapped(String text) {
    print(Paper.wrap(text, Paper.PLAIN.width(), 2));
  }

  /// Prints the progress of the runs. If several run at once, each step names its run.
  private final class Printer implements PlanRunner.Listener {
    private final Findings findings;

    Printer(Findings findings) {
      this.findings = findings;
    }

    @Override
    public synchronized void begin(Plan plan, boolean isControl) {
      if (!json && jobs == 1) {
        var lines = isControl ? List.of("Control: " + plan.control()) : plan.description();
        lines.forEach(CephReproduceCommand.this::printWrapped);
      }
    }

    @Override
    public synchronized void step(Plan plan, boolean isControl, String step) {
      if (!json) {
        var run = plan.finding() + (isControl ? " (control)" : "");
        print(Plain.of(jobs == 1 ? step : "%-36s%s".formatted(run, step)));
      }
    }

    @Override
    public synchronized void end(Reproduction result) {
      if (json) {
        print(result.json(findings).toString());
      } else {
        print("");
        result.text(findings).forEach(line -> print(Plain.of(line)));
        print("");
      }
    }
  }
}
