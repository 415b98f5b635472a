package tern.checker.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Assigns an id to each distinct sequence of messages that has occurred in a channel. Messages are
/// represented by their ids, too.
final class LinkContents {
  private final Interner<List<Integer>> contents = new Interner<>();
  private final PairTable appended = new PairTable();
  private final Ints extended = new Ints();
  private final PairTable offers = new PairTable();
  private final PagedArray<Inbox> heads = new PagedArray<>();
  private final PagedArray<Inbox> all = new PagedArray<>();

  /// The id of the empty sequence.
  final int empty = contents.number(List.of());

  /// The messages in a channel that its receiver can take next. Both arrays have one element for
  /// each such message.
  ///
  /// @param offers for each message, an id that encodes the message and its position in the
  ///   channel; see [#offer]
  /// @param rests for each message, the id of the sequence that remains in the channel once that
  ///   message is taken
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  record Inbox(int[] offers, int[] rests) {}

  List<Integer> value(int number) {
    return contents.value(number);
  }

  int find(List<Integer> messages) {
    return contents.find(messages);
  }

  /// Appends a message to a sequence, and returns the new sequence's id. Both arguments are ids:
  /// `number` identifies the original sequence.
  int append(int number, int message) {
    int pair = appended.number(number, message);
    int known = extended.get(pair);
    return known != 0 ? known : firstAppend(pair, number, message);
  }

  private int firstAppend(int pair, int number, int message) {
    var messages = new ArrayList<>(value(number));
    messages.add(message);
    int content = contents.number(List.copyOf(messages));
    extended.set(pair, content);
    return content;
  }

  /// Returns the messages that can be taken from a channel whose contents have the id `number`.
  ///
  /// @param skips whether any message can be taken, rather than only the first
  Inbox inbox(int number, boolean skips) {
    var inboxes = skips ? all : heads;
    var known = inboxes.get(number);
    return known != null ? known : inboxes.get(number, () -> firstInbox(number, skips));
  }

  private Inbox firstInbox(int number, boolean skips) {
    var messages = value(number);
    return inbox(messages, skips ? messages.size() : Math.min(1, messages.size()));
  }

  private Inbox inbox(List<Integer> messages, int places) {
    var taken = new int[places];
    var rests = new int[places];
    for (int i = 0; i < places; i++) {
      taken[i] = offers.number(messages.get(i), i + 1);
      rests[i] = contents.number(List.copyOf(messages.subList(i + 1, messages.size())));
    }
    return new Inbox(taken, rests);
  }

  /// Decodes an id from [Inbox#offers]. Returns the message's id and its position in the channel,
  /// packed into one `long`.
  long offer(int number) {
    return offers.get(number);
  }

  int size() {
    return contents.size();
  }

  AppendOnlyTable savedTable() {
    return new SavedLists(contents);
  }

  /// Returns this table's heap usage in bytes.
  long bytes() {
    var bytes = new LongAdder(); // each list has a header, an array and boxed elements
    for (int number = 0; number < contents.size(); number++) {
      int length = value(number).size();
      bytes.add(Layout.object(Layout.REFERENCE) + Layout.array(length, Layout.REFERENCE));
      bytes.add(length * Layout.INTEGER);
    }
    heads.forEach(inbox -> bytes.add(bytes(inbox)));
    all.forEach(inbox -> bytes.add(bytes(inbox)));
    return bytes.sum()
        + contents.bytes()
        + appended.bytes()
        + extended.bytes()
        + offers.bytes()
        + heads.bytes()
        + all.bytes();
  }

  private static long bytes(Inbox inbox) {
    return Layout.object(2 * Layout.REFERENCE)
        + 2 * Layout.array(inbox.offers().length, Integer.BYTES);
  }
}
