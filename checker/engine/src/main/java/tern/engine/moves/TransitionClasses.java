package tern.engine.moves;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import tern.checker.engine.Link;
import tern.engine.store.PairTable;

/// Groups moves into numbered classes, so that a set of moves fits in one `long`; see [SleepSets].
/// Each FIFO channel from one sender has one class, for all moves that receive from it. Each
/// message in any other channel, and each event that a node takes without receiving a message, gets
/// its own class when it is first seen, until all 63 classes are used. Thread-safe.
final class TransitionClasses {
  /// The class number of a move that belongs to no transition class. Sleep sets never skip such
  /// moves.
  static final int NONE = 63;

  private final int nodeCount;
  private final List<Link> links;

  /// The classes of whole channels, as a bit set. A channel's class number is its index.
  private long queueClasses;

  /// The classes that are assigned on first use, in that order. Each is a pair of a place in the
  /// state vector and an id: a node with an event, or a channel with a deliverable message.
  private final PairTable assigned = new PairTable();

  /// The class number of the first pair in `assigned`. It is above those of all whole channels.
  private final int firstAssigned;

  /// For each node, the classes of its moves, as a bit set.
  private final AtomicLongArray classesByNode;

  TransitionClasses(int nodeCount, List<Link> links) {
    this.nodeCount = nodeCount;
    this.links = links;
    this.classesByNode = new AtomicLongArray(nodeCount);
    for (int link = 0; link < Math.min(links.size(), NONE); link++) {
      if (links.get(link).isQueue()) {
        addToNode(links.get(link).to(), link);
        queueClasses |= 1L << link;
      }
    }
    this.firstAssigned = Long.SIZE - Long.numberOfLeadingZeros(queueClasses);
  }

  private void addToNode(int node, int transitionClass) {
    classesByNode.getAndUpdate(node, classes -> classes | 1L << transitionClass);
  }

  /// Returns the transition class of an event that a node takes without receiving a message, and
  /// assigns a class on first use. Returns [#NONE] if no class number is left.
  int ofOwn(int node, int event) {
    return assign(node, PairTable.pair(node, event));
  }

  /// Like [#ofOwn], for the moves that receive a message.
  ///
  /// @param deliverable the message, as an id from [LinkContents.Inbox#deliverables]
  int ofReceipt(int link, int deliverable) {
    if (links.get(link).isQueue()) {
      return link < NONE ? link : NONE;
    }
    int place = nodeCount + link;
    return assign(links.get(link).to(), PairTable.pair(place, deliverable));
  }

  /// Returns the channel from which the moves of a class receive, or [Trigger#NO_LINK]. The class
  /// must not be among the [#queueClasses].
  int linkOf(int transitionClass) {
    int place = PairTable.first(assignedPair(transitionClass));
    return place < nodeCount ? Trigger.NO_LINK : place - nodeCount;
  }

  /// Returns the message that the moves of a class receive, if they [have a channel][#linkOf].
  int deliverableOf(int transitionClass) {
    return PairTable.second(assignedPair(transitionClass));
  }

  private long assignedPair(int transitionClass) {
    int index = transitionClass - firstAssigned;
    return assigned.get(PairTable.FIRST_ID + index);
  }

  private int assign(int node, long pair) {
    int index = assigned.intern(pair) - PairTable.FIRST_ID;
    int transitionClass = firstAssigned + index;
    if (transitionClass >= NONE) {
      return NONE;
    }
    addToNode(node, transitionClass);
    return transitionClass;
  }

  /// Returns the transition classes assigned so far to the moves of `node`, as a bit set.
  long ofNode(int node) {
    return classesByNode.get(node);
  }

  /// Returns a bit set of the transition classes that stand for a whole channel.
  long queueClasses() {
    return queueClasses;
  }
}
