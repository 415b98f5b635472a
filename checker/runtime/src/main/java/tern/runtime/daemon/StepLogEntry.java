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

/// An entry in the log in which a process records its steps. A step is logged before any other
/// process can observe it. The `digest` fields of the entries are checksums from [Wire#digest].
public sealed interface StepLogEntry {
  /// A step of a rank. `epoch` is the epoch of the rank's MDS map after the step. `digest` is a
  /// checksum of the rank's state after the step, and is omitted if the directory tree is large.
  record OfRank(Event.AtRank event, int epoch, Option<Integer> digest) implements StepLogEntry {}

  /// A step of a client, with the message that it consumed and the digest of its state afterwards.
  record OfClient(Event.AtClient event, Option<Call> heard, int digest) implements StepLogEntry {}

  /// A bulletin that the monitor has published.
  record OfMonitor(Bulletin bulletin) implements StepLogEntry {}

  /// Records that a new process has recovered a rank's journal. `digest` is the checksum of the
  /// recovered state, from [#kept].
  record Opened(Rank rank, int treeVersion, int digest) implements StepLogEntry {}

  /// A checksum of a rank's state between two steps. The rank logs it when it receives an
  /// [ControlCommand.Audit] command.
  record Audited(Rank rank, int treeVersion, int digest) implements StepLogEntry {}

  /// Returns a checksum of the durable part of a rank's state: the part that the rank can recover
  /// from its journal.
  static int kept(Mds m) {
    record Kept(Vector<Entry> entries) {}
    return Wire.digest(new Kept(Segments.head(m)));
  }
}
