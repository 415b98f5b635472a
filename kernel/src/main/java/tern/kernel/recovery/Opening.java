package tern.kernel.recovery;

import static tern.kernel.cache.Authority.authorityOf;

import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;

/// A recovering rank's search for the authorities of files. Reconnecting clients report their caps,
/// and the rank must find the authority of each reported file that it has not cached.
///
/// TLA+: module `Opening`. Ceph: `MDCache::open_ino`.
public final class Opening {
  private Opening() {}

  /// Starts a search for the authority of each uncached file on which a client has reported a cap.
  /// The rank cannot finish the rejoin phase until all are found. TLA+: `OpenMissingInos`. Ceph:
  /// `MDCache::rejoin_start`, `process_imported_caps`.
  static Step openMissingInos(Step t) {
    var m = t.mds();
    var missing = TreeSet.ofAll(m.sessionMap().reconnected().keySet()).reject(m::holds);
    if (missing.isEmpty()) {
      return t;
    }
    var waits = m.recovery().withRejoinGather(m.recovery().rejoinGather().add(m.rank()));
    return t.with(x -> x.withRecovery(waits))
        .foldDown(missing, (x, d) -> doOpenInoPeer(x, d, TreeSet.empty(), Rank.NONE));
  }

  /// Asks one rank whether it is the authority of the file in `d`: the rank that an earlier reply
  /// suggested, or else the lowest rank that has not replied. Only ranks that have reached `REJOIN`
  /// are asked. When all have denied having the file, the search starts again. TLA+:
  /// `DoOpenInoPeer`. Ceph: `MDCache::do_open_ino_peer`.
  private static Step doOpenInoPeer(Step t, Dir d, TreeSet<Rank> answered, Rank named) {
    var map = t.mds().map();
    var all =
        TreeSet.ofAll(map.state().filterValues(s -> s != State.STOPPED).keySet())
            .remove(t.mds().rank());
    boolean forgets = t.rules().repairs(Repair.ForgetStopped);
    var hint = forgets && !all.contains(named) ? Rank.NONE : named;
    boolean denied = forgets ? answered.containsAll(all) : answered.equals(all);
    var checked = denied ? TreeSet.<Rank>empty() : answered;
    var ready =
        (hint.isSomebody() ? TreeSet.of(hint) : all.removeAll(checked))
            .filter(q -> canAnswer(map, q));
    return ready.isEmpty()
        ? note(t, d, new OpenIno(Rank.NONE, checked, hint, Rank.NONE))
        : note(t, d, new OpenIno(ready.head(), checked, Rank.NONE, Rank.NONE))
            .send(ready.head(), new Message.MMDSOpenIno(d));
  }

  /// Whether rank `q` is in the state `REJOIN`, `ACTIVE` or `STOPPING`. TLA+: `AtLeastRejoin`.
  static boolean canAnswer(MdsMap map, Rank q) {
    return map.stateOf(q) == State.REJOIN || map.isActiveOrStopping(q);
  }

  /// Continues the searches for files' authorities after rank `who` has failed or become able to
  /// answer. A search continues if it was waiting for a reply from `who`, or had no rank to ask.
  /// TLA+: `KickOpenInoPeers`. Ceph: `MDCache::kick_open_ino_peers`.
  public static Step kickOpenInoPeers(Step t, Rank who) {
    return t.foldDown(
        t.mds().recovery().unopened(),
        (x, d) -> {
          var info = lookUp(x.mds(), d);
          boolean waits = info.checking().equals(who) || !info.checking().isSomebody();
          return waits ? doOpenInoPeer(x, d, info.checked(), info.hint()) : x;
        });
  }

  /// Tells the sender whether this rank is the authority of a file. If this rank holds only a
  /// replica, the reply suggests the rank that it believes to be the authority. TLA+:
  /// `HandleOpenIno`. Ceph: `MDCache::handle_open_ino`.
  public static Step handleOpenIno(Step t, Rank from, Message.MMDSOpenIno message) {
    var m = t.mds();
    var d = message.dir();
    boolean found = m.holds(d) && m.dirfrag(d).auth();
    var hint = m.holds(d) && !found ? authorityOf(t.tree(), m, d).first() : Rank.NONE;
    return t.send(from, new Message.MMDSOpenInoReply(d, found, hint));
  }

  /// Records the file's authority if the reply names it, and otherwise asks the next rank. TLA+:
  /// `HandleOpenInoReply`. Ceph: `MDCache::handle_open_ino_reply`.
  public static Step handleOpenInoReply(Step t, Rank from, Message.MMDSOpenInoReply message) {
    var m = t.mds();
    var d = message.dir();
    if (!m.recovery()
        .openInos()
        .get(d)
        .exists(info -> !info.owner().isSomebody() && info.checking().equals(from))) {
      return t;
    }
    if (message.found()) {
      return rejoinOpenInoFinish(
          note(t, d, new OpenIno(Rank.NONE, TreeSet.empty(), Rank.NONE, from)));
    }
    var hint =
        message.hint().isSomebody() && !message.hint().equals(m.rank())
            ? message.hint()
            : Rank.NONE;
    return doOpenInoPeer(t, d, lookUp(m, d).checked().add(from).remove(hint), hint);
  }

  /// Sends the pending rejoin messages if this rank has found the authority of every file that it
  /// was searching for. TLA+: `RejoinOpenInoFinish`. Ceph: `MDCache::rejoin_open_ino_finish`.
  private static Step rejoinOpenInoFinish(Step t) {
    var recovery = t.mds().recovery();
    if (!recovery.unopened().isEmpty()) {
      return t;
    }
    var done = recovery.withRejoinGather(recovery.rejoinGather().remove(t.mds().rank()));
    return Rejoins.maybeSendPendingRejoins(t.with(m -> m.withRecovery(done)));
  }

  private static OpenIno lookUp(Mds m, Dir d) {
    return m.recovery().openInos().get(d).get();
  }

  private static Step note(Step t, Dir d, OpenIno info) {
    return t.with(
        m -> m.withRecovery(m.recovery().withOpenInos(m.recovery().openInos().put(d, info))));
  }
}
