package tern.runtime;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import io.vavr.control.Option;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.runtime.JournalRecord.Logged;

/// One rank as a state machine without I/O. The host reports each input ([#receive], [#published],
/// [#saved], [#request], [#tick]), calls [#ready], and carries out the result. [Server] implements
/// that loop. The rank's kernel state changes only through `Kernel.step` and [TreeChange]s. Not
/// thread-safe.
public final class Node {
  private final NodeState shared;
  private final Inbox inbox = new Inbox();
  private final Timers timers = new Timers();
  private final JournalQueue journalQueue;
  private final Stepper stepper;
  private final RequestServer requestServer;
  private final TreeVote treeVote;

  /// The kernel state at the end of the last [Ready].
  private Mds reported;

  /// The MDS state that the last beacon has asked for, if any.
  private Option<State> asked = Option.none();

  /// The number of the latest bulletin received, or 0 before the first.
  private int seen;

  /// The epoch of the latest MDS map received, which the kernel may not have handled yet.
  private int receivedEpoch;

  private boolean hasSentBeacon;

  /// Whether a clock tick has arrived since the last [Ready].
  private boolean ticked;

  private boolean hasMore;

  /// Creates a rank. The rank is recovered from the journal `records`, or starts in the model's
  /// initial state if there are none. It takes no step until it receives a bulletin from the
  /// monitor. It ignores the bounds that keep the model finite for checking.
  ///
  /// @param records the result of [Journal#read]
  /// @param storage an empty storage, which the node fills from the records
  /// @throws StopException if the records belong to another rank or another store
  public Node(Model model, Rank rank, Vector<JournalRecord> records, Storage storage) {
    if (!model.shape().allRanks().contains(rank)) {
      throw new IllegalArgumentException("the model has no rank " + rank);
    }
    shared =
        records.isEmpty()
            ? new NodeState(model.rules(), Cluster.initial(model).mds().get(rank).get(), storage)
            : JournalQueue.recover(model.rules(), rank, records, storage);
    if (records.isEmpty()) {
      shared.lineage = Lineage.create(storage.identity());
    }
    journalQueue = new JournalQueue(shared);
    stepper = new Stepper(shared, inbox, journalQueue);
    requestServer = new RequestServer(shared, journalQueue, stepper);
    treeVote = new TreeVote(model, shared, inbox, journalQueue);
    reported = shared.mds;
    receivedEpoch = shared.mds.map().epoch();
  }

  /// Returns `rules`, changed to permit the export that `event` requests. A model permits only the
  /// exports that it lists, whereas a real server must permit any. If `event` requests no export,
  /// returns `rules` unchanged.
  public static Rules allowing(Rules rules, Event event) {
    return switch (event) {
      case Event.ExportDir(var r, var d, var p) ->
          rules.withExports(TreeSet.of(new Rules.Wish(r, d, p)));
      case Event.ExportDirNicely(var r, var d, var p) ->
          rules.withExports(TreeSet.of(new Rules.Wish(r, d, p)));
      default -> rules;
    };
  }

  /// Returns the rank's kernel state.
  public Mds mds() {
    return shared.mds;
  }

  /// Returns the number of changes to the directory tree that the rank has applied.
  public int treeVersion() {
    return shared.treeVersion;
  }

  /// Returns the number of the latest [Bulletin] received from the monitor.
  public int seen() {
    return seen;
  }

  /// Whether this rank may now write the data of directory `d` to the storage that all ranks share;
  /// see [Storage#writeBack].
  public boolean isWritable(Dir d) {
    return seen > 0 && !journalQueue.awaitsCheckpoint() && Access.of(shared.mds, d) == Access.HERE;
  }

  /// Queues a message from another rank or a client.
  ///
  /// @throws IllegalArgumentException if the message is addressed to a client
  public void receive(Parcel parcel) {
    switch (parcel) {
      case Parcel.Mail mail -> inbox.from(mail.from()).add(mail);
      case Parcel.FromClient said -> inbox.add(said);
      case Parcel.Marker marker -> treeVote.marked(marker);
      case Parcel.ToClient _ ->
          throw new IllegalArgumentException(
              shared.name() + " is a rank, but received a message for a client");
    }
  }

  /// Returns the cause of the [Ready#end].
  ExitCause exitCause() {
    return shared.exitCause;
  }

  /// Handles a bulletin from the monitor. Repeated and outdated bulletins are ignored.
  public void published(Bulletin bulletin) {
    int currentProcess = bulletin.lives().get(shared.mds.rank()).get();
    var objection =
        bulletin
            .objection(shared.mds.rank(), shared.lineage)
            .orElse(Option.when(currentProcess > shared.life, Lineage.OUTDATED));
    objection.forEach(it -> shared.stop(it.cause(), it.why()));
    if (objection.isDefined() || bulletin.number() <= seen) {
      return;
    }
    seen = bulletin.number();
    shared.lineage = shared.lineage.after(seen, currentProcess);
    treeVote.published(bulletin);
    inbox.ignoreEvicted(bulletin.gone());
    if (currentProcess == shared.life && bulletin.map().epoch() > receivedEpoch) {
      receivedEpoch = bulletin.map().epoch();
      inbox.add(bulletin.map());
    }
  }

