package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// The part of a rank's state that the property `BlacklistProp` reads.
///
/// @param stale the clients whose session is stale
/// @param killing the clients whose session is being killed
record BlacklistView(
    int incarnation,
    boolean halted,
    TreeSet<Client> blacklist,
    TreeSet<Client> stale,
    TreeSet<Client> killing) {

  static BlacklistView of(Model model, Mds m) {
    return new BlacklistView(
        m.incarnation(),
        m.halted(),
        m.sessionMap().blacklist(),
        sessionsIn(m, Session.State.STALE),
        sessionsIn(m, Session.State.KILLING));
  }

  private static TreeSet<Client> sessionsIn(Mds m, Session.State state) {
    return TreeSet.ofAll(m.sessionMap().sessions().filterValues(s -> s.state() == state).keySet());
  }

  /// Checks `BlacklistProp`, whose meaning [Invariants] states.
  static boolean blacklistProp(
      Model model, TreeMap<Rank, BlacklistView> before, TreeMap<Rank, BlacklistView> after) {
    return before.forAll(rank -> rank._2.mayBecome(after.get(rank._1).get()));
  }

  /// Whether one step may change this view to `next`. TLA+: `KeepsBlacklist`.
  private boolean mayBecome(BlacklistView next) {
    if (next.halted || next.incarnation != incarnation) {
      return true;
    }
    return next.blacklist.containsAll(blacklist)
        && (incarnation > 1
            || killing.addAll(stale).addAll(next.blacklist).containsAll(next.killing));
  }
}
