package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.util.List;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.cache.Dirfrag;

/// What a [Node] has done, and what its host owes now.
///
/// Nothing in it waits for the records beside it. What must wait comes in a later one: the kernel
/// has that order inside, and is checked with a crash after every step.
///
/// @param before the rank's value at the last `Ready`
/// @param after its value now
/// @param steps the kernel's steps, to be noted, if at all, before anything is sent
/// @param records for the journal, in order
/// @param parcels for the transport, in order
/// @param reports for the monitor
/// @param answers for users
/// @param end why the process must end after this, if it must
public record Ready(
    Mds before,
    Mds after,
    List<Stepped> steps,
    List<JournalRecord> records,
    List<Parcel> parcels,
    List<Report> reports,
    List<Answered> answers,
    Option<String> end) {
  /// An event, and the rank's value after it.
  public record Stepped(Event.AtRank event, Mds next) {}

  /// A request that has ended.
  public record Answered(Request request, Answer answer) {}

  /// What has become of a directory.
  public enum Change {
    /// It is this rank's, and takes no requests any more.
    FROZEN,
    /// It takes requests.
    THAWED,
    /// This rank has it, but does not serve it yet.
    CAME,
    /// This rank has it no more.
    GONE
  }

  /// The directories that have changed. This looks at the whole cache.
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
