package tern.engine.system;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Link;
import tern.checker.engine.NodeSystem;
import tern.engine.reflect.Details;
import tern.engine.reflect.JavaValueOrder;
import tern.engine.usercode.Watchdog;

/// The operations on the contents of each kind of channel. Contents are unmodifiable lists in a
/// canonical order, so that channels that behave alike have equal lists: an inbox is sorted by
/// sender, and a bag or set by [JavaValueOrder].
///
/// @param <T> an entry of a channel
/// @param message returns an entry's message
public record Channels<T>(Function<T, ?> message) {

  /// An initial state: the value of each node, and the messages in each channel.
  public record Start<N, M>(List<N> nodes, List<List<M>> links) {}

  /// Returns the distinct initial states of a system.
  public static <N, M> List<Start<N, M>> starts(NodeSystem<?, N, M, ?> system) {
    return Details.distinct(declaredStarts(system).stream(), Watchdog::noteProgress);
  }

  /// Returns an initial state for each of [NodeSystem#starts], even if some are equal.
  public static <N, M> List<Start<N, M>> declaredStarts(NodeSystem<?, N, M, ?> system) {
    var links = system.links();
    var channels = new Channels<M>(it -> it);
    var starts = new ArrayList<Start<N, M>>();
    int index = 0;
    for (var nodes : system.starts()) {
      Watchdog.noteProgress();
      var contents = new ArrayList<>(links.stream().map(link -> List.<M>of()).toList());
      for (var sent : system.inFlightAtStart(index++)) {
        int link = sent.link();
        contents.set(link, channels.send(links.get(link), contents.get(link), sent.message()));
      }
      starts.add(new Start<>(nodes, List.copyOf(contents)));
    }
    return starts;
  }

  /// Returns entries in the canonical order. For a set, they must be distinct.
  public List<T> sorted(Link link, List<T> entries) {
    var sorted = new ArrayList<>(entries);
    sorted.sort((a, b) -> compare(link, a, b));
    return List.copyOf(sorted);
  }

  /// Adds an entry behind all others of its sender.
  public List<T> send(Link link, List<T> contents, T entry) {
    return insert(link, contents, entry, order -> order > 0);
  }

  /// Adds an entry ahead of all others of its sender.
  public List<T> putBack(Link link, List<T> contents, T entry) {
    return insert(link, contents, entry, order -> order >= 0);
  }

  /// Inserts an entry in the canonical order.
  ///
  /// @param overtakes receives the result of comparing an existing entry with the new one, and
  ///   returns whether the new one goes ahead of it
  private List<T> insert(Link link, List<T> contents, T entry, IntPredicate overtakes) {
    int at = contents.size();
    while (at > 0 && overtakes.test(compare(link, contents.get(at - 1), entry))) {
      at--;
    }
    if (link.kind() == Link.Kind.SET
        && contents.stream().anyMatch(it -> haveEqualMessages(it, entry))) {
      return contents;
    }
    var longer = new ArrayList<>(contents);
    longer.add(at, entry);
    return List.copyOf(longer);
  }

  public int compare(Link link, T a, T b) {
    int order = Integer.compare(sender(link, a), sender(link, b));
    return order != 0 || link.kind() == Link.Kind.FIFO
        ? order
        : JavaValueOrder.compare(message.apply(a), message.apply(b), Channels::refuseTie);
  }

  private static void refuseTie(Object part) {
    throw new InvalidProtocolException(
        "two messages in an unordered channel cannot be sorted, as they differ only inside a "
            + part.getClass().getName(),
        "use records, enums, lists and sets in messages");
  }

  private int sender(Link link, T entry) {
    return link.isInbox() ? link.sender(message.apply(entry)) : link.from();
  }

  private boolean haveEqualMessages(T a, T b) {
    return Details.areEqual(message.apply(a), message.apply(b));
  }

  /// Returns the indices of the entries that the receiver can take next.
  public int[] offered(Link link, List<T> contents) {
    return IntStream.range(0, contents.size())
        .filter(i -> i == 0 || link.skips() || isFirst(link, contents.get(i), contents.get(i - 1)))
        .toArray();
  }

  /// Whether an entry is the first of its sender in a FIFO channel, or the first of several
  /// identical ones in any other channel.
  private boolean isFirst(Link link, T entry, T previous) {
    return link.kind() == Link.Kind.FIFO
        ? sender(link, entry) != sender(link, previous)
        : !Details.areSame(message.apply(entry), message.apply(previous));
  }

  /// Returns the `place` that [NodeSystem#receive] is given for the entry at `index`.
  public static int place(Link link, int index) {
    return link.skips() ? index + 1 : 1;
  }

  /// Returns the contents that remain after the delivery of the entry at `index`.
  public List<T> deliver(Link link, List<T> contents, int index) {
    if (link.kind() == Link.Kind.SET) {
      return contents;
    }
    var rest = new ArrayList<>(contents);
    rest.subList(link.skips() ? 0 : index, index + 1).clear();
    return List.copyOf(rest);
  }

  /// Applies `Effect.Lose` to the contents that remain after the delivery of `entry`.
  public List<T> lose(Link link, List<T> rest, T entry) {
    return link.kind() == Link.Kind.SET
        ? rest.stream().filter(it -> !haveEqualMessages(it, entry)).toList()
        : rest;
  }

  /// Applies `Effect.Duplicate` to the contents that remain after the delivery of `entry`.
  public List<T> duplicate(Link link, List<T> rest, T entry) {
    return putBack(link, putBack(link, rest, entry), entry);
  }

  /// Removes the entries of one sender.
  public List<T> disconnect(Link link, List<T> contents, int sender) {
    return contents.stream().filter(it -> sender(link, it) != sender).toList();
  }
}
