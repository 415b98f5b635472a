package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Entry;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// The part of a rank's state that the invariant `CapsInv` reads.
///
/// @param up whether the rank is active or stopping
/// @param caps the caps that the rank has issued
/// @param held the cached dirfrags in which the rank has issued caps
/// @param auth the dirfrags in `held` of which the rank has the authoritative copy
/// @param unsettled the clients whose session has queued messages or is being killed
/// @param logging the dirfrags whose caps from a replica holder the rank is journaling
record CapView(
    boolean up,
    TreeMap<Dir, TreeMap<Client, Cap>> caps,
    TreeSet<Dir> held,
    TreeSet<Dir> auth,
    TreeSet<Client> unsettled,
    TreeSet<Dir> logging) {
  static CapView of(Model model, Mds m) {
    var caps = m.sessionMap().caps();
    var held = TreeSet.ofAll(caps.keySet().filter(m::holds));
    return new CapView(
        ServingRanks.isUp(m),
        caps,
        held,
        held.filter(d -> m.dirfrag(d).auth()),
        TreeSet.ofAll(m.sessionMap().sessions().filterValues(CapView::isPending).keySet()),
        TreeSet.ofAll(m.journal().flatMap(CapView::gathered)));
  }

  private static Option<Dir> gathered(Entry entry) {
    return entry instanceof Entry.ESessions it ? Option.of(it.dir()) : Option.none();
  }

  private static boolean isPending(Session session) {
    return !session.outbox().isEmpty() || session.state() == Session.State.KILLING;
  }

  /// Whether the rank has queued messages for client `c`, or is killing its session. TLA+:
  /// `IsToldLater`.
  boolean isUnsettled(Client c) {
    return up && unsettled.contains(c);
  }

  /// Whether the rank is serving and has issued a cap to client `c` on the file in `d`.
  boolean issues(Client c, Dir d) {
    return up && caps.getOrElse(d, TreeMap.empty()).containsKey(c);
  }
}
