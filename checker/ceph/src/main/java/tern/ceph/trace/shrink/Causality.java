package tern.ceph.trace.shrink;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.ceph.trace.describe.DeliveryLog;
import tern.ceph.trace.describe.Participant;
import tern.checker.engine.Path;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.session.Client;
import tern.support.ReadOnly;

/// The happens-before relation of a trace. A step comes after
///
/// - every earlier step of the same participant;
/// - the step that sent the message, or published the map, that it receives;
/// - the step at another participant that enables it: a rank's request for a state, the start or
///   end of an incarnation, or a client's crash or blacklisting.
///
/// Nothing else orders steps; in particular, shared budgets do not. Steps are numbered from 1.
///
/// A set of steps that includes the past of each of its steps is again a trace, in which every
/// participant behaves the same, because no step reads another participant's state. See Lamport,
/// "Time, clocks, and the ordering of events in a distributed system". The vector clocks are
/// Mattern's and Fidge's.
public final class Causality {
  /// The step number that stands for no step.
  private static final int NO_STEP = 0;

  /// The causal links of one step.
  ///
  /// @param at the participant that takes the step
  /// @param sentIn the step at another participant that this step directly depends on, or
  ///   [#NO_STEP]
  /// @param past the steps that happen before this step, and the step itself
  private record Link(Participant at, int sentIn, BitSet past) {}

  private record Session(Client client, Rank rank) {}

  private final List<Link> links = new ArrayList<>();

  /// The step in which each rank last asked the monitor to change the rank's state in the MDS map.
  /// A rank repeats its request with each map that it takes.
  private final Map<Participant, Integer> asked = new HashMap<>();

  /// The step in which each rank's latest incarnation started.
  private final Map<Participant, Integer> begun = new HashMap<>();

  /// The step in which each rank's latest incarnation ended, or in which each client went away.
  private final Map<Participant, Integer> ended = new HashMap<>();

  /// The step in which each client was blacklisted.
  private final Map<Participant, Integer> blacklisted = new HashMap<>();

  /// The latest step in which each client dropped its session with each rank.
  private final Map<Session, Integer> closed = new HashMap<>();

  private Causality() {}

  public static Causality of(Path<Cluster, Event> path) {
    var causality = new Causality();
    var log = new DeliveryLog(path.initial());
    var lastAt = new HashMap<Participant, Integer>();
    var before = path.initial();
    for (var step : path.steps()) {
      int number = causality.links.size() + 1;
      var at = Participant.at(step.event());
      var taken = log.follow(number, step.event(), step.next()).taken();
      int sentIn = taken != null ? taken.sentIn() : causality.enabling(step.event());
      var past = new BitSet();
      past.set(number);
      causality.addPastOf(past, lastAt.getOrDefault(at, NO_STEP));
      causality.addPastOf(past, sentIn);
      lastAt.put(at, number);
      causality.links.add(new Link(at, sentIn, past));
      causality.recordEnabling(number, before, step.event(), step.next());
      before = step.next();
    }
    return causality;
  }

  /// Returns the number of the earlier step at another participant that made `event` possible, or
  /// [#NO_STEP] if there is none. Only dependencies without a message count. For example, the
  /// monitor can publish a rank's new state only after the rank has asked for it.
  private int enabling(Event event) {
    return switch (event) {
      case Event.FindIdleSessions(var r, var c) ->
          ended.getOrDefault(Participant.of(c), closed.getOrDefault(new Session(c, r), NO_STEP));
      case Event.ApplyBlacklist it -> blacklisted.getOrDefault(Participant.of(it.c()), NO_STEP);
      case Event.PublishStopped it -> asked.getOrDefault(Participant.of(it.r()), NO_STEP);
      case Event.PublishWanted it -> asked.getOrDefault(Participant.of(it.r()), NO_STEP);
      case Event.PublishFailed it -> begun.getOrDefault(Participant.of(it.r()), NO_STEP);
      case Event.PublishReplay it -> ended.getOrDefault(Participant.of(it.r()), NO_STEP);
      case Event.PublishStarting it -> ended.getOrDefault(Participant.of(it.r()), NO_STEP);
      default -> NO_STEP;
    };
  }

  /// Records the step's number if the step can enable a later event at another participant, as a
  /// crash or a request to the monitor can. [#enabling] looks these numbers up.
  private void recordEnabling(int number, Cluster before, Event event, Cluster after) {
    var at = Participant.at(event);
    if (event instanceof Event.BlacklistClient) {
      blacklisted.put(at, number);
    } else if (event instanceof Event.BootStart) {
      begun.put(at, number);
      ended.remove(at);
    } else if (at.isHalted(after)
        || (event instanceof Event.AtRank && at.mds(after).state() == MdsMap.State.STOPPED)) {
      ended.putIfAbsent(at, number);
    }
    if (event instanceof Event.ClientHandleSession(var c, var r)
        && !at.clientState(before).isUnawareOf(r)
        && at.clientState(after).isUnawareOf(r)) {
      closed.put(new Session(c, r), number);
    }
    var requests = after.monitor().asked().reject(before.monitor().asked()::contains);
    requests.keySet().forEach(rank -> asked.put(Participant.of(rank), number));
    if (event instanceof Event.Seeing it && after.monitor().asked().containsKey(it.r())) {
      asked.put(at, number);
    }
  }

  private void addPastOf(BitSet past, int step) {
    if (step != NO_STEP) {
      past.or(link(step).past());
    }
  }

  private Link link(int step) {
    return links.get(step - 1);
  }

  /// Returns the number of steps.
  public int steps() {
    return links.size();
  }

  /// Returns the participant that takes a step.
  public Participant at(int step) {
    return link(step).at();
  }

  /// Returns the step at another participant on which `step` directly depends, or empty if the
  /// trace has none. That step either sent the message that `step` receives, or made `step`
  /// possible without a message.
  public OptionalInt sentIn(int step) {
    int sentIn = link(step).sentIn();
    return sentIn == NO_STEP ? OptionalInt.empty() : OptionalInt.of(sentIn);
  }

  /// Whether `earlier` happens before `later` or is the same step.
  public boolean isBefore(int earlier, int later) {
    return link(later).past().get(earlier);
  }

  /// Returns the steps that happen before `step`, and `step` itself.
  public BitSet past(int step) {
    return (BitSet) link(step).past().clone();
  }

  /// Returns the steps that happen after `step`, and `step` itself.
  public BitSet future(int step) {
    var future = new BitSet();
    for (int later = step; later <= steps(); later++) {
      future.set(later, isBefore(step, later));
    }
    return future;
  }

  /// Returns the last step of `participant` in the causal past of `step`, or 0 if there is none.
  public int lastKnown(Participant participant, int step) {
    var past = link(step).past();
    int last = past.length() - 1;
    while (last > 0 && !at(last).equals(participant)) {
      last = past.previousSetBit(last - 1);
    }
    return Math.max(last, 0);
  }

  /// Returns the vector clock of a step: for each participant, the number of its steps in the
  /// step's past.
  public SortedMap<Participant, Integer> clock(int step) {
    var clock = new TreeMap<Participant, Integer>();
    link(step).past().stream().forEach(earlier -> clock.merge(at(earlier), 1, Integer::sum));
    return ReadOnly.sorted(clock);
  }
}
