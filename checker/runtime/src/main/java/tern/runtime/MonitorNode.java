package tern.runtime;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Instance;
import tern.kernel.cluster.Monitor;

/// The cluster's monitor, driven by the kernel's [Monitor]. It knows of ranks and clients only
/// through their [Report]s. When a rank's beacons stop, the monitor marks the rank as failed. It
/// starts the rank's next incarnation only after a new process has opened the rank's journal. Not
/// thread-safe.
///
/// The processes that open a rank's journal are numbered from 1. [Report.Beacon#life] is the number
/// of a beacon's sender, and [Bulletin#lives] has the number of each rank's current process.
public final class MonitorNode {
  /// The number of ticks after which a silent rank is marked as failed, or an unfinished vote is
  /// rejected.
  private static final int GRACE_TICKS = 30;

  /// The number of ticks after which a silent client is evicted.
  private static final int LEASE_TICKS = 600;

  /// The number of recent bulletins that the monitor keeps for processes that have missed them.
  /// Older bulletins can be dropped, because a rank need not see every MDS map.
  public static final int KEPT = 256;

  /// The storage and network services that the host provides to the monitor.
  public interface World {
    /// Stores a bulletin. Must not return until it is durable.
    void save(Bulletin bulletin);

    /// Sends a bulletin to the process that sent the beacon `to`.
    void send(Report.Beacon to, Bulletin bulletin);

    /// Sends the answer to an administrator's request.
    void answer(Request request, Answer answer);
  }

  private final Rules rules;
  private final World world;
  private final TreeSet<String> members;

  /// The latest beacon from the newest process of each rank and client.
  private final Map<String, Report.Beacon> beacons = new LinkedHashMap<>();

  /// The latest beacon from each rank's current incarnation. The process that sent it may have died
  /// since.
  private final Map<Rank, Report.Beacon> incarnationBeacons = new HashMap<>();

  /// The number of ticks since the latest beacon of each rank and client.
  private final Map<String, Integer> silentTicks = new HashMap<>();

  /// The ranks that have voted for the current proposal.
  private final Set<String> agreed = new HashSet<>();

  /// The latest bulletins, the oldest first. Never empty.
  private Vector<Bulletin> history;

  /// The lineage that each rank's current incarnation last reported. The next bulletin stores it.
  private TreeMap<Rank, Lineage> journals;

  /// The request for the change of the tree on which the ranks are voting.
  private Option<Request> proposer = Option.none();

  private int votingTicks;
  private boolean isManual;

  /// Creates a monitor, and restores its state from the latest bulletins that earlier monitor
  /// processes saved. If `saved` is empty, the monitor publishes nothing until every rank and
  /// client has sent a beacon.
  public MonitorNode(Rules rules, Vector<Bulletin> saved, World world) {
    this.rules = rules;
    this.world = world;
    members = Names.members(rules);
    history = saved.isEmpty() ? Vector.of(Bulletin.none(rules.firstMap())) : saved;
    journals = last().journals();
    votingTicks = GRACE_TICKS;
  }

  /// Returns the latest bulletin, which is the monitor's current state.
  public Bulletin last() {
    return history.last();
  }

  /// Whether the monitor has published its first bulletin.
  private boolean hasStarted() {
    return last().number() > 0;
  }

  /// Lets the caller lead the monitor step by step, for replaying a trace: from now on, the monitor
  /// takes kernel steps only through [#take].
  public void lead() {
    isManual = true;
  }

  /// Handles a beacon or a vote from a rank or client.
  public void report(Report report) {
    switch (report) {
      case Report.Beacon beacon -> handleBeacon(beacon);
      case Report.Vote vote when vote.bulletin() == last().number() && proposer.isDefined() ->
          countVote(vote);
      case Report.Vote _ -> {
        // The vote is on a proposal that has already been decided.
      }
    }
  }

  private void handleBeacon(Report.Beacon beacon) {
    var rank = rankOf(beacon);
    var known = last().withJournals(journals);
    if (rank.exists(r -> known.objection(r, beacon.lineage()).isDefined())) {
      // The sender has the wrong journal. It finds that out from the bulletin, and stops.
      world.send(beacon, known);
      return;
    }
    if (Math.max(beacon.seen(), beacon.lineage().seen()) > last().number()) {
      throw new StopException(
          "the monitor's journal is lost or out of date: it lacks map updates that "
              + beacon.member()
              + " has seen; restore the latest journal");
    }
    if (beacon.life() >= beacons.getOrDefault(beacon.member(), beacon).life()) {
      beacons.put(beacon.member(), beacon);
      silentTicks.remove(beacon.member());
    }
    if (isFromCurrentProcess(beacon, last())) {
      incarnationBeacons.put(rank.get(), beacon);
      if (hasStarted()) {
        journals = journals.put(rank.get(), beacon.lineage());
      }
    }
    sendMissed(beacon);
    if (!hasStarted() && members.forAll(beacons::containsKey)) {
      publish(last().proposing(Option.none()));
    }
    takeDueSteps();
  }

