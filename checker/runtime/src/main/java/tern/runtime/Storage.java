package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.runtime.wire.Bytes;

/// The contents of a rank's directories, of which the kernel knows nothing.
///
/// Contract: it changes only by these calls, which follow the durable journal, and are repeated
/// from it after a crash. So it may live in memory alone. What it keeps in a place that all ranks
/// share need not be packed, once it is durable there.
public interface Storage {
  /// Why an update cannot be applied, if so. It is asked before the update is journaled.
  default Option<String> objection(Dir dir, Bytes update) {
    return Option.none();
  }

  /// Why the tree cannot change so, if so. Only the owner is asked.
  default Option<String> objection(TreeChange change) {
    return Option.some("this storage does not support mkdir, rmdir or rename");
  }

  /// Applies a durable update.
  void apply(Dir dir, Bytes update);

  /// Answers a query.
  Answer read(Dir dir, Bytes query);

  /// All that another process needs to serve these directories; empty ones may be left out.
  TreeMap<Dir, Bytes> pack(Predicate<Dir> dirs);

  /// Takes what was packed of a directory.
  void unpack(Dir dir, Bytes contents);

  /// Forgets all other directories: they have another owner now.
  void retain(Predicate<Dir> dirs);

  /// Makes a change to which it had no objection. After a crash the last one may come again.
  default void reshape(TreeChange change) {}

  /// May write to the shared place: only in these directories, and only until it returns.
  default void writeBack(Predicate<Dir> writable) {}
}
