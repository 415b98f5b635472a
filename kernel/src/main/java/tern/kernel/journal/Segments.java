package tern.kernel.journal;

import io.vavr.collection.Vector;
import tern.kernel.Mds;
import tern.kernel.Rules;

/// A journal as a real server keeps it: a segment begins with all that the entries before it come
/// to, so that those can be trimmed. The spec keeps only the result of replay.
public final class Segments {
  private Segments() {}

  /// The entries that a segment begins with, from which [Mds#recovered] restores what is durable.
  public static Vector<Entry> head(Mds m) {
    return Vector.<Entry>of(
        new Entry.ESubtreeMap(m.durable(), m.durableImports()),
        new Entry.ERejoinSessions(m.sessionMap().durable().mapValues(forced -> forced ? 1 : 0)));
  }

  /// A rank that has nothing, after the replay of a segment. The first subtree map is believed;
  /// later ones are verified. Ceph: `ESubtreeMap::replay`.
  public static Mds replay(Rules rules, Mds empty, Vector<Entry> entries) {
    return empty.replaySegment(rules.tree(), entries);
  }
}
