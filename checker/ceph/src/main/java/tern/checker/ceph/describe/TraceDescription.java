package tern.checker.ceph.describe;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.harness.SequenceDiagram.Status;
import tern.harness.TraceEnd;
import tern.tla.trace.ValuePath;

/// A trace described step by step, with one [StepDescription] for each step: which node acted, and
/// how its state changed.
///
/// @param nodes every rank, and the monitor and the clients if they take part
/// @param inFlight the messages in flight in the last state
public record TraceDescription(
    List<Participant> nodes, List<StepDescription> scenes, List<InFlight> inFlight, TraceEnd end) {
  /// The line that describes a step which changes nothing and sends nothing.
  public static final String NOTHING = "nothing changes";

  /// The placeholder node to which every step is attributed if a trace's states cannot be decoded.
  private static final Participant SYSTEM = Participant.ofClient("system");

  public TraceDescription {
    nodes = List.copyOf(nodes);
    scenes = List.copyOf(scenes);
    inFlight = List.copyOf(inFlight);
  }

  /// Describes a trace. If the kernel cannot decode the states, as after an edit to the spec, the
  /// description of each step just lists the fields that have changed.
  public static TraceDescription of(ValuePath behaviour) {
    var cycle = behaviour.repeated();
    var end = cycle.isEmpty() ? new TraceEnd.Finite() : TraceEnd.forever(cycle.getAsInt());
    var states = KernelMachine.states(behaviour);
    var scenes = new ArrayList<StepDescription>();
    if (states.isEmpty()) {
      behaviour.moves().forEach(move -> scenes.add(fields(behaviour, scenes.size() + 1)));
      return new TraceDescription(List.of(SYSTEM), scenes, List.of(), end);
    }
    var commentary = new StepDescriber(states.getFirst());
    var nodes = new TreeSet<Participant>();
    states.getFirst().mds().keySet().forEach(rank -> nodes.add(Participant.of(rank)));
    for (var move : behaviour.moves()) {
      var scene =
          commentary.follow(states.get(scenes.size()), move.call(), states.get(scenes.size() + 1));
      scenes.add(scene);
      nodes.add(scene.actor());
      Optional.ofNullable(scene.arrival()).map(InFlight::from).ifPresent(nodes::add);
    }
    return new TraceDescription(List.copyOf(nodes), scenes, commentary.inFlight(), end);
  }

  private static StepDescription fields(ValuePath behaviour, int step) {
    var changes =
        Diff.between(behaviour.state(step - 1), behaviour.state(step)).stream()
            .map(it -> it.path() + ": " + text(it.left()) + " → " + text(it.right()))
            .toList();
    var title = Objects.toString(behaviour.moves().get(step - 1).call(), StepDescriber.UNNAMED);
    var lines = changes.isEmpty() ? List.of(NOTHING) : changes;
    return new StepDescription(
        step, title, "", "", "", SYSTEM, null, lines, List.of(), Status.LIVES);
  }

  private static String text(@Nullable Value value) {
    return Objects.toString(value, "absent");
  }
}
