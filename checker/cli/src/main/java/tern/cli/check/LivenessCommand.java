package tern.cli.check;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.CommandResult;
import tern.binding.report.Deadline;
import tern.binding.user.UserBinding;
import tern.ceph.CephBinding;
import tern.ceph.CephLiveness;
import tern.ceph.UnfinishedLiveness;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.verify.liveness.FairSource;
import tern.cli.ceph.LivenessTable;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.BindingCommand;
import tern.cli.command.FormatOptions;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.ResultPrinter;
import tern.cli.command.SkipOption;
import tern.cli.command.TimeOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.harness.Verdict;
import tern.tla.trace.TraceHeader;

/// The command `tern liveness`, which checks liveness properties under fairness.
@Command(
    name = "liveness",
    description = {
      "Checks liveness properties under fairness.",
      "In a model of Ceph, checks that every export, import, recovery and stop ends, and "
          + "that every state can reach a quiescent state, in which no step of the "
          + "protocol is enabled. Assumes weak fairness for each source of steps, such as a "
          + "channel, a journal or the monitor: a step that stays enabled is eventually taken. "
          + "A counterexample is a trace that ends in a cycle, which repeats forever. For your own "
          + "Java class, checks its liveness properties under the fairness that it declares.",
      "Exit code: 0 all liveness properties hold; 1 a property is violated; 2 bad input, or"
          + " not decided, for example because a limit cut the search short.",
    },
    footer = {
      "  tern liveness                               all small models, both variants",
      "  tern liveness handover --protocol sound     one model in one variant",
      "  tern liveness handover --without channels   let messages stay in flight",
    })
public final class LivenessCommand extends BindingCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "The models to check: names that 'tern models' lists, or .cfg files. Alternatively,"
              + " the name of one Java class that implements your own protocol (default: Tern's "
              + "small built-in models; without --protocol or --repair, each is checked once "
              + "without repairs and once with all repairs).")
  private List<String> names = List.of();

  @Topic(Heading.SEARCH)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--without",
      paramLabel = "SOURCES",
      split = ",",
      hideParamSyntax = true,
      description =
          "Drop the weak fairness assumption for SOURCES, a kind of step, so that such steps "
              + "need never happen; may be repeated; valid names: ${COMPLETION-CANDIDATES} "
              + "(default: every kind is weakly fair).")
  private List<FairSource> without = new ArrayList<>();

  @Mixin private SkipOption skip = new SkipOption();
  @Mixin private TimeOption time = new TimeOption();
  @Mixin private ModelOptions models = new ModelOptions();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected Verdict run() {
    formats.check(json && names.size() == 1);
    if (names.size() != 1) {
      return checkSeveral();
    }
    var binding = bind(models, names.getFirst());
    var limits = time.limits(binding.limits());
    var result =
        binding instanceof CephBinding ceph
            ? check(ceph, Deadline.in(limits.time()))
            : ((UserBinding) binding).liveness(limits, skip.of(binding));
    new ResultPrinter(this, formats).print(result);
    return conclude(result.judgement());
  }

  private CommandResult check(CephBinding model, Deadline deadline) {
    var skips = skip.of(model);
    skips.requireKnown(List.of());
    return model
        .liveness(new TreeSet<>(without), deadline)
        .<CommandResult>map(report -> new CephLiveness(model, report, skips))
        .orElseGet(() -> new UnfinishedLiveness(model, deadline.isOver(), skips));
  }

  /// Checks several of Ceph's models, and prints a line for each.
  private Verdict checkSeveral() {
    formats.checkTable("name one model");
    requireSingleClass(names);
    refuseClassOptions();
    var deadline = time.deadline();
    var table = new LivenessTable(without, json, out());
    return conclude(table.check(chosen(), model -> check(model, deadline)));
  }

  /// Returns the models named on the command line, or the small built-in models if none is named.
  /// Each built-in model appears twice, unrepaired and fully repaired, unless `--protocol` or
  /// `--repair` is given.
  private List<CephBinding> chosen() {
    if (!names.isEmpty()) {
      return names.stream().map(models::choose).toList();
    }
    boolean variantGiven = isGiven("--protocol") || isGiven("--repair");
    var protocols = variantGiven ? List.of(Protocol.SEED) : Protocol.USUAL;
    return KnownModels.small().stream()
        .flatMap(name ->
            protocols.stream().map(it -> models.choose(name, TraceHeader.of(it.toString()))))
        .toList();
  }
}
