package tern.ceph.verify.check;

import static tern.binding.report.PropertyReport.INVARIANT;
import static tern.binding.report.PropertyReport.STEP;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.binding.report.Deadline;
import tern.binding.report.PropertyReport;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.RootModule;
import tern.ceph.model.file.SpecProperties.Named;
import tern.checker.conform.Conformance;
import tern.checker.conform.EvaluatedComparison;
import tern.engine.text.Warning;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.Property.Kind;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours.Specification;
import tern.tla.referee.Disagreement;
import tern.tla.referee.RefereedSpec;
import tern.tla.tlc.Behaviour;
import tern.tla.tlc.GraphListener;
import tern.tla.tlc.SpecRemarks;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;
import tern.tla.wire.Remark;

/// Runs TLC on the spec for one case. TLC counts the states, streams its graph to a listener, and
/// checks the properties that are expected to hold. Tern's evaluator takes TLC's part where it can.
///
/// @param evaluators null if TLC must compute the graph alone
/// @param remarks the warnings that TLC has printed so far, in this job and its copies
record SpecJob(
    Case work,
    TlcPool tlc,
    @Nullable EvaluatorPool evaluators,
    Deadline deadline,
    RootModule root,
    Config config,
    Set<String> remarks) {
  /// The specification with fairness, against which temporal properties are checked.
  static final Specification FAIR = new Specification("FairSpec");

  /// Creates the pool of TLC processes that will check `cases`.
  ///
  /// @param parallel the number of cases that run at the same time
  static TlcPool pool(TlcJar jar, List<Case> cases, int parallel) {
    long states = cases.stream().filter(work -> !work.large()).mapToLong(Case::cost).sum();
    boolean known = cases.stream().allMatch(work -> work.expected() != null);
    return known ? new TlcPool(jar, states / Math.min(parallel, cases.size())) : new TlcPool(jar);
  }

  /// Creates a job that checks the properties that are expected to hold.
  static SpecJob checking(
      Case work, TlcPool tlc, @Nullable EvaluatorPool evaluators, Deadline deadline) {
    var root = RootModule.of(work.spec(), work.properties().module(), work.config().definitions());
    return new SpecJob(work, tlc, evaluators, deadline, root, checked(work), new LinkedHashSet<>());
  }

  /// Returns a copy of this job that checks no properties.
  SpecJob withoutProperties() {
    return new SpecJob(
        work,
        tlc,
        evaluators,
        deadline,
        root,
        work.config().checking(List.of(), List.of()),
        remarks);
  }

  /// Returns the inputs of the TLC runs that this case needs, assuming that no property is
  /// violated. There is one main run, plus a second if the model file names properties that only
  /// TLC can check.
  List<TlcSpec> runs() {
    var named = work.properties().all();
    return named.isEmpty()
        ? List.of(root.with(config.text()))
        : List.of(root.with(config.text()), only(named));
  }

  private TlcSpec only(List<Named> properties) {
    return root.with(work.properties().only(properties, work.config()).text());
  }

  /// Runs TLC on only the given properties of the model file. Like [#run], it uses a single worker
  /// thread.
  TlcResult check(List<Named> properties, long states) {
    return await(tlc.startSized(only(properties), states, null));
  }

  /// Runs TLC on the spec, and streams TLC's state graph to `graph`. TLC gets a single worker
  /// thread, so that it reports the exact depth of the graph and a shortest counterexample.
  ///
  /// @param states the number of states in the kernel's graph
  TlcResult run(GraphListener graph, long states) {
    return await(tlc.startSized(root.with(config.text()), states, graph));
  }

  /// Has the evaluator take the part that TLC has in [#run]. Empty if TLC must run after all.
  Optional<EvaluatedComparison.Result> evaluate(Conformance<?, ?> conformance, int states) {
    if (evaluators == null
        || !evaluators.paysFor(states)
        || temporal(work).stream().anyMatch(config.properties()::contains)) {
      return Optional.empty();
    }
    int sample = work.expected() == null ? RefereedSpec.SAMPLE : RefereedSpec.SMALL_SAMPLE;
    try {
      return evaluators.use(
          root,
          config,
          spec -> {
            var result = new EvaluatedComparison(spec, conformance, sample).run(deadline.left());
            result
                .filter(_ -> spec.isRunning())
                .ifPresent(it -> note(spec.service().remarks(), it.search()));
            return result;
          });
    } catch (Disagreement e) {
      throw new UserError(work.model() + ": " + e.doubt().text(), e);
    }
  }

  /// Checks each of the temporal properties of the run `together` alone, and returns its result
  /// with only the violated ones, and the first one's counterexample.
  TlcResult separate(List<String> names, TlcResult together) {
    var violated = new LinkedHashMap<String, Behaviour>();
    for (var name : names) {
      var alone = root.with(config.checking(List.of(), List.of(name)).text());
      var result = await(tlc.startSized(alone, together.distinct(), null));
      if (result.verdict() instanceof Verdict.TemporalViolated(_, var behaviour)) {
        violated.put(name, behaviour);
      } else if (!(result.verdict() instanceof Verdict.Holds)) {
        return result; // out of time
      }
    }
    return violated.isEmpty()
        ? together
        : new TlcResult(
            new Verdict.TemporalViolated(
                List.copyOf(violated.keySet()), violated.firstEntry().getValue()),
            together.distinct(),
            together.generated(),
            together.initial(),
            together.depth(),
            together.seconds());
  }

  /// Runs TLC on the safety properties that hold in the kernel. An edited spec may have no end of
  /// states, so TLC stops after twice as many as the kernel has.
  TlcResult searchAlone(KernelResults kernel) {
    long limit = 2 * kernel.counts().distinct();
    var holding = work.config().checking(holding(kernel, INVARIANT), holding(kernel, STEP));
    return await(tlc.startSized(root.with(holding.text()), limit, new StateLimit(limit)));
  }

  private static List<String> holding(KernelResults kernel, String kind) {
    return kernel.properties().stream()
        .filter(it -> it.holds() && it.kind().equals(kind))
        .map(PropertyReport::name)
        .toList();
  }

  List<String> warnings() {
    return List.copyOf(remarks);
  }

  private TlcResult await(TlcRun started) {
    try (var run = started) {
      var watch = deadline.watch(run::cancel);
      var result = run.await();
      watch.interrupt();
      note(run.remarks(), result);
      return result;
    }
  }

  /// Keeps TLC's warnings, and refuses a pass about which there is a doubt.
  private void note(SpecRemarks raised, TlcResult result) {
    remarks.addAll(raised.texts(Remark.Kind.TLC_WARNING));
    var doubt = raised.warnings().stream().filter(Warning::isDoubt).findFirst();
    if (doubt.isPresent() && result.verdict() instanceof Verdict.Holds) {
      throw new UserError(doubt.get().text());
    }
  }

  private static Config checked(Case work) {
    var temporal = temporal(work);
    var properties = new ArrayList<>(temporal);
    properties.addAll(stepProperties(work));
    List<String> invariants = work.sound() ? expectedToHold(work, Kind.INV) : List.of();
    var config = work.config().checking(invariants, properties);
    return temporal.isEmpty() ? config : config.over(FAIR);
  }

  /// Returns the kernel's step properties that TLC checks in the spec, too: under `sound` all of
  /// them, and otherwise those that the model's file names.
  static List<String> stepProperties(Case work) {
    return expectedToHold(work, Kind.PROP).stream()
        .filter(it -> work.sound() || work.properties().ofKernel().contains(it))
        .toList();
  }

  /// Returns the names of the temporal properties that `manifest.json` lists for this case. Only
  /// TLC can check them.
  static List<String> temporal(Case work) {
    var expected = work.expected();
    var kernelProperties = Invariants.all().map(Property::name).toJavaSet();
    return expected == null
        ? List.of()
        : expected.properties().stream().filter(it -> !kernelProperties.contains(it)).toList();
  }

  /// Returns the names of the properties of this kind that TLC should check. Properties with a
  /// known violation are left out, because TLC would stop at the violation.
  private static List<String> expectedToHold(Case work, Kind kind) {
    var violated = new HashSet<String>();
    var expected = work.expected();
    if (expected != null) {
      expected.violations().stream().map(Manifest.Violation::property).forEach(violated::add);
    }
    return Invariants.mustHold()
        .filter(property -> property.kind() == kind && !violated.contains(property.name()))
        .map(Property::name)
        .asJava();
  }
}
