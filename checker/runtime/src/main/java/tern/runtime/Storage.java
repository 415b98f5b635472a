package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.control.Option;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.runtime.wire.Bytes;

/// The application's data: the contents of a rank's directories, which are opaque to the kernel.
///
/// Contract: the contents change only through these methods. The node applies a change only after
/// it is durable in the journal. After a crash, the node replays the journal through the same
/// methods, so an implementation may keep its data purely in memory. [#pack] may omit data that is
/// already durable in a store that all ranks share.
public interface Storage {
  /// Returns the reason to refuse an update, if there is one. Called before the update is
  /// journalled.
  default Option<String> objection(Dir dir, Bytes update) {
    return Option.none();
  }

  /// Returns the reason to refuse a change of the directory tree, if there is one. Called only at
  /// the authoritative rank. The default refuses every change.
  default Option<String> objection(TreeChange change) {
    return Option.some("this storage does not support mkdir, rmdir or rename");
  }

  /// Applies an update that is durable in the journal.
  void apply(Dir dir, Bytes update);

  /// Answers a query about a directory's contents.
  Answer read(Dir dir, Bytes query);

  /// Serialises everything that another process needs to serve the selected directories, for an
  /// export or a checkpoint. Empty directories may be omitted.
  TreeMap<Dir, Bytes> pack(Predicate<Dir> dirs);

  /// Installs a directory's contents from bytes that [#pack] produced.
  void unpack(Dir dir, Bytes contents);

  /// Discards the contents of every directory that does not satisfy `dirs`. The node calls this to
  /// drop the directories for which other ranks are authoritative.
  void retain(Predicate<Dir> dirs);

  /// Applies a tree change that this storage did not object to. Must be idempotent, because the
  /// last change may be repeated after a crash.
  default void reshape(TreeChange change) {}

  /// Flushes data to a store that all ranks share, if the application has one. An implementation
  /// may write only to the directories that satisfy `writable`, and must finish writing before it
  /// returns.
  default void writeBack(Predicate<Dir> writable) {}

  /// Whether [#writeBack] has fallen behind the writes. While it has, the node delays writes, and
  /// the server calls [#writeBack] as often as it can. Must be cheap.
  default boolean isBehind() {
    return false;
  }

  /// Returns the highest [#size] that this storage may reach. The node refuses writes and declines
  /// imports that would exceed it, and never allows more than 240 MiB. The default is that limit.
  /// Writing and recovering a checkpoint both need several copies of the data, so an eighth of the
  /// heap is a safer value. A storage that lowers its capacity should also override [#growth].
  default long capacity() {
    return SizeAccounting.MAX_BYTES;
  }

  /// Returns the approximate number of bytes that [#pack] would return for `dirs`. The default
  /// packs them.
  default long size(Predicate<Dir> dirs) {
    return SizeAccounting.size(pack(dirs));
  }

  /// Returns an upper bound on the number of bytes that an update adds to [#size]. Return 0 for an
  /// update that only deletes, so that a full rank accepts it.
  default long growth(Dir dir, Bytes update) {
    return (long) SizeAccounting.OVERHEAD + update.size();
  }

  /// Returns a number that identifies the store that all ranks share, or 0 if there is none. A rank
  /// does not start if the number differs from the one in its journal.
  default long identity() {
    return 0;
  }
}
