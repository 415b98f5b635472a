package tern.checker.engine;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/// Groups moves into numbered classes, so that a set of moves fits in one `long`; see [SleepSets].
/// Each channel has one class, for all moves that receive from it. Each event that a node takes
/// without receiving a message gets its own class when it is first seen, until all 63 classes are
/// used. Thread-safe.
final class TransitionClasses {
  /// The class number for moves that have no class of their own, and so are never skipped. It
  /// cannot collide with a channel's class, because [VectorTree] limits the number of channels.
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

  /// Returns the class number for an event that a node takes without receiving a message. Returns
  /// [#NONE] if all class numbers are used.
  int ofOwn(int node, int event) {
    int transitionClass = links.size() + events.number(node, event) - 1;
    if (transitionClass >= NONE) {
      return NONE;
    }
    add(node, transitionClass);
    return transitionClass;
  }

  /// Returns a bit set of the transition classes that a node's moves have been assigned so far.
  long of(int node) {
    return ofNodes.get(node);
  }

  /// Returns a bit set of the transition classes whose moves receive a message. There is one such
  /// class for each channel.
  long links() {
    return (1L << links.size()) - 1;
  }
}
