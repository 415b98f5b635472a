package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.util.List;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cache.Dirfrag;

/// A batch of output from a [Node], which the host must now carry out.
///
/// The host may send the parcels, reports and answers without waiting for the journal writes of the
/// same `Ready`. Output that depends on a record appears only in a later `Ready`, after the record
/// is durable. The kernel enforces that order, and is model-checked with a crash after every step.
///
/// @param before the rank's kernel state at the previous `Ready`
/// @param after the rank's kernel state now
/// @param steps the kernel steps taken; a host that logs them must do so before it sends anything
/// @param records the records to append to the journal, in order
/// @param parcels the messages to send, in order
/// @param reports the reports to send to the monitor
/// @param answers the answers to send to users
/// @param end if present, the reason why the process must exit after carrying out this batch
/// @param warnings the lines to show to the operator, such as why the rank declines an import
public record Ready(
    Mds before,
    Mds after,
    List<Stepped> steps,
    List<JournalRecord> records,
    List<Parcel> parcels,
    List<Report> reports,
    List<Answered> answers,
    Option<String> end,
    List<String> warnings) {

  /// A kernel step: the event, and the rank's state after it.
  public record Stepped(Event.AtRank event, Mds next) {}

  /// A completed request with its answer.
  public record Answered(Request request, Answer answer) {}

  /// A change in a directory's status at this rank.
  public enum Change {
    /// The rank is still authoritative for the directory, but has stopped serving it.
    FROZEN,
    /// The rank has started or resumed serving the directory.
    THAWED,
    /// The rank has become authoritative for the directory, but does not serve it yet.
    CAME,
    /// The rank is no longer authoritative for the directory.
    GONE
  }

  /// Returns the directories that the rank has gained, lost, started serving or stopped serving
  /// since the previous `Ready`. Scans the rank's whole cache.
  public TreeMap<Dir, Change> changes() {
    TreeMap<Dir, Change> all = TreeMap.empty();
    for (var d : before.cache().keysIterator().concat(after.cache().keysIterator())) {
      boolean had = has(before, d);
      boolean served = Access.of(before, d) == Access.HERE;
      if (Access.of(after, d) == Access.HERE) {
        all = served ? all : all.put(d, Change.THAWED);
      } else if (had != has(after, d)) {
        all = all.put(d, had ? Change.GONE : Change.CAME);
      } else if (served) {
        all = all.put(d, Change.FROZEN);
      }
    }
    return all;
  }

  private static boolean has(Mds m, Dir d) {
    return m.cache().get(d).exists(Dirfrag::auth);
  }
}
