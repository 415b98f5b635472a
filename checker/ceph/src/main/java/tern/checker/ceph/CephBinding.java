package tern.checker.ceph;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.Binding;
import tern.checker.binding.CommandResult;
import tern.checker.binding.FuzzTarget;
import tern.checker.binding.Installation;
import tern.checker.binding.PageStart;
import tern.checker.binding.TraceView;
import tern.checker.binding.report.Deadline;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.check.Case;
import tern.checker.ceph.check.ConformReport;
import tern.checker.ceph.check.ExploreReport;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.correction.StoredTrace;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.diff.DiffStory;
import tern.checker.ceph.explain.HeaderValidation;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.ceph.format.Dot;
import tern.checker.ceph.format.EnabledRepairs;
import tern.checker.ceph.format.ExplainedTrace;
import tern.checker.ceph.format.Legend;
import tern.checker.ceph.format.TraceFile;
import tern.checker.ceph.liveness.FairSource;
import tern.checker.ceph.liveness.LivenessReport;
import tern.checker.ceph.liveness.LivenessRun;
import tern.checker.ceph.liveness.TraceEnding;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.situation.Situation;
import tern.checker.ceph.situation.Vocabulary;
import tern.checker.conform.ComparisonOptions;
import tern.checker.engine.Limits;
import tern.checker.engine.Path;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.engine.diff.Change;
import tern.checker.explore.ClusterEncoding;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.checker.tlc.TlcJar;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.harness.Fault;
import tern.harness.Paper;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.tla.UserError;
import tern.tla.config.Config;
import tern.tla.support.StatusLine;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.ObjectNode;

