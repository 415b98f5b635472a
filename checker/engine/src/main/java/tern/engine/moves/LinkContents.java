package tern.engine.moves;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.IntPredicate;
import tern.checker.engine.Link;
import tern.engine.store.AppendOnlyTable;
import tern.engine.store.IntArray;
import tern.engine.store.ObjectSizes;
import tern.engine.store.PagedArray;
import tern.engine.store.PairTable;
import tern.engine.store.SlowPath;
import tern.engine.system.Channels;

/// Assigns an id to each distinct sequence of messages that has occurred in a channel. Messages are
/// represented by their ids, too.
public final class LinkContents {
  private final List<Link> links;
  private final Channels<Integer> channels;

  /// For each channel, the index of the first channel of the same kind. These share cache entries.
  private final int[] firstOfKind;

  private final Interner<List<Integer>> contents = new Interner<>();
  private final Interner<Edit> edits = new Interner<>();

  /// The pairs of a sequence and an edit that have been applied, and the resulting sequence of
  /// each.
  private final PairTable applied = new PairTable();

  private final IntArray results = new IntArray();

  /// The pairs of a message and its position; see [Inbox#deliverables].
  private final PairTable deliverables = new PairTable();

  /// For each channel, the deliverable messages of each sequence.
  private final List<PagedArray<Inbox>> inboxes = new ArrayList<>();

  /// The id of the empty sequence.
  final int empty = contents.intern(List.of());

  /// The messages in a channel that its receiver can take next. Both arrays have one element for
  /// each such message.
  ///
  /// @param deliverables for each message, an id that encodes the message and its position in the
  ///   channel; see [#message] and [#position]
  /// @param rests for each message, the id of the sequence that remains in the channel once that
  ///   message is taken
  @SuppressWarnings("ArrayRecordComponent")
  public // instances are never compared
  record Inbox(int[] deliverables, int[] rests) {
    private static final Inbox NONE = new Inbox(new int[0], new int[0]);

    /// Returns the messages whose ids in `deliverables` pass a test.
    Inbox only(IntPredicate test) {
      var kept = NONE;
      for (int i = 0; i < deliverables.length; i++) {
        if (test.test(deliverables[i])) {
          int size = kept.deliverables.length;
          kept =
              new Inbox(
                  Arrays.copyOf(kept.deliverables, size + 1), Arrays.copyOf(kept.rests, size + 1));
          kept.deliverables[size] = deliverables[i];
          kept.rests[size] = rests[i];
        }
      }
      return kept;
    }
  }

  /// The ways in which an `Effect` changes a channel.
  enum Change {
    SEND,
    LOSE,
    DUPLICATE,
    DISCONNECT,
    EMPTY
  }

  /// A change of a channel, as [#effect] numbers it.
  private record Edit(int link, Change change, int argument) {}

  /// Creates an empty table. `messages` returns the message that has a given id.
  LinkContents(List<Link> links, Function<Integer, ?> messages) {
    this.links = links;
    this.channels = new Channels<>(messages);
    this.firstOfKind = new int[links.size()];
    var first = new HashMap<Object, Integer>();
    for (var link : links) {
      int index = inboxes.size();
      var kind = List.of(link.isInbox(), link.skips(), link.kind());
      firstOfKind[index] = first.computeIfAbsent(kind, _ -> index);
      inboxes.add(
          firstOfKind[index] == index ? new PagedArray<>() : inboxes.get(firstOfKind[index]));
    }
  }

  int intern(List<Integer> messages) {
    return contents.intern(messages);
  }

  /// Compares two messages by the order in which a channel keeps them.
  int compare(int link, int a, int b) {
    return channels.compare(links.get(link), a, b);
  }

  public List<Integer> value(int id) {
    return contents.value(id);
  }

  int find(List<Integer> messages) {
    return contents.find(messages);
  }

  /// Returns an id for a change of a channel.
  ///
  /// @param argument the id of a message, or for `DISCONNECT` the index of a node
  int effect(int link, Change change, int argument) {
    return edits.intern(new Edit(firstOfKind[link], change, argument));
  }

  /// Returns the id of the message that a change from [#effect] sends, or [Interner#ABSENT].
  public int sent(int effect) {
    var edit = edits.value(effect);
    return edit.change == Change.SEND ? edit.argument : Interner.ABSENT;
  }

  /// Applies a change from [#effect] to the sequence with the id `id`, and returns the new
  /// sequence's id.
  int after(int id, int effect) {
    int pair = applied.intern(id, effect);
    if (results.getId(pair) == IntArray.NO_ID) {
      results.setId(pair, SlowPath.call(() -> intern(changed(value(id), edits.value(effect)))));
    }
    return results.getId(pair);
  }

  private List<Integer> changed(List<Integer> messages, Edit edit) {
    var link = links.get(edit.link);
    int argument = edit.argument;
    return switch (edit.change) {
      case SEND -> channels.send(link, messages, argument);
      case LOSE -> channels.lose(link, messages, argument);
      case DUPLICATE -> channels.duplicate(link, messages, argument);
      case DISCONNECT -> channels.disconnect(link, messages, argument);
      case EMPTY -> List.of();
    };
  }

  /// Returns the messages that can be taken from a channel whose contents have the id `id`.
  Inbox inbox(int link, int id) {
    var column = inboxes.get(link);
    var known = column.get(id);
    return known != null ? known : column.get(id, () -> computeInbox(links.get(link), value(id)));
  }

  private Inbox computeInbox(Link link, List<Integer> messages) {
    int[] positions = channels.offered(link, messages);
    var inbox = new Inbox(new int[positions.length], new int[positions.length]);
    for (int i = 0; i < positions.length; i++) {
      inbox.deliverables[i] =
          deliverables.intern(messages.get(positions[i]), Channels.place(link, positions[i]));
      inbox.rests[i] = intern(channels.deliver(link, messages, positions[i]));
    }
    return inbox;
  }

  /// Returns the id of the message for an id from [Inbox#deliverables].
  public int message(int deliverable) {
    return PairTable.first(deliverables.get(deliverable));
  }

  /// Returns a deliverable's position in its channel: the `place` of `NodeSystem.receive`.
  public int position(int deliverable) {
    return PairTable.second(deliverables.get(deliverable));
  }

  int size() {
    return contents.size();
  }

  public AppendOnlyTable savedTable() {
    return new SavedLists(contents);
  }

  /// Returns this table's heap usage in bytes.
  long bytes() {
    var bytes = new LongAdder(); // each list has a header, an array and boxed elements
    for (int id = 0; id < contents.size(); id++) {
      int length = value(id).size();
      bytes.add(
          ObjectSizes.object(ObjectSizes.REFERENCE)
              + ObjectSizes.array(length, ObjectSizes.REFERENCE));
      bytes.add(length * ObjectSizes.INTEGER);
    }
    for (var column : new HashSet<>(inboxes)) {
      column.forEach(inbox -> bytes.add(bytesOf(inbox)));
      bytes.add(column.bytes());
    }
    return bytes.sum()
        + contents.bytes()
        + edits.bytes()
        + applied.bytes()
        + results.bytes()
        + deliverables.bytes();
  }

  private static long bytesOf(Inbox inbox) {
    return ObjectSizes.object(2 * ObjectSizes.REFERENCE)
        + 2 * ObjectSizes.array(inbox.deliverables().length, Integer.BYTES);
  }
}