  /// Returns the rank that has sent a beacon, or empty if a client has sent it.
  private Option<Rank> rankOf(Report.Beacon beacon) {
    return last().lives().keysIterator().find(r -> Names.of(r).equals(beacon.member()));
  }

  /// Whether a bulletin lists the sender of a beacon as the current process of a rank.
  private static boolean isFromCurrentProcess(Report.Beacon beacon, Bulletin bulletin) {
    var processes = bulletin.lives();
    return processes
        .keysIterator()
        .exists(
            r -> processes.get(r).contains(beacon.life()) && Names.of(r).equals(beacon.member()));
  }

  /// Sends the missed bulletins to the process that sent the beacon `to`. Of the bulletins that the
  /// process has not seen, the latest is always sent. An older one is sent only if it lists the
  /// process as the current incarnation of a rank.
  private void sendMissed(Report.Beacon to) {
    for (var bulletin : history.takeRight(last().number() - to.seen())) {
      if (bulletin.number() == last().number() || isFromCurrentProcess(to, bulletin)) {
        world.send(to, bulletin);
      }
    }
  }

  private void publish(Bulletin next) {
    if (next.cause().isDefined()) {
      answerProposer(new Answer.Refused("the MDS map changed during the vote; try again"));
    }
    for (var r : next.lives().keysIterator()) {
      boolean hasNewProcess = !next.lives().get(r).equals(last().lives().get(r));
      if (!hasStarted() || hasNewProcess) {
        journals = journals.put(r, latestBeacon(r).lineage());
      }
    }
    var complete = next.withJournals(journals);
    world.save(complete);
    history = history.append(complete).takeRight(KEPT);
    beacons.values().forEach(this::sendMissed);
  }

  /// Advances the monitor's timeouts. Call this every [Clock#TICK] milliseconds. Do not make up for
  /// missed ticks, so that a monitor that was paused does not mark healthy ranks as failed.
  public void tick() {
    if (!hasStarted()) {
      return;
    }
    members.forEach(member -> silentTicks.merge(member, 1, Integer::sum));
    if (last().proposal().isDefined() && ++votingTicks > GRACE_TICKS) {
      reject("not every rank voted in time; try again");
    }
    takeDueSteps();
  }

  /// Takes enabled steps until none is left, unless stepping is manual.
  private void takeDueSteps() {
    boolean moved = !isManual && hasStarted();
    while (moved) {
      moved = dueEvents().exists(this::tryTake);
    }
  }

  /// Takes the step for `event` if it is enabled, and returns whether it was.
  private boolean tryTake(Event event) {
    var unmetPrecondition = take(event);
    return unmetPrecondition.isEmpty();
  }

  /// Returns the failures of silent ranks, the evictions of silent clients, and then the events
  /// that the kernel enables.
  private Vector<Event> dueEvents() {
    var silent = last().lives().keysIterator().filter(r -> isSilentFor(Names.of(r), GRACE_TICKS));
    var gone =
        rules
            .clients()
            .removeAll(last().gone())
            .iterator()
            .filter(c -> isSilentFor(c.name(), LEASE_TICKS));
    return Vector.<Event>ofAll(silent.map(Event.PublishFailed::new))
        .appendAll(gone.map(Event.ClientGone::new))
        .appendAll(
            Enabled.monitor(monitor(), instances(), Budget.NONE.with(Budget.Kind.STANDBYS, 1)));
  }

  private boolean isSilentFor(String member, int ticks) {
    return silentTicks.getOrDefault(member, 0) > ticks;
  }

  /// Returns a rank's latest beacon, or a blank one if it has sent none.
  private Report.Beacon latestBeacon(Rank r) {
    var blank =
        new Report.Beacon(Names.of(r), /* life= */ 0, /* seen= */ 0, /* wanted= */ Option.none());
    return beacons.getOrDefault(Names.of(r), blank);
  }

  /// Returns the kernel's monitor: the current map, and the states that the ranks ask for.
  private Monitor monitor() {
    return new Monitor(
        last().map(),
        TreeMap.ofAll(incarnationBeacons)
            .filter((r, it) -> last().lives().get(r).contains(it.life()) && it.wanted().isDefined())
            .mapValues(it -> it.wanted().get()));
  }

