package tern.cli.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.binding.Detail;
import tern.binding.Installation;
import tern.binding.user.ClassBinding;
import tern.binding.user.ClassCheck;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.verify.check.CaseList;
import tern.ceph.verify.check.CaseReport;
import tern.ceph.verify.check.CaseSuites;
import tern.ceph.verify.check.ManifestUpdate;
import tern.ceph.verify.check.Shard;
import tern.ceph.verify.check.TlcCache;
import tern.ceph.verify.check.TlcUse;
import tern.cli.ceph.CaseCheckRun;
import tern.cli.ceph.TimeEstimate;
import tern.cli.command.AppliesTo;
import tern.cli.command.AppliesTo.ProtocolKind;
import tern.cli.command.BindingCommand;
import tern.cli.command.FormatOptions;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.OptionFilters;
import tern.cli.command.SetOption;
import tern.cli.command.SkipOption;
import tern.cli.command.SpecOption;
import tern.cli.command.StopOptions;
import tern.cli.command.TimeOption;
import tern.cli.command.TlcOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.cli.command.UntilHint;
import tern.engine.report.Paper;
import tern.harness.Result;
import tern.harness.Verdict;
import tern.kernel.Repair;
import tern.support.OutputFile;
import tern.support.UserError;

/// The command `tern check`, which model-checks a TLA+ spec and its Java version, and compares
/// them. It hands models of Ceph to [CaseCheckRun], and a user's class to [ClassCheck].
@Command(
    name = "check",
    description = {
      "Checks a model or class, and compares it with its TLA+ spec.",
      "For an example or your own Java class, checks its properties, and compares it with its spec if it has one.",
      "The spec and the kernel are two descriptions of Ceph's migration protocol. A case "
          + "is one model under one variant of the protocol (see --protocol). For each case, "
          + "searches the spec and the kernel. Checks that spec "
          + "and kernel have the same states and transitions, checks the safety properties, and"
          + " compares the results with those expected in spec/models/manifest.json. For "
          + "liveness properties, see tern liveness.",
      "Also checks each INVARIANT and PROPERTY that a .cfg file names; TLC checks any "
          + "that the kernel does not define. CHECK_DEADLOCK TRUE is refused: bounded models have "
          + "terminal states, and a stuck migration violates the invariant RestInv instead.",
      "Tern's evaluator searches the spec, and the model checker TLC recomputes a sample of its "
          + "states and confirms any difference. TLC searches the spec itself for a temporal "
          + "property or a violation, in a run of at most 5,000 states, and with --accept or --tlc.",
      "The spec's results are cached in the user's cache directory, so an interrupted run can "
          + "continue. The kernel is always explored, and the spec is searched again if it, the "
          + "model or the kernel's state graph has changed.",
      "Exit code: 0 spec and kernel are equal wherever they were compared, and every violation is known to "
          + "spec/models/manifest.json; 1 spec and kernel differ, or a count or a violation is "
          + "unexpected; 2 bad input, or not decided, for example because a limit cut the search short.",
    },
    footer = {
      "  tern check                              all small models, both variants",
      "  tern check attempts --protocol seed     one model in one variant",
      "  tern check cancel --repair MatchCancel  the variant seed with one repair",
      "  tern check --all --time 30m             every model, for at most 30 minutes",
      "  tern check --all --shard 3/16 --fresh   part 3 of 16, ignoring the cache",
      "  tern check --junit-xml tern.xml         also write a JUnit XML report",
      "  tern check paxos --set skipsFirstPhase=true --format html",
    })
public final class CheckCommand extends BindingCommand {

  /// The system property with Tern's cache directory. Only the launcher sets it, so tests and other
  /// programs never use the user's cache.
  private static final String CACHE_PROPERTY = "tern.cache";

  /// The number of cases that `--accept` names in each list, without `--verbose`.
  private static final int NAMED_CASES = 3;

