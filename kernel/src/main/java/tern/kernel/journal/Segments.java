package tern.kernel.journal;

import io.vavr.collection.Vector;
import tern.kernel.Mds;

/// Support for servers that store a real journal, divided into segments. A segment starts with a
/// summary of all earlier entries, so that those can be deleted. The spec needs no such storage,
/// since it keeps only the result of replaying the durable entries.
public final class Segments {
  private Segments() {}

  /// Returns the entries with which a new segment starts. They summarise the rank's durable state,
  /// so that [Mds#recovered] can restore it.
  public static Vector<Entry> head(Mds m) {
    return Vector.<Entry>of(
        new Entry.ESubtreeMap(m.durable(), m.durableImports()),
        new Entry.ERejoinSessions(m.sessionMap().durable().mapValues(forced -> forced ? 1 : 0)));
  }
}
