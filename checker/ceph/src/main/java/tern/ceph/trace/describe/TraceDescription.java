package tern.ceph.trace.describe;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.engine.report.SequenceDiagram.Status;
import tern.engine.report.TraceEnd;
import tern.tla.trace.ValuePath;

/// A trace described step by step, with one [StepDescription] for each step: which participant
/// acted, and how its state changed.
///
/// @param nodes the participants: every rank, and the monitor and the clients if they take part
/// @param inFlight the messages in flight in the last state
public record TraceDescription(
    List<Participant> nodes, List<StepDescription> steps, List<InFlight> inFlight, TraceEnd end) {
  /// The line that describes a step which changes nothing and sends nothing.
  public static final String NOTHING = "nothing changes";

  /// The participant to which every step is attributed if a trace's states cannot be decoded.
  private static final Participant SYSTEM = new Participant.WholeSystem();

  public TraceDescription {
    nodes = List.copyOf(nodes);
    steps = List.copyOf(steps);
    inFlight = List.copyOf(inFlight);
  }

  /// Describes a trace. If the kernel cannot decode the states, as after an edit to the spec, the
  /// description of each step just lists the fields that have changed.
  public static TraceDescription of(ValuePath behaviour) {
    var cycle = behaviour.repeated();
    var end = cycle.isEmpty() ? new TraceEnd.Finite() : TraceEnd.forever(cycle.getAsInt());
    var states = KernelMachine.states(behaviour);
    var steps = new ArrayList<StepDescription>();
    if (states.isEmpty()) {
      behaviour.moves().forEach(move -> steps.add(changedFields(behaviour, steps.size() + 1)));
      return new TraceDescription(List.of(SYSTEM), steps, List.of(), end);
    }
    var describer = new StepDescriber(states.getFirst());
    var nodes = new TreeSet<Participant>();
    states.getFirst().mds().keySet().forEach(rank -> nodes.add(Participant.of(rank)));
    for (var move : behaviour.moves()) {
      var described =
          describer.follow(states.get(steps.size()), move.call(), states.get(steps.size() + 1));
      steps.add(described);
      nodes.add(described.actor());
      Optional.ofNullable(described.arrival()).map(InFlight::from).ifPresent(nodes::add);
    }
    return new TraceDescription(List.copyOf(nodes), steps, describer.inFlight(), end);
  }

  /// Describes a step whose states cannot be decoded, by the fields that it changes.
  private static StepDescription changedFields(ValuePath behaviour, int step) {
    var changes =
        Diff.between(behaviour.state(step - 1), behaviour.state(step)).stream()
            .map(it -> it.path() + ": " + text(it.left()) + " → " + text(it.right()))
            .toList();
    var title = Objects.toString(behaviour.moves().get(step - 1).call(), StepDescriber.UNNAMED);
    var lines = changes.isEmpty() ? List.of(NOTHING) : changes;
    return new StepDescription(
        step,
        title,
        /* label= */ "",
        /* plainly= */ "",
        /* reason= */ "",
        SYSTEM,
        /* arrival= */ null,
        lines,
        /* sent= */ List.of(),
        Status.LIVES);
  }

  private static String text(@Nullable Value value) {
    return Objects.toString(value, "absent");
  }
}
