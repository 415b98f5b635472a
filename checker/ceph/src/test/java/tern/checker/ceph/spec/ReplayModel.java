package tern.checker.ceph.spec;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tern.checker.binding.report.TraceConclusion;
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.format.Diagram;
import tern.checker.ceph.fuzz.RandomModel;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.harness.Paper;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.spec.Behaviour;
import tern.spec.Spec;
import tern.tla.config.Config;
import tern.tla.trace.ValuePath;

/// One model, on which each of the spec and the kernel generates behaviours for the other. Both
/// directions share one TLC process.
final class ReplayModel implements AutoCloseable {
  static final ClusterCodec CLUSTERS = new ClusterCodec();
  private static final EventCodec EVENTS = new EventCodec();

  final Model model;

  /// The behaviours of `Migration.tla`.
  final Spec spec;

  /// The behaviours of the kernel.
  final Spec kernel;

  private final String name;
  private final SpecService tlc;
  private final Value initial;
  private final Map<Value, List<TraceStep>> expanded = new ConcurrentHashMap<>();

  ReplayModel(String name, Config config) {
    this(name, config, ModelCodec.decode(config.constants()));
  }

  /// Starts TLC on `config`, and runs the kernel on `model`, which a test may make differ from it.
  ReplayModel(String name, Config config, Model model) {
    this.name = name;
    this.model = model;
    this.tlc = SpecService.open(TlcJar.bundled(), Specs.migration(config), 1);
    this.initial = tlc.initialStates().getFirst();
    this.spec = Spec.of("Migration.tla", List.of(initial), this::specSteps);
    this.kernel =
        Spec.of("the kernel", List.of(CLUSTERS.encode(Cluster.initial(model))), this::kernelSteps);
  }

  /// Returns a model as `tern fuzz --swarm` draws them. Its name is the call of this method.
  static ReplayModel random(long seed, Protocol protocol) {
    var constants =
        RandomModel.wide(seed).constants().entrySet().stream().map(String::valueOf).toList();
    return new ReplayModel(
        "ReplayModel.random(" + seed + "L, Protocol." + protocol.name() + ")",
        Specs.model(RandomModel.BASE).changed(constants, protocol, List.of()));
  }

  List<TraceStep> specSteps(Value state) {
    return expanded.computeIfAbsent(state, _ -> tlc.expand(List.of(state)).getFirst());
  }

  List<TraceStep> kernelSteps(Value state) {
    return CLUSTERS
        .decode(state)
        .steps(model)
        .map(step -> new TraceStep(EVENTS.encode(step.event()), CLUSTERS.encode(step.next())))
        .asJava();
  }

  /// Replays a behaviour of [#spec] on the kernel.
  void onKernel(Behaviour behaviour) {
    replay(
        behaviour, new KernelDriver(model), "✗ The kernel differs from this behaviour of the spec");
  }

  /// Replays a behaviour of [#kernel] on the spec.
  void onSpec(Behaviour behaviour) {
    // TLC works ahead, because a slow answer inside the driver would count as a hang.
    behaviour.steps().subList(0, behaviour.size()).forEach(step -> specSteps(step.state()));
    replay(
        behaviour,
        new TlcDriver(initial, this::specSteps),
        "✗ TLC differs from this behaviour. Below, \"the spec\" is the kernel and \"the code\" is TLC");
  }

  /// Adds the model's name and a sequence diagram to a failure.
  private void replay(Behaviour behaviour, Object driver, String verdict) {
    try {
      behaviour.replayOn(driver);
    } catch (AssertionError failure) {
      throw new AssertionError(
          "Model "
              + name
              + "\n"
              + diagram(behaviour.steps(), verdict)
              + "\n"
              + failure.getMessage(),
          failure.getCause());
    }
  }

  private static String diagram(List<TraceStep> steps, String verdict) {
    var moves =
        steps.stream()
            .skip(1)
            .map(it ->
                new ValuePath.Move(
                    Actions.call(it.action().name(), it.action().parameters()), it.state()))
            .toList();
    var story = TraceDescription.of(new ValuePath(steps.getFirst().state(), moves));
    return Diagram.of(story, List.of(), new TraceConclusion(true, verdict), Paper.PLAIN);
  }

  @Override
  public void close() {
    tlc.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
