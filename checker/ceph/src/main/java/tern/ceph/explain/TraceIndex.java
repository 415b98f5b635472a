package tern.ceph.explain;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import tern.ceph.codec.EventCodec;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.describe.CallbackLabels;
import tern.ceph.trace.describe.EntryLabel;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.Phrases;
import tern.ceph.trace.describe.StepDescriber;
import tern.ceph.trace.describe.StepDescription;
import tern.checker.engine.Path;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;
import tern.tla.trace.Fields;

/// A trace with the queries that explanations need, such as which directory a step concerned, or in
/// which step a value last changed.
///
/// Steps are numbered from 1; state 0 is the initial state.
///
/// @param sent the messages that each step sent
/// @param inFlight the messages in flight in the last state
record TraceIndex(
    Path<Cluster, Event> path,
    List<StepDescription> steps,
    List<List<InFlight>> sent,
    List<InFlight> inFlight) {
  /// The name that every action of the spec gives to the dirfrag on which it acts.
  private static final String DIRFRAG_PARAMETER = "d";

  static TraceIndex of(Path<Cluster, Event> path) {
    var describer = new StepDescriber(path.initial());
    var steps = new ArrayList<StepDescription>();
    var sent = new ArrayList<List<InFlight>>();
    var before = path.initial();
    for (var step : path.steps()) {
      steps.add(describer.follow(before, Actions.call(step.event()), step.next()));
      sent.add(describer.inFlight().stream().filter(it -> it.sentIn() == steps.size()).toList());
      before = step.next();
    }
    return new TraceIndex(path, steps, sent, describer.inFlight());
  }

  StepDescription step(int step) {
    return steps.get(step - 1);
  }

  Event event(int step) {
    return path.steps().get(step - 1).event();
  }

  boolean sendsMigrationMessage(int step) {
    return sent.get(step - 1).stream().anyMatch(InFlight::isOfMigration);
  }

  /// Returns the state after the given number of steps.
  Cluster state(int steps) {
    return path.state(steps);
  }

  /// Returns the last step that changed one detail of the cluster's state, or 0 if no step did. The
  /// function `reading` extracts that detail. Only the first `steps` steps are considered.
  int since(int steps, Function<Cluster, ?> reading) {
    var now = reading.apply(state(steps));
    int since = steps;
    while (since > 0 && now.equals(reading.apply(state(since - 1)))) {
      since--;
    }
    return since;
  }

  /// Returns the steps up to `last` that `actor` took, in order.
  Vector<Integer> stepsOf(Participant actor, int last) {
    return Vector.rangeClosed(1, last).filter(step -> step(step).actor().equals(actor));
  }

  /// Returns the messages that participant `to` received from participant `from`, keyed by the
  /// number of the receiving step.
  TreeMap<Integer, InFlight> received(Participant to, Participant from) {
    var received = TreeMap.<Integer, InFlight>empty();
    for (int step : stepsOf(to, path.length())) {
      var arrival = step(step).arrival();
      if (arrival != null && arrival.from().equals(from)) {
        received = received.put(step, arrival);
      }
    }
    return received;
  }

  /// Formats a reference to a step, such as `step 3 (FindStaleExportFreeze)`, or `the start` for
  /// step 0.
  String cite(int step) {
    return step == 0 ? "the start" : cite(Vector.of(step));
  }

  /// Formats a reference to several steps, such as `steps 1 (ExportDir) and 2 (RemoteWaiter)`.
  String cite(Vector<Integer> steps) {
    var cited = steps.map(step -> step + " (" + EventCodec.name(event(step)) + ")");
    return (steps.size() == 1 ? "step " : "steps ") + Phrases.and(cited);
  }

  /// Formats a reference to a step and to the message that it received, such as `step 42
  /// (ClientHandleSession), which received SessionClose from r1, sent in step 39
  /// (HandleClientReconnect)`.
  String citeWithMessage(int step) {
    var it = message(step).orElse(null);
    if (it == null) {
      return cite(step);
    }
    var sent = it.sentIn() == 0 ? "" : ", sent in " + cite(it.sentIn());
    return cite(step) + ", which received " + it.title() + " from " + it.from() + sent;
  }

  /// Returns the message that a step received from a rank or a client. The result is empty if there
  /// is no such message, or for step 0.
  Optional<InFlight> message(int step) {
    var arrival = step == 0 ? null : step(step).arrival();
    return Optional.ofNullable(arrival).filter(it -> !it.from().isMonitor());
  }

  /// Returns the dirfrag that a step concerns, or [Dir#NONE] if there is none. The dirfrag is taken
  /// from the action's parameter `d`, or else from the message, callback or journal entry that the
  /// step processes.
  Dir subject(int step) {
    var dir = Actions.call(event(step)).parameters().get(DIRFRAG_PARAMETER);
    return switch (event(step)) {
      case Event _ when dir != null -> new Dir(Fields.text(dir));
      case Event.Delivery _ -> message(step).map(it -> it.dir()).orElse(Dir.NONE);
      case Event.RunsContext it -> CallbackLabels.dir(before(it, step).contexts().head());
      case Event.Completes it ->
          EntryLabel.of(Enabled.completedBy(before(it, step), it).get()).dir();
      default -> Dir.NONE;
    };
  }

  private Mds before(Event.AtRank event, int step) {
    return Participant.of(event.r()).mds(state(step - 1));
  }

  /// A journal entry and the step that submitted it.
  record Written(String title, int step) {}

  /// Returns the journal entry that a step makes durable. The result is empty if the step completes
  /// no entry, or if the entry was already pending in the initial state.
  Optional<Written> completed(int step) {
    if (!(event(step) instanceof Event.Completes event)) {
      return Optional.empty();
    }
    var entry = Enabled.completedBy(before(event, step), event).get();
    // Syncs of the journal complete in order, and so do the other entries, so each of the two kinds
    // forms a queue.
    IntFunction<Vector<Entry>> queueBefore =
        at -> before(event, at).journal().filter(it -> isSync(it) == isSync(entry));
    // Follow the entry back from the head of its queue, to the step that appended it.
    int position = 0;
    for (int earlier = step - 1; earlier > 0; earlier--) {
      var queue = queueBefore.apply(earlier);
      var kept = remaining(queue, queueBefore.apply(earlier + 1));
      if (position >= kept.size()) {
        return Optional.of(new Written(EntryLabel.of(entry).title(), earlier));
      }
      position += queue.size() - kept.size(); // the entries that this step removed from the head
    }
    return Optional.empty();
  }

  private static boolean isSync(Entry entry) {
    return entry instanceof Entry.ExportGo;
  }

  /// Returns the entries of a queue that are still in it after a step: the longest suffix of
  /// `before` with which `after` begins.
  private static Vector<Entry> remaining(Vector<Entry> before, Vector<Entry> after) {
    var kept = before;
    while (!after.startsWith(kept)) {
      kept = kept.tail();
    }
    return kept;
  }
}
