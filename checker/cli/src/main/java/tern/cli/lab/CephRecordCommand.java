package tern.cli.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Plain;
import tern.harness.Verdict;
import tern.lab.Lab;
import tern.lab.PlanRunner;
import tern.lab.PlanVerdict;
import tern.lab.cluster.ClusterSetup;
import tern.lab.host.Programs;
import tern.lab.plans.Scenarios;
import tern.support.UserError;

/// The command `tern ceph record`, which runs a scenario on real Ceph and keeps the logs.
@Command(
    name = "record",
    description = {
      "Runs a scenario on real Ceph, and keeps the logs (for maintainers).",
      "The logs begin at the creation of the file system, and have the debug levels that 'tern ceph"
          + " log --check' needs.",
      "Exit code: 0 the scenario ran to its end; 1 it was blocked, or a daemon crashed other than at"
          + " a kill point; 2 bad input or environment.",
    },
    footer = {
      "  tern ceph record kill-export-9 --release reef",
      "  tern ceph record failures --seed 7 --output logs",
    })
final class CephRecordCommand extends Subcommand {
  private static final String SCENARIOS =
      "handover, nested, stop, pins, load, failures, kill-export-1 to kill-export-13, kill-import-1"
          + " to kill-import-10, or kill for a random kill point";

  @Parameters(paramLabel = "SCENARIO", description = "The scenario: " + SCENARIOS + ".")
  private String scenario = "";

  @Mixin private CephRootOptions ceph = new CephRootOptions();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Use N as the random seed of the scenario's choices (default: 1).")
  private long seed = 1;

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--output",
      paramLabel = "DIR",
      description = "Keep the logs in the new directory DIR (default: SCENARIO-N).")
  private @Nullable Path output;

  @Override
  protected Verdict run() {
    var plan =
        Scenarios.of(scenario, seed)
            .orElseThrow(() ->
                new UserError("'%s' is not a scenario: use %s".formatted(scenario, SCENARIOS)));
    var lab = new Lab(new ClusterSetup(ceph.root()), Programs.onPath());
    var logs = output == null ? Path.of(scenario + "-" + seed) : output;
    PlanRunner.prepare(logs, List.of(logs));
    var run =
        lab.run(plan, /* isControl= */ false, Optional.of(logs), step -> print(Plain.of(step)));
    boolean complete = run.verdict() == PlanVerdict.NO_SYMPTOM;
    print(
        Plain.of(
            "%s on Ceph %s: %s; the logs are in %s"
                .formatted(scenario, run.ceph(), complete ? "recorded" : run.detail(), logs)));
    return Verdict.of(complete);
  }
}
