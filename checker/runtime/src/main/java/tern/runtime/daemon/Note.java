package tern.runtime.daemon;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Segments;
import tern.kernel.session.Call;
import tern.runtime.Bulletin;
import tern.runtime.wire.Wire;

/// What a process writes down before anybody hears of it. A digest is [Wire#digest].
public sealed interface Note {
  /// A step of a rank, with the epoch of its map and the digest of its value afterwards.
  record OfRank(Event.AtRank event, int epoch, Option<Integer> digest) implements Note {}

  /// A step of a client.
  record OfClient(Event.AtClient event, Option<Call> heard, int digest) implements Note {}

  /// What the monitor has published.
  record OfMonitor(Bulletin bulletin) implements Note {}

  /// A successor has the rank's journal; the digest is that of [#kept].
  record Opened(Rank rank, int treeVersion, int digest) implements Note {}

  /// A rank's value between two steps.
  record Audited(Rank rank, int treeVersion, int digest) implements Note {}

  /// The digest of what a rank's journal comes to.
  static int kept(Mds m) {
    record Kept(Vector<Entry> entries) {}
    return Wire.digest(new Kept(Segments.head(m)));
  }
}
