package tern.kernel.invariant;

import tern.kernel.Mds;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// The invariant that a rank's deferred work can still be done. Such work waits for a migration to
/// end, or for a journal entry to become durable.
///
/// [Invariants] states its meaning.
final class DeferredInvariants {
  private DeferredInvariants() {}

  static boolean deferredInv(Model model, Mds m) {
    return m.delayedExpires()
            .keysIterator()
            .forAll(d -> m.exports().containsKey(d) || m.imports().containsKey(d))
        && m.sessionMap().sessions().forAll(session -> isSettledOrLogged(m, session._1, session._2))
        && m.journal()
            .forAll(entry -> !(entry instanceof Entry.EImportStart start) || m.holds(start.dir()));
  }

  private static boolean isSettledOrLogged(Mds m, Client c, Session session) {
    return switch (session.state()) {
      case OPEN, STALE -> true;
      case OPENING -> m.journal().exists(entry -> opens(entry, c));
      case CLOSING, KILLING ->
          m.journal()
              .exists(entry ->
                  entry instanceof Entry.ESession it && !it.open() && it.client().equals(c));
      case CLOSED -> false;
    };
  }

  private static boolean opens(Entry entry, Client c) {
    return switch (entry) {
      case Entry.ESession it -> it.open() && it.client().equals(c);
      case Entry.EImportStart it -> it.sessions().containsKey(c);
      case Entry.ESessions it -> it.sessions().containsKey(c);
      case Entry.ERejoinSessions it -> it.sessions().containsKey(c);
      case Entry.ExportGo _, Entry.EExport _, Entry.EImportFinish _, Entry.ESubtreeMap _ -> false;
    };
  }
}
