package tern.checker.engine;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/// Groups moves into numbered classes, so that a set of moves fits in one `long`; see [SleepSets].
/// Each channel has one class, for all moves that receive from it. Each event that a node takes
/// without receiving a message gets its own class when it is first seen, until all 63 classes are
/// used. Thread-safe.
final class TransitionClasses {
  /// The class number of a move that belongs to no transition class. Sleep sets never skip such
  /// moves. This number cannot clash with a channel's class number, which is the channel's index,
  /// because [VectorTree] limits the number of channels.
  static final int NONE = 63;

  private final List<Link> links;
  private final PairTable events = new PairTable();
  private final AtomicLongArray ofNodes;

  TransitionClasses(int nodes, List<Link> links) {
    this.links = links;
    this.ofNodes = new AtomicLongArray(nodes);
    for (int link = 0; link < links.size(); link++) {
      add(links.get(link).to(), link);
    }
  }

  private void add(int node, int transitionClass) {
    ofNodes.getAndUpdate(node, classes -> classes | 1L << transitionClass);
  }

  /// Returns the transition class of an event that a node takes without receiving a message, and
  /// assigns a class on first use. Returns [#NONE] if no class number is left.
  int ofOwn(int node, int event) {
    int transitionClass = links.size() + events.number(node, event) - 1;
    if (transitionClass >= NONE) {
      return NONE;
    }
    add(node, transitionClass);
    return transitionClass;
  }

  /// Returns the transition classes assigned so far to the moves of `node`, as a bit set.
  long of(int node) {
    return ofNodes.get(node);
  }

  /// Returns a bit set of the transition classes whose moves receive a message. There is one such
  /// class for each channel.
  long links() {
    return (1L << links.size()) - 1;
  }
}
