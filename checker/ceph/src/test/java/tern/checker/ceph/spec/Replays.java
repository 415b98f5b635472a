package tern.checker.ceph.spec;

import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Shrinkable;
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.ceph.codec.EventCodec;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.describe.Actions;
import tern.checker.ceph.model.ModelFile;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.SpecService;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Generates random traces of one model with TLC or with the kernel, and replays them on the other
/// of the two.
final class Replays implements AutoCloseable {
  private static final int LENGTH = 120;

  private final ClusterCodec clusters = new ClusterCodec();
  private final EventCodec events = new EventCodec();
  private final Map<Value, List<TraceStep>> expanded = new HashMap<>();
  private final ModelFile file;
  private final Model model;
  private final SpecService tlc;

  Replays(ModelFile file) {
    this(file, ModelCodec.decode(file.config().constants()));
  }

  /// Starts TLC on `file`, and runs the kernel on `model`, which a test may make differ from
  /// `file`.
  Replays(ModelFile file, Model model) {
    this.file = file;
    this.model = model;
    this.tlc = SpecService.open(TlcJar.bundled(), Specs.spec("Migration", file.config()), 1);
  }

  Shrinkable<Trace> tlcTrace(Random random) {
    var trace = new Trace(file, tlc.simulate(1, LENGTH, random.nextLong()).getFirst());
    return new Trace.Sample(trace, this::specSteps);
  }

  Shrinkable<Trace> kernelTrace(Random random) {
    var cluster = Cluster.initial(model);
    var steps = new ArrayList<>(List.of(new TraceStep(ActionCall.INIT, clusters.encode(cluster))));
    for (var enabled = cluster.enabled(model);
        !enabled.isEmpty() && steps.size() < LENGTH;
        enabled = cluster.enabled(model)) {
      var event = choose(enabled, random);
      cluster = ((Cluster.Outcome.Happened) cluster.apply(model, event)).next();
      steps.add(step(event, cluster));
    }
    return new Trace.Sample(new Trace(file, steps), this::kernelSteps);
  }

  /// Chooses a random event, and only rarely a rank failure. Otherwise few traces would get as far
  /// as journalling.
  private static Event choose(Vector<Event> events, Random random) {
    var living = events.reject(event -> event instanceof Event.Failing);
    var choice = living.isEmpty() || random.nextInt(20) == 0 ? events : living;
    return choice.get(random.nextInt(choice.size()));
  }

  TraceStep step(Event event, Cluster next) {
    return new TraceStep(events.encode(event), clusters.encode(next));
  }

  private List<TraceStep> specSteps(Value state) {
    return expanded.computeIfAbsent(state, _ -> tlc.expand(List.of(state)).getFirst());
  }

  private List<TraceStep> kernelSteps(Value state) {
    return clusters.decode(state).steps(model).map(it -> step(it.event(), it.next())).asJava();
  }

  /// Asserts that the kernel can take every step of a trace, and reaches the same states.
  void onKernel(Trace trace) {
    var cluster = Cluster.initial(model);
    for (int i = 0; i < trace.steps().size(); i++) {
      var step = trace.steps().get(i);
      var name = "Step %d, %s,".formatted(i, Actions.text(step.action()));
      if (i > 0) {
        cluster =
            switch (cluster.apply(model, events.decode(step.action()))) {
              case Cluster.Outcome.Happened(var next) -> next;
              case Cluster.Outcome.Disabled(var guard) ->
                  throw trace.failure(i - 1, name + " is disabled in the kernel:", List.of(guard));
            };
      }
      var differences = Diff.between(step.state(), clusters.encode(cluster));
      if (!differences.isEmpty()) {
        throw trace.failure(
            Math.max(0, i - 1), name + " gives different states (spec vs kernel):", differences);
      }
    }
  }

  /// Asserts that the spec allows every step of a trace, with the same action.
  void onSpec(Trace trace) {
    var allowed = tlc.validate(trace.steps().stream().map(TraceStep::state).toList());
    for (int i = 0; i < allowed.size(); i++) {
      var step = trace.steps().get(i);
      if (!allowed.get(i).contains(step.action())) {
        var name = "Step %d, %s,".formatted(i, Actions.text(step.action()));
        var differences = i == 0 ? List.of() : differences(trace.steps().get(i - 1).state(), step);
        throw differences.isEmpty()
            ? trace.failure(i, name + " is disabled in the spec.", differences)
            : trace.failure(i, name + " gives different states (spec vs kernel):", differences);
      }
    }
  }

  private List<?> differences(Value before, TraceStep kernel) {
    return specSteps(before).stream()
        .filter(step -> step.action().equals(kernel.action()))
        .flatMap(step -> Diff.between(step.state(), kernel.state()).stream())
        .toList();
  }

  @Override
  public void close() {
    tlc.close();
  }
}