/// A model of Ceph with the chosen protocol variant and bounds. It implements [Binding], the
/// interface through which the commands work on a model.
///
/// @param file the model file
/// @param config the file's TLC configuration, with all overrides applied
/// @param model the same configuration, converted for the kernel
/// @param head the header for traces of this model
public record CephBinding(ModelFile file, Config config, Model model, TraceHeader head)
    implements Binding<Cluster, Member, Event> {

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public String protocol() {
    return EnabledRepairs.of(model).word();
  }

  @Override
  public String implementation() {
    return "kernel";
  }

  @Override
  public String arguments() {
    return head.words();
  }

  @Override
  public List<Question<Cluster, Member>> questions() {
    return ClusterQuestions.all(model);
  }

  @Override
  public ClusterSystem system() {
    return new ClusterSystem(model);
  }

  @Override
  public Limits limits() {
    return Limits.NONE;
  }

  @Override
  public Predicate<Cluster> situation(String text) {
    try {
      return Situation.parse(text, Vocabulary.of(model)).in(model);
    } catch (Situation.BadSituation e) {
      throw new UserError(e.getMessage() + " (see tern find --help)", e);
    }
  }

  @Override
  public CommandResult evaluate(StateGraph<Cluster, Event> graph, Limits limits, double seconds) {
    return new ExploreReport(this, graph, onlyForTlc(), seconds);
  }

  @Override
  public boolean evaluatesLiveness() {
    return false;
  }

  @Override
  public Optional<String> violationText(
      String violation, StateGraph<Cluster, Event> graph, Paper paper) {
    return ExploreReport.violationText(violation, graph);
  }

  /// Returns the properties of the model's file that only TLC can check.
  List<String> onlyForTlc() {
    return file.properties().all().stream().map(it -> it.name()).toList();
  }

  @Override
  public CommandResult liveness(Limits limits) {
    return new CephLiveness(this, liveness(Set.of(), Deadline.in(limits.time())));
  }

  /// Checks the liveness properties; throws a [UserError] at the deadline.
  ///
  /// @param unfair the sources of steps that get no weak fairness
  public LivenessReport liveness(Set<FairSource> unfair, Deadline deadline) {
    int threads = Runtime.getRuntime().availableProcessors();
    try (var progress = new StatusLine()) {
      return new LivenessRun(
              unfair, deadline, threads, line -> progress.show(() -> name() + ": " + line.get()))
          .of(name(), protocol(), model)
          .orElseThrow(
              () -> new UserError(name() + " ran out of time; raise the limit with --time"));
    }
  }

  @Override
  public FuzzTarget fuzz(String situation, List<Fault> faults, int times) {
    return new CephFuzzTarget(this, situation, faults, times);
  }

  @Override
  public CommandResult conform(
      TlcJar tlc, Duration time, java.nio.file.@Nullable Path module, ComparisonOptions options) {
    return ConformReport.run(
        new Case(
            name(),
            protocol(),
            arguments(),
            isSound(),
            Installation.spec(),
            config,
            model,
            List.of(),
            false,
            file.properties(),
            null),
        tlc,
        Deadline.in(time));
  }

  @Override
  public Optional<String> dot() {
    return Dot.of(name() + " " + protocol(), model, Binding.MOST_DRAWN);
  }

  @Override
  public Optional<Size> expectedSize() {
    return expected().map(it -> new Size(it.distinct(), it.transitions(), it.depth()));
  }

  /// Replays a trace on the kernel, and requires that it ends in the violation that its header
  /// names, unless a correction of the model has removed that violation.
  @Override
  public TraceReplay.Outcome replay(Trace trace) {
    var stored = new StoredTrace(trace, model);
    var outcome = stored.replay();
    if (outcome instanceof TraceReplay.Agreement(var behaviour)) {
      try {
        requireViolation(trace, behaviour);
      } catch (TraceFormatException e) {
        return stored.withoutViolation(behaviour).orElseThrow(() -> e);
      }
    }
    return outcome;
  }

  @Override
  public boolean requiresNamedViolation() {
    return true;
  }

  @Override
  public List<String> missingFields(Trace trace, TraceReplay.Outcome outcome) {
    return List.copyOf(new StoredTrace(trace, model).missingFields(outcome.behaviour()));
  }

  @Override
  public void requireViewable(Trace trace) {
    TraceFile.requireRanks(trace);
  }

  @Override
  public void requireFitsPage(Trace trace) {
    CephTrace.requirePageLength(trace);
  }

  @Override
  public ObjectNode page(PageStart start) {
    return CephPage.data(this, start);
  }

  @Override
  public CephTrace view(Trace trace, TraceReplay.Outcome outcome) {
    var behaviour = outcome.behaviour().withoutStuttering();
    if (outcome instanceof TraceReplay.Divergence divergence) {
      return view(behaviour, TraceConclusion.of(trace, divergence));
    }
    var ending = new TraceEnding(model, Set.of(), repairs(behaviour)).of(behaviour);
    var skipped =
        onlyForTlc().stream().map("%s was not evaluated: only TLC can check it."::formatted);
    return view(behaviour, ending.with(skipped.toList()));
  }

  @Override
  public CephTrace view(Path<Cluster, Event> path, String headline, List<String> notes) {
    return view(behaviour(path), headline, notes);
  }

  /// Returns a behaviour with an explanation for display. The explanation concludes with the
  /// behaviour's violation, or with `headline` if there is no violation. The lines in `notes` come
  /// last.
  public CephTrace view(ValuePath behaviour, String headline, List<String> notes) {
    return view(
        behaviour, TraceConclusions.of(model, behaviour, repairs(behaviour), headline).with(notes));
  }

  /// Explains a behaviour, ending with the given conclusion.
  public CephTrace view(ValuePath behaviour, TraceConclusion ending) {
    var traceHead = traceHead();
    var legend = Legend.of(traceHead, file.purpose().replace('\n', ' '), behaviour);
    return new CephTrace(
        new ExplainedTrace(
            traceHead, config, behaviour, legend, ExplainedTrace.cautioned(head, ending)));
  }

  @Override
  public CephTrace view(
      Change<Cluster, Event> change,
      Binding<Cluster, Member, Event> other,
      List<String> labels,
      boolean first) {
    var after = (CephBinding) other;
    var story = new DiffStory(model, after.model, labels.getFirst(), labels.getLast());
    var trace =
        (change.kind() == Change.Kind.NEW ? after : this)
            .view(story.behaviour(change), story.ending(change));
    return first ? trace : new CephTrace(trace.account().withLegend(List.of()));
  }

  @Override
  public Optional<TraceView> viewRejected(Trace trace, String problem) {
    return trace.hasStates()
        ? Optional.of(view(ValuePath.of(trace), new TraceConclusion(true, problem)))
        : Optional.empty();
  }

  @Override
  public ValuePath behaviour(Path<Cluster, Event> path) {
    return new KernelMachine(model).behaviour(path);
  }

  /// Returns the header for an explained trace. It lists every repair in force, including those
  /// that the model file sets.
  private TraceHeader traceHead() {
    var inForce = EnabledRepairs.of(model);
    var protocol = Protocol.of(inForce);
    var repairs =
        protocol == Protocol.SOUND
            ? List.<String>of()
            : inForce.repairs().stream().map(Repair::toString).toList();
    return new TraceHeader(head.model(), protocol.toString(), repairs, head.set(), head.violates());
  }

  /// Whether the repairs are those that a header names, or that it named in an earlier release.
  private boolean hasRepairsOf(TraceHeader said) {
    var repairs = Set.copyOf(head.repairs());
    var protocol =
        said.protocol() == null ? head.protocol() : Protocol.withoutAlias(said.protocol());
    return Objects.equals(protocol, head.protocol())
        ? Set.copyOf(said.repairs()).equals(repairs)
        : Protocol.SOUND.toString().equals(protocol)
            && EnabledRepairs.formerlySound().stream().map(Set::copyOf).anyMatch(repairs::equals);
  }

  /// Whether a trace's header describes this model. It does not if command-line options have
  /// changed the model.
  @Override
  public boolean isDescribedBy(TraceHeader said) {
    return (said.model() == null || fileName(said.model()).equals(fileName(head.model())))
        && hasRepairsOf(said)
        && said.set().equals(head.set());
  }

  /// Throws unless `behaviour` ends in the violation that is named in the header of `trace`, or
  /// that header describes another model.
  private void requireViolation(Trace trace, ValuePath behaviour) {
    var said = trace.head();
    boolean same = isDescribedBy(said);
    var violated = said.violates();
    if (same && violated != null && TraceEnding.properties().contains(violated)) {
      var found =
          new TraceEnding(model, Set.of(), repairs(behaviour)).of(behaviour.withoutStuttering());
      if (!found.violated().contains(violated)) {
        throw new TraceFormatException(
            trace.file(), trace.line(), "violates: " + violated + " holds: " + found.headline());
      }
    } else if (same) {
      HeaderValidation.requireViolation(trace, model, behaviour);
    }
  }

  /// Returns a model's name without its directories, which depend on where the trace is stored.
  private static String fileName(@Nullable String model) {
    return String.valueOf(model).replaceFirst("(?s).*/", "");
  }

  /// Returns the results that `manifest.json` expects for this model. Returns empty if the model is
  /// not listed there, or if constants were overridden or repairs added.
  public Optional<Manifest.Expected> expected() {
    boolean changed = !head.set().isEmpty() || !head.repairs().isEmpty();
    return changed || !file.path().startsWith(Installation.models())
        ? Optional.empty()
        : manifest()
            .entry(name())
            .map(entry -> entry.protocols().get(Protocol.of(EnabledRepairs.of(model))));
  }

  @Override
  public Optional<Checkpointing<Cluster, Member, ?, Event>> checkpointing() {
    return Optional.of(new Checkpointing<>(system(), new ClusterEncoding(), config.constants()));
  }

  @Override
  public Optional<Analysis<Cluster, Event>> analysis() {
    return Optional.of(new CephAnalysis(this));
  }

  @Override
  public Optional<WaitingReports> waitingReports() {
    return Optional.of(new CephAnalysis(this));
  }

  @Override
  public Optional<Function<java.nio.file.Path, TestWriter>> testWriter() {
    return Optional.of(TestFile::new);
  }

  @Override
  public boolean hasVariants() {
    return true;
  }

  @Override
  public boolean exportsTraces() {
    return true;
  }

  @Override
  public Optional<IntFunction<Binding<Cluster, Member, Event>>> scaling() {
    return Optional.of(this::scaled);
  }

  /// Returns a copy of this model in which every budget (a limit on the number of events of one
  /// kind) is multiplied by `scale`. The trace header records the larger budgets, so that a trace
  /// replays without `--scale`.
  public CephBinding scaled(int scale) {
    var set = new TreeMap<>(head.set());
    var larger = config;
    for (var name : ModelCodec.DEFAULTS.keySet()) {
      if (name.startsWith("Max")
          && config.constant(name) instanceof Int bound
          && bound.number() > 0) {
        int budget = Math.clamp((long) scale * bound.number(), 0, Integer.MAX_VALUE);
        set.put(name, String.valueOf(budget));
        larger = larger.with(name, Value.of(budget));
      }
    }
    return with(larger, set, null);
  }

  /// Returns a copy of this model with the configuration `changed`. The copy's trace header records
  /// the overridden constants (`set`) and the violated property (`violates`).
  CephBinding with(Config changed, SortedMap<String, String> set, @Nullable String violates) {
    var header = new TraceHeader(head.model(), head.protocol(), head.repairs(), set, violates);
    return new CephBinding(file, changed, file.model(changed), header);
  }

  /// Whether the user selected `sound`, the protocol variant with all repairs.
  public boolean isSound() {
    return Protocol.SOUND.toString().equals(head.protocol());
  }

  /// Returns the expected results from `manifest.json`, or an empty manifest if that file is
  /// missing.
  private static Manifest manifest() {
    return Files.isRegularFile(Installation.models().resolve("manifest.json"))
        ? Manifest.installed()
        : new Manifest(List.of());
  }

  /// Returns a function that names the repair for each violation of a behaviour.
  public TraceConclusions.Repairs repairs(ValuePath behaviour) {
    return listedRepairs().checkedOn(behaviour);
  }

  ListedRepairs listedRepairs() {
    return new ListedRepairs(manifest(), file.name(), model);
  }
}
