package tern.kernel.invariant;

import io.vavr.collection.TreeSet;
import tern.kernel.Mds;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// The part of a rank's state that the invariant `SessionsAgreeInv` reads. It is empty for a rank
/// that is not active or stopping.
///
/// @param clients the clients with an open session, except those named in an import's journal entry
///   that is not durable yet
/// @param queued those of `clients` that have messages queued until they connect
record SessionView(TreeSet<Client> clients, TreeSet<Client> queued) {
  private static final SessionView NONE = new SessionView(TreeSet.empty(), TreeSet.empty());

  static SessionView of(Model model, Mds m) {
    if (!ServingRanks.isUp(m)) {
      return NONE;
    }
    var open =
        m.sessionMap()
            .sessions()
            .filter((c, s) -> s.state() == Session.State.OPEN && !logsImportFor(m, c));
    return new SessionView(
        TreeSet.ofAll(open.keySet()),
        TreeSet.ofAll(open.filterValues(s -> !s.outbox().isEmpty()).keySet()));
  }

  private static boolean logsImportFor(Mds m, Client c) {
    return m.journal()
        .exists(entry -> entry instanceof Entry.EImportStart it && it.sessions().containsKey(c));
  }
}
