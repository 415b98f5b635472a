package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Model;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;

/// The relations between tables on which handlers rely, and which no other invariant states.
///
/// [Invariants] states them under the name `LookupsInv`.
final class LookupInvariants {
  private LookupInvariants() {}

  static boolean ofRank(Model model, Mds m) {
    if (m.halted() || m.state() == MdsMap.State.STOPPED) {
      return true;
    }
    var map = m.sessionMap();
    return m.inodes().containsKey(Dir.ROOT)
        && (!m.state().isRecovering() || holdsParentsAndImports(model, m))
        && map.reconnectGather()
            .forAll(c -> map.sessions().containsKey(c) && map.durable().containsKey(c))
        && m.journal().forAll(entry -> hasObjectsOf(m, entry));
  }

  static boolean ofClient(Model model, ClientState k) {
    return k.authCap().forAll(auth -> k.caps().get(auth._1).exists(it -> it.containsKey(auth._2)));
  }

  private static boolean holdsParentsAndImports(Model model, Mds m) {
    var tree = model.rules().tree();
    return m.cache().keysIterator().forAll(d -> d.equals(Dir.ROOT) || m.holds(tree.parentOf(d)))
        && m.ambiguousImports().keysIterator().forAll(m::holds);
  }

  private static boolean hasObjectsOf(Mds m, Entry entry) {
    return switch (entry) {
      case Entry.EImportStart it -> hasSessions(m, it.sessions());
      case Entry.ESessions it -> hasSessions(m, it.sessions()) && m.holds(it.dir());
      case Entry.ERejoinSessions it -> hasSessions(m, it.sessions());
      case Entry.ESession _,
          Entry.ExportGo _,
          Entry.EExport _,
          Entry.EImportFinish _,
          Entry.ESubtreeMap _ ->
          true;
    };
  }

  private static boolean hasSessions(Mds m, TreeMap<Client, Integer> opened) {
    return opened.keysIterator().forAll(m.sessionMap().sessions()::containsKey);
  }
}
