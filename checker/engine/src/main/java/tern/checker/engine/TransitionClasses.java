package tern.checker.engine;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/// Groups moves into the classes that sleep sets store as bits. A class is either all receives from
/// one channel, or one spontaneous event of one node. Events get classes in order of discovery,
/// until the 63 bits run out. Thread-safe.
final class TransitionClasses {
  /// The class of moves that are never skipped. Channels always have lower numbers, because
  /// [VectorTree] limits how many there are.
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

  /// Returns the class of a node's spontaneous event, or [#NONE] if no bit is left.
  int ofOwn(int node, int event) {
    int transitionClass = links.size() + events.number(node, event) - 1;
    if (transitionClass >= NONE) {
      return NONE;
    }
    add(node, transitionClass);
    return transitionClass;
  }

  /// Returns the bit set of the classes assigned to a node so far.
  long of(int node) {
    return ofNodes.get(node);
  }

  /// Returns the bit set of the classes that stand for channels.
  long links() {
    return (1L << links.size()) - 1;
  }
}
