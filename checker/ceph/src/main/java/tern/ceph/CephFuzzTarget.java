package tern.ceph;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.FuzzTarget;
import tern.binding.Installation;
import tern.binding.JavaSources;
import tern.binding.TraceView;
import tern.binding.report.TraceConclusion;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.findings.Findings;
import tern.ceph.fuzz.ClusterTarget;
import tern.ceph.fuzz.CorpusKeys;
import tern.ceph.fuzz.EventLog;
import tern.ceph.fuzz.FaultyTarget;
import tern.ceph.fuzz.FuzzCoverage;
import tern.ceph.fuzz.Target;
import tern.ceph.model.claims.Established;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.ModelPath;
import tern.ceph.model.invariants.InvariantEvaluator;
import tern.ceph.trace.correction.Corrections;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.explore.Member;
import tern.checker.value.Str;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.report.Paper;
import tern.engine.run.FuzzFinding;
import tern.engine.run.FuzzOutcome;
import tern.engine.shrink.Causes;
import tern.engine.shrink.Triage;
import tern.engine.system.Question;
import tern.engine.system.Subject;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.text.Shell;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Skips;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.kernel.cluster.Cluster;
import tern.kernel.invariant.Property;
import tern.support.UserError;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Adapts a model of Ceph to `tern fuzz`.
final class CephFuzzTarget implements FuzzTarget {
  private final CephBinding ceph;
  private final String situation;

  /// The coverage measured against the manifest; null if the manifest does not describe the model,
  /// or the network is faulty.
  private final @Nullable FuzzCoverage coverageOfModel;

  /// The names of the safety properties that the model's file gives as a `PROPERTY`.
  private final List<String> safetyProperties;

  private final Target target;
  private final Fuzz<Object, Object> fuzz;

  /// Creates the target of a campaign.
  ///
  /// @param situation the situation to seek; empty to check the model's properties instead
  /// @param faults the kinds of network fault to inject; empty for a reliable network
  /// @param times the maximum number of network faults in a trace
  CephFuzzTarget(CephBinding ceph, String situation, List<Fault> faults, int times, Skips skips) {
    this.ceph = ceph;
    this.situation = situation;
    // A situation is found as a violation of the invariant that it never occurs.
    List<Question<Cluster, Member>> all =
        situation.isEmpty()
            ? Stream.concat(
                    ClusterTarget.properties(ceph.model()).stream(),
                    ceph.own().questions().stream())
                .toList()
            : List.of(
                Question.ofState(
                    situation, Question.Kind.INVARIANT, ceph.situation(situation).negate()));
    var questions = all.stream().filter(it -> !skips.covers(it.name())).toList();
    this.coverageOfModel =
        ceph.expected()
            .filter(_ -> faults.isEmpty())
            .map(it -> FuzzCoverage.of(Manifest.installed().entry(ceph.name()).orElseThrow(), it))
            .orElse(null);
    // A walk would record an error in the model's module as a violation.
    ceph.own()
        .requireEvaluable(new ValuePath(new KernelMachine(ceph.model()).initial(), List.of()));
    var declared = ceph.file().properties();
    this.safetyProperties =
        situation.isEmpty() && !declared.temporalNames().stream().allMatch(skips::covers)
            ? InvariantEvaluator.safetyProperties(declared, ceph.config())
            : List.of();
    var census = coverageOfModel == null ? null : coverageOfModel.census();
    this.target =
        faults.isEmpty()
            ? new ClusterTarget(ceph.model(), questions, census)
            : new FaultyTarget(ceph.model(), questions, faults, times);
    this.fuzz =
        Fuzz.ofSubject(target.subject())
            .triagedBy(this::triage)
            .until(this::isExhausted)
            .skipping(
                skips
                    .knowing(ceph.otherProperties())
                    .knowing(
                        all.stream()
                            .map(Question::name)
                            .filter(it -> !it.equals(Established.NO_ASSERTION))
                            .toList()))
            .warnedBy(this::doubts);
  }

  /// Returns a doubt for each safety property of the model's file that walks do not check, and the
  /// doubts about its invariants.
  private List<Warning> doubts() {
    var declared = ceph.file().properties();
    var asked = new ArrayList<>(declared.invariantNames());
    asked.removeAll(ceph.own().names());
    asked.addAll(safetyProperties);
    var unchecked = ceph.established().doubtsAbout(situation.isEmpty() ? asked : List.of());
    return Stream.concat(unchecked.stream(), ceph.own().doubts().stream()).toList();
  }

  @Override
  public Fuzz<Object, Object> fuzz() {
    return fuzz;
  }

  private Triage triage(Subject subject) {
    var causes =
        situation.isEmpty() ? target.causes(Findings.of(Installation.spec()).all()) : Causes.NONE;
    return new Triage(subject, causes, target.searchLimit());
  }

  @Override
  public List<?> corpusKeys() {
    return CorpusKeys.of(ceph.config().constants());
  }

  @Override
  public String fileName() {
    return ceph.name();
  }

  @Override
  public TraceView trace(FuzzFinding<Object, Object> finding) {
    var it = finding.shrunk();
    return view(it.name(), it.cause(), it.schedule(), ceph.own().withoutFailingParts());
  }

  @Override
  public TraceView view(String name, String cause, List<String> schedule) {
    return view(name, cause, schedule, ceph.own().properties());
  }

