package tern.ceph;

import static tern.ceph.model.claims.Established.NO_ASSERTION;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.Binding;
import tern.binding.CommandResult;
import tern.binding.FuzzTarget;
import tern.binding.Installation;
import tern.binding.PageStart;
import tern.binding.RunningCheck;
import tern.binding.TraceView;
import tern.binding.report.Deadline;
import tern.binding.report.TraceConclusion;
import tern.ceph.codec.ModelCodec;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.PropertyStatus;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.model.invariants.OwnInvariants;
import tern.ceph.model.predicate.Situation;
import tern.ceph.model.predicate.Vocabulary;
import tern.ceph.trace.correction.StoredTrace;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.Dot;
import tern.ceph.trace.format.EnabledRepairs;
import tern.ceph.trace.format.PageLength;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.ceph.verify.check.Case;
import tern.ceph.verify.check.ConformReport;
import tern.ceph.verify.liveness.FairSource;
import tern.ceph.verify.liveness.LivenessReport;
import tern.ceph.verify.liveness.LivenessRun;
import tern.ceph.verify.liveness.TraceEnding;
import tern.ceph.verify.validate.PropertyCheck;
import tern.checker.conform.ComparisonOptions;
import tern.checker.engine.Path;
import tern.checker.explore.ClusterEncoding;
import tern.checker.explore.ClusterQuestions;
import tern.checker.explore.ClusterSystem;
import tern.checker.explore.Member;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.engine.diff.Change;
import tern.engine.explore.Limits;
import tern.engine.system.Question;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.harness.Check;
import tern.harness.Fault;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.support.StatusLine;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;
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
/// @param own those of the file's own invariants that the command decides
public record CephBinding(
    ModelFile file, Config config, Model model, TraceHeader head, OwnInvariants own)
    implements Binding<Cluster, Member, Event> {
  /// The start of the name of every constant that is a budget, such as `MaxExports`.
  private static final String BUDGET_PREFIX = "Max";

  /// Creates a binding that leaves out the file's own invariants.
  public CephBinding(ModelFile file, Config config, Model model, TraceHeader head) {
    this(file, config, model, head, OwnInvariants.NONE);
  }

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

  /// A goal that the model does not reach is no violation, and a failed assertion is reported under
  /// its own name.
  @Override
  public Check<Cluster, Event> check() {
    // The file may name one of the kernel's goals as an invariant.
    var builtIn =
        ClusterQuestions.all(model).stream().filter(it -> !own.names().contains(it.name()));
    return Check.of(system(), Stream.concat(builtIn, own.questions().stream()).toList())
        .onlyCounting(it -> it.kind() == Question.Kind.REACH || it.name().equals(NO_ASSERTION));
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
      var vocabulary =
          Vocabulary.of(model).with(own.names()).withAliases(file.properties().aliases());
      return new CephGoal(this, Situation.parse(text, vocabulary), vocabulary.properties());
    } catch (Situation.BadSituation e) {
      throw new UserError(e.getMessage() + " (see tern find --help)", e);
    }
  }

  @Override
  public RunningCheck<Cluster, Event> beginCheck(Limits limits, Skips skips) {
    return new CephCheck(this, skips);
  }

  @Override
  public List<String> otherProperties() {
    return file.properties().all().stream().map(SpecProperties.Named::name).toList();
  }

  @Override
  public List<Warning> warnings() {
    return own.doubts();
  }

  @Override
  public boolean evaluatesLiveness() {
    return false;
  }

  /// Returns the starting point for the verdict of a run on this model: nothing is checked yet.
  public Established established() {
    return Established.nothing(head, model, TraceEnding.properties(), file.properties());
  }

  /// Returns the verdict of a search that checks no property, but notices a failed assertion.
  ///
  /// @param complete whether the search has visited every state
  public Established searched(boolean aborts, boolean complete) {
    return aborts || complete
        ? established().deciding(NO_ASSERTION, /* holds= */ !aborts)
        : established();
  }

  /// Returns the verdict of a search for a goal: the violations in the trace that it has found, or
  /// else the properties that the goal has shown to hold in every state.
  public Established searched(CephGoal goal, boolean aborts, Optional<ValuePath> found) {
    var result = searched(aborts, /* complete= */ found.isEmpty());
    if (found.isPresent()) {
      var ofTrace = replayed(found.get()).properties().stream();
      return result.violating(
          ofTrace.filter(it -> it.status() == Status.VIOLATED).map(PropertyStatus::name).toList());
    }
    for (var name : goal.alwaysTrue()) {
      result = result.deciding(name, /* holds= */ true);
    }
    return result.withVacuities(own.vacuities());
  }

  /// Returns the verdict on a behaviour that the kernel allows. It has every violated safety
  /// property, but claims that one holds only if the model's file names it.
  public Established replayed(ValuePath behaviour) {
    var steps = behaviour.withoutStuttering();
    var path = KernelMachine.path(steps);
    var places = firstViolations(steps);
    PropertyCheck.firstViolations(model, path).forEach((it, step) -> places.put(it, place(step)));
    for (var assertion : KernelViolation.deaths(path.last())) {
      places.put(NO_ASSERTION, place(path.length()) + ", by the assertion " + assertion);
    }
    var where = "in every state of this trace";
    var named = file.properties().ofKernel();
    var result = established().sampled(named::contains, where).sampledOwn(own.names(), where);
    for (var violation : places.entrySet()) {
      result = result.with(violation.getKey(), Status.VIOLATED, violation.getValue());
    }
    return result;
  }

  /// Returns a copy without the file's invariants that TLC cannot load, or cannot evaluate in a
  /// trace, so that the trace can still be shown.
  ///
  /// @param doubts receives the reasons
  public CephBinding evaluableIn(Trace trace, Consumer<Warning> doubts) {
    return !own.names().isEmpty()
            && new StoredTrace(trace, model).replay() instanceof TraceReplay.Agreement(var steps)
        ? new CephBinding(file, config, model, head, own.evaluableIn(steps, doubts))
        : this;
  }

  /// Says where a behaviour first violates each safety property that the model's file names.
  private Map<String, String> firstViolations(ValuePath behaviour) {
    own.requireEvaluable(behaviour);
    var named = new ArrayList<KernelViolation>();
    own.properties().forEach(it -> named.add(new KernelViolation.Broken(it)));
    file.properties().ofKernel().forEach(it -> KernelViolation.named(it).ifPresent(named::add));
    var places = new LinkedHashMap<String, String>();
    if (!named.isEmpty()) {
      var path = KernelMachine.path(behaviour);
      for (var violation : named) {
        violation
            .firstStepIn(model, path)
            .ifPresent(step -> places.put(violation.name(), place(step)));
      }
    }
    return places;
  }

  private static String place(int step) {
    return step == 0 ? "in the initial state" : "after step " + step;
  }

  /// Explains the end of a behaviour, which has no stuttering steps.
  ///
  /// @param unfair the sources of steps that get no weak fairness
  TraceConclusion conclusion(ValuePath behaviour, Set<FairSource> unfair) {
    var violations = firstViolations(behaviour);
    var ending = new TraceEnding(model, own.properties(), unfair, repairs(behaviour)).of(behaviour);
    var mentioned = List.of(ending.headline().split("\\W+"));
    return ending.with(
        violations.entrySet().stream()
            .filter(it -> !mentioned.contains(it.getKey()))
            .map(it -> "%s is violated, too, %s.".formatted(it.getKey(), it.getValue()))
            .toList());
  }

  /// Checks the liveness properties; throws a [UserError] at the deadline.
  ///
  /// @param unfair the sources of steps that get no weak fairness, in addition to any that the
  ///   file's `SPECIFICATION` leaves out
  public Optional<LivenessReport> liveness(Set<FairSource> unfair, Deadline deadline) {
    var all = new TreeSet<>(unfair);
    if (file.properties().behaviours() instanceof Config.Behaviours.Specification(var formula)) {
      all.addAll(FairSource.droppedBy(formula));
    }
    int threads = Runtime.getRuntime().availableProcessors();
    try (var progress = new StatusLine()) {
      return new LivenessRun(
              all, deadline, threads, line -> progress.show(() -> name() + ": " + line.get()))
          .of(name(), model, established());
    }
  }

  @Override
  public FuzzTarget fuzz(String situation, List<Fault> faults, int times, Skips skips) {
    return new CephFuzzTarget(this, situation, faults, times, skips);
  }

  /// Compares the kernel with Tern's own spec. Ignores `module` and `options`, which are for a
  /// user's class and its spec.
  @Override
  public CommandResult conform(
      TlcJar tlc, Duration time, java.nio.file.@Nullable Path module, ComparisonOptions options) {
    return ConformReport.run(conformanceCase(), tlc, Deadline.in(time));
  }

  /// Returns this model as a case that only compares kernel and spec, and ignores the manifest.
  private Case conformanceCase() {
    List<String> mustReach = List.of();
    boolean tooLargeForTlc = false;
    Manifest.Expected noExpectations = null;
    return new Case(
        name(),
        protocol(),
        head,
        isSound(),
        Installation.spec(),
        config,
        model,
        mustReach,
        tooLargeForTlc,
        file.properties(),
        noExpectations);
  }

  @Override
  public Optional<String> dot() {
    return Dot.of(name() + " " + protocol(), model, own.properties(), Binding.MAX_DRAWN_STATES);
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
        new HeaderCheck(this).requireViolation(trace, behaviour);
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
    PageLength.require(trace);
  }

  @Override
  public ObjectNode page(PageStart start) {
    return CephPage.data(this, start);
  }

  @Override
  public CephTrace explainReplay(Trace trace, TraceReplay.Outcome outcome) {
    return explainer().explainReplay(trace, outcome);
  }

  @Override
  public CephTrace explainPath(Path<Cluster, Event> path, String headline, List<String> notes) {
    return explainer().explainViolation(behaviour(path), headline, notes);
  }

  /// Returns the explainer of this model's behaviours.
  public TraceExplainer explainer() {
    return new TraceExplainer(this);
  }

  @Override
  public CephTrace explainChange(
      Change<Cluster, Event> change,
      Binding<Cluster, Member, Event> other,
      List<String> labels,
      boolean first) {
    var trace = explainer().explainChange(change, (CephBinding) other, labels);
    // Only the first of several diagrams has a legend.
    return first ? trace : new CephTrace(trace.explained().withLegend(List.of()));
  }

  @Override
  public Optional<TraceView> viewRejected(Trace trace, String problem) {
    if (!trace.hasStates()) {
      return Optional.empty();
    }
    var conclusion = new TraceConclusion(/* bad= */ true, problem);
    return Optional.of(explainer().explain(ValuePath.of(trace), conclusion));
  }

  @Override
  public ValuePath behaviour(Path<Cluster, Event> path) {
    return new KernelMachine(model).behaviour(path);
  }

  /// Whether a trace's header describes this model. It does not if command-line options have
  /// changed the model.
  @Override
  public boolean isDescribedBy(TraceHeader other) {
    return new HeaderCheck(this).describesModel(other);
  }

  /// Returns the results that `manifest.json` expects for this model. Returns empty if the model is
  /// not listed there, or if constants were overridden or repairs added.
  public Optional<Manifest.Expected> expected() {
    boolean changed = !head.set().isEmpty() || !head.repairs().isEmpty();
    if (changed || !file.path().startsWith(Installation.models())) {
      return Optional.empty();
    }
    var protocol = Protocol.of(EnabledRepairs.of(model));
    return manifest().entry(name()).map(entry -> entry.protocols().get(protocol));
  }

  @Override
  public Optional<Checkpointing<Member, ?, Event>> checkpointing() {
    return Optional.of(new Checkpointing<>(new ClusterEncoding(), config.constants()));
  }

  @Override
  public Optional<Analysis<Cluster, Event>> analysis() {
    return Optional.of(new CephAnalysis(this));
  }

  @Override
  public Optional<WaitingReports> waitingReports() {
    return Optional.of(new CephWaitingReports(this));
  }

  @Override
  public Optional<Function<java.nio.file.Path, TestWriter>> testWriter() {
    return Optional.of(TestFile::new);
  }

  @Override
  public Optional<IntFunction<Binding<Cluster, Member, Event>>> scaling() {
    return Optional.of(this::scaled);
  }

  /// Returns a copy of this model in which every budget (a limit on the number of events of one
  /// kind) is multiplied by `scale`. The trace header records the larger budgets, so that a trace
  /// replays without `--scale`.
  public CephBinding scaled(int scale) {
    var overrides = new TreeMap<>(head.set());
    var larger = config;
    for (var name : ModelCodec.DEFAULTS.keySet()) {
      if (name.startsWith(BUDGET_PREFIX)
          && config.constant(name) instanceof Int bound
          && bound.number() > 0) {
        int budget = Math.clamp((long) scale * bound.number(), 0, Integer.MAX_VALUE);
        overrides.put(name, String.valueOf(budget));
        larger = larger.with(name, Value.of(budget));
      }
    }
    return with(larger, overrides, /* violates= */ null);
  }

  /// Returns a copy of this model with the configuration `changed`. The copy's trace header records
  /// the overridden constants (`set`) and the violated property (`violates`).
  CephBinding with(Config changed, SortedMap<String, String> set, @Nullable String violates) {
    var header = new TraceHeader(head.model(), head.protocol(), head.repairs(), set, violates);
    var invariants = changed.equals(config) ? own : own.with(changed);
    return new CephBinding(file, changed, file.model(changed), header, invariants);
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
    return new ListedRepairs(manifest(), file.name(), model).checkedOn(behaviour);
  }

  @Override
  public Optional<String> failingPart(String invariant, Cluster state) {
    return own.failingPart(invariant, state);
  }
}
