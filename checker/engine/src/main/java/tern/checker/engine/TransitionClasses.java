package tern.checker.engine;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import tern.checker.engine.store.PairTable;

/// Groups moves into numbered classes, so that a set of moves fits in one `long`; see [SleepSets].
/// Each FIFO channel from one sender has one class, for all moves that receive from it. Each
/// message in any other channel, and each event that a node takes without receiving a message, gets
/// its own class when it is first seen, until all 63 classes are used. Thread-safe.
final class TransitionClasses {
  /// The class number of a move that belongs to no transition class. Sleep sets never skip such
  /// moves.
  static final int NONE = 63;

  private final List<Link> links;

  /// The classes of whole channels, as a bit set. A channel's class number is its index.
  private long queues;

  /// The classes that are assigned on first use: pairs of a node and an event, or of a channel's
  /// complemented index and a message.
  private final PairTable assigned = new PairTable();

  private final int firstAssigned;
  private final AtomicLongArray ofNodes;

  TransitionClasses(int nodes, List<Link> links) {
    this.links = links;
    this.ofNodes = new AtomicLongArray(nodes);
    for (int link = 0; link < Math.min(links.size(), NONE); link++) {
      if (links.get(link).isQueue()) {
        add(links.get(link).to(), link);
        queues |= 1L << link;
      }
    }
    this.firstAssigned = Long.SIZE - Long.numberOfLeadingZeros(queues);
  }

  private void add(int node, int transitionClass) {
    ofNodes.getAndUpdate(node, classes -> classes | 1L << transitionClass);
  }

  /// Returns the transition class of an event that a node takes without receiving a message, and
  /// assigns a class on first use. Returns [#NONE] if no class number is left.
  int ofOwn(int node, int event) {
    return assign(node, PairTable.pair(node, event));
  }

  /// Returns the transition class of the moves that receive a message, or [#NONE].
  int ofReceipt(int link, int offer) {
    return links.get(link).isQueue()
        ? Math.min(link, NONE)
        : assign(links.get(link).to(), PairTable.pair(~link, offer));
  }

  /// Returns the channel from which the moves of a class receive, or [Trigger#NO_LINK]. The class
  /// must not be among [#links].
  int link(int transitionClass) {
    int first = PairTable.first(assignedPair(transitionClass));
    return first < 0 ? ~first : Trigger.NO_LINK;
  }

  /// Returns the message that the moves of a class receive, if they have a [#link].
  int offer(int transitionClass) {
    return PairTable.second(assignedPair(transitionClass));
  }

  private long assignedPair(int transitionClass) {
    return assigned.get(PairTable.FIRST_ID + transitionClass - firstAssigned);
  }

  private int assign(int node, long pair) {
    int transitionClass = firstAssigned + assigned.intern(pair) - PairTable.FIRST_ID;
    if (transitionClass >= NONE) {
      return NONE;
    }
    add(node, transitionClass);
    return transitionClass;
  }

  /// Returns the transition classes assigned so far to the moves of `node`, as a bit set.
  long ofNode(int node) {
    return ofNodes.get(node);
  }

  /// Returns a bit set of the transition classes that stand for a whole channel.
  long links() {
    return queues;
  }
}
