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

/// One rank. Tell it what has happened, call [#ready], and do what that says; [Server] is such a
/// loop. Its value changes only by `Kernel.step` and by a [TreeChange].
public final class Node {
  private final NodeState shared;
  private final Inbox inbox = new Inbox();
  private final Timers timers = new Timers();
  private final JournalQueue journalQueue;
  private final Stepper stepper;
  private final RequestServer requestServer;
  private final TreeVote treeVote;

  private Mds reported;
  private Option<State> asked = Option.none();
  private int seen;
  private int epoch;
  private boolean opened;
  private boolean ticked;

  /// A rank as the model starts it or, with records, the successor of the process that wrote them.
  /// It takes no step before its first bulletin. The model's bounds do not apply.
  ///
  /// @param storage an empty one
  public Node(Model model, Rank rank, Vector<JournalRecord> records, Storage storage) {
    if (!model.shape().allRanks().contains(rank)) {
      throw new IllegalArgumentException("the model has no rank " + rank);
    }
    shared =
        records.isEmpty()
            ? new NodeState(model.rules(), Cluster.initial(model).mds().get(rank).get(), storage)
            : JournalQueue.recover(model.rules(), rank, records, storage);
    journalQueue = new JournalQueue(shared);
    stepper = new Stepper(shared, inbox, journalQueue);
    requestServer = new RequestServer(shared, journalQueue, stepper);
    treeVote = new TreeVote(model, shared, inbox, journalQueue);
    reported = shared.mds;
    epoch = shared.mds.map().epoch();
  }

  /// The rules under which an event is taken: a model lists its exports, a server allows any.
  public static Rules allowing(Rules rules, Event event) {
    return switch (event) {
      case Event.ExportDir(var r, var d, var p) ->
          rules.withExports(TreeSet.of(new Rules.Wish(r, d, p)));
      case Event.ExportDirNicely(var r, var d, var p) ->
          rules.withExports(TreeSet.of(new Rules.Wish(r, d, p)));
      default -> rules;
    };
  }

  /// The kernel's value.
  public Mds mds() {
    return shared.mds;
  }

  /// How many changes of the tree that value has.
  public int treeVersion() {
    return shared.treeVersion;
  }

  /// The number of the last bulletin.
  public int seen() {
    return seen;
  }

  /// Whether the storage may write to a directory now.
  public boolean isWritable(Dir d) {
    return seen > 0 && !journalQueue.awaitsCheckpoint() && Access.of(shared.mds, d) == Access.HERE;
  }

  /// A parcel has arrived from a member of the cluster.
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

  /// A bulletin has arrived.
  public void published(Bulletin bulletin) {
    if (bulletin.number() <= seen) {
      return;
    }
    seen = bulletin.number();
    int life = bulletin.lives().get(shared.mds.rank()).get();
    if (life > shared.life) {
      shared.stop("has been replaced by another process with a newer journal");
      return;
    }
    treeVote.published(bulletin);
    inbox.shutOut(bulletin.gone());
    if (life == shared.life && bulletin.map().epoch() > epoch) {
      epoch = bulletin.map().epoch();
      inbox.add(bulletin.map());
    }
  }

  /// So many more records are durable.
  public void saved(int records) {
    journalQueue.saved(records);
  }

  /// A user asks for something.
  public void request(Request request) {
    requestServer.add(request);
  }

  /// [Clock#TICK] milliseconds have passed.
  public void tick() {
    ticked = true;
  }

  /// From now on it takes no step but by [#take].
  public void lead() {
    shared.led = true;
  }

  /// Takes one step with what has arrived, or tells which guard does not hold.
  public Option<String> take(Event.AtRank event) {
    return stepper.take(event);
  }

  /// The maps that have arrived, as the `k` of an event counts them.
  public Vector<MdsMap> maps() {
    return inbox.maps();
  }

  /// Takes all steps that can be taken.
  public Ready ready() {
    settle();
    if (ticked && moves()) {
      for (var event : timers.tick(shared.mds)) {
        if (stepper.takes(event)) {
          settle();
        }
      }
    }
    treeVote.advance();
    beacon();
    ticked = false;
    var ready = shared.ready(reported);
    reported = shared.mds;
    return ready;
  }

  private boolean moves() {
    return !shared.led && seen > 0 && shared.end.isEmpty() && !treeVote.standsStill();
  }

  private void settle() {
    do {
      journalQueue.advance();
    } while (moves() && step());
  }

  private boolean step() {
    var m = shared.mds;
    var r = m.rank();
    return (!m.contexts().isEmpty() && stepper.takes(Enabled.run(r, m.contexts().head())))
        || (journalQueue.durable() instanceof Logged logged
            && stepper.takes(Enabled.complete(r, logged.entry())))
        || m.flushes()
            .exists(flush -> stepper.takes(new Event.ExportSessionsFlushed(r, flush.dir())))
        || seeMap()
        || requestServer.unpin(ticked || treeVote.isOpen())
        || inbox.offers(r).stream().anyMatch(stepper::takes)
        || (!treeVote.isOpen() && !journalQueue.awaitsCheckpoint() && requestServer.serve());
  }

  private boolean seeMap() {
    var m = shared.mds;
    var maps = inbox.maps();
    if (maps.isEmpty()) {
      return false;
    }
    var event = Enabled.map(m, 1);
    if (maps.head().stateOf(m.rank()) == State.FAILED) {
      shared.stop("sent no beacon in time, and the monitor has given it up as failed");
    } else if (!stepper.takes(event)) {
      // It has stopped, and this map does not start it.
      inbox.consume(event);
    }
    return true;
  }

  /// The monitor hears of this process, and of what it asks for, only once the journal knows.
  private void beacon() {
    boolean news = !journalQueue.awaitsCheckpoint() && (!opened || !asked.equals(stepper.wanted()));
    if (news) {
      opened = true;
      asked = stepper.wanted();
    }
    if (news || (opened && ticked)) {
      shared.reports.add(new Report.Beacon(shared.name(), shared.life, seen, asked));
    }
  }
}
