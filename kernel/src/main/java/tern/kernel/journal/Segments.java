package tern.kernel.journal;

import io.vavr.collection.Vector;
import tern.kernel.Mds;
import tern.kernel.Rules;

/// Journal segments, for servers that store a real journal. A segment starts with a summary of all
/// earlier entries, so that those can be deleted. The spec keeps only the result of replay.
public final class Segments {
  private Segments() {}

  /// Returns the entries that start a segment, from which [Mds#recovered] restores the durable
  /// state.
  public static Vector<Entry> head(Mds m) {
    return Vector.<Entry>of(
        new Entry.ESubtreeMap(m.durable(), m.durableImports()),
        new Entry.ERejoinSessions(m.sessionMap().durable().mapValues(forced -> forced ? 1 : 0)));
  }

  /// Replays a segment into a rank that has no durable state. The first subtree map is taken as
  /// given, and later ones are verified. Ceph: `ESubtreeMap::replay`.
  public static Mds replay(Rules rules, Mds empty, Vector<Entry> entries) {
    return empty.replaySegment(rules.tree(), entries);
  }
}
