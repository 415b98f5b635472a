package tern.ceph.trace.describe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
import tern.checker.value.Value;
import tern.engine.report.SequenceDiagram.Status;
import tern.kernel.MdsMap;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.NamedCall;
import tern.tla.trace.ValuePath;

/// Describes the steps of a run one after the other, and keeps track of the messages in flight.
///
/// The spec does not model network faults. If the caller reorders or duplicates a message, it must
/// call [#overtake] or [#repeat] before it passes the step that receives the message.

public final class StepDescriber {
  /// The title of a step whose action is unknown.
  static final String UNNAMED = "(unknown action)";

  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  private final DeliveryLog log;
  private int steps;

  public StepDescriber(Cluster initial) {
    log = new DeliveryLog(initial);
  }

  /// Creates a describer that starts at the state `initial`, which is given as a TLA+ value.
  public StepDescriber(Value initial) {
    this(CLUSTERS.decode(initial));
  }

  /// Describes the next step, whose states are encoded as TLA+ values.
  public StepDescription follow(Value before, ValuePath.Move move) {
    return follow(CLUSTERS.decode(before), move.call(), CLUSTERS.decode(move.next()));
  }

  /// Describes the next step.
  ///
  /// @param given the action that the trace names; null or incomplete if it must be deduced
  public StepDescription follow(Cluster before, @Nullable NamedCall given, Cluster after) {
    var event = given == null ? null : Actions.event(given).orElse(null);
    var delivery = log.follow(++steps, event, after);
    var taken = delivery.taken();
    var actor = taken != null ? taken.to() : actor(before, after, delivery);
    var call = ActionInference.call(given, before, after, actor, delivery);
    boolean refused =
        Stream.concat(Optional.ofNullable(taken).stream(), delivery.sent().stream())
            .anyMatch(InFlight::refuses);
    var course = refused ? Actions.Course.REFUSES : Actions.Course.PROCEEDS;
    var changes = new ArrayList<>(changes(before, after, actor));
    for (var lost : delivery.lost()) {
      boolean skipped = lost.from().isMonitor() && taken != null && !actor.isHalted(after);
      changes.add(lost.title() + (skipped ? " is skipped" : " is lost"));
    }
    var sent =
        delivery.sent().stream()
            .filter(message -> !message.from().isMonitor())
            .map(message -> sending(message, actor))
            .toList();
    return new StepDescription(
        steps,
        call.map(NamedCall::toString).orElse(UNNAMED),
        call.map(Actions::label).orElse(""),
        call.map(it -> Actions.plainly(it, course)).orElse(""),
        call.flatMap(it -> Actions.find(it.action())).map(it -> it.reason(course)).orElse(""),
        actor,
        taken,
        changes.isEmpty() && sent.isEmpty() ? List.of(TraceDescription.NOTHING) : changes,
        sent,
        fate(after, actor));
  }

  /// Describes a new message. If it is addressed to the actor, the step has only delayed it.
  private static String sending(InFlight message, Participant actor) {
    return message.from().isClient() && message.to().equals(actor)
        ? "%s follows the later messages of %s".formatted(message.title(), message.from())
        : "sends " + message.title() + " to " + message.to();
  }

  /// Returns the participant that took a step. The candidates are, in order of preference: the
  /// first participant whose state changed, the sender of a new message, the participant at which
  /// the event happened, and the monitor. A step that only spends budget thus falls to the monitor,
  /// unless the trace names its action.
  private static Participant actor(Cluster before, Cluster after, DeliveryLog.Delivery delivery) {
    var participants = Participant.all(before);
    Predicate<Participant> changed =
        participant ->
            participant.isClient()
                ? !participant.clientState(before).equals(participant.clientState(after))
                : !participant.mds(before).equals(participant.mds(after));
    return participants.stream()
        .filter(changed)
        .findFirst()
        .or(() -> delivery.sent().stream().map(InFlight::from).findFirst())
        .or(() ->
            Optional.ofNullable(delivery.event())
                .map(Participant::at)
                .filter(participants::contains))
        .orElse(Participant.monitor());
  }

  private static List<String> changes(Cluster before, Cluster after, Participant actor) {
    if (actor.isMonitor()) {
      return before.monitor().equals(after.monitor())
          ? List.of()
          : List.of(Phrases.map(after.monitor().map()));
    }
    return actor.isClient()
        ? ClientChanges.between(actor.clientState(before), actor.clientState(after))
        : RankChanges.between(before, after, actor);
  }

  private static Status fate(Cluster state, Participant actor) {
    if (actor.assertion(state) != null) {
      return Status.DIED;
    }
    if (actor.isHalted(state)) {
      return Status.HALTED;
    }
    boolean stopped = actor.isRank() && actor.mds(state).state() == MdsMap.State.STOPPED;
    return stopped ? Status.STOPPED : Status.LIVES;
  }

  /// Moves a message to the head of its channel.
  ///
  /// @param place the position of the message in the channel, from 1
  public void overtake(Participant from, Participant to, int place) {
    var queue = log.queue(from, to);
    queue.addFirst(queue.remove(place - 1));
  }

  /// Duplicates the message at the head of a channel.
  public void repeat(Participant from, Participant to) {
    var queue = log.queue(from, to);
    queue.addFirst(queue.getFirst());
  }

  /// Simulates the loss of the oldest message in a channel, and returns that message. The loss
  /// takes up one step number.
  public InFlight lose(Participant from, Participant to) {
    steps++;
    return log.queue(from, to).removeFirst();
  }

  /// Returns all messages in flight, channel by channel, oldest first.
  public List<InFlight> inFlight() {
    return log.inFlight();
  }
}