  private TraceView view(String name, String cause, List<String> schedule, List<Property> own) {
    var behaviour = target.behaviour(schedule);
    ceph.own().requireEvaluable(behaviour);
    var fallbackHeadline =
        "After %s: %s".formatted(Text.count(schedule.size(), "step"), OneLine.of(name));
    if (target instanceof FaultyTarget faulty && FaultyTarget.fault(schedule).isPresent()) {
      return explainWithFaults(faulty, schedule, behaviour, own, fallbackHeadline);
    }
    // The cause, if one is known, is the repair for the violation `name` and for no other.
    TraceConclusions.Repairs repairs =
        violated ->
            !cause.isEmpty() && violated.equals(name) ? Optional.of(cause) : Optional.empty();
    var violates = KernelViolation.named(name).map(KernelViolation::name).orElse(null);
    var withViolationInHeader = ceph.with(ceph.config(), ceph.head().set(), violates);
    var conclusion = TraceConclusions.of(ceph.model(), own, behaviour, repairs, fallbackHeadline);
    return withViolationInHeader.explainer().explain(behaviour, conclusion);
  }

  /// Explains a schedule with network faults. The kernel cannot replay it, so the explanation names
  /// the violations but not their cause.
  private CephTrace explainWithFaults(
      FaultyTarget faulty,
      List<String> schedule,
      ValuePath behaviour,
      List<Property> own,
      String fallbackHeadline) {
    var violated =
        TraceConclusions.at(
            behaviour.last(), faulty.violations(schedule, own), TraceConclusions.Repairs.NONE);
    var conclusion =
        violated.bad() ? violated : new TraceConclusion(/* bad= */ false, fallbackHeadline);
    var explained = ceph.explainer().explain(behaviour, conclusion).explained();
    var description = faulty.describe(schedule);
    return new CephTrace(explained, () -> description);
  }

  @Override
  public String log(List<String> schedule, Path file) {
    if (schedule.isEmpty()) {
      // A log without steps needs the initial state, which only a complete trace records.
      return view(/* name= */ "", /* cause= */ "", schedule).storedIn(file).ndjson();
    }
    return EventLog.text(
        ModelPath.stored(ceph.head(), file), ((ClusterTarget) target).events(schedule));
  }

  @Override
  public Coverage coverage(FuzzOutcome<?, ?> outcome, boolean early) {
    var campaign = outcome.statistics();
    var json = JsonNodeFactory.instance.objectNode();
    if (coverageOfModel == null) {
      var advice =
          "Recent walks found nothing new, so a search may reach every state: "
              + exhaustiveCommand();
      boolean saturated = target instanceof ClusterTarget && campaign.isSaturated();
      return new Coverage(saturated ? List.of(advice) : List.of(), json);
    }
    writeCoverage(coverageOfModel, campaign, json.putObject("coverage"));
    if (coverageOfModel.isOutdated()) {
      return new Coverage(List.of("The model has more steps than the manifest records."), json);
    }
    var lines = new ArrayList<String>();
    if (!campaign.isRemote() && !early) {
      lines.addAll(Paper.wrap("Reached " + coverageOfModel.text(campaign) + ".", Paper.LEAST, 2));
    }
    lines.add(
        Text.format(
            "Fuzzing is for larger bounds, such as --scale 3. To search all states, %,d by the manifest: %s",
            coverageOfModel.searched().distinct(), exhaustiveCommand()));
    return new Coverage(lines, json);
  }

  /// Returns the command that answers this campaign's question by a search of all states.
  private String exhaustiveCommand() {
    var words =
        situation.isEmpty()
            ? "explore " + ceph.arguments()
            : "find " + ceph.arguments() + " " + Shell.quoted(situation);
    return Plain.of(Installation.COMMAND + " " + words);
  }

  private static void writeCoverage(
      FuzzCoverage coverage, CampaignStatistics campaign, ObjectNode json) {
    json.put("states", coverage.census().states()).put("distinct", coverage.searched().distinct());
    json.put("steps", coverage.census().steps())
        .put("transitions", coverage.searched().transitions());
    coverage.never(campaign).forEach(json.putArray("never")::add);
    if (campaign.isRemote()) { // a census counts only the steps of its own JVM
      json.putNull("states").putNull("steps");
    }
  }

  @Override
  public String progress(CampaignStatistics campaign) {
    return coverageOfModel == null || campaign.isRemote()
        ? FuzzTarget.super.progress(campaign)
        : coverageOfModel.text(campaign);
  }

  @Override
  public Optional<String> failingPart(FuzzFinding<Object, Object> finding) {
    var it = finding.shrunk();
    return ceph.own().names().contains(it.name())
        ? ceph.failingPart(it.name(), KernelMachine.path(target.behaviour(it.schedule())).last())
        : Optional.empty();
  }

  /// Whether the fuzzer is known to have taken every transition of the model.
  private boolean isExhausted(CampaignStatistics campaign) {
    return !campaign.isRemote() && coverageOfModel != null && coverageOfModel.isAll();
  }

  @Override
  public boolean hasPageForEveryTrace() {
    return false;
  }

  @Override
  public Optional<String> correctionAt(String step, List<String> taken, int revision) {
    return new Corrections(ceph.model(), revision)
        .after(target.behaviour(taken))
        .explain(step + " is not enabled")
        .map(Object::toString);
  }

  @Override
  public void requireTests(Path directory) {
    var _ = JavaSources.requirePackage(directory);
    if (!(ceph.config().constant("Shape") instanceof Str)) {
      throw new UserError(
          "a generated test needs a named topology from Shapes.tla, but %s defines its own"
              .formatted(ceph.file().path()));
    }
  }

  @Override
  public void writeTest(Path file, String name, List<String> schedule) {
    if (FaultyTarget.fault(schedule).isEmpty()) {
      var test = new TestFile(file);
      test.add(ceph, target.behaviour(schedule));
      test.write();
    }
  }
}