  /// Reports that `records` more journal records have become durable.
  public void saved(int records) {
    journalQueue.saved(records);
  }

  /// Queues a user's request. A later [Ready] carries the answer.
  public void request(Request request) {
    requestServer.add(request);
  }

  /// Reports a clock tick. Call this every [Clock#TICK] milliseconds.
  public void tick() {
    ticked = true;
    shared.space.tick();
  }

  /// Lets the caller lead the rank step by step, for replaying a trace: from now on, the rank takes
  /// kernel steps only through [#take].
  public void lead() {
    shared.isManual = true;
  }

  /// Takes one step, using the inputs that have arrived.
  ///
  /// @return the precondition that does not hold, or empty if the step is taken
  public Option<String> take(Event.AtRank event) {
    return stepper.take(event);
  }

  /// Returns the MDS maps that have arrived and are not yet processed. An event that processes a
  /// map selects it by its parameter `k`, which is a position in this list, counted from 1.
  public Vector<MdsMap> maps() {
    return inbox.maps();
  }

  /// Takes all enabled steps, and returns the output that the host must now carry out.
  public Ready ready() {
    settle();
    if (ticked && mayStep()) {
      for (var event : timers.tick(shared.mds)) {
        if (stepper.tryTake(event)) {
          settle();
        }
      }
    }
    treeVote.advance();
    sendBeaconIfDue();
    ticked = false;
    hasMore = requestServer.endBatch();
    var ready = shared.ready(reported);
    reported = shared.mds;
    return ready;
  }

  /// Whether the last [#ready] has left requests for the next one, to limit its own size.
  boolean hasMore() {
    return hasMore;
  }

  /// Whether the rank may take steps of its own accord.
  private boolean mayStep() {
    return !shared.isManual && seen > 0 && shared.end.isEmpty() && !treeVote.standsStill();
  }

  /// Takes steps until none is enabled.
  private void settle() {
    do {
      journalQueue.advance();
    } while (mayStep() && tryStep());
  }

  /// Does the most urgent piece of work that is possible, and returns whether there was one.
  private boolean tryStep() {
    return tryContinueOwnWork()
        || tryHandleMap()
        || requestServer.tryUnpin(/* evenIfUnawaited= */ ticked || treeVote.isOpen())
        || inbox.deliveries(shared.mds.rank()).stream().anyMatch(stepper::tryTake)
        || (!treeVote.isOpen() && !journalQueue.awaitsCheckpoint() && requestServer.tryServe());
  }

  /// Runs a queued continuation, or completes a journal entry or a flush of client sessions.
  private boolean tryContinueOwnWork() {
    var m = shared.mds;
    var r = m.rank();
    return (!m.contexts().isEmpty() && stepper.tryTake(Enabled.run(r, m.contexts().head())))
        || (journalQueue.durable() instanceof Logged logged
            && stepper.tryTake(Enabled.complete(r, logged.entry())))
        || m.flushes()
            .exists(flush -> stepper.tryTake(new Event.ExportSessionsFlushed(r, flush.dir())));
  }

  /// Handles the oldest pending MDS map, and returns whether there was one.
  private boolean tryHandleMap() {
    var m = shared.mds;
    var maps = inbox.maps();
    if (maps.isEmpty()) {
      return false;
    }
    var event = Enabled.map(m, /* k= */ 1);
    if (maps.head().stateOf(m.rank()) == State.FAILED) {
      shared.stop(
          ExitCause.GIVEN_UP, "sent no beacon in time, and the monitor has given it up as failed");
    } else if (!stepper.tryTake(event)) {
      // The rank has stopped and this map does not restart it, so discard the map.
      inbox.consume(event);
    }
    return true;
  }

  /// Sends a beacon to the monitor on each tick, whenever the rank wants a different MDS state, and
  /// whenever it has handled a map that does not grant the state that it wants.
  ///
  /// The first beacon, and any request for a new state, wait until a pending checkpoint is durable.
  /// This ensures that the monitor learns only what the rank's journal has recorded.
  private void sendBeaconIfDue() {
    boolean hasNews =
        !journalQueue.awaitsCheckpoint() && (!hasSentBeacon || !asked.equals(stepper.wanted()));
    if (hasNews) {
      hasSentBeacon = true;
      asked = stepper.wanted();
    }
    boolean repeats = asked.isDefined() && shared.mds.map().epoch() != reported.map().epoch();
    if (hasNews || repeats || (hasSentBeacon && ticked)) {
      shared.reports.add(
          new Report.Beacon(
              shared.name(), shared.life, seen, asked, shared.lineage, shared.mds.map().epoch()));
    }
  }
}
