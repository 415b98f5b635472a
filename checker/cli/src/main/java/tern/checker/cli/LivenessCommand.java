package tern.checker.cli;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.liveness.FairSource;
import tern.checker.liveness.LivenessReport;
import tern.checker.model.Manifest.Protocol;
import tern.checker.page.PageHint;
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
    footer = {
      "  tern liveness                               every small model under both protocols",
      "  tern liveness handover --protocol sound     one of them",
      "  tern liveness handover --without channels   if messages may stay in flight",
    })
final class LivenessCommand extends BindingCommand {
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

  @Mixin private TimeOption time = new TimeOption();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  boolean run() {
    formats.check(json && names.size() == 1);
    if (names.size() != 1) {
      return checkSeveral();
    }
    var binding = bind(models, names.getFirst());
    if (without.isEmpty()) {
      return print(binding.liveness(time.limits(binding.limits())), formats);
    }
    var ceph = (CephBinding) binding;
    return print(ceph.result(ceph.liveness(unfair(), time.deadline())), formats);
  }

  private Set<FairSource> unfair() {
    return new TreeSet<>(without);
  }

  /// Checks several of Ceph's models, and prints a line for each.
  private boolean checkSeveral() {
    formats.checkTable("name one model");
    requireSingleClass(names);
    refuseClassOptions();
    var deadline = time.deadline();
    var reports = new ArrayList<LivenessReport>();
    var hint = "";
    for (var ceph : chosen()) {
      reports.add(ceph.liveness(unfair(), deadline));
      if (json) {
        print(reports.getLast().json().toString());
      } else if (hint.isEmpty() && !reports.getLast().holds()) {
        var options = without.stream().map(source -> " --without " + source).collect(joining());
        hint = "liveness " + ceph.arguments() + options + " --format html";
      }
    }
    if (!json) {
      print(LivenessReport.table(reports));
      PageHint.print(hint, out());
    }
    return reports.stream().allMatch(LivenessReport::holds);
  }

  /// Returns the named models; or else the small ones, under both protocols unless one is asked
  /// for.
  private List<CephBinding> chosen() {
    if (!names.isEmpty()) {
      return names.stream().map(models::choose).toList();
    }
    boolean one = givenOptions().contains("--protocol") || givenOptions().contains("--repair");
    var protocols = one ? List.of(Protocol.SEED) : List.of(Protocol.values());
    return ModelOptions.smallModels().stream()
        .flatMap(
            name -> protocols.stream().map(it -> models.choose(name, TraceHead.of(it.toString()))))
        .toList();
  }
}