  /// Returns the ranks whose latest beacon names an old MDS map.
  private TreeSet<Rank> ranksBehind() {
    return TreeSet.ofAll(
        TreeMap.ofAll(incarnationBeacons)
            .filterValues(it -> it.epoch() > 0 && it.epoch() < last().map().epoch())
            .keySet());
  }

  private TreeMap<Rank, Instance> instances() {
    return last().lives().map((r, process) -> Tuple.of(r, instance(r, process)));
  }

  /// Infers from a rank's latest beacon whether its current incarnation, the process with number
  /// `process`, is running, has crashed or has stopped. The incarnation has crashed if the beacon
  /// comes from a later process. It has stopped if the MDS map marks the rank `STOPPED` and the
  /// rank has seen that map. A beacon that no longer requests a state change shows that the rank
  /// has seen it.
  private Instance instance(Rank r, int process) {
    var beacon = latestBeacon(r);
    if (beacon.life() > process) {
      return Instance.HALTED;
    }
    boolean hasStopped =
        beacon.life() == process
            && beacon.wanted().isEmpty()
            && last().map().stateOf(r) == State.STOPPED;
    return hasStopped ? Instance.STOPPED : Instance.RUNS;
  }

  /// Takes the monitor's step for `event`. For a `ClientGone` event, the step evicts the client.
  ///
  /// @return the precondition that does not hold, or empty if the step is taken
  public Option<String> take(Event event) {
    var last = last();
    if (!hasStarted()) {
      return Option.some("the cluster has started");
    }
    if (event instanceof Event.ClientGone(var c)
        && rules.clients().removeAll(last.gone()).contains(c)) {
      publish(last.after(event, last.map(), last.lives()));
      return Option.none();
    }
    if (!(event instanceof Event.AtMonitor at)
        || !NestedValues.of(Rank.class, at).forAll(last.lives()::containsKey)) {
      return Option.some("the event is a monitor event and names only known ranks");
    }
    boolean holdsStarting = rules.repairs(Repair.HoldStarting);
    return switch (monitor().step(at, instances(), ranksBehind(), holdsStarting)) {
      case Monitor.Publication.Disabled(var guard) -> Option.some(guard);
      case Monitor.Publication.Published(Monitor(var map, _), _) -> {
        publish(last.after(event, map, processesIn(map)));
        yield Option.none();
      }
    };
  }

  /// Returns the process of each rank under the next map. A new incarnation is the process that has
  /// sent the rank's latest beacon.
  private TreeMap<Rank, Integer> processesIn(MdsMap next) {
    var processes = last().lives();
    for (var r : last().lives().keysIterator()) {
      if (next.incarnationOf(r) > last().map().incarnationOf(r)) {
        processes = processes.put(r, latestBeacon(r).life());
      }
    }
    return processes;
  }

  /// Handles an administrator's request, and passes the answer to [World#answer]. A request to
  /// change the directory tree is answered only after the ranks have voted on it.
  public void request(Request request) {
    switch (request.operation()) {
      case Operation.Wish(var event) ->
          world.answer(
              request,
              take(event)
                  .<Answer>map(guard -> new Answer.Refused("precondition not met: " + guard))
                  .getOrElse(Answer.DONE));
      case Operation.Reshape _ when !hasStarted() || last().map().isDegraded() ->
          world.answer(
              request,
              new Answer.Refused("the tree cannot change while a rank is down or recovering"));
      case Operation.Reshape _ when last().proposal().isDefined() ->
          world.answer(
              request,
              new Answer.Refused("the ranks are still voting on another change of the tree"));
      case Operation.Reshape(var change) -> {
        agreed.clear();
        votingTicks = 0;
        proposer = Option.some(request);
        publish(last().proposing(Option.some(change)));
      }
      case Operation.InDir _ -> world.answer(request, new Answer.Elsewhere(Rank.ROOT));
    }
  }

  private void countVote(Report.Vote vote) {
    if (vote.objection().isDefined()) {
      reject(vote.objection().get());
    } else if (agreed.add(vote.member()) && agreed.size() == last().lives().size()) {
      publish(last().accepted());
      answerProposer(Answer.DONE);
    }
  }

  private void reject(String why) {
    publish(last().proposing(Option.none()));
    answerProposer(new Answer.Refused(why));
  }

  private void answerProposer(Answer answer) {
    proposer.forEach(request -> world.answer(request, answer));
    proposer = Option.none();
  }
}
