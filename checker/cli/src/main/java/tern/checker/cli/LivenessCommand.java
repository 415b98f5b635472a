package tern.checker.cli;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.check.Deadline;
import tern.checker.liveness.FairSource;
import tern.checker.liveness.LivenessReport;
import tern.checker.liveness.LivenessRun;
import tern.checker.model.Manifest.Protocol;
import tern.checker.page.PageHint;
import tern.tla.Progress;
import tern.tla.UserError;
import tern.tla.trace.TraceHead;

/// `tern liveness`: what must come about in time.
@Command(
    name = "liveness",
    description = {
      "Checks that every export, import, recovery and stop terminates under weak fairness.",
      "Also checks that rest can be reached from every state. Each source of steps is weakly fair: each channel, "
          + "each journal, each rank's queue, flushes, requests, maps and shutdown, the monitor. A counterexample has steps "
          + "that lead to a cycle, and steps that are repeated for ever.",
      "Exit code: 0 all properties hold, 1 one is violated, 2 bad input or too little time.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern liveness                               every small model under both protocols",
      "  tern liveness handover --protocol sound     one of them",
      "  tern liveness handover --without channels   if messages may stay in flight",
    })
final class LivenessCommand extends Subcommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "A model, by name or as a .cfg file, or a class with your own protocol; by default, the small models of the manifest.")
  private List<String> names = List.of();

  @Option(
      names = "--without",
      paramLabel = "SOURCES",
      description = "No weak fairness for these: ${COMPLETION-CANDIDATES}.")
  private List<FairSource> without = new ArrayList<>();

  @Option(
      names = "--json",
      description = "Print one JSON object a line for each model and protocol.")
  private boolean json;

  @Mixin private TimeOption time = new TimeOption();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  boolean run() {
    formats.check();
    if (names.size() != 1) {
      formats.checkTable("name one model");
    } else if (json) {
      formats.checkJson();
    }
    var deadline = time.deadline();
    var reports = new ArrayList<LivenessReport>();
    var all = chosen();
    for (var chosen : all) {
      var report = check(chosen, deadline);
      reports.add(report);
      if (json) {
        print(report.json());
      } else if (names.size() == 1) {
        tell(chosen, report);
      }
    }
    if (!json && names.size() != 1) {
      print(LivenessReport.table(reports));
      var unfair = without.stream().map(source -> " --without " + source).collect(joining());
      IntStream.range(0, all.size())
          .filter(i -> !reports.get(i).holds())
          .findFirst()
          .ifPresent(i -> PageHint.html("liveness " + all.get(i).head().words() + unfair, out()));
    }
    return reports.stream().allMatch(LivenessReport::holds);
  }

  private List<CephBinding> chosen() {
    if (!names.isEmpty()) {
      return names.stream().map(models::choose).toList();
    }
    var chosen = new ArrayList<CephBinding>();
    for (var name : ModelOptions.smallModels()) {
      protocols().forEach(protocol -> chosen.add(models.choose(name, TraceHead.of(protocol))));
    }
    return chosen;
  }

  /// Both, unless one is asked for.
  private List<String> protocols() {
    return givenOptions().contains("--protocol") || givenOptions().contains("--repair")
        ? List.of(Protocol.SEED.toString())
        : Arrays.stream(Protocol.values()).map(Protocol::toString).toList();
  }

  private LivenessReport check(CephBinding chosen, Deadline deadline) {
    var kinds = without.isEmpty() ? Set.<FairSource>of() : EnumSet.copyOf(without);
    var name = chosen.file().name();
    try (var progress = new Progress()) {
      var run = new LivenessRun(kinds, deadline, CORES, new Shown(name, progress));
      return run.of(name, chosen.protocol(), chosen.model())
          .orElseThrow(() -> new UserError(name + " ran out of time: give more with --time"));
    }
  }

  private record Shown(String model, Progress progress) implements LivenessRun.Progress {
    @Override
    public void exploring(int states, int waiting) {
      progress.show(() -> "%s: %,d states, %,d to go".formatted(model, states, waiting));
    }

    @Override
    public void checking(int done, int all) {
      progress.show(() -> "%s: checking %,d of %,d states".formatted(model, done, all));
    }
  }

  private void tell(CephBinding chosen, LivenessReport report) {
    var tale = report.story().shortest(report.liveness(), chosen.repairs());
    if (formats.forReader() || tale.isEmpty()) {
      print(report.lines());
    }
    if (tale.isPresent()) {
      var out = out();
      if (formats.forReader()) {
        out.println();
      }
      formats.print(chosen.view(tale.get().behaviour(), tale.get().ending()), out);
    }
  }
}
