package tern.checker.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import tern.checker.model.Manifest;
import tern.checker.model.RootModule;
import tern.checker.model.SpecProperties.Named;
import tern.checker.tlc.GraphListener;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcPool;
import tern.checker.tlc.TlcResult;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.Property.Kind;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours.Specification;

/// Runs TLC on the spec: to count, to tell the graph, and where everything is supposed to hold, to
/// check it.
final class SpecJob {
  /// The behaviours that the temporal properties are about.
  private static final Specification FAIR = new Specification("FairSpec");

  private final Case work;
  private final TlcPool tlc;
  private final Deadline deadline;
  private final RootModule root;
  private final Config config;

  private SpecJob(Case work, TlcPool tlc, Deadline deadline, RootModule root, Config config) {
    this.work = work;
    this.tlc = tlc;
    this.deadline = deadline;
    this.root = root;
    this.config = config;
  }

  /// The JVMs for some cases, of which `parallel` run at a time.
  static TlcPool pool(TlcJar jar, List<Case> cases, int parallel) {
    long states = cases.stream().filter(work -> !work.large()).mapToLong(Case::cost).sum();
    boolean known = cases.stream().allMatch(work -> work.expected() != null);
    return known ? new TlcPool(jar, states / Math.min(parallel, cases.size())) : new TlcPool(jar);
  }

  /// A job that checks what is supposed to hold.
  static SpecJob checking(Case work, TlcPool tlc, Deadline deadline) {
    var root = RootModule.of(work.spec(), work.properties().module(), work.config().definitions());
    return new SpecJob(work, tlc, deadline, root, checked(work));
  }

  /// The same job, which checks nothing.
  SpecJob withoutProperties() {
    return new SpecJob(work, tlc, deadline, root, work.config().checking(List.of(), List.of()));
  }

  /// The runs of TLC that the case needs if every property holds.
  List<TlcSpec> runs() {
    var named = work.properties().all();
    return named.isEmpty()
        ? List.of(root.with(config.text()))
        : List.of(root.with(config.text()), only(named));
  }

  private TlcSpec only(List<Named> properties) {
    return root.with(work.properties().only(properties, work.config()).text());
  }

  /// Runs TLC on nothing but some of the properties that the model names, as [#run].
  TlcResult check(List<Named> properties, long states) {
    return await(tlc.startSized(only(properties), states, null));
  }

  /// Runs TLC with one worker, so that the depth is exact and a counterexample is a shortest one.
  ///
  /// @param states the number of states of the kernel
  TlcResult run(GraphListener graph, long states) {
    return await(tlc.startSized(root.with(config.text()), states, graph));
  }

  private TlcResult await(TlcRun started) {
    try (var run = started) {
      var watch = deadline.watch(run::cancel);
      var result = run.await();
      watch.interrupt();
      return result;
    }
  }

  private static Config checked(Case work) {
    var temporal = temporal(work);
    var properties = new ArrayList<>(temporal);
    if (work.sound()) {
      properties.addAll(supposed(work, Kind.PROP));
    }
    var config =
        work.config().checking(work.sound() ? supposed(work, Kind.INV) : List.of(), properties);
    return temporal.isEmpty() ? config : config.over(FAIR);
  }

  /// The properties that the manifest lists and only TLC can check.
  static List<String> temporal(Case work) {
    var expected = work.expected();
    var ours = Invariants.all().map(Property::name).toJavaSet();
    return expected == null
        ? List.of()
        : expected.properties().stream().filter(name -> !ours.contains(name)).toList();
  }

  /// What should hold, but for what is known not to: TLC would end there.
  private static List<String> supposed(Case work, Kind kind) {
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