  @Parameters(
      arity = "0..*",
      paramLabel = "MODEL",
      completionCandidates = KnownModels.class,
      description =
          "The models to check: names that 'tern models' lists, or .cfg files. Alternatively,"
              + " one example, or your own protocol as FILE.java or a class; only these take --format and --output (default: Tern's "
              + "small built-in models).")
  private List<String> models = List.of();

  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--all",
      description =
          "Check every built-in model, including the slow ones (default: only the small "
              + "models).")
  private boolean all;

  @Topic(Heading.TLC)
  @Option(
      names = "--large",
      description =
          "Compare large models with the spec, too: the named ones, or else all of them, which "
              + "takes hours (default: explore large models in the kernel only).")
  private boolean large;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--protocol",
      paramLabel = "PROTOCOL",
      description =
          "Check only the variant PROTOCOL: "
              + ModelOptions.PROTOCOLS
              + " (default: 'seed' and 'sound', and with --all also 'reef' where the manifest has it; "
              + "only 'seed' if --repair is given).")
  private @Nullable Protocol protocol;

  @Topic(Heading.MODEL)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--repair",
      paramLabel = "NAME",
      description =
          "Switch on the repair NAME, a fix for a bug in the modelled protocol; may be "
              + "repeated. The command tern repairs lists the names (default: none).")
  private List<Repair> repairs = new ArrayList<>();

  @Mixin private SkipOption skip = new SkipOption();
  @Mixin private SymmetryOption symmetry = new SymmetryOption();
  @Mixin private DropStaleOption dropStale = new DropStaleOption();
  @Mixin private SetOption set = new SetOption();

  @Topic(Heading.OUTPUT)
  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description =
          "Also write a JUnit XML report to FILE, with a suite for each model and --protocol "
              + "value, and a test case for each property. A violation that is expected in "
              + "spec/models/manifest.json passes, with a note (default: no report).")
  private @Nullable Path junitXml;

  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--shard",
      paramLabel = "K/N",
      description =
          "Split the work into N parts of about equal size, and check only part K (default: "
              + "check everything).")
  private @Nullable String shard;

  @Topic(Heading.TLC)
  @Option(
      names = "--fresh",
      description =
          "Always search the spec, even if an earlier result is cached, and cache the new results "
              + "(default: use cached results).")
  private boolean fresh;

  @Topic(Heading.TLC)
  @Option(
      names = "--kernel-only",
      description =
          "Skip TLC and the TLA+ spec. Explore only the Java kernel, and compare its state "
              + "counts, violations and graph hash with those expected in spec/models/manifest.json"
              + " (default: off).")
  private boolean kernelOnly;

  @Topic(Heading.OUTPUT)
  @AppliesTo(ProtocolKind.CEPH_MODEL)
  @Option(
      names = "--accept",
      description =
          "After a change of the protocol, write the new counts, depths and graph hashes into "
              + "spec/models/manifest.json, and count those cases as expected. TLC alone computes the "
              + "hashes, unless the manifest says that a model is too large for it. Never accepts a changed "
              + "violation, a missed goal, or a difference between spec and kernel (default: off).")
  private boolean accept;

  @Mixin private StopOptions stop = new StopOptions();
  @Mixin private TimeOption time = new TimeOption();
  @Mixin private TlcOption tlc = new TlcOption();
  @Mixin private SpecOption module = new SpecOption();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected Verdict run() {
    if (fresh && kernelOnly) {
      throw new UserError(
          "--fresh runs TLC, but --kernel-only skips it; remove one of the two options");
    }
    OutputFile.checkAny(junitXml);
    requireSingleClass(models);
    if (kernelOnly) {
      ignore("--tlc", "--kernel-only skips TLC");
    }
    if (models.size() == 1 && isUserProtocol(models.getFirst())) {
      var binding = loadClass(models.getFirst(), set.over(Map.of()));
      return checkClass(dropStale.applyTo(symmetry.applyTo(binding)));
    }
    return checkModels();
  }

  private Verdict checkModels() {
    refuseClassOptions();
    formats.checkClassOnly(this);
    refuseIf(
        OptionFilters.declaredIn(StopOptions.class).or(OptionFilters.declaredIn(SkipOption.class)),
        "%s applies only to a class here; for a model, use tern explore");
    if (!models.isEmpty()) {
      ignore("--all", "only the named models are checked");
    }
    var deadline = time.deadline();
    var wanted = new CaseList.Wanted(models, all, large, protocol, repairs, set.changes);
    var selected = CaseList.of(Installation.spec(), wanted);
    var cases = shard == null ? selected : Shard.parse(shard).of(selected);
    if (accept && cases.stream().allMatch(it -> it.expected() == null)) {
      throw new UserError(
          "--accept has nothing to write, since the manifest lists none of these cases; name a built-in model, without --set or --repair");
    }
    if (all && !kernelOnly) {
      TimeEstimate.of(Installation.spec(), cases, CORES).ifPresent(err()::println);
    }
    var run = new CaseCheckRun(this, cases, deadline, tlc.jar(), tlcUse(), accept);
    var reports = json ? run.checkAndPrintJson() : run.checkAndPrintTable(formats.paper());
    if (junitXml != null) {
      OutputFile.write(junitXml, CaseSuites.xml(reports));
    }
    if (!json) {
      run.adviseOnChanges(reports, accept, formats.paper());
    }
    return conclude(CaseCheckRun.judgement(accept ? acceptChanges(reports) : reports));
  }

  /// Updates the manifest, and returns the reports that it still does not expect.
  private List<CaseReport> acceptChanges(List<CaseReport> reports) {
    var update =
        new ManifestUpdate(Installation.models().resolve("manifest.json"), reports, kernelOnly);
    update.write();
    int maxNames = detail() == Detail.FULL ? Integer.MAX_VALUE : NAMED_CASES;
    for (var sentence : update.sentences(Installation.COMMAND, maxNames)) {
      Paper.wrap(sentence, formats.paper().width(), 4).forEach(json ? err()::println : this::print);
    }
    return reports.stream().filter(it -> !(it.onlyGraphChanged() && update.settles(it))).toList();
  }

  private Verdict checkClass(ClassBinding binding) {
    formats.check(json);
    ignore("--fresh", "TLC's results for a class are never cached");
    ignore("--large", "a class is compared with its spec whatever its size");
    if (kernelOnly) {
      ignoreIf(OptionFilters.declaredIn(SpecOption.class), "--kernel-only skips TLC");
    }
    var limits = time.limits(binding.limits());
    var hint = new UntilHint(stop.untilFirst());
    var printer =
        new ViolationPrinter<>(
            this, binding, binding.beginCheck(limits, skip.of(binding)), formats, hint);
    var earlyStop = stop.earlyStop();
    Supplier<Result<Object, Object>> search =
        () ->
            printer.run(
                binding
                    .check()
                    .skipping(skip.of(binding))
                    .within(limits)
                    .threads(CORES)
                    .stopping(earlyStop));
    var check =
        kernelOnly
            ? ClassCheck.runWithoutTlc(binding, search)
            : ClassCheck.run(binding, limits, search, tlc.jar(), module.file, module.options());
    if (junitXml != null) {
      OutputFile.write(junitXml, check.junitXml());
    }
    printer.finish(check);
    return conclude(check.judgement());
  }

  private TlcUse tlcUse() {
    if (kernelOnly) {
      return new TlcUse.Never();
    }
    var directory = System.getProperty(CACHE_PROPERTY);
    return directory == null || directory.isEmpty()
        ? new TlcUse.Uncached()
        : new TlcUse.Cached(new TlcCache(Path.of(directory, "tlc")), fresh);
  }
}
